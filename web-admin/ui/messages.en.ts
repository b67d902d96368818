/** English UI text for the application shell, shared components and API errors. */
import type { zh } from './messages.zh.js';

/** Shows the server's own message, which is in English and names the affected objects. */
const AS_SAID = '{message}. {action}';

export const en: Record<keyof typeof zh, string> = {
  'common.action': 'Action',
  'common.actions': 'Actions',
  'common.slow': 'This is taking longer than usual. Still loading…',
  'common.again': 'Retry',
  'common.agent': 'Agent',
  'common.callId': 'Call ID',
  'common.chooseFile': 'Choose file',
  'common.close': 'Close',
  'common.delete': 'Delete',
  'common.details': 'Details',
  'common.discard': 'Discard',
  'common.discardDraft': 'Discard draft',
  'common.dismiss': 'Dismiss',
  'common.download': 'Download',
  'common.duration': 'Duration',
  'common.edit': 'Edit',
  'common.emergency': 'Emergency',
  'common.export': 'Export',
  'common.import': 'Import',
  'common.line': 'Line',
  'common.loadMore': 'Load more',
  'common.name': 'Name',
  'common.node': 'Node',
  'common.nodeTitle': 'Node {node}',
  'common.none': 'None',
  'common.notResponding': 'Not responding',
  'common.nothing': 'No data',
  'common.number': 'Number',
  'common.open': 'Open',
  'common.outcome': 'Outcome',
  'common.patient': 'Patient',
  'common.pause': 'Pause',
  'common.phone': 'Phone',
  'common.phoneNumber': 'Phone number',
  'common.problem': 'Problem',
  'common.queue': 'Queue',
  'common.queues': 'Queues',
  'common.reason': 'Reason',
  'common.refresh': 'Refresh',
  'common.remove': 'Remove',
  'common.restore': 'Restore',
  'common.result': 'Result',
  'common.save': 'Save',
  'common.search': 'Search',
  'common.send': 'Send',
  'common.start': 'Start',
  'common.state': 'State',
  'common.text': 'Text',
  'common.time': 'Time',
  'common.title': 'Title',
  'common.today': 'Today',
  'common.type': 'Type',
  'common.validUntil': 'Valid until {date}',
  'common.withdraw': 'Withdraw',

  'menu.overview': 'Overview',
  'menu.workspace': 'Workspace',
  'menu.live': 'Live',
  'menu.contacts': 'Contacts',
  'menu.tickets': 'Tickets',
  'menu.knowledge': 'Knowledge',
  'menu.outreach': 'Outreach',
  'menu.team': 'Team',
  'menu.reports': 'Reports',
  'menu.callHandling': 'Call handling',
  'menu.connections': 'Connections',
  'menu.recovery': 'Recovery',
  'menu.system': 'System',
  'menu.compliance': 'Compliance',

  'nav.label': 'Main navigation',
  'nav.open': 'Open the menu',
  'nav.tabs': 'Pages of this section',
  'nav.overview': 'Overview',
  'nav.calls': 'Calls',
  'nav.seat': 'My seat',
  'nav.staff': 'Agents',
  'nav.nodes': 'Nodes',
  'nav.routing': 'Routing',
  'nav.trunks': 'Trunks',
  'nav.prompts': 'Prompts',
  'nav.approvals': 'Approvals',
  'nav.accounts': 'Users',
  'nav.settings': 'Settings',

  'head.servedBy': 'Connected to node {node}',
  'head.light': 'Light theme',
  'head.dark': 'Dark theme',
  'head.notLoggedOut': 'Logout failed: no node is reachable. Try again or close the browser.',
  'head.logout': 'Log out',

  'link.lost':
    'Connection lost at {time}. The data shown is out of date. Reconnecting; calls do not depend on this page.',
  'link.nothing': 'No node has been reachable since {time}. Reconnecting automatically.',
  'link.moved': 'This page switched from node {before} to node {now}. The data shown is live.',
  'link.drServing': 'The DR site is serving the hospital. Agents use the DR line on their phones.',
  'link.movedToDr':
    'All on-premises nodes are unreachable. This page now shows data from the DR site (node {now}).',

  'unsaved.nodes':
    'Changes cannot be saved: nodes {nodes} are offline. Calls, logins, approvals and node operations still work.',
  'unsaved.primarySite':
    'Changes cannot be saved: nodes {nodes} are offline. Logins and approvals still work.',
  'unsaved.store':
    'Changes cannot be saved: the database is down on most nodes. Calls, logins, approvals and node operations still work.',
  'unsaved.isolated':
    'Changes cannot be saved: node {nodes} is isolated, or the DR site has taken over. See Nodes.',

  'light.unknown': 'Status unknown',
  'light.good': 'Healthy',
  'light.emergency': 'Emergency waiting: {count}, longest {time}',
  'light.warn': 'Warnings: {count}',
  'light.bad': 'Critical alarms: {count}',

  'page.notFetched': 'This page could not be loaded. It will open automatically when a node is reachable.',
  'page.notFetchedBegun':
    'This page could not be loaded. Save your changes on other pages first: reloading would discard them.',
  'page.failed': 'This page could not be displayed. Calls are not affected.',

  'error.NO_ANSWER': 'No node is reachable. Retrying automatically.',
  'error.TOO_SLOW':
    'The request took too long. If it was a change, check whether it was saved before you try again.',
  'error.INTERRUPTED': 'The transfer was interrupted. Try again.',
  'error.PANEL_WRONG_LOGIN': 'Incorrect username or password, or the account is disabled.',
  'error.PANEL_WEAK_PASSWORD':
    'This password is too common or easy to guess. Try a passphrase of four unrelated words with no personal details.',
  'error.PANEL_WRONG_CODE': 'The code is incorrect, expired or already used. Enter the next code.',
  'error.PANEL_WRONG_PASSKEY':
    'The passkey does not belong to this account, or the request timed out. Try again or use your authenticator app.',
  'error.PANEL_WRONG_PASSWORD': 'The current password is incorrect.',
  'error.PASSKEY_NOT_GIVEN':
    'Passkey verification was cancelled or timed out, or this device has no passkey for the account. Try again or use your authenticator app.',
  'error.PASSKEY_KNOWN': 'This device already has a passkey for this account.',
  'error.PASSKEY_NO_NAME':
    'Passkeys require a host name. Open the panel by its host name instead of its IP address.',
  'error.PASSKEY_NO_TRUST':
    'Passkeys are unavailable because the browser does not trust this site’s certificate. Ask hospital IT to install it on this computer.',
  'error.PASSKEY_FAILED': 'This browser or device does not support passkeys. Use your authenticator app.',
  'error.PANEL_DIRECTORY_UNAVAILABLE': 'The hospital directory is unavailable. Log in with a local account.',
  'error.PANEL_SIGN_IN_REFUSED': 'Single sign-on could not verify your identity. Try again.',
  'error.PANEL_NO_ROLE':
    'None of your directory groups has access to this system. Contact the directory administrator.',
  'error.PANEL_MANAGED_EXTERNALLY': 'This account is managed in the hospital directory. Change it there.',
  'error.PANEL_LOCKED': 'Too many failed attempts on this node. Try again in {seconds} s.',
  'error.PANEL_NOT_ALLOWED': 'You do not have permission to do this.',
  'error.PANEL_NOT_LOGGED_IN': 'Your session has expired. Log in again.',
  'error.PANEL_NUMBER_TAKEN': 'This agent ID is already in use.',
  'error.PANEL_NAME_TAKEN': 'This username is already in use.',
  'error.PANEL_CONFLICT': 'Another user has just changed this. Review the latest version and try again.',
  'error.PANEL_ROLES_SEPARATED':
    'Security administrator and Audit administrator can only be combined with Auditor. Assign the other roles to another account.',
  'error.PANEL_LAST_ADMINISTRATOR': 'At least one enabled security administrator is required.',
  'error.PANEL_NODE_UNAVAILABLE':
    'The admin service on that node is not responding. Its calls may be unaffected. See Nodes.',
  'error.PANEL_TOO_MANY_REQUESTS': 'Too many requests. Try again in {seconds} s.',
  'error.PANEL_BAD_REQUEST': 'Some fields are invalid. Correct them and try again.',
  'error.STORE_NO_LEADER':
    'Cannot save: most nodes are offline (no quorum). Try again when they are back. Monitoring and approvals still work, and users already enrolled in 2FA can log in.',
  'error.STORE_CLOSED': 'This node is read-only: it is isolated, or the DR site has taken over. See Nodes.',
  'error.DATA_KEY_MISSING':
    'This node does not have the site data key. Use another node, and tell the administrator.',
  'error.DATA_KEY_WRONG':
    'This node has the wrong site data key. Use another node, and tell the administrator.',
  'error.DATA_KEY_DAMAGED_VALUE':
    'An encrypted value in the database was changed. Tell the security administrator.',
  'error.STORE_UNAVAILABLE': 'The database is not responding. Try again in a minute.',
  'error.RPC_UNREACHABLE':
    'Call control on the node is not responding and may be restarting. Try again shortly.',
  'error.RPC_UNKNOWN_METHOD':
    'Call control and the panel on this node are different versions. Finish the upgrade before editing this page.',
  'error.PANEL_WRONG_SETUP_CODE':
    'Incorrect setup code. Check the startup output or the log of any node; all nodes show the same code.',
  'error.PANEL_LAST_FACTOR': 'This is your only two-factor method. Add another one before deleting it.',
  'error.PANEL_LOGIN_TOO_OLD':
    'For security, passkeys can only be changed within 10 minutes of logging in. Log out and log in again.',
  'error.PANEL_NOT_INTEGRATION_ACCOUNT':
    'API keys are only available to accounts whose only role is Integration.',
  'error.CONFIG_CONFLICT':
    'Another user has just changed this. Close the dialog, review the latest version and try again.',
  'error.CONFIG_INVALID': 'Validation failed. Nothing was saved:',
  'error.PANEL_NO_SUCH_PAGE': AS_SAID,
  'error.PANEL_INTERNAL': AS_SAID,
  'error.PANEL_PASSWORD_CHANGE_REQUIRED': 'Your password was set by an administrator. Change it first.',
  'error.PANEL_FOREIGN_REQUEST': AS_SAID,
  'error.PANEL_ALREADY_SET_UP': AS_SAID,
  'error.PANEL_NOT_FOUND':
    'Not found. It may have just ended or been deleted, or you may not have access. Refresh the list.',
  'error.PANEL_APPROVAL_REFUSED': AS_SAID,
  'error.NODE_BAD_COMMAND': AS_SAID,
  'error.NODE_UNKNOWN_ADDRESS': AS_SAID,
  'error.NODE_MOVE_NOT_POSSIBLE': AS_SAID,
  'error.NODE_MOVE_FAILED': AS_SAID,
  'error.NODE_RESTART_FAILED': AS_SAID,
  'error.LIVE_STATE_UNAVAILABLE': AS_SAID,
  'error.STORE_NO_TABLES': AS_SAID,
  'error.STORE_REFUSED': AS_SAID,
  'error.STORE_CONFIG_LOCKED': AS_SAID,
  'error.STORE_CONTENDED': AS_SAID,
  'error.STORE_NO_SUCH_CONFIG': AS_SAID,
  'error.CALLS_BAD_COMMAND': AS_SAID,
  'error.CALLS_TEST_IN_PROGRESS': AS_SAID,
  'error.CALLS_NO_SUCH_CALL': AS_SAID,
  'error.BUSINESS_BAD_PARAM': AS_SAID,
  'error.BUSINESS_NO_ROUTING': AS_SAID,
  'error.RPC_TIMEOUT': AS_SAID,
  'error.PROMPT_BAD_WAV': AS_SAID,
  'error.INTERNAL': AS_SAID,

  'login.needed': 'This field is required',

  'records.all': 'No more records',

  'todo.title': 'To do',
  'todo.none': 'Nothing is waiting for you',
  'todo.unknown': '{text}: could not be checked',
  'finder.title': 'Go to',
  'finder.help': 'A page, action, agent, phone or ticket',
  'finder.page': 'Page',
  'finder.action': 'Action',
  'finder.pinyin': 'Pinyin',
  'finder.count': 'Results: {count}',
  'finder.tooMany': 'Showing the first {count}; keep typing',
  'finder.loading': 'Searching…',
  'finder.failed': 'Could not search: {sources}',
  'finder.keys': '↑↓ choose · Enter open · Esc close',
};
