/** English UI text for the DR page. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.drStatus': 'Disaster recovery',
  'drStatus.rpo': 'Current RPO',
  'drStatus.rpoHelp':
    'If the primary site were destroyed now, the DR site would lack the data of this period. It is sampled every few seconds, so shorter lags are not seen.',
  'drStatus.store': 'Database (CDRs, audit, configuration)',
  'drStatus.recordings': 'Recordings of finished calls',
  'drStatus.unknown': 'Unknown',
  'drStatus.unknownHelp':
    'This node cannot reach the database leader, call control or the recorders that it needs for the measurement. See the last responses below and the trend before the gap.',
  'drStatus.underSecond': '< 1 s',
  'drStatus.trend': 'Replication lag in seconds, last 3 hours',
  'drStatus.noTrend': 'The chart appears after the first samples, which are taken every 10 s.',
  'drStatus.guarantees': 'Guarantees: {layout}',
  'drStatus.oneNode': 'One node fails',
  'drStatus.oneNode.text': 'The partner takes over its calls automatically. No committed data is lost.',
  'drStatus.oneNode.single':
    'There is no takeover. Calls drop, and the hospital cannot be reached until the node is back or a DR node is promoted. Ask the carrier to forward calls to another number while the trunk is down.',
  'drStatus.oneNode.pair':
    'The partner takes over its calls automatically. Until both nodes run again, changes cannot be saved and CDRs wait on the node’s disk.',
  'drStatus.noDrNode':
    'This site has no DR node, so nothing is replicated off-site. Add one, or keep backups at another location.',
  'drStatus.siteData.none':
    'Everything since the last off-site backup is lost, and so are the recordings that are not in S3.',
  'drStatus.siteData.single':
    'The DR node holds an asynchronous copy and has no vote. Whatever has not reached it is lost.',
  'drStatus.siteCalls.single':
    'Calls in progress drop. Until two people promote it, the DR node answers emergency calls only. A primary node that cannot reach the promoted DR node serves as well, so keep it off until the WAN works.',
  'drStatus.siteData': 'Primary site lost: data',
  'drStatus.siteData.pair+dr':
    'The RPO is not 0. The two on-premises nodes can commit a write alone, so whatever has not reached the DR site is lost. That amount grows while the WAN is down.',
  'drStatus.siteData.two-two-one':
    'Every committed write has a copy outside the primary site, possibly only on the witness. CDRs still in a node’s outbox are lost.',
  'drStatus.siteRecordings': 'Primary site lost: recordings',
  'drStatus.siteRecordings.text':
    'Recordings are copied asynchronously. Audio that has not been copied is lost.',
  'drStatus.siteCalls': 'Primary site lost: calls',
  'drStatus.siteCalls.text':
    'Calls in progress drop. Until two people promote it, the DR site answers emergency calls only.',
  'drStatus.siteCalls.two-two-one':
    'Calls in progress drop. The DR site promotes itself after about 25 s, if both its nodes and the witness are up. A primary site that reaches neither stops registering trunks after 10 s. Failback needs two people.',
  'drStatus.replicas': 'Replicas',
  'drStatus.role': 'Database',
  'drStatus.leader': 'Leader',
  'drStatus.follower': 'Follower',
  'drStatus.answered': 'Last response',
  'drStatus.appliedIndex': 'Applied index',
  'drStatus.behind': 'Entries behind',
  'drStatus.lag': 'Lag',
  'drStatus.parts': 'Recordings to copy',

  'replicaCheck.title': 'Replica check',
  'replicaCheck.help':
    'Compares the SHA-256 digest of every table on all replicas at the same log index. It runs every night at 04:10, and calls do not wait for it.',
  'replicaCheck.run': 'Check now',
  'replicaCheck.running': 'Checking {table}',
  'replicaCheck.never': 'No check has run yet.',
  'replicaCheck.equal': '{time}: all {count} tables are equal on all replicas',
  'replicaCheck.differs': '{time}: the replicas differ',
  'replicaCheck.incomplete': '{time}: the check is incomplete',
  'replicaCheck.difference': 'Node {node}: table {table}',
  'replicaCheck.skipped': 'Node {node} did not answer in time and was not fully compared',
  'replicaCheck.digests': 'Digests by table',
  'replicaCheck.table': 'Table',

  'alarm.replicaDiffers': 'The database replica on node {node} differs from the others: {tables}',
  'alarm.replicaDiffers.next':
    'Calls are not affected. Tell the security administrator, rebuild the replica as the alerts guide describes, and check again under Disaster recovery. If every node is named, the correct replica is unknown: rebuild none.',
  'alarm.replicaCheckIncomplete': 'The last replica check was incomplete',
  'alarm.replicaCheckIncomplete.next': 'When all nodes are online, check again under Disaster recovery.',
  'audit.replicaCheckStarted': 'Started a replica check',
};
