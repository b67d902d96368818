/** Error catalogue of the go-live check. Each is one problem of a line. */
import { defineErrors } from '#cluster/base/errors.js';

export const goLiveErrors = defineErrors({
  GO_LIVE_NOT_TESTED: {
    message: 'this could not be tested on machine {host}: {problem}',
    action: 'Check that the machine and its services are running, then run the check again.',
    retryable: false,
  },
  GO_LIVE_NODE_SILENT: {
    message: 'node {node} does not respond, so it was not tested',
    action: 'Check its power and its network, and for a DR node the WAN. Then run the check again.',
    retryable: false,
  },
  GO_LIVE_ALARM: {
    message: 'the alarm {alarm} is open',
    action: 'Do what the alarm says under Overview.',
    retryable: false,
  },
  GO_LIVE_HOST_UNMANAGED: {
    message:
      'machine {host} could not be tested: it has no panel, and this site was not installed with "wardline init"',
    action: 'Check it by hand, as the guide describes.',
    retryable: false,
  },
  GO_LIVE_NO_ADDRESS: {
    message: 'node {node} holds no service address, so it cannot send the test',
    action: 'Fail its address back.',
    retryable: false,
  },
  GO_LIVE_NODE_DRAINING: {
    message: 'node {node} is draining, and accepts only emergency calls',
    action: 'End the drain.',
    retryable: false,
  },
  GO_LIVE_NO_TRUNK: {
    message: 'no trunk is configured, so no outside call can arrive',
    action: 'Add the trunk of your carrier or PBX.',
    retryable: false,
  },
  GO_LIVE_TRUNK_SILENT: {
    message: 'trunk {trunk} does not answer node {node}',
    action:
      "Check its host and port, the network route, and that the carrier admits this node's service address.",
    retryable: false,
  },
  GO_LIVE_TRUNK_UNTRUSTED: {
    message: 'node {node} does not trust the certificate of trunk {trunk}',
    action: 'Ask the carrier to renew it. For a private CA, set sipTls.caFile in the node config.',
    retryable: false,
  },
  GO_LIVE_TRUNK_UNREGISTERED: {
    message: 'trunk {trunk} has not accepted the registration of node {node} (status {status})',
    action: "For 401 or 403, correct the trunk's user name and password. Otherwise contact the carrier.",
    retryable: false,
  },
  GO_LIVE_TRUNK_NOT_PROBED: {
    message: 'trunk {trunk} ignores OPTIONS, and has carried no test call in the last 15 minutes',
    action: 'Place a test call over it.',
    retryable: false,
  },
  GO_LIVE_TRUNK_BUSY: {
    message: 'trunk {trunk} has too few free channels for a test call',
    action: 'Run the check again at a quieter time.',
    retryable: false,
  },
  GO_LIVE_NO_PHONE: {
    message: 'no phone is configured',
    action: 'Add the phones of the pilot.',
    retryable: false,
  },
  GO_LIVE_PHONES_UNREGISTERED: {
    message: 'these phones are not registered: {extensions}',
    action: 'Check their power, network and password, or delete those that are not in use.',
    retryable: false,
  },
  GO_LIVE_PHONES_SILENT: {
    message: 'these phones are registered but do not answer: {extensions}',
    action: 'Check their power, and any firewall or NAT between them and the nodes.',
    retryable: false,
  },
  GO_LIVE_PHONES_GUESSABLE: {
    message: 'these phones have a password that is easy to guess: {extensions}',
    action: 'Give each a new password.',
    retryable: false,
  },
  GO_LIVE_AUDIO_BLOCKED: {
    message: 'these phones or trunks cannot be heard, because their audio is not admitted: {parties}',
    action: 'Check the addresses, and admit them on the Phones page.',
    retryable: false,
  },
  GO_LIVE_EXTERNAL_UNDECIDED: {
    message: 'the external number for unanswered emergency calls has been neither entered nor declined',
    action: 'Enter it with its trunks, or decline it, under Networks and policy.',
    retryable: false,
  },
  GO_LIVE_EXTERNAL_LOOPS: {
    message: 'the external emergency number {number} leads back to this site',
    action: 'Enter a number that is answered elsewhere, such as a duty phone.',
    retryable: false,
  },
  GO_LIVE_NO_EMERGENCY_NUMBER: {
    message: 'no emergency number can be dialled from outside',
    action:
      'Give each public emergency number a rule of its own, in full form such as +861065129120, and mark it as an emergency number.',
    retryable: false,
  },
  GO_LIVE_UNDIALABLE: {
    message: '{numbers} cannot be dialled from an internal phone',
    action: 'Add outbound rules for 11* and 12* with their trunks.',
    retryable: false,
  },
  GO_LIVE_EMERGENCY_UNSTAFFED: {
    message: 'no emergency seat would ring for {numbers}',
    action: 'Have a qualified agent of that department log in at a working phone that takes emergency calls.',
    retryable: false,
  },
  GO_LIVE_EMERGENCY_ONE_SIDED: {
    message:
      'all emergency seats for {numbers} belong to node {node}, so callers on its partner get no agent if the link between the two fails',
    action: 'Assign some of these phones to the other node.',
    retryable: false,
  },
  GO_LIVE_TEST_CALL_UNPROVEN: {
    message:
      '{number} was not called over trunk {trunk}: no test call of the last day shows that it would not ring a seat',
    action: 'Warn the emergency seats, place one test call on the Trunks page, and run the check again.',
    retryable: false,
  },
  GO_LIVE_LAST_TEST_CALL_FAILED: {
    message: 'the latest test call to {number} over trunk {trunk} failed: {outcome}',
    action:
      "Ask the carrier to deliver this number to Wardline with the trunk's caller ID, then repeat the test call on the Trunks page.",
    retryable: false,
  },
  GO_LIVE_TEST_CALL_FAILED: {
    message: 'the test call from node {node} to {number} over trunk {trunk} failed: {outcome}',
    action:
      "Ask the carrier to deliver this number to Wardline. If audio is missing, check the trunk's media networks and any firewall on the way.",
    retryable: false,
  },
  GO_LIVE_CLOCK_ADRIFT: {
    message: 'the clock of machine {host} is not synchronised with a time server',
    action: 'Enable chrony or systemd-timesyncd on it, and check that it reaches the time server.',
    retryable: false,
  },
  GO_LIVE_CLOCK_UNKNOWN: {
    message: 'machine {host} cannot tell whether its clock is synchronised',
    action: 'Make sure that "timedatectl" works on it.',
    retryable: false,
  },
  GO_LIVE_CLOCK_OFFSET: {
    message: 'the clocks of machines {host} and {node} differ by {seconds} s',
    action: 'Use the same time servers on all machines.',
    retryable: false,
  },
  GO_LIVE_CLOCK_NOT_COMPARED: {
    message: 'machine {host} answers too slowly for its clock to be compared',
    action: 'Check its load and its network link.',
    retryable: false,
  },
  GO_LIVE_CLUSTER_CERTIFICATE: {
    message: 'these certificates of machine {host} are unreadable or expire within 30 days: {files}',
    action:
      'Delete them there and run "wardline apply". If the site was installed by hand, issue new ones with "wardline ca issue".',
    retryable: false,
  },
  GO_LIVE_SERVED_CERTIFICATE: {
    message: 'the certificate that node {node} serves on its {port} port expires in {days} days',
    action: 'Install a new one, and restart admin (panel) or sip-engine (phones).',
    retryable: false,
  },
  GO_LIVE_NO_HANDSHAKE: {
    message: 'node {node} makes no TLS handshake on its {port} port',
    action:
      'Check the certificate files and the log of admin (panel) or sip-engine (phones). After a restart, wait a minute.',
    retryable: false,
  },
  GO_LIVE_FIREWALL_UNUSED: {
    message: 'machine {host} runs without a firewall, as only a demo does',
    action: 'Install it with "wardline init".',
    retryable: false,
  },
  GO_LIVE_FIREWALL_FAILED: {
    message: 'the firewall rules of machine {host} cannot be loaded: {problem}',
    action: 'Run "wardline apply" on it, or render its configuration again if it was installed by hand.',
    retryable: false,
  },
  GO_LIVE_FIREWALL_CHANGED: {
    message:
      'the firewall rules of machine {host} were removed or changed within the last hour, and had to be loaded again',
    action:
      'Turn off the tool that does this, such as ufw or firewalld. Then restart wardline-host, or wait an hour.',
    retryable: false,
  },
  GO_LIVE_STORE_FAULTY: {
    message: 'machine {host} runs rqlited {version}, and versions before 8.30.5 can lose saved data',
    action: 'Upgrade to a package that contains an official rqlited 8.30.5 or later.',
    retryable: false,
  },
  GO_LIVE_NO_BACKUP: {
    message: 'there is no backup of the last two days',
    action: 'Make one now.',
    retryable: false,
  },
  GO_LIVE_BACKUP_UNUSABLE: {
    message: 'the backup {backupId} cannot be restored: {problem}',
    action: 'Check the disks of the nodes, and make a new backup.',
    retryable: false,
  },
  GO_LIVE_NO_BACKUP_TARGET: {
    message: 'nothing has been copied to a backup target, so every backup is on the nodes themselves',
    action: 'Set up a backup target, and wait for its first copy.',
    retryable: false,
  },
  GO_LIVE_BACKUP_TARGET_FAILED: {
    message: 'the backup target does not work: {problem}',
    action: 'Check its address, its credentials and its free space.',
    retryable: false,
  },
  GO_LIVE_BACKUP_TARGET_IDLE: {
    message: 'no node has tried the backup target in the last two hours',
    action: 'Check the alarms of the nodes.',
    retryable: false,
  },
  GO_LIVE_BACKUP_TARGET_BEHIND: {
    message: 'the backup target is out of date: {kind}',
    action: 'See on the Backups page why the copy is waiting.',
    retryable: false,
  },
  GO_LIVE_BACKUP_UNSCHEDULED: {
    message: 'the daily backup is turned off',
    action: 'Turn it on.',
    retryable: false,
  },
  GO_LIVE_NO_RECOVERY_KIT: {
    message:
      'no recovery kit with the current keys has been saved, so a backup could not be restored onto new machines',
    action: 'Ask a security administrator to save it.',
    retryable: false,
  },
  GO_LIVE_NO_VAULT: {
    message: 'the site has no key vault, so calls are not recorded',
    action: 'Add a vault host.',
    retryable: false,
  },
  GO_LIVE_NO_CEREMONY: {
    message: 'the custodians have not created the keys of vault {vault}',
    action: 'Have two custodians run "wardline vault init" on its host.',
    retryable: false,
  },
  GO_LIVE_VAULT_SEALED: {
    message: 'key vault {vault} is sealed, so it cannot play a recording',
    action: 'Have the custodians run "wardline vault unseal" on its host.',
    retryable: false,
  },
  GO_LIVE_TOO_FEW_KEY_HOLDERS: {
    message: 'playback needs two people with an approval key, and key vault {vault} knows {count}',
    action:
      'Have two people enrol a key in their account, and the custodians run "wardline vault approvers pin" for each.',
    retryable: false,
  },
  GO_LIVE_KEY_HOLDER_ROLES: {
    message: 'the people with an approval key in vault {vault} cannot both request and approve a playback',
    action: 'Have a compliance officer or a duty manager enrol a key, and the custodians pin it.',
    retryable: false,
  },
  GO_LIVE_NO_ALERT_CHANNEL: {
    message: 'no alert channel is enabled, so an alarm at night would reach no one',
    action: 'Add a channel, such as e-mail, SMS or WeCom.',
    retryable: false,
  },
  GO_LIVE_ALERT_UNDELIVERED: {
    message: 'node {node} could not deliver a test alert to "{channel}": {kind}',
    action: 'Correct the channel, and test it on the Alerts page.',
    retryable: false,
  },
  GO_LIVE_NO_DRILL: {
    message: 'the drill {drill} has not been run in the last 30 days',
    action: 'Run it.',
    retryable: false,
  },
  GO_LIVE_DRILL_FAILED: {
    message: 'the last drill {drill} failed',
    action: 'Open its report, repair what it found, and repeat it for the same node.',
    retryable: false,
  },
});
