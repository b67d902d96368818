/** English UI text for phones, provisioning, and what they share with trunks. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.phones': 'Phones',
  'devices.saved': 'Saved and applied on every node.',
  'devices.pending': 'Saved. Not confirmed yet by node {nodes}, which applies it as soon as it can.',
  'devices.kept': 'Leave blank to keep',
  'devices.test': 'Test',
  'devices.answered': 'Node {node}: SIP {status} after {ms} ms',
  'devices.noAnswer':
    'Node {node}: unreachable (SIP {status}). Check the address, transport, certificate and firewall.',
  'devices.notRegistered':
    'The phone is not registered with any node. Check its power, network and password.',

  'phone.add': 'Add phone',
  'phone.none': 'No phones yet. Add one, or import a CSV file.',
  'phone.search': 'Extension, location or MAC',
  'phone.label': 'Location',
  'phone.mac': 'MAC address',
  'phone.macHelp': 'Only for automatic provisioning',
  'phone.macChangeHelp': 'A new address also generates a new password',
  'phone.vendor': 'Vendor',
  'phone.user': 'SIP user',
  'phone.userHelp': 'Same as the extension',
  'phone.password': 'SIP password',
  'phone.generated': 'Generated if blank',
  'phone.encryption': 'Encryption',
  'phone.dispatchNode': 'Preferred node',
  'phone.automatic': 'Automatic',
  'phone.allowExternalCalls': 'May call external numbers',
  'phone.dutiesHelp': 'Departments, skills and emergency calls are set under Team → Agents.',
  'phone.registeredAt': 'Registered at',
  'phone.notRegistered': 'Not registered',
  'phone.device': 'Device',
  'phone.manual': 'Configured by hand',
  'phone.resync': 'Resync',
  'phone.credentials': 'Credentials',
  'phone.credentialsOf': 'Credentials of {extension}',
  'phone.hashOnly': 'Unknown: only its hash is stored',
  'phone.servers': 'SIP servers',
  'phone.drServers': 'DR site (second line)',
  'phone.ownUrl': 'This device’s provisioning URL (secret)',
  'phone.byHand': 'Enter these settings in the phone. Register with all servers at the same time.',
  'phone.nextStep': 'Plug in the phone and approve it under Provisioning, or enter its URL in the phone.',
  'phone.reset': 'New password',
  'phone.resetSure':
    'Generate a new password? A provisioned phone fetches it; any other must be updated by hand.',
  'phone.revoke': 'Revoke device',
  'phone.revokeSure':
    'Revoke this device, for example because it is lost? It cannot register or call until it is approved again.',
  'phoneMedia.srtp': 'TLS and SRTP',
  'phoneMedia.rtp': 'None',

  'provisioning.title': 'Provisioning',
  'provisioning.waiting': 'Devices waiting for approval',
  'provisioning.none': 'No device is waiting. A phone appears here when it asks for its configuration.',
  'provisioning.address': 'IP address',
  'provisioning.userAgent': 'Reported model',
  'provisioning.seen': 'Last request',
  'provisioning.approve': 'Approve',
  'provisioning.approveSure':
    'Does the phone’s own status screen show {address}? That address will receive the password of {extension}.',
  'provisioning.approved': 'Approved. Restart the phone within 30 minutes.',
  'provisioning.howTo': 'Setting up Yealink, Fanvil, Grandstream and Poly phones',
  'provisioning.step1':
    'On the DHCP server of the voice VLAN, set option 42 to a time server, and option 66 to this URL with the panel’s host name or a VIP:',
  'provisioning.step2':
    'Make sure that the phones trust the panel’s certificate. Most reject a self-signed one.',
  'provisioning.step3':
    'Plug in the phone. When it appears above, compare the IP address with its status screen and approve it.',
  'provisioning.step4':
    'Restart the phone. It fetches its settings, and from then on uses its own secret URL.',
  'provisioning.untested':
    'These configurations have not been tested on physical phones. Try one phone of each model first.',
  'provisioningState.provisioned': 'Provisioned',
  'provisioningState.approved': 'Approved: restart the phone',
  'provisioningState.waiting': 'Waiting for approval',
  'provisioningState.notSeen': 'Not seen yet',

  'csv.import': 'Import CSV',
  'csv.help':
    'The first line names the columns; optional ones may be left out. Separate several values in a cell with spaces. If any line is invalid, nothing is imported.',
  'csv.sample': 'Download sample',
  'csv.column': 'Column',
  'csv.imported': 'Phones imported: {count}',
  'csv.passwords': 'Download passwords',

  'deviceOptions.title': 'Networks and policy',
  'deviceOptions.phoneNetworks': 'Phone networks',
  'deviceOptions.phoneNetworksHelp':
    'The firewall admits audio only from these, such as 10.20.0.0/22. If empty: the subnets of the nodes.',
  'deviceOptions.unpinned': 'Unpinned networks',
  'deviceOptions.unpinnedHelp':
    'For devices that send audio from another address or port than their SDP gives.',
  'deviceOptions.emergencyNumber': 'External emergency number',
  'deviceOptions.emergencyHelp': 'Rings when no agent answers an emergency',
  'deviceOptions.emergencyTrunks': 'Its trunks, in order',
  'deviceOptions.emergencyDeclined':
    'Use no external number: unanswered emergency callers keep waiting for an agent',
  'deviceOptions.askNetworks':
    'Which networks are the phones in? Until you enter them, only phones in the subnets of the nodes can be heard.',
  'deviceOptions.askExternal':
    'No external number rings when no agent answers an emergency call. Enter one, or decline it, before going live.',
  'deviceOptions.policyHelp':
    'Unencrypted registrations and calls are then rejected. Emergency calls are always accepted.',
  'deviceOptions.caUrl': 'CA certificate URL for Yealink phones',
  'deviceOptions.caUrlHelp': 'If empty, provisioned Yealink phones accept any certificate.',
  'requireEncryption.phones': 'Require TLS and SRTP for phones',
  'requireEncryption.trunks': 'Require TLS and SRTP for trunks',

  'deviceHistory.compare': 'Compare',
  'deviceHistory.changes': 'What restoring version {version} would change',
  'deviceHistory.same': 'No differences, apart from any passwords',
  'deviceHistory.secrets':
    'Passwords are not shown. Existing phones keep theirs; trunks and deleted phones get those of that version.',
  'deviceDifference.added': 'Added',
  'deviceDifference.removed': 'Deleted',
  'deviceDifference.changed': 'Changed',

  'admission.phoneNetworks': 'Add {network} to the phone networks, for {parties}',
  'admission.unpinnedNetworks': 'Add {network} to the unpinned networks, for {parties} behind NAT',
  'admission.mediaNetworks': 'Add {network} to the media addresses of trunk {parties}',
  'admission.admit': 'Admit this audio',

  'alarm.audioBlocked': 'Some phones or trunks cannot be heard: their audio is not admitted',
  'alarm.audioBlocked.next':
    'If the addresses are the hospital’s or its carrier’s, admit them under Overview or Phones. If a phone’s address is unknown, give that phone a new password and tell the security administrator.',
  'alarm.calls.devicesNotApplied': 'Node {node} does not use the latest phones and trunks',
  'alarm.calls.devicesNotApplied.next':
    'Correct the cause shown below, or restore an earlier version under Connections → Phones.',
  'alarm.mediaNetworksNotApplied':
    'The firewall of node {node} cannot be updated, so new trunks and phone networks may have no audio',
  'alarm.mediaNetworksNotApplied.next':
    'Check the services wardline-host and wardline-packet-filter on that node.',

  'audit.phoneAdded': 'Phone added',
  'audit.phoneChanged': 'Phone edited',
  'audit.phoneRemoved': 'Phone deleted',
  'audit.phonesImported': 'Phones imported',
  'audit.phonePasswordShown': 'Phone password viewed',
  'audit.phonePasswordReset': 'Phone password reset',
  'audit.phoneRevoked': 'Device revoked',
  'audit.phoneApproved': 'Device approved',
  'audit.phoneProvisioned': 'Configuration sent to a device',
  'audit.phoneResynced': 'Phone resynchronised',
  'audit.trunkAdded': 'Trunk added',
  'audit.trunkChanged': 'Trunk edited',
  'audit.trunkRemoved': 'Trunk deleted',
  'audit.trunksImported': 'Trunks imported',
  'audit.deviceOptionsChanged': 'Networks and policy changed',
  'audit.externalNumberSet': 'Networks and policy changed: external emergency number set',
  'audit.externalNumberDeclined': 'Networks and policy changed: external emergency number declined',
  'audit.externalNumberRemoved': 'Networks and policy changed: external emergency number removed',
  'audit.audioAdmitted': 'Blocked audio admitted',
  'audit.devicesRestored': 'Phones and trunks restored',
  'auditDetail.deviceVersion': 'Version {value}',
  'auditDetail.mac': 'MAC {value}',
  'auditDetail.deviceAddress': 'Device address {value}',

  'error.DEVICE_NOT_FOUND': 'This phone or trunk does not exist. Another user may have deleted it.',
  'error.DEVICE_NOT_PROVISIONED': 'Edit the phone first, and enter its MAC address and vendor.',
  'error.DEVICE_AUDIO_NOT_BLOCKED': 'The list has changed, so nothing was admitted. Check it and try again.',
  'error.DEVICES_BAD_CSV': 'Nothing was imported. Correct these lines and choose the file again.',
  'error.PROVISIONING_NO_FILE': 'There is no such file for this device.',
};
