/** Texts for accounts, approvals and the audit log. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'account.add': { en: 'Add account', zh: '新建账号' },
  'account.roles': { en: 'Roles', zh: '角色' },
  'account.separated': {
    en: 'Security administrator and Audit administrator can only be combined with Auditor',
    zh: '安全管理员和审计管理员须专人担任，除“审计员”外不能兼任其他角色',
  },
  'account.notSeparated': {
    en: 'Duties are not separated: {names} can both grant roles and operate the system',
    zh: '权限未分离：{names} 同时拥有授权和运维权限',
  },
  'account.notSeparatedHelp': {
    en: 'Founders have both for initial setup. Once other people’s operations accounts are confirmed, remove the extra roles from the founders.',
    zh: '初始管理员为完成初始化而兼有两类权限。其他人员的运维账号确认后，请移除初始管理员的多余角色（等级保护要求安全管理员专职）。',
  },
  'account.departments': { en: 'Departments', zh: '科室' },
  'account.departmentsHelp': {
    en: 'Agents, supervisors and clinicians see calls for these departments only',
    zh: '坐席、主管和医师只能查看所选科室的来电',
  },
  'account.disabled': { en: 'Disabled', zh: '停用' },
  'account.enabled': { en: 'Enabled', zh: '启用' },
  'account.twoFactor': { en: '2FA', zh: '双因素认证' },
  'account.state': { en: 'Status', zh: '状态' },
  'account.revoke': { en: 'Force logout', zh: '强制下线' },
  'account.revokeSure': { en: 'Log this account out of all sessions?', zh: '确定强制下线该账号的所有会话？' },
  'account.revoked': { en: 'All sessions logged out', zh: '已强制下线' },
  'account.key': { en: 'API key', zh: 'API 密钥' },
  'account.keySure': { en: 'Generate an API key for this account?', zh: '确定为此账号生成 API 密钥？' },
  'account.keyAgainSure': {
    en: 'Generate a new API key? The current key stops working immediately, and the new one needs confirmation.',
    zh: '确定重新生成 API 密钥？原密钥将立即失效，新密钥须经确认。',
  },
  'account.keyMade': { en: 'API key for {name}', zh: '{name} 的 API 密钥' },
  'account.keyThen': {
    en: 'The key reaches patients once two people have confirmed it under Approvals. You may be one of them. Its check code: {code}',
    zh: '须由两人在“合规 → 审批”页确认后，此密钥才能访问患者数据，您可以是其中之一。核对码：{code}',
  },
  'account.keyHelp': {
    en: 'Copy the key now; it will not be shown again. Send it in the Authorization: Bearer header.',
    zh: '密钥仅显示一次，请立即复制。调用接口时通过 Authorization: Bearer 请求头传递。',
  },

  'role.operations': { en: 'Operations', zh: '运维' },
  'role.dutyManager': { en: 'Duty manager', zh: '值班主任' },
  'role.supervisor': { en: 'Supervisor', zh: '坐席主管' },
  'role.complianceOfficer': { en: 'Compliance officer', zh: '合规专员' },
  'role.agent': { en: 'Agent', zh: '坐席' },
  'role.pharmacist': { en: 'Pharmacist', zh: '药师' },
  'role.clinician': { en: 'Clinician', zh: '医师' },
  'role.auditor': { en: 'Auditor', zh: '审计员' },
  'role.wallBoard': { en: 'Wallboard', zh: '监控大屏' },
  'role.integration': { en: 'Integration', zh: '系统集成' },
  'role.systemAdministrator': { en: 'System administrator', zh: '系统管理员' },
  'role.securityAdministrator': { en: 'Security administrator', zh: '安全管理员' },
  'role.auditAdministrator': { en: 'Audit administrator', zh: '审计管理员' },

  'approval.ask': { en: 'Request approval', zh: '发起审批' },
  'approval.send': { en: 'Submit', zh: '提交' },
  'approval.what': { en: 'Requested action', zh: '申请事项' },
  'approval.why': { en: 'Reason', zh: '申请原因' },
  'approval.hours': { en: 'Valid for (hours)', zh: '有效期（小时）' },
  'approval.by': { en: 'Requested by {name} at {time}', zh: '{name} 于 {time} 申请' },
  'approval.until': { en: 'expires {time}', zh: '有效期至 {time}' },
  'approval.note': { en: 'Comment: {note}', zh: '审批意见：{note}' },
  'approval.decidedBy': { en: 'reviewed by {name}', zh: '审批人：{name}' },
  'approval.other': { en: 'Awaiting another user’s approval', zh: '需由其他用户审批' },
  'approval.approve': { en: 'Approve', zh: '同意' },
  'approval.refuseWhy': {
    en: 'Reason, shown to the requester (optional)',
    zh: '拒绝原因（选填，申请人可见）',
  },
  'approval.refuse': { en: 'Reject', zh: '拒绝' },
  'approval.none': { en: 'No approval requests', zh: '暂无审批申请' },

  'approvalAction.general': { en: '{subject}', zh: '{subject}' },
  'approvalAction.endIsolation': {
    en: 'Restore full operation on node {subject}: the DR site is not active',
    zh: '恢复节点 {subject} 的全部功能：已确认灾备站点未接管',
  },

  'approvalState.pending': { en: 'Pending', zh: '待审批' },
  'approvalState.approved': { en: 'Approved', zh: '已同意' },
  'approvalState.refused': { en: 'Rejected', zh: '已拒绝' },
  'approvalState.withdrawn': { en: 'Withdrawn', zh: '已撤回' },
  'approvalState.expired': { en: 'Expired', zh: '已过期' },

  'refusal.samePerson': { en: 'Users cannot approve or reject their own requests', zh: '不能审批本人的申请' },
  'refusal.notRequester': { en: 'Only the requester can withdraw a request', zh: '只有申请人可以撤回' },
  'refusal.decided': { en: 'The request was already decided', zh: '申请已处理' },
  'refusal.expired': { en: 'The request has expired', zh: '申请已过期' },

  'audit.settingsProposed': { en: 'Settings saved', zh: '保存设置' },
  'audit.settingsActivated': { en: 'Settings activated', zh: '启用设置' },
  'audit.settingsRolledBack': { en: 'Settings rolled back', zh: '回滚设置' },
  'audit.approvalRequested': { en: 'Approval requested', zh: '发起审批' },
  'audit.approvalGiven': { en: 'Request approved', zh: '同意申请' },
  'audit.approvalRefused': { en: 'Request rejected', zh: '拒绝申请' },
  'audit.approvalWithdrawn': { en: 'Request withdrawn', zh: '撤回申请' },
  'audit.complaintTyped': { en: 'Symptoms entered', zh: '录入主诉' },
  'audit.callEscalated': { en: 'Call escalated to emergency', zh: '通话升级为急救' },
  'audit.keywordAlertDismissed': { en: 'Keyword alert dismissed', zh: '关闭关键词告警' },
  'audit.emergencyUndone': { en: 'Escalation or queue move undone', zh: '撤销急救或退回原队列' },
  'audit.callbackEnded': { en: 'Callback handled manually', zh: '人工处理待回拨来电' },
  'audit.passkeyAdded': { en: 'Passkey added', zh: '添加通行密钥' },
  'audit.passwordChanged': { en: 'Password changed', zh: '修改密码' },
  'audit.routingProposed': { en: 'Routing saved', zh: '保存路由规则' },
  'audit.routingDryRun': { en: 'Routing dry run', zh: '试运行路由规则' },
  'audit.routingActivated': { en: 'Routing activated', zh: '启用路由规则' },
  'audit.routingRolledBack': { en: 'Routing rolled back', zh: '回滚路由规则' },
  'audit.login': { en: 'Login', zh: '登录' },
  'audit.logout': { en: 'Logout', zh: '退出登录' },
  'audit.firstAccount': { en: 'First account created', zh: '创建首个账号' },
  'audit.accountAdded': { en: 'Account created', zh: '新建账号' },
  'audit.accountChanged': { en: 'Account updated', zh: '修改账号' },
  'audit.sessionsRevoked': { en: 'Sessions revoked', zh: '强制下线' },
  'audit.notAllowed': { en: 'Access denied', zh: '越权访问' },
  'audit.callsExported': { en: 'Call history exported', zh: '导出通话记录' },
  'audit.testCallMade': { en: 'Test call placed', zh: '发起拨测' },
  'audit.nodeDrained': { en: 'Node drained', zh: '暂停节点接入' },
  'audit.restartRequested': { en: 'Service restart requested', zh: '重启服务' },
  'audit.nodeOpened': { en: 'Node resumed calls', zh: '恢复节点接入' },
  'audit.addressMoved': { en: 'Service address moved', zh: '切换虚拟IP' },
  'audit.callsMoved': { en: 'Calls moved in a switchover', zh: '通话随虚拟IP切换' },
  'audit.callsTakenOver': { en: 'Calls taken over from a failed node', zh: '接管故障节点的通话' },
  'audit.promptReplaced': { en: 'Prompt replaced', zh: '替换提示音' },
  'audit.promptReset': { en: 'Built-in prompt restored', zh: '恢复默认提示音' },
  'audit.agentChanged': { en: 'Agent updated', zh: '修改坐席' },
  'audit.agentRemoved': { en: 'Agent deleted', zh: '删除坐席' },
  'audit.seatChanged': { en: 'Extension updated', zh: '修改分机' },
  'audit.seatLogin': { en: 'Agent login', zh: '坐席签入' },
  'audit.passkeyRemoved': { en: 'Passkey deleted', zh: '删除通行密钥' },
  'audit.keyMade': { en: 'API key generated', zh: '生成 API 密钥' },
  'audit.keyRemoved': { en: 'API key revoked', zh: '吊销 API 密钥' },

  'outcome.done': { en: 'Success', zh: '成功' },
  'outcome.refused': { en: 'Denied', zh: '拒绝' },
  'outcome.failed': { en: 'Failed', zh: '失败' },

  'factor.password': { en: 'Password', zh: '密码' },
  'factor.totp': { en: 'Authenticator app', zh: '动态验证码' },
  'factor.passkey': { en: 'Passkey', zh: '通行密钥' },
  'factor.demo': { en: 'Demo login', zh: '演示登录' },
  'factor.oidc': { en: 'Single sign-on', zh: '统一身份认证' },

  'detail.none': { en: 'none', zh: '无' },
  'detail.roles': { en: 'Roles: {value}', zh: '角色：{value}' },
  'detail.departments': { en: 'Departments: {value}', zh: '科室：{value}' },
  'detail.displayName': { en: 'Display name: {value}', zh: '姓名：{value}' },
  'detail.password': { en: 'New password set', zh: '已设置新密码' },
  'detail.secondFactor': { en: 'Credentials reset', zh: '已重置登录凭据' },
  'detail.reason': { en: 'Reason: {value}', zh: '原因：{value}' },
  'detail.requestedBy': { en: 'Requested by {value}', zh: '申请人：{value}' },
  'detail.from': { en: 'From {value}', zh: '来源：{value}' },

  'account.rolesHelp': {
    en: 'Except for Agent, Wallboard and Integration, an added role takes effect once two people confirm it',
    zh: '除坐席、监控大屏和系统集成外，新增角色须经两人确认后生效',
  },
  'account.disabledHelp': {
    en: 'A re-enabled account must be confirmed again',
    zh: '重新启用的账号须再次确认',
  },
  'account.reset': { en: 'Reset', zh: '重置' },
  'account.resetSure': {
    en: 'Replace the password and 2FA with an enrolment code?',
    zh: '确定清除密码和双因素认证，并生成激活码？',
  },
  'account.resetHelp': {
    en: 'Its sessions, approval keys and confirmation end at once.',
    zh: '该账号的会话、审批密钥和确认状态将立即失效。',
  },
  'account.codeMade': { en: 'Enrolment code for {name}', zh: '{name} 的激活码' },
  'account.codeHelp': {
    en: 'Give it to the owner with the username {name}. It works once, within 72 hours, under “New account or lost phone?” on the login page. It will not be shown again.',
    zh: '激活码仅显示一次，请连同用户名 {name} 交给本人，由其在登录页的“新账号或手机丢失？”中输入。72 小时内有效，只能使用一次。',
  },
  'account.codeThen': {
    en: 'Two people then confirm the account under Approvals. You may be one of them.',
    zh: '之后须由两人在“合规 → 审批”页确认该账号，您可以是其中之一。',
  },
  'account.awaits.confirmation': { en: 'Awaiting confirmation', zh: '待确认' },
  'account.awaits.patientData': { en: 'Restricted until confirmed', zh: '受限，待确认' },
  'account.awaits.review': { en: 'Awaiting review', zh: '待复核' },
  'confirmation.pendingRole': { en: '{role} (pending)', zh: '{role}（待确认）' },
  'confirmation.of': { en: 'Confirm the account of {name}', zh: '确认 {name} 的账号' },
  'confirmation.confirm': { en: 'Confirm', zh: '确认' },
  'confirmation.ask': {
    en: 'Ask {name}, in person or by phone, for the check code shown after login. Never accept it from someone else. You vouch that this person set up the password and authenticator, has no other account, and should have these roles.',
    zh: '请当面或电话向 {name} 本人询问登录后显示的核对码，切勿由他人转告。确认即表示您证实：密码和验证器由本人设置，本人没有其他账号，且应当拥有这些角色。',
  },
  'confirmation.askKey': {
    en: 'Ask the person who runs {name} for the check code. It was shown with the key, and GET /api/key returns it. You vouch that this system needs the key and its departments.',
    zh: '请向 {name} 的系统负责人询问核对码。核对码在生成密钥时显示，也可通过 GET /api/key 获取。确认即表示您证实：该系统需要此密钥及其科室权限。',
  },
  'confirmation.checkCode': { en: 'Check code', zh: '核对码' },
  'confirmation.notEnrolled': { en: 'The owner must enrol first', zh: '须由本人先激活账号' },
  'confirmation.atConsole': {
    en: 'Too few people can confirm it. Run as root on a node:',
    zh: '可确认的人数不足。请在任一节点以 root 身份运行：',
  },
  'confirmation.waitingFor': { en: 'Can be confirmed by {names}', zh: '可由以下人员确认：{names}' },
  'confirmation.list.confirmation': { en: 'Accounts to confirm', zh: '待确认账号' },
  'confirmation.list.confirmation.help': {
    en: 'Pending roles take effect once two people other than the owner have confirmed the account.',
    zh: '由本人以外的两人确认后，待确认的角色才会生效。',
  },
  'confirmation.list.review': { en: 'Accounts from before the upgrade', zh: '升级前已有的账号' },
  'confirmation.list.review.help': {
    en: 'These keep their roles, but one person may have created them alone. Confirm each with its owner, or have it disabled.',
    zh: '这些账号的角色照常有效，但可能由一人单独创建。请逐一向本人核实并确认，无法核实的请停用。',
  },
  'confirmation.sponsors': { en: 'Created or reset by', zh: '创建或重置人' },
  'confirmation.votes': { en: 'Confirmed by', zh: '已确认' },
  'confirmation.next': { en: 'Next step', zh: '下一步' },
  'confirmation.alone': {
    en: 'Fewer than two people can approve. Add a second person under System → Users, and have root confirm that account at the console. On a new site, use a founder’s code instead.',
    zh: '可审批的人员不足两名。请在“系统 → 账号管理”页添加第二个人，再由 root 在控制台确认该账号；新站点请改用初始管理员代码。',
  },
  'confirmation.setUp': {
    en: 'Setup is unfinished: you can configure alone, but cannot export recordings or backups. Give the founders’ codes from the setup to two colleagues. For new codes, choose Accounts and join key at the console, or run “wardline account founders”.',
    zh: '初始化尚未完成：您可以独自配置，但不能导出录音或备份。请把安装向导给出的初始管理员代码分别交给两位同事。如需新代码，请在控制台选择“Accounts and join key”，或运行 wardline account founders。',
  },
  'confirmation.own.confirmation': {
    en: 'These roles take effect once two other people have confirmed your account: {roles}.',
    zh: '以下角色须经另外两人确认您的账号后生效：{roles}。',
  },
  'confirmation.own.review': {
    en: 'Your account dates from before the upgrade. It keeps working, and colleagues will review it.',
    zh: '您的账号创建于升级之前，可照常使用，同事将对其复核。',
  },
  'confirmation.ownCode': { en: 'Your check code: {code}', zh: '您的核对码：{code}' },
  'confirmation.ownHelp': {
    en: 'Tell this code yourself to two administrators, operators, duty managers or compliance officers, who enter it under Approvals. If there are not two, root can confirm the account at the console. This page then opens the panel.',
    zh: '请亲自把核对码告知两名管理员、运维人员、值班主任或合规专员，由其在“合规 → 审批”页输入。如不足两人，可由 root 在控制台确认。确认后本页将自动进入管理面板。',
  },
  'confirmation.wasReset': {
    en: '{name} reset your account at {time}. If you did not ask for this, tell the duty manager.',
    zh: '{name} 于 {time} 重置了您的账号。如非您本人申请，请报告值班主任。',
  },
  'confirmation.list.patientData': {
    en: 'New or reset agents and API keys',
    zh: '新建或被重置的坐席和 API 密钥',
  },
  'confirmation.list.patientData.help': {
    en: 'The agents take calls and see the caller’s card. Search, break-glass, booking, lists of patients and an API key’s SMS wait until two people have confirmed the account.',
    zh: '这些坐席可以接听来电并查看来电弹屏。患者查找、紧急调阅、预约办理、各类患者列表以及 API 密钥发送短信，须由两人确认账号后才能使用。',
  },
  'confirmation.own.patientData': {
    en: 'You can take calls and handle emergencies. Patient search, break-glass, booking and lists of patients wait until two people, such as a duty manager and the security administrator, confirm your account.',
    zh: '您可以接听来电、处理急救。患者查找、紧急调阅、预约办理和各类患者列表，须由两人（如值班主任和安全管理员）确认您的账号后才能使用。',
  },
  'confirmation.list.key': { en: 'API keys that one person has made', zh: '由一人生成的 API 密钥' },
  'confirmation.list.key.help': {
    en: 'They date from set-up or from an earlier release, and keep working. Confirm each one, or disable its account.',
    zh: '这些密钥生成于初始化期间或升级之前，可照常使用。请逐一确认，或停用其账号。',
  },
  'confirmation.list.transcripts': {
    en: 'Agents whose account one person has made',
    zh: '由一人创建或重置的坐席账号',
  },
  'confirmation.list.transcripts.help': {
    en: 'They date from set-up or from an earlier release, and work as usual, but see no live transcripts. Confirm each one, or disable it.',
    zh: '这些账号来自初始化期间或升级之前，可照常工作，但看不到实时转写。请逐一确认或停用。',
  },
  'confirmation.own.transcripts': {
    en: 'Live transcripts are hidden until two people, such as a duty manager and the security administrator, confirm your account. Keyword alerts still work.',
    zh: '账号须由两人（如值班主任和安全管理员）确认，才能看到实时转写。关键词提醒不受影响。',
  },
  'twoPeople.title': {
    en: 'The two-person rule: setup, a lost phone, small teams and disasters',
    zh: '双人规则：初始化、手机丢失、小型机构与灾难处置',
  },
  'twoPeople.rule': { en: 'The rule.', zh: '规则：' },
  'twoPeople.rule.text': {
    en: 'No one can create, recover or empower a second identity alone. Roles that approve, operate or monitor take effect once two other people confirm the account. Until then, an agent only takes calls and an API key reaches no patient. One person can remove rights.',
    zh: '任何人都不能独自创建、找回第二个身份或为其授权。具有审批、运维或监督权限的角色，须经另外两人确认账号后生效。确认之前，坐席只能接听来电，API 密钥不能访问患者数据。收回权限只需一人。',
  },
  'twoPeople.setUp': { en: 'First setup.', zh: '初始化：' },
  'twoPeople.setUp.text': {
    en: '“wardline account founders” prints codes for the second and third founder. The first founder configures alone only until the second has enrolled.',
    zh: 'wardline account founders 会生成第二、第三位初始管理员的代码。第二位加入之前，第一位可独自配置；此后不再允许。',
  },
  'twoPeople.lostPhone': { en: 'A lost phone.', zh: '手机丢失：' },
  'twoPeople.lostPhone.text': {
    en: 'A security administrator resets the account under System → Users. The owner enrols with the code, and two people confirm the account under Approvals. The administrator may be one of them.',
    zh: '由安全管理员在“系统 → 账号管理”页重置账号，本人凭激活码重新绑定，再由两人在“合规 → 审批”页确认。该管理员可以是其中之一。',
  },
  'twoPeople.clinic': { en: 'A two-person clinic.', zh: '只有两人的诊所：' },
  'twoPeople.clinic.text': {
    en: 'Each approves the other’s requests. After a reset, one runs “wardline account confirm” as root, and the other closes the alarm. If no administrator can log in, start with “wardline account reset”.',
    zh: '两人互相审批。重置账号后，由一人以 root 身份运行 wardline account confirm，另一人关闭告警。如果管理员都无法登录，请先运行 wardline account reset。',
  },
  'twoPeople.disaster': { en: 'A disaster at night.', zh: '夜间灾难：' },
  'twoPeople.disaster.text': {
    en: 'Two people with local accounts can promote the DR site without the quorum, the key vault or the directory. If you are alone, run “wardline promote --by USERNAME” as root on the DR node; “wardline restore” works likewise. Another person closes the alarm later.',
    zh: '即使数据库仲裁、密钥库和目录服务均不可用，两名持本地账号的人员仍可切换到灾备站点。只有一人时，请在灾备节点以 root 身份运行 wardline promote --by 用户名（恢复备份用 wardline restore），事后由另一人关闭告警。',
  },
  'approval.awaited': { en: 'Awaiting approval', zh: '等待批准' },
  'approval.once': {
    en: 'Another person must approve this. You can then do it once, within {hours} hours of this request.',
    zh: '此操作须经另一人批准。批准后，可在申请后的 {hours} 小时内执行一次。',
  },
  'approval.approvers': { en: 'Who can decide: {roles}', zh: '可审批的角色：{roles}' },
  'approval.usable': {
    en: 'The requester can now do this once, on the page where it was requested.',
    zh: '申请人现在可以回到原页面执行一次此操作。',
  },
  'approval.overrideHelp': {
    en: 'This has already happened, and the name is unverified. Ask that person, then approve it, or reject it and report an incident. Either closes the alarm.',
    zh: '此操作已经执行，所填姓名未经验证。请向本人核实：属实则同意，否则拒绝并按安全事件上报。两者都会关闭告警。',
  },
  'approvalAction.consoleOverride': {
    en: 'One person acted at the console: {subject}',
    zh: '控制台单人操作：{subject}',
  },
  'refusal.unconfirmed': { en: 'The account or role is not confirmed', zh: '账号或角色尚未确认' },
  'refusal.sponsor': {
    en: 'The approver created or reset the requester’s account',
    zh: '申请人的账号由审批人创建或重置',
  },
  'refusal.requesterChanged': {
    en: 'The requester’s account has changed since the request',
    zh: '申请人的账号在申请后已变更',
  },
  'refusal.notApproved': { en: 'A second person has not approved it', zh: '尚未经第二人批准' },
  'refusal.reset': { en: 'The account was reset', zh: '账号已被重置' },
  'audit.approvalUsed': { en: 'Approval used', zh: '执行已批准的操作' },
  'audit.approvalWaived': { en: 'Done alone during setup', zh: '初始化期间单人操作' },
  'audit.accountVouchedFor': { en: 'Account vouched for', zh: '提交账号确认' },
  'audit.accountConfirmed': { en: 'Account confirmed', zh: '完成账号确认' },
  'audit.founderAdded': { en: 'Founder’s account created', zh: '创建初始管理员账号' },
  'audit.founderCodesIssued': { en: 'Founders’ codes issued', zh: '生成初始管理员代码' },
  'audit.enrolmentCodeUsed': { en: 'One-time code entered', zh: '输入一次性代码' },
  'audit.consoleOverride': { en: 'Console override', zh: '控制台单人操作' },
  'alarm.setUpUnfinished': {
    en: 'Setup is unfinished: there is no second founder',
    zh: '初始化尚未完成：缺少第二位初始管理员',
  },
  'alarm.setUpUnfinished.next': {
    en: 'Give the founders’ codes from the setup to two colleagues. For new codes, choose Accounts and join key at the console, or run “wardline account founders”.',
    zh: '请把安装向导给出的初始管理员代码分别交给两位同事。如需新代码，请在控制台选择“Accounts and join key”，或运行 wardline account founders。',
  },
  'alarm.accountsUnconfirmed': {
    en: 'New, changed or reset accounts awaiting confirmation: {detail}',
    zh: '有 {detail} 个新建、变更或重置的账号待确认',
  },
  'alarm.accountsUnconfirmed.next': {
    en: 'Check with each owner, and confirm the account under Approvals.',
    zh: '请向本人核实后在“合规 → 审批”页确认。',
  },
  'alarm.accountsUnreviewed': {
    en: 'Accounts from before the upgrade awaiting review: {detail}',
    zh: '有 {detail} 个升级前的账号待复核',
  },
  'alarm.accountsUnreviewed.next': {
    en: 'They keep working. Review them under Approvals.',
    zh: '这些账号可照常使用。请在“合规 → 审批”页复核。',
  },
  'alarm.consoleOverride': {
    en: 'Console overrides awaiting review: {count}',
    zh: '有 {count} 次控制台单人操作待复核',
  },
  'alarm.consoleOverride.next': {
    en: 'A person other than the one who acted must review them under Approvals.',
    zh: '请由操作人以外的人员在“合规 → 审批”页复核。',
  },

  'todo.approvals': { en: 'Requests for you to decide', zh: '待我处理的申请' },
  'todo.breakGlass': { en: 'Break-glass access to review', zh: '待复核的紧急调阅' },
  'todo.confirmations': { en: 'Accounts for you to confirm', zh: '待我确认的账号' },
  'todo.outcomes': { en: 'Answers to your requests', zh: '我的申请有新结果' },
} satisfies TextTable;

export const hints = defineHints('accountsApi', {
  checkCode: {
    en: 'Enter the check code that the owner sees after logging in.',
    zh: '请填写账号本人登录后看到的核对码。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
