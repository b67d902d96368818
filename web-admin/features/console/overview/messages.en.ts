/** English UI text for the overview, the wallboard and alarms. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'overview.title': 'Overview',
  'overview.wall': 'Wallboard',
  'overview.wallHelp':
    'For a permanent display, log in with an account that has the Wallboard role. It stays logged in and cannot open other pages.',
  'overview.wallLogOutSure': 'Log out? The wallboard will not be shown until you log in again.',
  'overview.leaveWall': 'Exit wallboard',
  'overview.alarms': 'Alarms',
  'overview.moreAlarms': '{count} more alarms: see Overview',
  'overview.moreQueues': '{count} more queues, {waiting} waiting',
  'overview.moreQueuesCalm': '{count} more queues, all empty',
  'overview.calm': 'No active alarms',

  'emergency.none': 'No emergency calls',
  'emergency.waiting': '{count} waiting, longest {time}',
  'emergency.heard': 'Emergency calls waiting: {count}',
  'emergency.talking': '{count} in progress',

  'figure.calls': 'Active calls',
  'figure.waiting': 'Waiting',
  'figure.ready': 'Ready / logged in',

  'queue.empty': 'queue empty',
  'queue.seats': '{ready}\u00a0ready · {talking}\u00a0on\u00a0call · {in}\u00a0logged\u00a0in',
  'queue.callbacks': 'callbacks: {count}',
  'queue.noSeat': 'No agents logged in',

  'capacity.title': 'Single-node capacity',
  'capacity.text': 'One node can carry {max} calls. Current load: {now}.',
  'capacity.bound.mediaPorts': 'Limited by media ports',
  'capacity.bound.trunkLines': 'Limited by trunk channels',
  'capacity.bound.machine': 'Limited by hardware (as measured under System → Nodes)',

  'site.title': 'Topology',
  'site.carrier': 'Trunks: {up}/{all} up',
  'site.replicated': 'in sync',
  'site.notReplicated': 'out of sync',
  'site.wanUp': 'WAN up',
  'site.wanDown': 'WAN down',

  'alarm.emergencyWaiting': 'An emergency call has been waiting for over 10 s',
  'alarm.emergencyWaiting.next': 'Have any agent answer it now. See Calls.',
  'alarm.emergencyCallbackWaiting': 'An emergency callback has been pending for over a minute',
  'alarm.emergencyCallbackWaiting.next':
    'Have more agents become ready, or open the callback under Calls, dial the number and select “Handle manually”.',
  'alarm.emergencyUnreached': 'An emergency caller could not be called back',
  'alarm.emergencyUnreached.next':
    'Three attempts failed, or the outbound rules forbid the number. A duty manager, supervisor or agent should open the call under Calls, dial the number or send help, then select “Handle manually”.',
  'alarm.noQualifiedAgent': 'No logged-in agent has the licence or courses that {department} requires',
  'alarm.noQualifiedAgent.next':
    'Log in a qualified agent, or grant an override under Qualifications. Emergency calls still ring.',
  'alarm.emergencyUnstaffed': 'No agents logged in to {department}, which takes emergency calls',
  'alarm.emergencyUnstaffed.next':
    'Have an agent log in to this department now. Until then, its emergency calls ring elsewhere.',
  'alarm.phonesUnreachable': '{phones} of {all} logged-in agents’ phones are unregistered and cannot ring',
  'alarm.phonesUnreachable.next':
    'Check power and the network switch for these phones; they are marked under Agents. The agents can log in at other phones in the meantime.',
  'alarm.addressUnassigned': 'Service address {address} is not active on any node',
  'alarm.addressUnassigned.next':
    'Calls to this address fail. Check power and network cabling on node {homeNodeId}.',
  'alarm.panelUnreachable': 'The admin service on node {node} is not responding; calls are not affected',
  'alarm.panelUnreachable.next':
    'If it is restarting, no action is needed. Otherwise run systemctl status wardline-admin on the node and check its clock.',
  'alarm.primarySiteDown': 'All on-premises nodes are unreachable: power failure or WAN outage',
  'alarm.primarySiteDown.next':
    'Ask the hospital whether its phones work. If they do, only the WAN link needs repair. If not, restore power immediately; until then, or until it is promoted, the DR site answers emergency calls only.',
  'alarm.drServingAlone': 'The DR site is serving the hospital; all on-premises nodes are unreachable',
  'alarm.drServingAlone.next':
    'Agents use the DR line on their phones. Restore the on-premises nodes, then fail back.',
  'alarm.drServing': 'The DR site is serving the hospital',
  'alarm.drServing.next': 'Fail back once the on-premises nodes are healthy.',
  'alarm.nodeOffline': 'Node {node} is offline',
  'alarm.nodeOffline.next':
    'Check its power and network cabling. Its service address fails over to the partner.',
  'alarm.callsDown': 'Call control on node {node} is not responding',
  'alarm.callsDown.next':
    'It restarts automatically; emergency calls go to the partner or the external number in the meantime. If it stays down for 8 s, the service address fails over. If that does not happen, see Nodes.',
  'alarm.since': '({time})',
  'alarm.engineDown': 'The SIP engine on node {node} is down: phones cannot reach this node',
  'alarm.engineDown.next':
    'It restarts automatically. If it stays down for 8 s, the service address fails over. If that does not happen, see Nodes.',
  'alarm.mediaDown': 'The media relay on node {node} is not responding',
  'alarm.mediaDown.next':
    'It restarts automatically. If it stays down for 8 s, the service address fails over. If that does not happen, see Nodes.',
  'alarm.drOffline': 'The DR site (node {node}) is offline',
  'alarm.drOffline.next':
    'Calls are not affected, but a server room outage would not be covered. Check the DR site’s power and WAN link.',
  'alarm.noRedundancy': 'Node {node} has no redundancy: its calls would drop if it failed',
  'alarm.noRedundancy.next': 'Restore the partner node or the network between the nodes. See Nodes.',
  'alarm.fenced': 'Node {node} is fenced: the DR site is active',
  'alarm.fenced.next':
    'It is read-only and rejects external calls except emergency calls. Use the panel at the DR site.',
  'alarm.isolated': 'Node {node} is isolated: no quorum',
  'alarm.isolated.next':
    'It handles calls but is read-only. Restore the DR site or its WAN link, or request two-person approval under Nodes.',
  'alarm.noQuorum': 'No quorum: most nodes are offline and changes cannot be saved',
  'alarm.storeUnavailable': 'The database is down on most nodes: changes cannot be saved',
  'alarm.storeUnavailable.next':
    'Ask operations or a system administrator to restart rqlited under Nodes, and check its log if that fails. No call records, logins or approvals are lost.',
  'alarm.noQuorum.next':
    'Bring any offline node back to restore quorum. No call records, logins or approvals are lost.',
  'alarm.notReplicated': 'Node {node} has no replica of its partner’s call state',
  'alarm.notReplicated.next':
    'It resynchronises automatically. If this lasts over a minute, check the network between the nodes.',
  'alarm.notHeld': 'Replication from node {node} is unconfirmed: calls could drop if {node} failed',
  'alarm.notHeld.next':
    'Replication is retried automatically. If this lasts over a minute, check the network between the nodes.',
  'alarm.heartbeatLost': 'Node {node} receives no heartbeat for {address}, although its partner is online',
  'alarm.heartbeatLost.next':
    'Calls are not affected. Allow VRRP (IP protocol 112) on the network between the nodes.',
  'alarm.nodeStalling':
    'Node {node} is short of CPU or is being paused (stalls in five minutes: {count}, the longest {longest} s)',
  'alarm.nodeStalling.next':
    'To keep calls from moving back and forth, a failed node is now taken over only after {seconds} s. Reserve CPU for this machine, and stop snapshots, migrations and other heavy work on its host. The alarm clears five minutes after the last stall.',
  'alarm.clockSkew': 'The clocks on nodes {node} and {from} differ by {seconds} s',
  'alarm.clockSkew.next':
    'Calls are not affected, but manual switchover is blocked and further drift will break logins. Run chronyc tracking on both nodes and restore time synchronisation.',
  'alarm.routingRefused': 'Node {node} rejected routing version {version} and is using older rules',
  'alarm.routingRefused.next':
    'Roll back under Routing, or give all nodes the same site and telephony config files.',
  'alarm.addressFailedOver': '{address} is running on node {holder} instead of its home node {homeNodeId}',
  'alarm.addressFailedOver.next':
    'When node {homeNodeId} is healthy, operations or a system administrator can fail it back under Nodes.',
  'alarm.takenOver':
    '{address} failed over from node {from} to {to} in {seconds} s. Calls preserved: {kept}, dropped: {lost}',
  'alarm.takenOver.next':
    'Check under Nodes that node {from} has recovered. This alarm clears after 15 minutes.',
  'alarm.witnessOffline': 'Witness {node} is offline',
  'alarm.witnessOffline.next':
    'Calls are not affected. Restore the witness or its link soon: if another node fails, changes cannot be saved.',
  'alarm.calls.recorderUnreachable':
    'Call control on node {node} cannot reach its recorder; calls are not being recorded',
  'alarm.calls.recorderUnreachable.next':
    'Calls continue. Check the wardline-recorder service on that node, or drain the node.',
  'alarm.calls.emergencyAbandonBurst':
    '{detail} emergency callers hung up unanswered at node {node} in the last five minutes',
  'alarm.calls.emergencyAbandonBurst.next':
    'Check under Calls whether they are real. If so, staff more emergency seats. If they are nuisance calls, ask the carrier to trace and block them.',
  'alarm.calls.emergencyRejected': 'Node {node} had to reject an emergency call in the last hour',
  'alarm.calls.emergencyRejected.next':
    'Make sure that the caller has been reached. A callback is queued if the call came from a trunk with a number that can be dialled. Find the call in the call history, and its cause in the call control log.',
  'alarm.calls.emergencyUnanswered': 'Nobody answered an emergency call on node {node}',
  'alarm.calls.emergencyUnanswered.next':
    'If the caller is still waiting, get someone to an emergency phone now. Otherwise check under Contacts that the caller was reached. This alarm clears five minutes after the wait has ended.',
  'alarm.calls.emergencyHeld': 'An emergency caller on node {node} has been on hold for over a minute',
  'alarm.calls.emergencyHeld.next':
    'Find the call on the Calls page, and ask its agent to return to the caller.',
  'alarm.calls.notRecorded': 'Calls on node {node} should be recorded, but no audio is being stored',
  'alarm.calls.notRecorded.next':
    'Calls continue. Check the other recorder alarms, the free disk space and the rtpengine log on that node.',
  'alarm.calls.ivrFlowBroken': 'An IVR flow on node {node} is missing, or lacks a prompt or department',
  'alarm.calls.ivrFlowBroken.next':
    'The affected callers are queued for an agent. Correct and activate the flow, or remove it from the number.',
  'alarm.calls.recordingMissing':
    'Recordings of calls on node {node} in the last 24 hours are missing or incomplete',
  'alarm.calls.recordingMissing.next':
    'Check the other recording alarms and the load of the node, and tell the compliance officer. The log of call control lists every affected call.',
  'alarm.calls.noticeFailed':
    'The recording notice cannot be played on node {node}; the affected calls are not recorded',
  'alarm.calls.noticeFailed.next':
    'Calls continue. Check the recording notice under Call handling → Prompts and the call control log.',
  'alarm.recorder.unreachable':
    'The recorder on node {node} is not responding: its calls may not be recorded',
  'alarm.recorder.unreachable.next':
    'Calls continue. Check the wardline-recorder service on that node, its log and its cluster certificate.',
  'alarm.vault.unreachable': 'Key vault {node} is not responding: it cannot serve playback',
  'alarm.vault.unreachable.next':
    'Recording continues. Check the vault host, its wardline-vault service and its cluster certificate.',
  'alarm.clusterCertificateMissing':
    'The panel on node {node} has no cluster certificate: it cannot reach the store, the recorders and the key vaults',
  'alarm.clusterCertificateMissing.next':
    'Issue the node’s certificates with “wardline ca issue” and copy them into its pki folder.',
  'alarm.clusterCertificateExpiring':
    'The cluster certificate of the panel on node {node} expires in {days} days',
  'alarm.clusterCertificateExpiring.next':
    'Issue new certificates with “wardline ca issue”, copy them into the node’s pki folder, and restart its services.',
  'alarm.dataKeyMissing': 'Node {node} has no site data key: it cannot show callers’ numbers',
  'alarm.dataKeyMissing.next':
    'Calls are not affected. Issue the node’s files with “wardline ca issue”, copy them into its pki folder, and restart its services.',
  'alarm.dataKeyWrong': 'The store has data encrypted with key {keys}, which node {node} does not have',
  'alarm.dataKeyWrong.next':
    'Calls are not affected. Do not delete any key: put all of them into the data-key files of every node, one per line, and restart the services.',
  'alarm.daemonDown': '{daemon} on node {node} is down',
  'alarm.daemonDown.next': 'It restarts automatically, unless the disk is full. See Nodes for details.',
  'alarm.trunkDown': 'Trunk {trunk} is unreachable (nodes: {nodes})',
  'alarm.trunkDown.next': 'Calls use the remaining trunks. Contact the carrier.',
  'alarm.phoneMediaBlocked':
    'Seat {party} cannot be heard: the firewall of node {node} drops audio from {address}',
  'alarm.phoneMediaBlocked.next':
    'If {address} is this phone or its NAT router, add its network under Phones > Networks and policy. Otherwise report the address to the security administrator.',
  'alarm.trunkMediaBlocked':
    'Calls on trunk {party} cannot be heard: the firewall of node {node} drops audio from {address}',
  'alarm.trunkMediaBlocked.next':
    "If the carrier confirms that {address} is its media gateway, add it to the trunk's media addresses under Connections → Trunks.",
  'alarm.mediaSourceMismatch':
    '{party} cannot be heard on node {node}: audio comes from {source}, but its SDP gives {expected}',
  'alarm.mediaSourceMismatch.next':
    'If {address} belongs to this phone or carrier, enable symmetric RTP there, or add {expectedAddress} to the unpinned networks under Phones > Networks and policy. Otherwise report the address to the security administrator.',
  'alarm.mediaSourceChanged':
    '{party} cannot be heard on node {node}: audio comes from {source}, but the call is locked to {expected}',
  'alarm.mediaSourceChanged.next':
    "Hold and resume the call. If both addresses are the same NAT router, enable RTP keep-alives on the phone or raise the router's UDP timeout. If {expectedAddress} is unknown, it may be listening to the call: tell the security administrator.",
  'alarm.trunkFull': 'Trunk {trunk} has no free channels for non-emergency calls',
  'alarm.trunkFull.next':
    'Non-emergency callers hear a busy tone. Emergency calls are accepted while the carrier has capacity. Check Calls for the source of the traffic, and ask the carrier for more channels.',
  'alarm.trunkUntrusted': 'Trunk {trunk} has an untrusted certificate: outbound calls fail (nodes: {nodes})',
  'alarm.trunkUntrusted.next':
    'The certificate may have expired; contact the carrier. If the carrier uses a private CA, set sipTls.caFile in the node config.',
  'alarm.allTrunksDown': 'All trunks are down ({trunks}): no external calls in or out',
  'alarm.allTrunksDown.next':
    'Contact the carrier now and check the network uplink. Internal calls still work.',
  'alarm.trunkUnregistered':
    'Trunk {trunk} failed to register the service address of node {homeNodeId} ({status})',
  'alarm.trunkUnregistered.next':
    'This address receives no calls from the trunk. For 401 or 403, check the trunk’s username and password file, then restart the calls service under Nodes. For 408, check the network. Otherwise contact the carrier.',
  'alarm.testCallFails': 'Test calls to {number} on trunk {trunk} are failing',
  'alarm.testCallFails.next':
    'Emergency calls may not get through on this trunk. See Trunks and contact the carrier.',
  'alarm.testsOverdue': 'Scheduled test calls to the emergency numbers have stopped',
  'alarm.testsOverdue.next':
    'The admin service on the node holding the first service address places these calls. Ask operations or a system administrator to restart it under Nodes, then run a test under Trunks.',
  'alarm.overloaded':
    'Node {node} is overloaded: some calls go to the other node; emergency calls are accepted',
  'alarm.overloaded.next':
    'If this lasts several minutes, check Calls for the source of the traffic and make sure the other node is healthy.',
  'alarm.draining': 'Node {node} is draining: emergency calls only',
  'alarm.draining.next':
    'The node was drained manually. After maintenance, operations or a system administrator can resume calls under Nodes.',
  'alarm.storeBehind': 'Records from node {node} have not reached the database for over a minute',
  'alarm.storeBehind.next':
    'They are buffered safely on the node’s disk. Check that a majority of nodes is online.',
  'alarm.diskFull': 'The disk on node {node} is {percent}% full',
  'alarm.diskFull.next':
    'Calls are not affected, but recordings need space, and the node’s database stops when the disk is almost full. Free up space or install a larger disk.',
  'alarm.panelOverloaded': 'The panel on node {node} is overloaded and is postponing requests',
  'alarm.panelOverloaded.next':
    'Calls and emergencies are not affected by this. Check the CPU load on the Nodes page, put off exports and broadcasts, and compare the node with the sizing guide.',
  'alarm.certificateExpiring': 'The {of} certificate on node {node} expires in {days} days',
  'alarm.certificateExpiring.next':
    'Install a new certificate, then restart admin (panel) or sip-engine (SIP TLS) under Nodes. After expiry, browsers show warnings and TLS phones cannot register.',
  'alarm.unknown': 'Unknown alarm from a newer version: {code}',
  'alarm.unknown.next': 'Reload the page to see the details.',

  'certificateOf.panel': 'panel',
  'certificateOf.phones': 'SIP TLS',
};
