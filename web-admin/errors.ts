/** Error catalogue of web-admin: the operational errors of panel start-up and requests. */
import { defineErrors } from '#cluster/base/errors.js';

export const panelErrors = defineErrors({
  PANEL_CANNOT_LISTEN: {
    message: 'the panel cannot listen on port {port}: {problem}',
    action: 'Stop the process that uses the port, or change ports.panel in the site config on every node.',
    retryable: true,
  },
  PANEL_NO_SUCH_PAGE: {
    message: 'no such route: {method} {path}',
    action: "Open / in a browser, or request /api/status for the node's status.",
    retryable: false,
    status: 404,
    page: { zh: '页面或接口不存在，请刷新页面。' },
  },
  PANEL_INTERNAL: {
    message: 'internal error in the panel (reference {reference})',
    action: 'Search the panel log on this node for the reference. Calls are not affected.',
    retryable: true,
    status: 500,
    page: { zh: '管理面板内部错误，通话不受影响。请重试，如仍失败请查看本节点的 admin 日志。' },
  },
  PANEL_JOB_CANCELLED: {
    message: 'the job was cancelled',
    action: 'Send the request again if you still need its result.',
    retryable: false,
    status: 409,
    page: { en: 'The job was cancelled.', zh: '任务已取消。' },
    note: 'An export or other job was cancelled, lost its session, or made no progress for five minutes.',
  },
  PANEL_TOO_MANY_JOBS: {
    message: 'too many exports or other jobs are running',
    action: 'Wait for one to finish, or cancel one.',
    retryable: true,
    status: 429,
    page: {
      en: 'Too many exports or other jobs are running. Wait for one to finish, or cancel one.',
      zh: '进行中的导出等任务过多。请等待其中一个完成，或取消一个。',
    },
  },
  PANEL_NOT_LOGGED_IN: {
    message: 'you are not logged in, or the session has expired',
    action: 'Log in and try again. Nothing was changed.',
    retryable: false,
    status: 401,
    page: { en: 'Your session has expired. Log in again.', zh: '登录已失效，请重新登录。' },
  },
  PANEL_NOT_ALLOWED: {
    message: 'permission denied; one of these roles is required: {roles}',
    action: 'Ask a user who has one of these roles, or ask the security administrator to grant you one.',
    retryable: false,
    status: 403,
    page: { en: 'You do not have permission to do this.', zh: '您没有执行此操作的权限。' },
  },
  PANEL_WRONG_LOGIN: {
    message: 'the username or password is incorrect, or the account is disabled',
    action:
      'Try again. Repeated failures lock the login temporarily. The security administrator can reset your password.',
    retryable: false,
    status: 401,
    page: {
      en: 'Incorrect username or password, or the account is disabled.',
      zh: '用户名或密码不正确，或账号已停用。',
    },
  },
  PANEL_WEAK_PASSWORD: {
    message: 'the password is not acceptable: {problem}',
    action: 'Choose a stronger password, such as four unrelated words.',
    retryable: false,
    field: 'password',
    page: {
      en: 'This password is too common or easy to guess. Try a passphrase of four unrelated words with no personal details.',
      zh: '密码过于常见或容易被猜中，请更换。建议使用四个互不相关且不含个人信息的词。',
    },
    note: "A new password has appeared in leaks, follows a pattern, contains the user's name, or is the one set by an administrator.",
  },
  PANEL_PASSWORD_CHANGE_REQUIRED: {
    message: 'the password of this account was set by an administrator and must be changed',
    action: 'Change the password (POST /api/session/password) to continue.',
    retryable: false,
    status: 403,
    page: {
      en: 'Your password was set by an administrator. Change it first.',
      zh: '当前密码由管理员设置，请先修改密码。',
    },
  },
  PANEL_WRONG_CODE: {
    message: 'the code is incorrect, already used or expired',
    action: 'Check the clock on the authenticator device, wait for the next code and try again.',
    retryable: false,
    status: 401,
    field: 'code',
    page: {
      en: 'The code is incorrect, expired or already used. Enter the next code.',
      zh: '动态验证码错误、已过期或已使用，请输入下一个验证码。',
    },
  },
  PANEL_WRONG_SETUP_CODE: {
    message: 'the one-time code is incorrect',
    action:
      'Copy the code from the start-up output or from the panel log of any node; it is the same on all nodes.',
    retryable: false,
    status: 401,
    field: 'code',
    page: {
      en: 'Incorrect setup code. Check the startup output or the log of any node; all nodes show the same code.',
      zh: '初始化码不正确。请查看任一节点的启动输出或日志，各节点的初始化码相同。',
    },
  },
  PANEL_WRONG_PASSKEY: {
    message: 'the passkey does not belong to this account, or the request has expired',
    action: 'Try again with a passkey registered for this account, or use the authenticator app.',
    retryable: false,
    status: 401,
    page: {
      en: 'The passkey does not belong to this account, or the request timed out. Try again or use your authenticator app.',
      zh: '通行密钥与账号不匹配，或验证超时。请重试或改用动态验证码。',
    },
  },
  PANEL_WRONG_PASSWORD: {
    message: 'the current password is incorrect',
    action: 'Enter the password that you logged in with.',
    retryable: false,
    status: 403,
    field: 'old',
    page: { en: 'The current password is incorrect.', zh: '当前密码不正确。' },
  },
  PANEL_DIRECTORY_UNAVAILABLE: {
    message: 'the enterprise directory or single sign-on provider is unavailable',
    action: 'Log in with a local account. The panel log on this node gives the cause.',
    retryable: true,
    page: {
      en: 'The hospital directory is unavailable. Log in with a local account.',
      zh: '医院目录服务暂不可用，请使用本地账号登录。',
    },
  },
  PANEL_SIGN_IN_REFUSED: {
    message: 'single sign-on failed',
    action: "Start again from the panel's login page and finish within ten minutes.",
    retryable: false,
    status: 401,
    page: {
      en: 'Single sign-on could not verify your identity. Try again.',
      zh: '统一身份认证失败，请重新登录。',
    },
    note: 'Single sign-on was cancelled, its response has expired or was already used, or it was started in another browser.',
  },
  PANEL_NO_ROLE: {
    message: '"{name}" was authenticated but is not in a group that has access to the panel',
    action: 'Ask the directory administrator to add the account to a group listed under Hospital login.',
    retryable: false,
    status: 403,
    page: {
      en: 'None of your directory groups has access to this system. Contact the directory administrator.',
      zh: '您所在的用户组无权访问本系统，请联系目录服务管理员。',
    },
  },
  PANEL_MANAGED_EXTERNALLY: {
    message: 'the account "{name}", including its password and roles, is managed by the enterprise directory',
    action:
      'Change it in the directory; the change applies at the next login. The panel can only disable the account.',
    retryable: false,
    status: 409,
    page: {
      en: 'This account is managed in the hospital directory. Change it there.',
      zh: '此账号由医院目录服务管理，请在目录服务中修改密码、姓名和角色。',
    },
  },
  PANEL_LOCKED: {
    message: 'too many failed attempts: locked on this node for another {seconds} s',
    action: 'Wait until the lock expires, then try again.',
    retryable: true,
    status: 429,
    page: {
      en: 'Too many failed attempts on this node. Try again in {seconds} s.',
      zh: '失败次数过多，已在本节点锁定，请 {seconds} 秒后重试。',
    },
    note: 'There were too many failed attempts for this username or from this address. Each node counts separately.',
  },
  PANEL_TOO_MANY_REQUESTS: {
    message: 'too many requests from this address; retry in {seconds} s',
    action: 'Reduce the request rate.',
    retryable: true,
    status: 429,
    page: { en: 'Too many requests. Try again in {seconds} s.', zh: '请求过于频繁，请 {seconds} 秒后重试。' },
    note: 'One address sent more than 30000 requests in a minute, too many login attempts arrived at once, or too many pages are open on the node.',
  },
  PANEL_BUSY: {
    message: 'the node is overloaded, and has done nothing with this request; retry in {seconds} s',
    action: 'Send the same request again. The pages do that automatically.',
    retryable: true,
    page: {
      en: 'The system is busy, and nothing was changed. Try again in a moment.',
      zh: '系统繁忙，本次请求未执行，请稍后重试。',
    },
  },
  PANEL_FOREIGN_REQUEST: {
    message: 'the request is cross-site or lacks the x-wardline header',
    action: "Use the panel's own pages. API clients must send the header x-wardline: 1 and their API key.",
    retryable: false,
    status: 403,
    page: { zh: '已拒绝跨站请求，请刷新页面后重试。' },
  },
  PANEL_ALREADY_SET_UP: {
    message: 'the first account already exists, and this is not an unused founder code of the last 72 hours',
    action: 'Log in, or ask the security administrator for an account.',
    retryable: false,
    status: 409,
    page: {
      zh: '本站点已有账号，而此代码不正确、已使用或已超过 72 小时。请直接登录，或联系安全管理员开通账号。',
    },
  },
  PANEL_ROLES_SEPARATED: {
    message: 'no account may have these roles together: {roles}',
    action: 'Separation of duties applies to administrator roles: assign these roles to different people.',
    retryable: false,
    field: 'roles',
    page: {
      en: 'Security administrator and Audit administrator can only be combined with Auditor. Assign the other roles to another account.',
      zh: '安全管理员和审计管理员须专人担任，除“审计员”外不能兼任其他角色。',
    },
    note: 'One account would hold more than one of the system, security and audit administrator roles, directly or through directory groups.',
  },
  PANEL_LAST_ADMINISTRATOR: {
    message: 'the last security administrator cannot be removed, disabled or reset',
    action:
      'Have another security administrator confirmed first. Otherwise choose Accounts and join key → Reset an account at the console.',
    retryable: false,
    field: 'roles',
    page: {
      en: 'At least one enabled security administrator is required.',
      zh: '必须至少保留一名启用的安全管理员。',
    },
  },
  PANEL_LAST_FACTOR: {
    message: 'the account would be left without a 2FA method',
    action: 'Add another passkey first, or ask the security administrator to reset 2FA.',
    retryable: false,
    page: {
      en: 'This is your only two-factor method. Add another one before deleting it.',
      zh: '这是此账号唯一的双因素认证方式，请先添加其他方式。',
    },
  },
  PANEL_LOGIN_TOO_OLD: {
    message: 'passkeys can be changed only within {minutes} minutes of logging in',
    action: 'Log out, log in and try again.',
    retryable: false,
    status: 403,
    page: {
      en: 'For security, passkeys can only be changed within 10 minutes of logging in. Log out and log in again.',
      zh: '为保障安全，只能在登录后 10 分钟内更改通行密钥。请退出后重新登录。',
    },
  },
  PANEL_NOT_INTEGRATION_ACCOUNT: {
    message: 'the account "{name}" cannot have an API key: it has roles other than "integration"',
    action: 'Create an account with only this role and issue the API key for that account.',
    retryable: false,
    page: {
      en: 'API keys are only available to accounts whose only role is Integration.',
      zh: '只有角色仅为“系统集成”的账号才能生成 API 密钥。',
    },
  },
  PANEL_NAME_TAKEN: {
    message: 'the account "{name}" already exists',
    action: 'Choose another username.',
    retryable: false,
    status: 409,
    field: 'name',
    page: { en: 'This username is already in use.', zh: '该用户名已存在。' },
  },
  PANEL_NUMBER_TAKEN: {
    message: 'the agent number {number} is already assigned to {name}',
    action: 'Enter another number, or edit that agent from the list.',
    retryable: false,
    status: 409,
    field: 'id',
    page: { en: 'This agent ID is already in use.', zh: '该工号已存在。' },
  },
  PANEL_PROMPT_IN_USE: {
    message: 'the prompt "{prompt}" is used by step "{step}" of the flow "{flow}"',
    action: 'Remove the prompt from the flow, activate the flow, and delete the prompt again.',
    retryable: false,
    status: 409,
    page: {
      en: 'An active IVR flow uses this prompt. Remove it from the flow first ({message}).',
      zh: '生效中的 IVR 流程正在使用该提示音，请先将其从流程中移除（{message}）。',
    },
  },
  PANEL_TOO_MANY_PROMPTS: {
    message: 'the site already has {count} custom prompts and recordings',
    action: 'Delete a prompt that is no longer used.',
    retryable: false,
    status: 409,
    page: {
      en: 'The limit of custom prompts has been reached. Delete one that is no longer used.',
      zh: '自定义提示音数量已达上限，请删除不再使用的提示音。',
    },
  },
  PANEL_OTHER_DEPARTMENT: {
    message: 'agent {agentId} does not belong only to your departments',
    action: 'Ask the duty manager to make the change.',
    retryable: false,
    status: 403,
    page: {
      en: 'This agent does not belong only to your departments. Ask the duty manager to make the change.',
      zh: '该坐席不完全属于您的科室。请联系值班主任修改。',
    },
  },
  PANEL_RECORDING_NOT_FOUND: {
    message: 'call "{callId}" has no recording that this account may see',
    action: "A recording appears shortly after its call ends. Check the department's recording policy.",
    retryable: false,
    status: 404,
    page: {
      en: 'No recording was found. The call may be unrecorded, still in progress or in another department, or its recording may have expired.',
      zh: '没有找到录音。该通话可能未录音、尚未结束、录音已到期销毁，或属于其他科室。',
    },
  },
  PANEL_POLICY_DENIED: {
    message: 'the access policies deny "{action}" (policy: {policy})',
    action: 'See Contacts > Recording requests > Policies for who may do this.',
    retryable: false,
    status: 403,
    page: {
      en: 'The access policies do not allow this. See Contacts > Recording requests > Policies.',
      zh: '访问策略不允许此操作，详见“联络记录 → 录音申请”页的“访问策略”。',
    },
  },
  PANEL_NO_GRANT: {
    message: 'you have no approved request to {action} this recording',
    action: 'Request the recording and wait for another user to approve it.',
    retryable: false,
    status: 403,
    page: {
      en: 'You have no valid grant for this. Request the recording and wait for approval.',
      zh: '没有此录音的有效授权，请先申请并等待审批。',
    },
  },
  PANEL_REQUEST_UNSIGNED: {
    message: 'the requester has not signed the request, and a key vault needs the signatures of two people',
    action: 'The requester signs it with an approval key under Contacts > Recording requests.',
    retryable: false,
    status: 409,
    page: {
      en: 'Both people must sign, and the requester has not. The requester signs under Contacts > Recording requests.',
      zh: '调阅须由两人签名，申请人尚未签名。请申请人在“联络记录 > 录音申请”中签名。',
    },
  },
  PANEL_SIGNER_NOT_PINNED: {
    message: 'no key vault accepts this approval key for your account',
    action: 'Enrol an approval key, and have two other key holders endorse it.',
    retryable: false,
    status: 409,
    page: {
      en: 'No key vault accepts this approval key. Enrol one, and have two other key holders endorse it.',
      zh: '密钥库不接受此审批密钥。请先登记审批密钥，并由另外两人确认。',
    },
  },
  PANEL_BREAK_GLASS_LIMIT: {
    message: 'you have reached the limit of {limit} unreviewed break-glass accesses',
    action:
      'Send an ordinary request, or ask a security administrator to review your accesses under Approvals.',
    retryable: false,
    status: 403,
    page: {
      en: 'You have reached the limit of {limit} unreviewed break-glass accesses. Send an ordinary request, or ask a security administrator to review them.',
      zh: '您待复核的紧急调阅已达 {limit} 次上限。请改为提交普通申请，或请安全管理员先完成复核。',
    },
  },
  PANEL_PLAYBACK_ENDED: {
    message: 'the playback has ended',
    action: 'Open the recording again. If the grant has expired or was revoked, request it again.',
    retryable: false,
    status: 410,
    page: {
      en: 'Playback has ended: the grant expired or was revoked, or another node took over. Try again, or make a new request.',
      zh: '播放已结束：授权已过期或被撤销，或已切换到其他节点。请重试，或重新申请。',
    },
    note: 'The grant or the login ended, the playback was idle for 30 minutes, or another node now serves the panel.',
  },
  PANEL_RANGE_UNSATISFIABLE: {
    message: 'the requested range is outside the {bytes} bytes of the audio',
    action: 'Request a range within the file.',
    retryable: false,
    status: 416,
    page: { en: 'The requested position is outside the recording.', zh: '请求的位置超出了录音范围。' },
  },
  PANEL_RECORDING_UNAVAILABLE: {
    message: 'no recorder can supply the recording: {problem}',
    action: 'Check the recorders and the S3 storage under Alerts, then try again.',
    retryable: true,
    page: { zh: '暂时无法从任何录音服务读取此录音，请查看告警后重试。' },
  },
  PANEL_VAULT_UNAVAILABLE: {
    message: 'no key vault can decrypt the recording: {problem}',
    action: 'Have the key custodians start or unlock a vault. Recording is not affected.',
    retryable: true,
    page: {
      en: 'The key vaults are locked or unreachable, so playback is not possible. Ask the key custodians to unlock or start one. Recording is not affected.',
      zh: '密钥库已锁定或无法连接，暂时不能播放。请联系密钥保管人解锁或启动密钥库。录音不受影响。',
    },
  },
  PANEL_VAULT_REFUSED: {
    message: 'the key vault refused access: {problem}',
    action: 'Request the recording again. If that fails too, tell the security administrator.',
    retryable: false,
    status: 403,
    page: {
      zh: '密钥库拒绝了此次调阅：授权须有两人的有效签名，签署人的密钥可能已被吊销，或授权已到期、次数已用完。请重新申请；如仍失败，请联系安全管理员。',
    },
    note: 'A vault did not accept the grant, its signature or the audit proof, or the grant is used up.',
  },
  PANEL_APPROVAL_REFUSED: {
    message: 'this decision is not allowed: {problem}',
    action:
      "Check the request's status in the list. Another user may have decided it already, or may have to.",
    retryable: false,
    status: 409,
    page: { zh: '操作失败：申请可能已处理或已过期。申请须由他人审批，且只有申请人可以撤回。' },
  },
  PANEL_ACCOUNT_RESTRICTED: {
    message:
      'two-person rule: a new or reset account or API key cannot search, open or contact patients until it is confirmed',
    action:
      'Give the check code to two administrators, operators or compliance officers, who confirm it under Approvals. Until then, transfer the caller to a colleague.',
    retryable: false,
    status: 403,
    page: {
      en: 'Two-person rule: a new or reset account cannot search, open or contact patients until it is confirmed. Give your check code to two administrators, operators or compliance officers, who confirm it under Approvals. Until then, transfer the caller to a colleague.',
      zh: '双人规则：新建或被重置的账号经确认后，才能查找、查看或联系患者。请把核对码告知两名管理员、运维人员、值班主任或合规专员，由其在“审批”页确认。在此之前，请将来电转给同事。',
    },
    note: 'Give the check code to two confirmers; see [Two people](administrator/two-people.md#agents-and-api-keys).',
  },
  PANEL_NOT_CONFIRMED: {
    message: 'two-person rule: this needs a role that takes effect only once the account is confirmed',
    action:
      'Give your check code to two administrators, operators or compliance officers, who confirm the account under Approvals.',
    retryable: false,
    status: 403,
    page: {
      en: 'Two-person rule: this needs a role that takes effect only once the account is confirmed. Give your check code to two administrators, operators or compliance officers, who confirm the account under Approvals.',
      zh: '双人规则：账号经确认后，此操作所需的角色才会生效。请把核对码告知两名管理员、运维人员、值班主任或合规专员，由其在“审批”页确认。',
    },
    note: 'Give your check code to two confirmers; see [Two people](administrator/two-people.md).',
  },
  PANEL_SPONSOR: {
    message:
      "two-person rule: you created, reset or re-enabled the requester's account, so you cannot decide its requests",
    action: 'Ask another approver, such as a duty manager or compliance officer.',
    retryable: false,
    status: 403,
    page: {
      en: 'Two-person rule: you created, reset or re-enabled the requester’s account, so you cannot decide its requests. Ask another approver, such as a duty manager or compliance officer.',
      zh: '双人规则：申请人的账号由您创建、重置或重新启用，您不能审批其申请。请由其他审批人（如值班主任或合规专员）处理。',
    },
  },
  PANEL_REQUESTER_CHANGED: {
    message:
      "two-person rule: the requester's account has since been reset or disabled, or has lost its role",
    action: 'Ask a confirmed user with the required role to submit the request again.',
    retryable: false,
    status: 409,
    page: {
      en: 'Two-person rule: the requester’s account has since been reset or disabled, or has lost its role. Ask a confirmed user with the required role to submit the request again.',
      zh: '双人规则：提交申请后，申请人的账号已被重置、停用或失去相应角色。请由具备该角色的已确认用户重新申请。',
    },
  },
  PANEL_APPROVAL_REQUIRED: {
    message:
      'two-person rule: request {approvalId} is waiting for another person with one of these roles: {roles}',
    action:
      'Nothing was changed yet. If the response has isKept, the approval applies the change. Otherwise repeat the same request after it.',
    retryable: false,
    status: 409,
    page: {
      en: 'Two-person rule: another person must approve this. Your request has been submitted, and nothing has changed yet. Approvals shows who can approve it; afterwards, do exactly the same again.',
      zh: '双人规则：此操作须经另一人批准，申请已提交，尚未做任何更改。“审批”页列有可批准的角色；批准后请原样再操作一次。',
    },
  },
  PANEL_TWO_CONFIRMERS: {
    message: 'two-person rule: an account is confirmed by two different people other than its owner',
    action:
      'Ask another person listed under Approvals. If there is none, choose Accounts and join key → Confirm an account at the console.',
    retryable: false,
    status: 403,
    page: {
      en: 'Two-person rule: an account is confirmed by two different people other than its owner. Ask another person listed under Approvals. If there is none, choose Accounts and join key → Confirm an account at the console.',
      zh: '双人规则：账号须由本人以外的两人分别确认。请联系“审批”页列出的其他人员；如无人可确认，请在控制台选择“Accounts and join key → Confirm an account”。',
    },
  },
  PANEL_NOT_ENROLLED: {
    message: 'only an enabled account with its own password and second factor can be confirmed',
    action: 'Ask the owner to enrol first. The security administrator can issue a new enrolment code.',
    retryable: false,
    status: 409,
    page: {
      en: 'Only an enabled account with its own password and second factor can be confirmed. Ask the owner to enrol first. The security administrator can issue a new enrolment code.',
      zh: '只有已启用、且本人已设置密码并绑定双因素认证的账号才能确认。请本人先激活账号；安全管理员可重新生成激活码。',
    },
  },
  PANEL_WRONG_CHECK_CODE: {
    message: "the check code does not match the account's current credentials and roles",
    action:
      'Ask the owner to reload the panel and read it out. If the owner cannot log in, tell the security administrator.',
    retryable: false,
    status: 409,
    page: {
      en: 'The check code does not match the account’s current credentials and roles. Ask the owner to reload the panel and read it out. If the owner cannot log in, tell the security administrator.',
      zh: '核对码与账号当前的凭据和角色不符。请本人刷新页面后重新告知；如本人无法登录，请联系安全管理员。',
    },
  },
  PANEL_WRONG_CONFIRMATION_CODE: {
    message:
      'the confirmation code is for another account, is used or older than 7 days, or the account has changed',
    action: 'Check the username on the slip, or ask its issuer for a new one.',
    retryable: false,
    status: 409,
    page: {
      en: 'This code is wrong or no longer valid. Check that the slip has your username, or ask its issuer for a new one.',
      zh: '确认码错误或已失效。请核对确认条上的用户名是否为您本人，或请发放人重新生成。',
    },
  },
  PANEL_WRONG_ENROLMENT_CODE: {
    message: 'the username or enrolment code is incorrect, or the code is used or older than 72 hours',
    action: 'Check both, or ask the security administrator to reset the account for a new code.',
    retryable: false,
    status: 401,
    page: {
      en: 'The username or enrolment code is incorrect, or the code is used or older than 72 hours. Check both, or ask the security administrator to reset the account for a new code.',
      zh: '用户名或激活码不正确，或激活码已使用、已超过 72 小时。请核对，或请安全管理员重置账号以获取新激活码。',
    },
  },
  PANEL_ACCOUNT_RESET: {
    message: 'this account was reset by {by}',
    action:
      'Use your enrolment code, or the password that you chose with it. If you did not ask for a reset, tell the duty manager at once.',
    retryable: false,
    status: 401,
    page: {
      en: 'Login refused: {message}. {action}',
      zh: '此账号已被重置。请使用激活码，或激活时设置的新密码。如果您没有申请重置，请立即报告值班主任。',
    },
  },
  PANEL_NOT_IN_SET_UP: {
    message:
      "founders' codes are issued only after the first account is created and before a second is confirmed",
    action:
      'On a new site, create the first account. Otherwise add the person on the People page and have the account confirmed.',
    retryable: false,
    status: 409,
    page: {
      en: 'Founders’ codes are issued only after the first account is created and before a second is confirmed. On a new site, create the first account. Otherwise add the person under Settings → People and have the account confirmed.',
      zh: '只有在首个账号创建之后、第二个账号确认之前，才能生成初始管理员代码。新站点请先创建首个账号；否则请在“设置 → 人员”页新建账号并完成确认。',
    },
  },
  PANEL_NO_RECORDER: {
    message: 'no recorder is responding',
    action: 'Check the alarms, and try again when a recorder is back.',
    retryable: true,
    page: {
      en: 'No recorder is responding. Check the alarms, and try again.',
      zh: '所有录音服务均无响应。请查看告警后重试。',
    },
  },
  PANEL_NODE_UNAVAILABLE: {
    message: 'the panel on node {node} is not responding: {problem}',
    action: 'Check the node on the Nodes page; its calls may be unaffected. Try again when it is back.',
    retryable: true,
    page: {
      en: 'The admin service on that node is not responding. Its calls may be unaffected. See Nodes.',
      zh: '该节点的管理服务无响应，通话可能仍然正常。详见“站点 → 状态与节点”页。',
    },
  },
});
