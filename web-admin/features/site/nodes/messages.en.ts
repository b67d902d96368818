/** English UI text for nodes, their services and service addresses. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'node.calls': 'Calls: {count}',
  'node.opened': '{count} since startup',
  'node.daemons': 'Services: {up}/{all} up',
  'node.holds': 'Service addresses',
  'node.holdsNone': 'no address',
  'node.seen': 'last seen {time}',
  'node.noBacklog': 'all records saved',
  'node.backlog': 'unsaved records: {count} (oldest {age})',
  'node.disk': 'disk {percent}% used, {free} GB free',
  'node.certificate.panel': 'panel certificate expires {date}',
  'node.certificate.phones': 'SIP TLS certificate expires {date}',

  'nodeState.fresh': 'Online',
  'nodeState.stale': 'Node service not reporting',
  'nodeState.absent': 'No status yet',
  'nodeState.noPanel': 'Running; admin service not responding',
  'nodeState.silent': 'Offline',
  'nodeState.voter': 'Quorum vote only',

  'reconciled.title': 'Consistency check',
  'reconciled.relay': 'media sessions',
  'reconciled.replicas': 'partner replicas',
  'reconciled.dialogs': 'SIP dialogs',
  'reconciled.seats': 'agent phones',
  'reconciled.notYet': 'pending',
  'reconciled.fine': 'OK',
  'reconciled.wrong': '{count} inconsistent',
  'reconciled.repaired': '{count} repaired',

  'daemon.name': 'Service',
  'daemon.state': 'Status',

  'daemonState.up': 'Running',
  'daemonState.starting': 'Starting',
  'daemonState.down': 'Down',

  'daemonRole.redis-own': 'Live call state',
  'daemonRole.redis-partner': 'Partner state replica',
  'daemonRole.rqlited': 'Database',
  'daemonRole.rtpengine': 'Media relay',
  'daemonRole.calls': 'Call control',
  'daemonRole.sip-engine': 'SIP signalling',
  'daemonRole.public': 'Public listener for web chat and surveys',
  'daemonRole.business': 'HIS interfaces and self-service',
  'daemonRole.recorder': 'Call recorder',
  'daemonRole.vault': 'Key vault',
  'daemonRole.admin': 'Admin panel',
  'daemonRole.node': 'Node monitor',
  'daemonRole.keepalived': 'VIP failover',

  'daemonDetail.partnerFollows': 'Replicating to partner',
  'daemonDetail.noReplica': 'No replica connected',
  'daemonDetail.inSync': 'In sync with {of}',
  'daemonDetail.cannotReach': 'Cannot reach {of}; keeping last data',
  'daemonDetail.answers': 'Responding',
  'daemonDetail.runs': 'Process running',
  'daemonDetail.gone': 'Process exited',
  'daemonDetail.leader': 'Leader',
  'daemonDetail.follows': 'Follower (leader: {of})',
  'daemonDetail.noLeader': 'Electing a leader',
  'daemonDetail.behind': 'Catching up',

  'loss.title': 'If this node fails now',
  'loss.already': 'This node is already offline. The remaining nodes carry its load.',
  'loss.addresses': '{addresses} would fail over to node {node} immediately.',
  'loss.noAddress': 'It holds no service address, so no failover is needed.',
  'loss.callsMove': 'Active calls ({count}) would continue on node {node}.',
  'loss.callsLost': 'Active calls ({count}) would drop: the partner’s replica is out of sync.',
  'loss.callsSilent':
    'Active calls ({count}) would move to node {node} without audio: its media relay is down.',
  'loss.callsUnanswered':
    'Active calls ({count}) would be stuck on node {node}: its SIP engine is down, so phones could not dial or hang up.',
  'loss.noPartner': 'Active calls ({count}) would drop: no partner is available to take over.',
  'loss.partnerBusy': 'Node {node} is already overloaded and would reject many new calls.',
  'loss.partnerDraining': 'Node {node} is draining and accepts emergency calls only.',
  'loss.partnerIsolated':
    'Node {node} is isolated or fenced: it could not save changes or register with carriers.',
  'loss.quorumKept': 'Quorum would hold ({left} of {all} votes): changes could still be saved.',
  'loss.quorumLost':
    'Quorum would be lost ({left} of {all} votes): calls would continue, but changes could not be saved.',

  'drain.start': 'Drain',
  'drain.stop': 'Resume calls',
  'drain.sure': 'Drain node {node}?',
  'drain.effect':
    'New calls go to the other node. Active calls continue, and emergency calls are still accepted.',
  'drain.done': 'Node updated',

  'restart.choose': 'Restart service',
  'restart.start': 'Restart',
  'restart.sure': 'Restart {service} on node {node}?',
  'restart.effect.calls':
    'Active calls continue and queued callers keep their position. This node connects no new calls for about 2 seconds; emergency calls go through the partner.',
  'restart.effect.sip-engine':
    'Active calls continue. Phones on this node cannot dial or hang up for about 2 seconds.',
  'restart.effect.public': 'Calls continue. Web chats reconnect within seconds, and no message is lost.',
  'restart.effect.business':
    'Calls continue. For a few seconds the IVR offers an agent instead of self-service.',
  'restart.effect.recorder': 'Active calls continue. Their recordings get a gap of a few seconds.',
  'restart.effect.rtpengine': 'Calls on this node lose audio for about 1 second, then continue.',
  'restart.effect.redis-own':
    'Active calls continue. For a few seconds, until replication resumes, the partner cannot take over this node’s calls.',
  'restart.effect.redis-partner':
    'Active calls continue. For a few seconds, until the replica is in sync, this node cannot take over the partner’s calls.',
  'restart.effect.rqlited':
    'Active calls continue. Settings cannot be saved for a few seconds. No call records are lost.',
  'restart.effect.admin':
    'Active calls continue. The panel on this node is unavailable for a few seconds; open pages reconnect automatically.',
  'restart.done': 'Restarting {service}',

  'isolated.title': 'Isolated: no quorum',
  'isolated.text':
    'This node has no confirmation that the DR site is on standby. It still handles calls, including emergency calls. Call records are buffered on disk, settings are read-only, and trunks that require registration receive no calls.',
  'isolated.ask': 'Confirm DR site is inactive',
  'isolated.why': 'How did you verify this?',
  'isolated.requested': 'Request submitted. A second user must approve it under Approvals.',

  'fenced.title': 'Fenced: the DR site is active',
  'fenced.text':
    'Active calls continue, and emergency and internal calls are accepted. Other calls are rejected so that the carrier sends them to the DR site. This node is read-only. Fencing can be lifted by two-person approval, but only while the DR site is unreachable.',

  'move.switchOver': 'Switch over',
  'move.failBack': 'Fail back',
  'move.sure': 'Move this service address to the other node?',
  'move.effect': 'Active calls continue without packet loss.',
  'move.reconnecting': 'This page uses the address being moved. It will reconnect and show the result.',
  'move.done': 'Service address moved',

  'address.title': 'Service addresses (VIPs)',
  'address.address': 'Address',
  'address.homeNodeId': 'Home node',
  'address.holder': 'Active node',
  'address.generation': 'Generation',

  'takeover.title': 'Recent takeovers',
  'takeover.none': 'No takeovers yet',
  'takeover.way': 'From → to',
  'takeover.planned': 'Planned switchover',
  'takeover.unplanned': 'Node failure',
  'takeover.kept': 'Calls preserved',
  'takeover.lost': 'Calls dropped',

  'location.site': 'On-premises',
  'location.dr': 'DR site',
  'location.witness': 'Witness',
};
