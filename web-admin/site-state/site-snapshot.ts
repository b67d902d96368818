/** The site as it is now, as pages and programs are told: every field with what it means. build-site-snapshot.ts makes it. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, type Frozen } from '../http/endpoint.js';
import type { AlarmCode } from './decide-alarms.js';

const id = (description: string) => Type.String({ description });
const words = (description: string) => Type.String({ description });
const wallMs = (description: string) => Type.Number({ description: `${description}, ms of the wall clock.` });
const count = (description: string) => Type.Integer({ minimum: 0, description });
const truth = (description: string) => Type.Boolean({ description });
const orNull = nullable;

export const DaemonView = Type.Object({
  name: Type.String(),
  state: Type.String(),
  detail: Type.Optional(Type.String()),
  sinceWallMs: Type.Optional(wallMs('Since when it is in this state')),
});

export const ServiceAddressView = Type.Object({
  address: Type.String(),
  isHeld: truth('This node answers on it now.'),
  isPathLost: Type.Optional(truth('The partner holds it, and its heartbeat does not arrive here.')),
  generation: Type.Optional(Type.Number({ description: 'One more with each owner; absent: not known.' })),
});

const FindingView = Type.Object({
  what: Type.String(),
  wrong: count('Of the last look.'),
  repaired: count('Since the start of call control.'),
  atWallMs: Type.Optional(wallMs('When it was looked at; absent: not yet')),
});

const NodeView = Type.Object({
  nodeId: Type.String(),
  place: Type.String(),
  role: Type.String(),
  address: Type.String(),
  serviceAddress: orNull(Type.String()),
  state: Type.Enum(['fresh', 'stale', 'absent', 'silent', 'voter'], {
    description:
      'silent: its panel does not answer the one that is asked, or its store none of the others. voter: it has a store alone, which answers.',
  }),
  seenWallMs: orNull(wallMs('When it answered last')),
  sentence: words('What is going on there.'),
  daemons: Type.Array(DaemonView),
  serviceAddresses: Type.Array(ServiceAddressView),
  isControlReachable: Type.Boolean(),
  isMediaReachable: Type.Boolean(),
  isEngineReachable: truth('Its call control has a SIP engine.'),
  calls: count('Now.'),
  opened: count('Since the start of call control.'),
  backlog: count('Records that are not in the store yet.'),
  backlogAgeMs: Type.Number({ description: 'Of the oldest of them.' }),
  isStoreReachable: Type.Boolean(),
  isLinked: truth("Its call control hears the partner's."),
  aloneSinceWallMs: orNull(
    wallMs("Since when its call control has not heard of the partner's; null: it has, or there is none"),
  ),
  unheldSinceWallMs: orNull(
    wallMs(
      'Since when the partner does not confirm what its SIP engine writes down; null: it does, or that is not known',
    ),
  ),
  islandSinceWallMs: orNull(wallMs('Since when nobody says that it may do everything; null: it may')),
  isFenced: truth('The DR site serves the hospital: of carriers it takes emergencies alone.'),
  isDraining: truth('No new calls but emergencies.'),
  clockAheadMs: orNull(
    Type.Number({
      description:
        'Of its clock before that of the node that made the picture, less the time of the answer; null: not known.',
    }),
  ),
  isOverloaded: truth('Some ordinary calls are sent to the partner.'),
  reconciled: Type.Array(FindingView),
  routingVersion: orNull(Type.Number()),
  routingRefused: orNull(
    Type.Number({ description: 'A version of the routing that is active and does not fit this node.' }),
  ),
  promptsAwaited: Type.Array(id('`zh-CN/greeting`'), {
    description: 'Recordings that have not come to the node yet.',
  }),
  disk: nullable(Type.Object({ usedPercent: Type.Number(), freeBytes: Type.Number() })),
  certificates: Type.Array(
    Type.Object({ of: Type.Enum(['panel', 'phones']), expiresWallMs: wallMs('Until when it is good') }),
  ),
});

const AddressView = Type.Object({
  home: id('Node whose address it is.'),
  address: Type.String(),
  holder: orNull(id('Node that answers on it; null: none that is known.')),
  generation: orNull(
    Type.Number({ description: 'One more with each owner; null: not known, or nobody else could have it.' }),
  ),
});

const TakeoverView = Type.Object({
  home: id('Node whose address it is.'),
  address: Type.String(),
  from: Type.String(),
  to: Type.String(),
  generation: Type.Number(),
  atWallMs: wallMs('When'),
  isPlanned: Type.Boolean(),
  kept: count('Calls that went on.'),
  lost: count('Calls that did not.'),
  tookMs: Type.Number(),
});

const PartyView = Type.Object({
  kind: Type.Enum(['trunk', 'seat']),
  number: words('Empty when it is withheld.'),
  trunkId: Type.String(),
  seatId: Type.String(),
});

const CallView = Type.Object({
  callId: Type.String(),
  node: id('That has the call now.'),
  state: Type.String(),
  callback: Type.Optional(
    Type.Enum(['asked', 'lost', 'givenUp'], {
      description:
        'Nobody is on the line, and the caller is called back: he has asked for it, or his line broke, or he is an emergency who hung up before anybody answered. givenUp: an emergency that was not reached. Absent: it is a call.',
    }),
  ),
  direction: Type.String(),
  dialled: Type.String(),
  departmentId: orNull(Type.String()),
  priority: Type.Number(),
  caller: PartyView,
  other: nullable(PartyView),
  openedWallMs: wallMs('Of the first INVITE'),
  waitingSinceWallMs: orNull(wallMs('The waiting clock; null: it does not wait')),
  position: orNull(Type.Integer({ description: '1 is next in its department; null: in no queue.' })),
  home: Type.Optional(id('Node to whose service address it came. It moves with that address.')),
  ringingSeatIds: Type.Array(Type.String()),
  isMoved: truth('By a key or a word, which can be taken back.'),
  emergency: nullable(
    Type.Object({
      trigger: words('Why it is one; empty: it came as one.'),
      sinceWallMs: wallMs('Since when'),
      isOutside: truth('It rings outside of the house.'),
    }),
  ),
});

const SeatView = Type.Object({
  seatId: Type.String(),
  extension: Type.String(),
  callTakerId: orNull(Type.String()),
  state: Type.String(),
  reason: orNull(Type.String()),
  departmentIds: Type.Array(Type.String()),
  takesEmergencies: Type.Boolean(),
  isReachable: Type.Boolean(),
  isLeaving: truth('Its call-taker is logged out once the call is over, and may have logged in elsewhere.'),
  hasCallToNote: truth('Its last call of a queue has no disposition yet, and can still get one.'),
  awaySinceWallMs: orNull(
    wallMs('Since when this panel has seen its phone registered nowhere; null: it is registered'),
  ),
  node: orNull(id('That offers it calls; null: its phone is registered nowhere.')),
});

const RegistrationView = Type.Object({
  home: id('Node whose service address it is.'),
  isRegistered: Type.Boolean(),
  lastStatus: Type.Number({ description: 'Of the last answer; 0: not tried yet; 408: none.' }),
  sinceWallMs: wallMs('Since when it is so'),
});

const TrunkView = Type.Object({
  trunkId: Type.String(),
  node: Type.String(),
  registrations: Type.Array(RegistrationView, {
    description: 'Of the addresses that the node holds; empty when the carrier wants none.',
  }),
  isUp: nullable(Type.Boolean()),
  lastStatus: orNull(Type.Number()),
  isUntrusted: Type.Boolean({ description: 'It is down for its certificate.' }),
  sinceWallMs: wallMs('Since when it is so'),
  fullSinceWallMs: orNull(wallMs('Since when ordinary calls find no line; null: they do')),
});

const TestView = Type.Object({
  number: Type.String(),
  trunkId: Type.String(),
  outcome: orNull(words('Null: not tested yet.')),
  status: orNull(Type.Number({ description: 'SIP status that ended it.' })),
  returnedMs: orNull(Type.Number()),
  atWallMs: orNull(wallMs('When')),
  failuresInARow: count('Of all nodes.'),
  isOverdue: truth('Nobody makes the test calls that are wanted.'),
});

const QueueView = Type.Object({
  departmentId: Type.String(),
  waiting: count('Callers on the line, and emergencies whose line broke.'),
  emergencies: count('Of them.'),
  callbacks: count('Others who are called back in their turn.'),
  oldestWallMs: orNull(wallMs('Since when the first of them waits')),
  seatsReady: Type.Integer(),
  seatsTalking: Type.Integer(),
  seatsIn: Type.Integer(),
});

const AlarmView = Type.Object({
  alarmId: id('The same as long as it is the same trouble.'),
  code: Type.Unsafe<AlarmCode>(Type.String()),
  severity: Type.Enum(['critical', 'warning']),
  params: Type.Record(Type.String(), Type.String()),
  sinceWallMs: Type.Optional(wallMs('Since when; absent: not known')),
});

export const LivePictureView = frozen(
  Type.Object({
    atWallMs: wallMs('When it was made'),
    node: id('Whose panel made it.'),
    nodes: Type.Array(NodeView),
    addresses: Type.Array(AddressView),
    takeovers: Type.Array(TakeoverView, {
      description: 'The latest first, at most one of each address by each node.',
    }),
    calls: Type.Array(CallView, {
      description: 'Those that the account may see, with those who are called back.',
    }),
    seats: Type.Array(SeatView),
    trunks: Type.Array(TrunkView),
    queues: Type.Array(QueueView),
    emergencies: Type.Object(
      {
        waiting: Type.Integer(),
        talking: Type.Integer(),
        oldestWallMs: orNull(wallMs('Since when the first of those waits')),
      },
      { description: 'Of all callers, whoever looks.' },
    ),
    tests: Type.Array(TestView, { description: 'Test calls: the last one of all nodes.' }),
    alarms: Type.Array(AlarmView, { description: 'Worst first.' }),
    capacity: Type.Object(
      {
        aloneCalls: Type.Number(),
        bound: Type.Enum(['machine', 'mediaPorts', 'trunkLines'], { description: 'The narrowest.' }),
        nowCalls: Type.Integer(),
      },
      {
        description: 'What one node of the house can carry when it is alone, and what all of them carry now.',
      },
    ),
    approvals: Type.Array(
      Type.Object({
        approvalId: Type.String(),
        kind: Type.String(),
        requestedBy: Type.String(),
        state: Type.String({ description: 'pending, approved, refused or expired' }),
      }),
      {
        description:
          'What waits for a second person, for whoever could be it; and what came of it in the last day, for whoever asked.',
      },
    ),
  }),
);

export type LivePicture = Static<typeof LivePictureView>;
export type PictureNode = LivePicture['nodes'][number];
export type PictureAddress = LivePicture['addresses'][number];
export type PictureTakeover = LivePicture['takeovers'][number];
export type PictureCall = LivePicture['calls'][number];
export type PictureParty = PictureCall['caller'];
export type PictureSeat = LivePicture['seats'][number];
export type PictureTrunk = LivePicture['trunks'][number];
export type PictureTest = LivePicture['tests'][number];
export type PictureQueue = LivePicture['queues'][number];
export type PictureEmergencies = LivePicture['emergencies'];
export type PictureCapacity = LivePicture['capacity'];
export type Alarm = Frozen<Static<typeof AlarmView>>;
