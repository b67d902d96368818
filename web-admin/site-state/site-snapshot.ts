/**
 * Schema of the site snapshot that pages and API clients receive, with a description of each field. build-site-snapshot.ts
 * builds it.
 */
import Type, { type Static } from 'typebox';
import { CABLE_STATES } from '#cluster/base/carrier-lines.js';
import { STALL_CAUSES } from '#cluster/contracts/node-service.js';
import { frozen, nullable, type Frozen } from '#appliance/business/base/schemas.js';

const id = (description: string) => Type.String({ description });
const text = (description: string) => Type.String({ description });
const wallMs = (description: string) =>
  Type.Number({ description: `${description} (Unix time in milliseconds).` });
const count = (description: string) => Type.Integer({ minimum: 0, description });
const flag = (description: string) => Type.Boolean({ description });
const orNull = nullable;

export const DaemonView = Type.Object({
  name: Type.String(),
  state: Type.String(),
  detail: Type.Optional(Type.String()),
  sinceWallMs: Type.Optional(wallMs('When the current state began')),
});

export const ServiceAddressView = Type.Object({
  address: Type.String(),
  isHeld: flag('This node currently holds the address.'),
  isPathLost: Type.Optional(
    flag('The partner holds the address, but its heartbeats are not reaching this node.'),
  ),
  generation: Type.Optional(
    Type.Number({ description: 'Incremented on each change of owner; absent if unknown.' }),
  ),
});

const FindingView = Type.Object({
  what: Type.String(),
  wrong: count('Inconsistencies found by the last check.'),
  repaired: count('Total since call control started.'),
  atWallMs: Type.Optional(wallMs('Time of the last check; absent before the first')),
});

const NodeView = Type.Object({
  nodeId: Type.String(),
  location: Type.String(),
  role: Type.String(),
  address: Type.String(),
  serviceAddress: orNull(Type.String()),
  state: Type.Enum(['fresh', 'stale', 'absent', 'noPanel', 'silent', 'voter'], {
    description:
      "noPanel: the node's panel is unreachable from this node, but its store responds. silent: neither responds. voter: the node runs only a store, which is responding.",
  }),
  seenWallMs: orNull(wallMs('Time of the last response')),
  summary: text('Human-readable status summary.'),
  daemons: Type.Array(DaemonView),
  serviceAddresses: Type.Array(ServiceAddressView),
  isControlReachable: Type.Boolean(),
  isMediaReachable: Type.Boolean(),
  isEngineReachable: flag('Call control is connected to the SIP engine.'),
  calls: count('Calls in progress.'),
  opened: count('Total since call control started.'),
  backlog: count('Records not yet written to the store.'),
  backlogAgeMs: Type.Number({ description: 'Age of the oldest record in the backlog.' }),
  isStoreReachable: Type.Boolean(),
  isLinked: flag("Call control is connected to the partner's call control."),
  aloneSinceWallMs: orNull(
    wallMs("When the link to the partner's call control was lost; null if it is up or there is no partner"),
  ),
  unheldSinceWallMs: orNull(
    wallMs(
      "When the partner stopped acknowledging the SIP engine's records; null if it acknowledges them or this is unknown",
    ),
  ),
  lines: Type.Optional(
    Type.Array(
      Type.Object({
        address: Type.String(),
        port: Type.String(),
        cable: Type.Enum(CABLE_STATES),
        isHeld: Type.Boolean(),
      }),
      {
        description: "The node's connection to each dedicated line, and whether it holds the line's address",
      },
    ),
  ),
  stalls: Type.Optional(
    Type.Object(
      {
        count: Type.Number(),
        longestMs: Type.Number(),
        patienceMs: Type.Number(),
        cause: Type.Optional(Type.Enum([...STALL_CAUSES])),
      },
      {
        description:
          "The node's stalls in the last five minutes; present only if they are frequent or takeovers are damped",
      },
    ),
  ),
  isolatedSinceWallMs: orNull(wallMs('When the node became isolated; null if it is not isolated')),
  emergencyPhones: Type.Optional(
    Type.Integer({ description: 'The emergency phones that this node can ring.' }),
  ),
  isDrServing: flag('This DR node has been promoted and serves the hospital.'),
  isFenced: flag('The DR site is active; this node accepts only emergency calls from carriers.'),
  isDraining: flag('The node accepts no new calls except emergency calls.'),
  clockAheadMs: orNull(
    Type.Number({
      description:
        "How far the node's clock is ahead of the node that built the snapshot, less the response time; null if unknown.",
    }),
  ),
  isOverloaded: flag('Some ordinary calls are sent to the partner.'),
  speech: Type.Optional(
    Type.Enum(['ready', 'loading', 'failed'], {
      description: 'Speech recognition; absent if it is not enabled, or unknown.',
    }),
  ),
  rejectedMedia: Type.Array(
    Type.Object({
      reason: Type.Enum(['firewall', 'sdpMismatch', 'sourceChanged']),
      source: text('Address and port from which the audio came.'),
      expected: text('Address and port from which the media relay accepts audio.'),
      partyId: id('Seat or trunk.'),
      isTrunk: Type.Boolean(),
      sinceWallMs: wallMs('When audio from this address was first rejected'),
    }),
    {
      description:
        "Sources of the last 15 minutes for which all of a party's audio was rejected; at most five.",
    },
  ),
  reconciled: Type.Array(FindingView),
  routingVersion: orNull(Type.Number()),
  routingRefused: orNull(
    Type.Number({ description: 'An active routing version that this node rejected as incompatible.' }),
  ),
  promptsAwaited: Type.Array(id('`zh-CN/greeting`'), {
    description: 'Custom recordings that have not reached this node yet.',
  }),
  disk: nullable(Type.Object({ usedPercent: Type.Number(), freeBytes: Type.Number() })),
  certificates: Type.Array(
    Type.Object({ of: Type.Enum(['panel', 'phones']), expiresWallMs: wallMs('Expiry time') }),
  ),
});

const AddressView = Type.Object({
  homeNodeId: id('Home node of the address.'),
  address: Type.String(),
  holder: orNull(id('Node that holds the address; null if unknown.')),
  generation: orNull(
    Type.Number({
      description: 'Incremented on each change of owner; null if unknown or if the address cannot move.',
    }),
  ),
});

const TakeoverView = Type.Object({
  homeNodeId: id('Home node of the address.'),
  address: Type.String(),
  from: Type.String(),
  to: Type.String(),
  generation: Type.Number(),
  atWallMs: wallMs('When'),
  isPlanned: Type.Boolean(),
  kept: count('Calls that survived the takeover.'),
  lost: count('Calls lost in the takeover.'),
  tookMs: Type.Number(),
});

const PartyView = Type.Object({
  kind: Type.Enum(['trunk', 'seat']),
  number: text('Phone number, masked for most roles; empty if withheld.'),
  trunkId: Type.String(),
  seatId: Type.String(),
  nodeId: Type.Optional(id('The node at which an agent has answered this emergency call.')),
});

const GuestView = Type.Object({
  guestId: Type.String(),
  role: Type.String({
    description: '`participant`, or the mode of a supervisor: `listen`, `whisper` or `barge`.',
  }),
  party: PartyView,
  isAnswered: Type.Boolean(),
  isOnCall: flag("The guest is a department's on-call doctor."),
  accountId: Type.Optional(id("The supervisor's account.")),
});

const ConferenceView = Type.Object({
  guests: Type.Array(GuestView, { description: 'Only supervisors and duty managers see who listens.' }),
  isMixerDown: flag('The guests hear nothing and are not heard until the mixer is back.'),
  failure: Type.Optional(
    Type.Object(
      { guest: GuestView, status: Type.Number() },
      { description: 'The last participant that did not answer, and its SIP status.' },
    ),
  ),
});

const CallView = Type.Object({
  callId: Type.String(),
  node: id('Node that is handling the call.'),
  state: Type.String(),
  callback: Type.Optional(
    Type.Enum(['requested', 'lost', 'abandoned', 'givenUp'], {
      description:
        'Present for a callback request, absent for a live call. The caller requested a callback, was disconnected, or abandoned an emergency call before it was answered. givenUp: an emergency caller could not be reached, or the outbound rules forbid the number.',
    }),
  ),
  direction: Type.String(),
  dialled: Type.String(),
  application: Type.Optional(Type.String({ description: '"ivr" while the caller is in an IVR flow.' })),
  divertedFrom: Type.Optional(
    Type.String({ description: 'The number from which the carrier diverted the call; empty if withheld.' }),
  ),
  departmentId: orNull(Type.String()),
  priority: Type.Number(),
  caller: PartyView,
  other: nullable(PartyView),
  openedWallMs: wallMs('Time of the first INVITE'),
  waitingSinceWallMs: orNull(wallMs('Start of the wait; null if the call is not waiting')),
  position: orNull(
    Type.Integer({ description: "Position in the department's queue, starting at 1; null if not queued." }),
  ),
  homeNodeId: Type.Optional(
    id('Home node of the service address that received the call. The call moves with that address.'),
  ),
  recording: Type.Optional(text('`never`, `off`, `notice`, `declined`, `recording`, `paused` or `failed`.')),
  conference: Type.Optional(ConferenceView),
  transcriptLines: Type.Optional(
    count('Lines of the live transcript on this node; absent if there are none.'),
  ),
  ringingSeatIds: Type.Array(Type.String()),
  ofCallId: Type.Optional(id('The call or conversation that this callback returns.')),
  emergencyAlert: Type.Optional(
    Type.Object(
      {
        kind: Type.Enum(['held', 'unanswered', 'noAudio']),
        sinceWallMs: wallMs('Start of the hold or of the wait'),
      },
      { description: 'An emergency caller has been on hold, or without a person, for too long.' },
    ),
  ),
  keywordAlert: Type.Optional(
    Type.Object(
      {
        ruleId: Type.String(),
        phrase: text('The phrase as it is configured, or the category of triage.'),
        isUnsure: Type.Optional(Type.Boolean({ description: 'The caller must be asked.' })),
        sinceWallMs: wallMs('When the phrase was recognised'),
      },
      { description: 'The caller has said an emergency phrase. Escalate the call or dismiss the alert.' },
    ),
  ),
  intent: Type.Optional(
    Type.Object(
      {
        ruleId: Type.String(),
        phrase: Type.Optional(text('The configured phrase that matched; empty for an example.')),
        departmentId: Type.Optional(Type.String()),
        disposition: Type.Optional(text('The suggested disposition code.')),
      },
      { description: 'The keyword rule that best describes what the caller wants.' },
    ),
  ),
  specialties: Type.Optional(
    Type.Array(text("The code of a specialty that the caller's words point to, best first.")),
  ),
  holdingSeatIds: Type.Optional(Type.Array(id('A seat that has put the call on hold.'))),
  consultationCallId: Type.Optional(id('The call in which the agent is consulting while this one waits.')),
  isAutomated: Type.Optional(flag('A campaign or a follow-up plan has placed the call.')),
  hasArrivedAsEmergency: Type.Optional(flag('The caller made it an emergency before it was first answered.')),
  isMoved: flag('The call was rerouted by a DTMF digit or keyword; this can be undone.'),
  emergency: nullable(
    Type.Object({
      trigger: text('What escalated the call; empty if it arrived as an emergency call.'),
      sinceWallMs: wallMs('When the call became an emergency call'),
      isExternal: flag('The call is ringing an external number.'),
    }),
  ),
});

const SeatView = Type.Object({
  seatId: Type.String(),
  extension: Type.String(),
  agentId: orNull(Type.String()),
  state: Type.String(),
  stateSinceWallMs: Type.Optional(wallMs('When the current state began')),
  reason: orNull(Type.String()),
  departmentIds: Type.Array(Type.String()),
  barredDepartmentIds: Type.Optional(
    Type.Array(Type.String(), {
      description: 'Those departments for which the agent lacks a licence or course.',
    }),
  ),
  takesEmergencies: Type.Boolean(),
  isReachable: Type.Boolean(),
  isLeaving: flag('The agent will be logged out when the call ends, and may already be logged in elsewhere.'),
  hasCallToNote: flag("The seat's last queue call has no disposition code yet and can still be given one."),
  callId: Type.Optional(id('The current call, or the call in wrap-up.')),
  unavailableSinceWallMs: orNull(
    wallMs('When this panel first saw the phone unregistered; null if it is registered'),
  ),
  node: orNull(id('Node that dispatches calls to the seat; null if the phone is not registered.')),
});

const RegistrationView = Type.Object({
  homeNodeId: id('Home node of the service address.'),
  isRegistered: Type.Boolean(),
  listsOthers: Type.Optional(
    Type.Boolean({
      description: "Whether the carrier's last 200 has listed more than one binding of the account.",
    }),
  ),
  lastStatus: Type.Number({
    description: 'SIP status of the last response; 0 before the first attempt, 408 on timeout.',
  }),
  sinceWallMs: wallMs('When the current state began'),
});

const TrunkView = Type.Object({
  trunkId: Type.String(),
  node: Type.String(),
  registrations: Type.Array(RegistrationView, {
    description: 'Registrations of the addresses that the node holds; empty if the carrier requires none.',
  }),
  isUp: nullable(Type.Boolean()),
  lastStatus: orNull(Type.Number()),
  isUntrusted: Type.Boolean({ description: 'The trunk is down because its certificate is not trusted.' }),
  sinceWallMs: wallMs('When the current state began'),
  fullSinceWallMs: orNull(
    wallMs('When the trunk ran out of lines for ordinary calls; null if lines are available'),
  ),
});

const TestView = Type.Object({
  number: Type.String(),
  trunkId: Type.String(),
  outcome: orNull(text('Result of the last test; null before the first.')),
  status: orNull(Type.Number({ description: 'SIP status that ended the test call.' })),
  returnedMs: orNull(Type.Number()),
  atWallMs: orNull(wallMs('When')),
  failuresInARow: count('Consecutive failures across all nodes.'),
  isOverdue: flag('Scheduled test calls are not being placed.'),
});

const QueueView = Type.Object({
  departmentId: Type.String(),
  waiting: count('Waiting callers, including disconnected emergency callers.'),
  emergencies: count('Emergency calls among the waiting callers.'),
  callbacks: count('Other callback requests in the queue.'),
  oldestWallMs: orNull(wallMs('When the longest-waiting caller started waiting')),
  seatsReady: Type.Integer(),
  seatsTalking: Type.Integer(),
  seatsIn: Type.Integer(),
});

const HelpRequestView = Type.Object({
  agentId: Type.String(),
  departmentIds: Type.Array(Type.String()),
  state: Type.Enum(['open', 'acknowledged', 'cancelled']),
  requestedWallMs: wallMs('When the agent asked for help'),
  changedWallMs: wallMs('When the current state began'),
  by: text('Display name of the user who closed the request; empty while it is open.'),
});

const AlarmView = Type.Object({
  alarmId: id('Stable for as long as the same condition persists.'),
  code: Type.String(),
  severity: Type.Enum(['critical', 'warning']),
  params: Type.Record(Type.String(), Type.String()),
  sinceWallMs: Type.Optional(wallMs('When the alarm was raised; absent if unknown')),
});

const IncidentView = Type.Object(
  {
    scope: Type.Enum(['node', 'site'], { description: 'Whether one node or the primary site was lost.' }),
    sinceWallMs: wallMs('When the outage began'),
    endedWallMs: orNull(wallMs('When all nodes and addresses were back; null until then')),
    calls: nullable(
      Type.Object({
        kept: count('Calls that its takeovers have kept.'),
        lost: count('Calls that they have lost.'),
      }),
    ),
  },
  {
    description:
      'The outage in progress, or the one that has ended in the last 15 minutes, as this panel saw it.',
  },
);

export const SiteSnapshotView = frozen(
  Type.Object({
    atWallMs: wallMs('When the snapshot was built'),
    node: id('Node whose panel built the snapshot.'),
    nodes: Type.Array(NodeView),
    addresses: Type.Array(AddressView),
    takeovers: Type.Array(TakeoverView, {
      description: 'Newest first; at most one per address and node.',
    }),
    calls: Type.Array(CallView, {
      description: 'Calls and callback requests visible to this account.',
    }),
    seats: Type.Array(SeatView),
    trunks: Type.Array(TrunkView),
    queues: Type.Array(QueueView),
    emergencies: Type.Object(
      {
        waiting: Type.Integer(),
        talking: Type.Integer(),
        oldestWallMs: orNull(wallMs('When the longest-waiting emergency caller started waiting')),
        unattended: Type.Optional(
          Type.Array(
            Type.Object({
              departmentId: Type.String(),
              count: count('Open emergencies of any channel whose patients are not with a person.'),
              oldestWallMs: wallMs('When the oldest was opened'),
            }),
          ),
        ),
      },
      { description: "Site-wide totals, regardless of the account's permissions." },
    ),
    tests: Type.Array(TestView, { description: 'Latest test call results across all nodes.' }),
    alarms: Type.Array(AlarmView, { description: 'Most severe first.' }),
    incident: Type.Optional(nullable(IncidentView)),
    capacity: Type.Object(
      {
        aloneCalls: Type.Number(),
        bound: Type.Enum(['machine', 'mediaPorts', 'trunkLines'], { description: 'The limiting resource.' }),
        nowCalls: Type.Integer(),
      },
      {
        description:
          'Call capacity of one primary-site node running alone, and the current number of calls on all nodes.',
      },
    ),
    directoryRevision: Type.Optional(
      Type.String({ description: 'Changes whenever `GET /api/directory` does.' }),
    ),
    helpRequests: Type.Optional(
      Type.Array(HelpRequestView, {
        description: "The account's own request for help, and those of the agents whom it supervises.",
      }),
    ),
    approvals: Type.Array(
      Type.Object({
        approvalId: Type.String(),
        kind: Type.String(),
        requestedBy: Type.String(),
        authorIds: Type.Optional(
          Type.Array(Type.String(), {
            description: 'Other accounts that have prepared the subject. They cannot decide.',
          }),
        ),
        state: Type.String({ description: 'pending, approved, refused or expired' }),
        page: Type.Optional(Type.String({ description: 'The page on which a change was requested.' })),
        outcome: Type.Optional(
          Type.String({ description: 'Of an approved change: applied, lapsed or failed.' }),
        ),
      }),
      {
        description:
          'Pending requests that this account can decide, and the outcome of its own requests in the last day.',
      },
    ),
  }),
);

export type SiteSnapshot = Static<typeof SiteSnapshotView>;
export type SnapshotNode = SiteSnapshot['nodes'][number];
export type SnapshotAddress = SiteSnapshot['addresses'][number];
export type SnapshotTakeover = SiteSnapshot['takeovers'][number];
export type SnapshotCall = SiteSnapshot['calls'][number];
export type SnapshotParty = SnapshotCall['caller'];
export type SnapshotSeat = SiteSnapshot['seats'][number];
export type SnapshotTrunk = SiteSnapshot['trunks'][number];
export type SnapshotTest = SiteSnapshot['tests'][number];
export type SnapshotQueue = SiteSnapshot['queues'][number];
export type SnapshotEmergencies = SiteSnapshot['emergencies'];
export type UnattendedEmergencies = NonNullable<SnapshotEmergencies['unattended']>;
export type SnapshotCapacity = SiteSnapshot['capacity'];
export type SnapshotHelpRequest = Frozen<Static<typeof HelpRequestView>>;
export type SnapshotIncident = Frozen<Static<typeof IncidentView>>;
export type Alarm = Frozen<Static<typeof AlarmView>>;
