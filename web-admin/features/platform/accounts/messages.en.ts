/** English UI text for accounts, approvals and the audit log. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'account.add': 'Add account',
  'account.roles': 'Roles',
  'account.separated': 'Security administrator and Audit administrator can only be combined with Auditor',
  'account.notSeparated': 'Duties are not separated: {names} can both grant roles and operate the system',
  'account.notSeparatedHelp':
    'Founders have both for initial setup. Once other people’s operations accounts are confirmed, remove the extra roles from the founders.',
  'account.departments': 'Departments',
  'account.departmentsHelp': 'Agents, supervisors and clinicians see calls for these departments only',
  'account.disabled': 'Disabled',
  'account.enabled': 'Enabled',
  'account.twoFactor': '2FA',
  'account.state': 'Status',
  'account.revoke': 'Force logout',
  'account.revokeSure': 'Log this account out of all sessions?',
  'account.revoked': 'All sessions logged out',
  'account.key': 'API key',
  'account.keySure': 'Generate an API key for this account?',
  'account.keyAgainSure':
    'Generate a new API key? The current key stops working immediately, and the new one needs confirmation.',
  'account.keyMade': 'API key for {name}',
  'account.keyThen':
    'The key reaches patients once two people have confirmed it under Approvals. You may be one of them. Its check code: {code}',
  'account.keyHelp':
    'Copy the key now; it will not be shown again. Send it in the Authorization: Bearer header.',

  'role.operations': 'Operations',
  'role.dutyManager': 'Duty manager',
  'role.supervisor': 'Supervisor',
  'role.complianceOfficer': 'Compliance officer',
  'role.agent': 'Agent',
  'role.pharmacist': 'Pharmacist',
  'role.clinician': 'Clinician',
  'role.auditor': 'Auditor',
  'role.wallBoard': 'Wallboard',
  'role.integration': 'Integration',
  'role.systemAdministrator': 'System administrator',
  'role.securityAdministrator': 'Security administrator',
  'role.auditAdministrator': 'Audit administrator',

  'approval.ask': 'Request approval',
  'approval.send': 'Submit',
  'approval.what': 'Requested action',
  'approval.why': 'Reason',
  'approval.hours': 'Valid for (hours)',
  'approval.by': 'Requested by {name} at {time}',
  'approval.until': 'expires {time}',
  'approval.note': 'Comment: {note}',
  'approval.decidedBy': 'reviewed by {name}',
  'approval.other': 'Awaiting another user’s approval',
  'approval.approve': 'Approve',
  'approval.refuseWhy': 'Reason, shown to the requester (optional)',
  'approval.refuse': 'Reject',
  'approval.none': 'No approval requests',

  'approvalAction.general': '{subject}',
  'approvalAction.endIsolation': 'Restore full operation on node {subject}: the DR site is not active',

  'approvalState.pending': 'Pending',
  'approvalState.approved': 'Approved',
  'approvalState.refused': 'Rejected',
  'approvalState.withdrawn': 'Withdrawn',
  'approvalState.expired': 'Expired',

  'refusal.samePerson': 'Users cannot approve or reject their own requests',
  'refusal.notRequester': 'Only the requester can withdraw a request',
  'refusal.decided': 'The request was already decided',
  'refusal.expired': 'The request has expired',

  'audit.settingsProposed': 'Settings saved',
  'audit.settingsActivated': 'Settings activated',
  'audit.settingsRolledBack': 'Settings rolled back',
  'audit.approvalRequested': 'Approval requested',
  'audit.approvalGiven': 'Request approved',
  'audit.approvalRefused': 'Request rejected',
  'audit.approvalWithdrawn': 'Request withdrawn',
  'audit.complaintTyped': 'Symptoms entered',
  'audit.callEscalated': 'Call escalated to emergency',
  'audit.keywordAlertDismissed': 'Keyword alert dismissed',
  'audit.emergencyUndone': 'Escalation or queue move undone',
  'audit.callbackEnded': 'Callback handled manually',
  'audit.passkeyAdded': 'Passkey added',
  'audit.passwordChanged': 'Password changed',
  'audit.routingProposed': 'Routing saved',
  'audit.routingDryRun': 'Routing dry run',
  'audit.routingActivated': 'Routing activated',
  'audit.routingRolledBack': 'Routing rolled back',
  'audit.login': 'Login',
  'audit.logout': 'Logout',
  'audit.firstAccount': 'First account created',
  'audit.accountAdded': 'Account created',
  'audit.accountChanged': 'Account updated',
  'audit.sessionsRevoked': 'Sessions revoked',
  'audit.notAllowed': 'Access denied',
  'audit.callsExported': 'Call history exported',
  'audit.testCallMade': 'Test call placed',
  'audit.nodeDrained': 'Node drained',
  'audit.restartRequested': 'Service restart requested',
  'audit.nodeOpened': 'Node resumed calls',
  'audit.addressMoved': 'Service address moved',
  'audit.callsMoved': 'Calls moved in a switchover',
  'audit.callsTakenOver': 'Calls taken over from a failed node',
  'audit.promptReplaced': 'Prompt replaced',
  'audit.promptReset': 'Built-in prompt restored',
  'audit.agentChanged': 'Agent updated',
  'audit.agentRemoved': 'Agent deleted',
  'audit.seatChanged': 'Extension updated',
  'audit.seatLogin': 'Agent login',
  'audit.passkeyRemoved': 'Passkey deleted',
  'audit.keyMade': 'API key generated',
  'audit.keyRemoved': 'API key revoked',

  'outcome.done': 'Success',
  'outcome.refused': 'Denied',
  'outcome.failed': 'Failed',

  'factor.password': 'Password',
  'factor.totp': 'Authenticator app',
  'factor.passkey': 'Passkey',
  'factor.demo': 'Demo login',
  'factor.oidc': 'Single sign-on',

  'detail.none': 'none',
  'detail.roles': 'Roles: {value}',
  'detail.departments': 'Departments: {value}',
  'detail.displayName': 'Display name: {value}',
  'detail.password': 'New password set',
  'detail.secondFactor': 'Credentials reset',
  'detail.reason': 'Reason: {value}',
  'detail.requestedBy': 'Requested by {value}',
  'detail.from': 'From {value}',

  'error.PANEL_ACCOUNT_RESTRICTED':
    'Two-person rule: a new or reset account cannot search, open or contact patients until it is confirmed. Give your check code to two administrators, operators or compliance officers, who confirm it under Approvals. Until then, transfer the caller to a colleague.',
  'error.PANEL_NOT_CONFIRMED':
    'Two-person rule: this needs a role that takes effect only once the account is confirmed. Give your check code to two administrators, operators or compliance officers, who confirm the account under Approvals.',
  'error.PANEL_SPONSOR':
    'Two-person rule: you created, reset or re-enabled the requester’s account, so you cannot decide its requests. Ask another approver, such as a duty manager or compliance officer.',
  'error.PANEL_REQUESTER_CHANGED':
    'Two-person rule: the requester’s account has since been reset or disabled, or has lost its role. Ask a confirmed user with the required role to submit the request again.',
  'error.PANEL_APPROVAL_REQUIRED':
    'Two-person rule: another person must approve this. Your request has been submitted, and nothing has changed yet. Approvals shows who can approve it; afterwards, do exactly the same again.',
  'error.PANEL_TWO_CONFIRMERS':
    'Two-person rule: an account is confirmed by two different people other than its owner. Ask another person listed under Approvals. If there is none, root runs "wardline account confirm".',
  'error.PANEL_NOT_ENROLLED':
    'Only an enabled account with its own password and second factor can be confirmed. Ask the owner to enrol first. The security administrator can issue a new enrolment code.',
  'error.PANEL_WRONG_CHECK_CODE':
    'The check code does not match the account’s current credentials and roles. Ask the owner to reload the panel and read it out. If the owner cannot log in, tell the security administrator.',
  'error.PANEL_WRONG_ENROLMENT_CODE':
    'The username or enrolment code is incorrect, or the code is used or older than 72 hours. Check both, or ask the security administrator to reset the account for a new code.',
  'error.PANEL_ACCOUNT_RESET': 'Login refused: {message}. {action}',
  'error.PANEL_NOT_IN_SET_UP':
    'Founders’ codes are issued only after the first account is created and before a second is confirmed. On a new site, create the first account. Otherwise add the person under System → Users and have the account confirmed.',

  'account.rolesHelp':
    'Except for Agent, Wallboard and Integration, an added role takes effect once two people confirm it',
  'account.disabledHelp': 'A re-enabled account must be confirmed again',
  'account.reset': 'Reset',
  'account.resetSure': 'Replace the password and 2FA with an enrolment code?',
  'account.resetHelp': 'Its sessions, approval keys and confirmation end at once.',
  'account.codeMade': 'Enrolment code for {name}',
  'account.codeHelp':
    'Give it to the owner with the username {name}. It works once, within 72 hours, under “New account or lost phone?” on the login page. It will not be shown again.',
  'account.codeThen': 'Two people then confirm the account under Approvals. You may be one of them.',
  'account.awaits.confirmation': 'Awaiting confirmation',
  'account.awaits.patientData': 'Restricted until confirmed',
  'account.awaits.review': 'Awaiting review',
  'confirmation.pendingRole': '{role} (pending)',
  'confirmation.of': 'Confirm the account of {name}',
  'confirmation.confirm': 'Confirm',
  'confirmation.ask':
    'Ask {name}, in person or by phone, for the check code shown after login. Never accept it from someone else. You vouch that this person set up the password and authenticator, has no other account, and should have these roles.',
  'confirmation.askKey':
    'Ask the person who runs {name} for the check code. It was shown with the key, and GET /api/key returns it. You vouch that this system needs the key and its departments.',
  'confirmation.checkCode': 'Check code',
  'confirmation.notEnrolled': 'The owner must enrol first',
  'confirmation.atConsole': 'Too few people can confirm it. Run as root on a node:',
  'confirmation.waitingFor': 'Can be confirmed by {names}',
  'confirmation.list.confirmation': 'Accounts to confirm',
  'confirmation.list.confirmation.help':
    'Pending roles take effect once two people other than the owner have confirmed the account.',
  'confirmation.list.review': 'Accounts from before the upgrade',
  'confirmation.list.review.help':
    'These keep their roles, but one person may have created them alone. Confirm each with its owner, or have it disabled.',
  'confirmation.sponsors': 'Created or reset by',
  'confirmation.votes': 'Confirmed by',
  'confirmation.next': 'Next step',
  'confirmation.alone':
    'Fewer than two people can approve. Add a second person under System → Users, and have root confirm that account at the console. On a new site, use a founder’s code instead.',
  'confirmation.setUp':
    'Setup is unfinished: you can configure alone, but cannot export recordings or backups. Run “wardline account founders” at the console and give the codes to two colleagues.',
  'confirmation.own.confirmation':
    'These roles take effect once two other people have confirmed your account: {roles}.',
  'confirmation.own.review':
    'Your account dates from before the upgrade. It keeps working, and colleagues will review it.',
  'confirmation.ownCode': 'Your check code: {code}',
  'confirmation.ownHelp':
    'Tell this code yourself to two administrators, operators, duty managers or compliance officers, who enter it under Approvals. If there are not two, root can confirm the account at the console. This page then opens the panel.',
  'confirmation.wasReset':
    '{name} reset your account at {time}. If you did not ask for this, tell the duty manager.',
  'confirmation.list.patientData': 'New or reset agents and API keys',
  'confirmation.list.patientData.help':
    'The agents take calls and see the caller’s card. Search, break-glass, booking, lists of patients and an API key’s SMS wait until two people have confirmed the account.',
  'confirmation.own.patientData':
    'You can take calls and handle emergencies. Patient search, break-glass, booking and lists of patients wait until two people, such as a duty manager and the security administrator, confirm your account.',
  'confirmation.list.key': 'API keys that one person has made',
  'confirmation.list.key.help':
    'They date from set-up or from an earlier release, and keep working. Confirm each one, or disable its account.',
  'confirmation.list.transcripts': 'Agents whose account one person has made',
  'confirmation.list.transcripts.help':
    'They date from set-up or from an earlier release, and work as usual, but see no live transcripts. Confirm each one, or disable it.',
  'confirmation.own.transcripts':
    'Live transcripts are hidden until two people, such as a duty manager and the security administrator, confirm your account. Keyword alerts still work.',
  'twoPeople.title': 'The two-person rule: setup, a lost phone, small teams and disasters',
  'twoPeople.rule': 'The rule.',
  'twoPeople.rule.text':
    'No one can create, recover or empower a second identity alone. Roles that approve, operate or monitor take effect once two other people confirm the account. Until then, an agent only takes calls and an API key reaches no patient. One person can remove rights.',
  'twoPeople.setUp': 'First setup.',
  'twoPeople.setUp.text':
    '“wardline account founders” prints codes for the second and third founder. The first founder configures alone only until the second has enrolled.',
  'twoPeople.lostPhone': 'A lost phone.',
  'twoPeople.lostPhone.text':
    'A security administrator resets the account under System → Users. The owner enrols with the code, and two people confirm the account under Approvals. The administrator may be one of them.',
  'twoPeople.clinic': 'A two-person clinic.',
  'twoPeople.clinic.text':
    'Each approves the other’s requests. After a reset, one runs “wardline account confirm” as root, and the other closes the alarm. If no administrator can log in, start with “wardline account reset”.',
  'twoPeople.disaster': 'A disaster at night.',
  'twoPeople.disaster.text':
    'Two people with local accounts can promote the DR site without the quorum, the key vault or the directory. If you are alone, run “wardline promote --by USERNAME” as root on the DR node; “wardline restore” works likewise. Another person closes the alarm later.',
  'approval.awaited': 'Awaiting approval',
  'approval.once':
    'Another person must approve this. You can then do it once, within {hours} hours of this request.',
  'approval.approvers': 'Who can decide: {roles}',
  'approval.usable': 'The requester can now do this once, on the page where it was requested.',
  'approval.overrideHelp':
    'This has already happened, and the name is unverified. Ask that person, then approve it, or reject it and report an incident. Either closes the alarm.',
  'approvalAction.consoleOverride': 'One person acted at the console: {subject}',
  'refusal.unconfirmed': 'The account or role is not confirmed',
  'refusal.sponsor': 'The approver created or reset the requester’s account',
  'refusal.requesterChanged': 'The requester’s account has changed since the request',
  'refusal.notApproved': 'A second person has not approved it',
  'refusal.reset': 'The account was reset',
  'audit.approvalUsed': 'Approval used',
  'audit.approvalWaived': 'Done alone during setup',
  'audit.accountVouchedFor': 'Account vouched for',
  'audit.accountConfirmed': 'Account confirmed',
  'audit.founderAdded': 'Founder’s account created',
  'audit.founderCodesIssued': 'Founders’ codes issued',
  'audit.enrolmentCodeUsed': 'One-time code entered',
  'audit.consoleOverride': 'Console override',
  'alarm.setUpUnfinished': 'Setup is unfinished: there is no second founder',
  'alarm.setUpUnfinished.next':
    'Run “wardline account founders” at the console, and give the codes to two colleagues.',
  'alarm.accountsUnconfirmed': 'New, changed or reset accounts awaiting confirmation: {detail}',
  'alarm.accountsUnconfirmed.next': 'Check with each owner, and confirm the account under Approvals.',
  'alarm.accountsUnreviewed': 'Accounts from before the upgrade awaiting review: {detail}',
  'alarm.accountsUnreviewed.next': 'They keep working. Review them under Approvals.',
  'alarm.consoleOverride': 'Console overrides awaiting review: {count}',
  'alarm.consoleOverride.next': 'A person other than the one who acted must review them under Approvals.',

  'todo.approvals': 'Requests for you to decide',
  'todo.breakGlass': 'Break-glass access to review',
  'todo.confirmations': 'Accounts for you to confirm',
  'todo.outcomes': 'Answers to your requests',
};
