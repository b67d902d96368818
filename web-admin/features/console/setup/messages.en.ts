/** English UI text for the setup wizard. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'setup.title': 'Set up Wardline',
  'setup.labOnly': 'This package is for a lab only: {reasons}.',
  'setup.step.network': 'Network',
  'setup.step.departments': 'Departments',
  'setup.step.trunk': 'Trunk',
  'setup.step.administrator': 'Administrator',
  'setup.step.keys': 'Keys',
  'setup.hint.network':
    "This machine becomes the first node and can serve calls alone. The wizard does not change the machine's own IP address.",
  'setup.hint.departments':
    'Enter the numbers that reach each department, such as 120 or +861065129000. At least one department must take emergency calls.',
  'setup.hint.trunk': 'Leave the carrier empty to add trunks in the panel later.',
  'setup.hint.administrator':
    'This account creates the others. It enrols in two-factor authentication at its first login. Leave it empty if you will restore a backup.',
  'setup.hint.keys':
    'Calls are recorded only after two custodians have created the recording keys. Leave this empty if the keys will be on an HSM or a separate vault host.',
  'setup.address': "This machine's IP address",
  'setup.subnet': 'Subnet',
  'setup.gateway': 'Gateway',
  'setup.serviceAddress': 'Service address (VIP)',
  'setup.serviceAddressHint':
    "An unused address, for phones, carriers and browsers. If empty, the machine's own address is used until a partner joins.",
  'setup.publicAddress': 'Public address, if behind NAT',
  'setup.phoneNetworks': "The phones' networks, such as 10.20.0.0/22",
  'setup.phoneNetworksHint':
    "A phone elsewhere rings but cannot be heard. Include the DR site's phones, and for phones behind NAT the router's outside address. If empty: the subnets of the nodes.",
  'setup.hostName': 'DNS name of the panel (optional)',
  'setup.timeServer': 'Time server (optional)',
  'setup.timeZone': 'Time zone',
  'setup.countryCode': 'Country code',
  'setup.areaCode': 'Area code, such as 10',
  'setup.departmentId': 'ID',
  'setup.nameZh': 'Chinese name',
  'setup.nameEn': 'English name',
  'setup.numbers': 'Numbers',
  'setup.isRecorded': 'Record all calls',
  'setup.addDepartment': 'Add a department',
  'setup.removeDepartment': 'Remove',
  'setup.trunkHost': "The carrier's IP address or host name",
  'setup.trunkSources': 'Addresses from which it sends, if they differ',
  'setup.trunkMedia': 'Addresses from which it sends audio, if they differ',
  'setup.externalNumber':
    'An unanswered emergency call can also ring an external number, such as a duty phone. That is off, so your tests will not dial 120. Before going live, enter or decline it in the panel under Phones → Networks and policy.',
  'setup.trunkPort': 'Port',
  'setup.trunkTransport': 'Transport',
  'setup.callerId': 'Caller ID, such as +861065129000',
  'setup.callsMax': 'Channels',
  'setup.trunkUser': 'User name, if the trunk registers',
  'setup.trunkPassword': 'Trunk password',
  'setup.name': 'Username',
  'setup.displayName': 'Display name',
  'setup.password': 'Password (at least 12 characters)',
  'setup.custodian': 'Key custodian {number}',
  'setup.pin': 'Token PIN (at least 8 characters)',
  'setup.repeat': 'Repeat it',
  'setup.differs': 'The two entries differ.',
  'setup.isPinStored':
    'Store the PIN on this machine. Playback then works after a restart, but a copy of the disk decrypts all recordings.',
  'setup.back': 'Back',
  'setup.next': 'Next',
  'setup.install': 'Install and place a test call',
  'setup.installing': 'Installing. This takes about a minute, and the console shows the result too.',
  'setup.result.services': 'Start the services',
  'setup.result.keys': 'Key ceremony',
  'setup.result.administrator': 'Create the first administrator',
  'setup.result.testCall': 'Test call through this node',
  'setup.result.trunkCall': 'Test call through the carrier',
  'setup.joinKey': 'Join key',
  'setup.joinKeyHint':
    'Write it down, and never enter it in the panel. Every machine that joins the site asks for it at its console.',
  'setup.firstCode': 'Create the first account in the panel with this one-time code',
  'setup.ceremony': 'Ceremony record: print it, sign it, and keep it apart from the PIN',
  'setup.openPanel': 'Open the panel and add phones',
  'error.SETUP_WRONG_CODE': '{message}. {action}',
  'error.SITE_HOST_UNFIT': 'This machine does not meet the requirements. Nothing was changed.',

  'setup.founders': 'Codes for the second and third founder',
  'setup.foundersHint':
    'Give each code to a different person, who enters it on the login page within 72 hours. The second founder is required, and the third is recommended.',
  'setup.foundersLater':
    'Once the first account exists, run “wardline account founders” at this machine’s console.',
};
