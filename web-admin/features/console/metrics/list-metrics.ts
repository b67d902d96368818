/** The metrics of the site's state. No label contains a caller, a call or an agent. Pure. */
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import type { ReplicaStatus } from '#cluster/contracts/node-service.js';
import type { RecorderStatus } from '#cluster/contracts/recorder.js';
import { SPEECH_PRIORITIES, type SpeechPriority, type SpeechStatus } from '#cluster/contracts/speech.js';
import { expiresWallMsOf, type Credentials } from '#cluster/pki/credentials.js';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.js';
import type { Sample, Metric } from '#web-admin/feature.js';
import type { DrStatus } from '../../site/dr-status/schemas.js';
import type { SettingsView } from '#web-admin/site-state/settings-view.js';

export interface MetricSources {
  readonly settings: SettingsView;
  readonly snapshot: SiteSnapshot;
  readonly raft: ReplicaStatus | undefined;
  readonly replication: Pick<DrStatus, 'rpo' | 'replicas'>;
  readonly recorder: RecorderStatus | undefined;
  readonly vaults: readonly { readonly id: string; readonly status: VaultStatus | undefined }[];
  readonly speech: SpeechStatus | undefined;
  readonly credentials: Credentials | undefined;
  readonly channels: readonly { readonly name: string; readonly pending: number }[];
}

const seconds = (ms: number | null | undefined): number | undefined =>
  typeof ms === 'number' ? ms / 1000 : undefined;

function nodeMetrics(node: SnapshotNode, { settings, credentials }: MetricSources): readonly Metric[] {
  const control = node.isControlReachable ? node : undefined;
  const { siteId: site, version, layout } = settings;
  const certificates = [
    ...node.certificates,
    ...(credentials === undefined ? [] : [{ of: 'cluster', expiresWallMs: expiresWallMsOf(credentials) }]),
  ];
  return [
    [
      'node_info',
      'Identity of this node.',
      [[1, { site, node: node.nodeId, location: node.location, layout, version }]],
    ],
    [
      'service_up',
      'Whether a service of this node is up.',
      node.daemons.map(({ name, state }) => [state === 'up', { service: name }]),
    ],
    [
      'address_held',
      'Whether this node holds a service address.',
      node.serviceAddresses.map(({ address, isHeld }) => [isHeld, { address }]),
    ],
    ['calls_active', 'Calls in progress on this node.', [[control?.calls]]],
    ['calls_total', 'Calls since call control started.', [[control?.opened]]],
    ['node_draining', 'Whether this node is draining.', [[control?.isDraining]]],
    ['node_overloaded', 'Whether this node is overloaded.', [[control?.isOverloaded]]],
    ['outbox_entries', 'Call records that have not reached the store.', [[control?.backlog]]],
    ['outbox_age_seconds', 'Age of the oldest of those records.', [[seconds(control?.backlogAgeMs)]]],
    ['disk_used_ratio', 'Usage of the data disk.', [[node.disk && node.disk.usedPercent / 100]]],
    ['disk_free_bytes', 'Free space on the data disk.', [[node.disk?.freeBytes]]],
    [
      'certificate_expiry_timestamp_seconds',
      'When a certificate of this node expires.',
      certificates.map(({ of, expiresWallMs }) => [seconds(expiresWallMs), { certificate: of }]),
    ],
  ];
}

function telephonyMetrics({ snapshot }: MetricSources): readonly Metric[] {
  const { queues, seats, emergencies, atWallMs } = snapshot;
  const trunks = snapshot.trunks.filter(({ node }) => node === snapshot.node);
  const waited = (sinceWallMs: number | null) => seconds(Math.max(0, atWallMs - (sinceWallMs ?? atWallMs)));
  const perQueue = (read: (queue: SiteSnapshot['queues'][number]) => Sample[0]): readonly Sample[] =>
    queues.map((queue) => [read(queue), { department: queue.departmentId }]);
  return [
    ['queue_waiting_calls', 'Callers waiting, site-wide.', perQueue(({ waiting }) => waiting)],
    [
      'queue_longest_wait_seconds',
      'The longest current wait, site-wide.',
      perQueue(({ oldestWallMs }) => waited(oldestWallMs)),
    ],
    ['queue_callbacks', 'Queued callback requests, site-wide.', perQueue(({ callbacks }) => callbacks)],
    ['queue_ready_agents', 'Ready agents, site-wide.', perQueue(({ seatsReady }) => seatsReady)],
    ['queue_logged_in_agents', 'Logged-in agents, site-wide.', perQueue(({ seatsIn }) => seatsIn)],
    ['emergency_waiting_calls', 'Emergency callers waiting, site-wide.', [[emergencies.waiting]]],
    [
      'emergency_longest_wait_seconds',
      'The longest current emergency wait, site-wide.',
      [[waited(emergencies.oldestWallMs)]],
    ],
    [
      'agents',
      'Logged-in agents by state, site-wide.',
      seats.filter(({ agentId }) => agentId !== null).map(({ state }) => [1, { state }]),
    ],
    [
      'trunk_up',
      'Whether this node reaches a trunk.',
      trunks.map(({ trunkId, isUp }) => [isUp, { trunk: trunkId }]),
    ],
    [
      'trunk_full',
      'Whether a trunk has no line left for ordinary calls.',
      trunks.map(({ trunkId, fullSinceWallMs }) => [fullSinceWallMs !== null, { trunk: trunkId }]),
    ],
    [
      'trunk_registered',
      "Whether a service address is registered with a trunk's carrier.",
      trunks.flatMap(({ trunkId, registrations }) =>
        registrations.map(({ homeNodeId, isRegistered }): Sample => [
          isRegistered,
          { trunk: trunkId, home_node: homeNodeId },
        ]),
      ),
    ],
  ];
}

function dataMetrics({
  raft,
  replication: { rpo, replicas },
  recorder,
  vaults,
}: MetricSources): readonly Metric[] {
  const own = raft?.isResponding === true ? raft : undefined;
  const backlog = recorder?.backlog ?? [];
  return [
    ['raft_leader', "Whether this node's store is the Raft leader.", [[own?.isLeader]]],
    ['raft_term', "The Raft term of this node's store.", [[own?.term]]],
    ['raft_applied_index', 'The last log index that this node has applied.', [[own?.appliedIndex]]],
    [
      'replica_up',
      "Whether this node reaches a node's store.",
      replicas.map(({ nodeId, isResponding }) => [isResponding, { replica: nodeId }]),
    ],
    [
      'replica_lag_seconds',
      'Age of the oldest log entry that a replica lacks.',
      replicas.map(({ nodeId, lagMs }) => [seconds(lagMs), { replica: nodeId }]),
    ],
    [
      'rpo_seconds',
      'Age of the oldest data that the DR site lacks; absent if unknown.',
      [
        [seconds(rpo.storeMs), { data: 'store' }],
        [seconds(rpo.recordingsMs), { data: 'recordings' }],
      ],
    ],
    ['recorder_active_calls', 'Calls that this node is recording.', [[recorder?.activeCalls]]],
    ['recorder_used_bytes', 'Disk space used by recordings.', [[recorder?.disk.usedBytes]]],
    ['recorder_free_bytes', 'Disk space left for recordings.', [[recorder?.disk.freeBytes]]],
    [
      'recorder_backlog_parts',
      'Recording parts that a target has not copied.',
      backlog.map(({ target, parts }) => [parts, { target }]),
    ],
    [
      'recorder_backlog_age_seconds',
      'Age of the oldest of those parts.',
      backlog.map(({ target, oldestAgeMs }) => [seconds(oldestAgeMs), { target }]),
    ],
    [
      'vault_up',
      'Whether this node reaches a key vault.',
      vaults.map(({ id, status }) => [status !== undefined, { vault: id }]),
    ],
    [
      'vault_unsealed',
      'Whether a key vault can serve playback.',
      vaults.map(({ id, status }) => [status && status.state === 'unsealed', { vault: id }]),
    ],
  ];
}

function speechMetrics({ snapshot, speech }: MetricSources): readonly Metric[] {
  const state = snapshot.nodes.find(({ nodeId }) => nodeId === snapshot.node)?.speech;
  const perPriority = (read: (priority: SpeechPriority) => Sample[0], labels = {}): readonly Sample[] =>
    SPEECH_PRIORITIES.map((priority) => [read(priority), { priority, ...labels }]);
  return [
    [
      'speech_up',
      'Whether speech recognition works on this node; absent if it is not enabled.',
      [[state && state === 'ready']],
    ],
    [
      'speech_load_ratio',
      'The share of the last minute during which the recogniser was busy.',
      [[speech?.load]],
    ],
    ['speech_backlog_utterances', 'Utterances that wait for the recogniser.', [[speech?.backlog]]],
    [
      'speech_streams',
      'Parties that are being listened to.',
      perPriority((priority) => speech?.streams[priority]),
    ],
    [
      'speech_utterances_total',
      'Utterances since the speech process started.',
      (['recognised', 'skipped', 'failed'] as const).flatMap((result) =>
        perPriority((priority) => speech?.counts[priority][result], { result }),
      ),
    ],
  ];
}

export function listMetrics(sources: MetricSources): readonly Metric[] {
  const { snapshot, channels } = sources;
  return [
    ...snapshot.nodes.flatMap((node) => (node.nodeId === snapshot.node ? nodeMetrics(node, sources) : [])),
    ...telephonyMetrics(sources),
    ...dataMetrics(sources),
    ...speechMetrics(sources),
    [
      'alarms',
      'Active alarms, site-wide.',
      snapshot.alarms.map(({ code, severity, params }) => [
        1,
        { code, severity, source: params['node'] ?? '' },
      ]),
    ],
    [
      'alert_pending_messages',
      'Messages that an alert channel has not accepted yet.',
      channels.map(({ name, pending }) => [pending, { channel: name }]),
    ],
  ];
}
