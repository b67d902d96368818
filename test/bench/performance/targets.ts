/** The performance targets, in the order of their report. Run `npm run performance` after a change. */

export type Statistic = 'min' | 'median' | 'p95' | 'p99' | 'max';

type Limits = Readonly<Partial<Record<Statistic, number>>>;

/** It has either `atMost` or `atLeast`, and is met if every statistic that is named there keeps its limit. */
export interface Target {
  /** A benchmark's name, `soak-<name>`, or `tests` for a figure that a test prints and that is entered by hand. */
  readonly source: string;
  readonly metric: string;
  readonly what: string;
  /** The unit of the metric as the page shows it. A count or a ratio has none. */
  readonly unit?: string;
  readonly atMost?: Limits;
  readonly atLeast?: Limits;
  /** A ratio to another system. It is shown with its range, and is met only with five trials. */
  readonly isComparison?: true;
  /** The metric that has the same ratio with the idle load included. */
  readonly withIdle?: string;
  /** Why the result describes the test machine and not the product. The page then gives no verdict. */
  readonly unmeasurable?: string;
}

export interface Section {
  readonly title: string;
  /** The conditions of the measurement, in Markdown. Results belong in test/bench/results. */
  readonly text: string;
  /** Whether docs/performance.md has the whole table. Of the other sections it names only the missed targets. */
  readonly isOnPage?: true;
  readonly targets: readonly Target[];
}

export const SECTIONS: readonly Section[] = [
  {
    title: 'The busiest hour',
    text:
      '[The hospital benchmark](developer/benchmarks.md#the-hospital-benchmark) has 65 agents, 1,000 calls an hour, 20 chats and HL7 traffic, and records in G.711. The times are from ' +
      "one node that carries all of it, and count only if 30% of a core stays unused. A request that fails counts as 10,000 ms. CPU time is divided by that of the callers' " +
      "simulator, SIPp, which removes the machine's changing speed.",
    targets: [
      { source: 'hospital', metric: 'failedCalls', what: 'Calls that fail', atMost: { max: 0 } },
      {
        source: 'hospital',
        metric: 'apiMs',
        what: "A workspace's request",
        unit: 'ms',
        atMost: { p99: 300 },
      },
      { source: 'hospital', metric: 'pageMs', what: 'Opening a page', unit: 'ms', atMost: { p95: 1000 } },
      { source: 'hospital', metric: 'screenPopMs', what: 'Screen pop', unit: 'ms', atMost: { p95: 500 } },
      {
        source: 'hospital',
        metric: 'chatDeliveryMs',
        what: 'Delivery of a chat message',
        unit: 'ms',
        atMost: { p95: 300 },
      },
      { source: 'hospital', metric: 'failedSamples', what: 'Requests that fail', atMost: { max: 0 } },
      { source: 'hospital', metric: 'nodeCpuRatio', what: 'CPU of the node', atMost: { median: 5.3 } },
      {
        source: 'hospital',
        metric: 'recorderCpuRatio',
        what: "CPU of a pair's recorders",
        atMost: { median: 1.1 },
      },
    ],
  },
  {
    title: 'Three hundred agents',
    text:
      '[The scale benchmark](developer/benchmarks.md#the-scale-benchmark) gives one node 300 agents with their event streams, and 75 waiting callers. ' +
      'The audio is sparse and is not recorded, so it measures call control and the panel, and not how much audio a node carries.',
    targets: [
      {
        source: 'scale',
        metric: 'cpuPerCallGrowth',
        what: 'CPU per call, against 65 agents',
        atMost: { max: 1.3 },
      },
      { source: 'scale', metric: 'failedCalls', what: 'Calls that fail', atMost: { max: 0 } },
      {
        source: 'scale',
        metric: 'ringMs',
        what: 'Until a free seat rings',
        unit: 'ms',
        atMost: { p99: 200 },
      },
      {
        source: 'scale',
        metric: 'emergencyRingMs',
        what: 'The same for an emergency',
        unit: 'ms',
        atMost: { p99: 100 },
      },
      {
        source: 'scale',
        metric: 'pairRingMs',
        what: 'Until a free seat rings, on two nodes with all calls arriving at one',
        unit: 'ms',
        atMost: { p99: 200 },
      },
      {
        source: 'scale',
        metric: 'pairSharesDifferPercent',
        what: "Difference between the shares of those two nodes' agents",
        unit: '%',
        atMost: { max: 10 },
      },
    ],
  },
  {
    title: 'Node failure',
    text:
      'Each trial cuts the power, unplugs the cable or freezes a node that owns 75 calls: 50 connected, 10 on hold, 5 ringing and 10 queued. Its partner ' +
      'carries the same load. Phones use UDP, TCP and TLS; a third use SRTP and a third need transcoding. In some SRTP calls the sequence numbers jump seconds before ' +
      'the failure, which can make new keys necessary. The last four figures are from the soak tests `faults` and `hospital`, ' +
      'and the fault tests `calls-faults` and `pair-random`.',
    targets: [
      { source: 'takeover', metric: 'lostEstablished', what: 'Connected calls lost', atMost: { max: 0 } },
      { source: 'takeover', metric: 'lostHeld', what: 'Held calls lost', atMost: { max: 0 } },
      {
        source: 'takeover',
        metric: 'lostQueued',
        what: 'Queued calls that lost their place',
        atMost: { max: 0 },
      },
      {
        source: 'takeover',
        metric: 'ringAgainMs',
        what: 'Time until a ringing call rings again',
        unit: 'ms',
        atMost: { max: 1500 },
      },
      {
        source: 'takeover',
        metric: 'mediaGapPackets',
        what: 'Audio gap, in packets of 20 ms',
        atMost: { median: 5, p95: 8, max: 25 },
      },
      {
        source: 'takeover',
        metric: 'srtpAgedGapMs',
        what: 'Audio gap of a long SRTP call',
        unit: 'ms',
        atMost: { p95: 200 },
      },
      {
        source: 'takeover',
        metric: 'srtpJumpedGapMs',
        what: 'Audio gap of an SRTP call just after a sequence jump',
        unit: 'ms',
        atMost: { p95: 1000 },
      },
      {
        source: 'takeover',
        metric: 'inviteDelayMs',
        what: 'Extra delay of an INVITE sent during the gap',
        unit: 'ms',
        atMost: { p95: 600, max: 1700 },
      },
      {
        source: 'takeover',
        metric: 'inviteDelayLaterMs',
        what: 'Extra delay of later INVITEs over UDP',
        unit: 'ms',
        atMost: { p95: 50 },
      },
      {
        source: 'takeover',
        metric: 'inviteDelayStreamMs',
        what: 'Extra delay of INVITEs over TCP and TLS',
        unit: 'ms',
        atMost: { max: 2000 },
      },
      {
        source: 'takeover',
        metric: 'mediaGapPlannedPackets',
        what: 'Packets lost or doubled by a planned move',
        atMost: { max: 0 },
      },
      { source: 'line', metric: 'lostCalls', what: 'Calls lost on a dedicated line', atMost: { max: 0 } },
      {
        source: 'line',
        metric: 'gapPackets',
        what: 'Audio gap on that line, in packets',
        atMost: { p95: 10 },
      },
      {
        source: 'line',
        metric: 'firstCallMs',
        what: 'Until a new call on that line is answered',
        unit: 'ms',
        atMost: { max: 2000 },
      },
      {
        source: 'phones',
        metric: 'ringMs',
        what: 'Until one of 500 phones rings after a failure',
        unit: 'ms',
        atMost: { max: 1000 },
      },
      {
        source: 'phones',
        metric: 'registerRatio',
        what: 'Registrations after a failure, against normal',
        atMost: { max: 1.2 },
      },
      {
        source: 'soak-takeover',
        metric: 'wrongRecords',
        what: 'Missing or doubled CDRs after 200 failures',
        atMost: { max: 0 },
      },
      {
        source: 'tests',
        metric: 'faultLostCalls',
        what: 'Calls lost in random and consecutive faults',
        atMost: { max: 0 },
      },
      {
        source: 'tests',
        metric: 'hospitalDayLosses',
        what: 'Records lost or doubled in a day with a failure, an upgrade and a WAN outage',
        atMost: { max: 0 },
      },
      {
        source: 'tests',
        metric: 'relayCrashGapMs',
        what: 'Until audio is back after an rtpengine crash',
        unit: 'ms',
        atMost: { max: 500 },
      },
      {
        source: 'tests',
        metric: 'simulationViolations',
        what: 'Simulated days of random faults that violate a rule',
        atMost: { max: 0 },
      },
    ],
  },
  {
    title: 'Emergency calls',
    text: 'These benchmarks overload the site, or stop one of its parts.',
    targets: [
      {
        source: 'surge',
        metric: 'emergencyWithin10s',
        what: 'Ring within 10 s at threefold overload of 27 seats',
        unit: '%',
        atLeast: { min: 95 },
      },
      {
        source: 'surge',
        metric: 'unrungEmergencies',
        what: 'Rang no seat at that overload',
        atMost: { max: 0 },
      },
      {
        source: 'fallback',
        metric: 'lostCalls',
        what: 'Lost while call control is down',
        atMost: { max: 0 },
      },
      {
        source: 'ladder',
        metric: 'unheardCalls',
        what: 'Not connected without a local seat, rtpengine or Redis, or at the DR site',
        atMost: { max: 0 },
      },
    ],
  },
  {
    title: 'Call load',
    text:
      'A call through trunk, queue and seat costs about 25 ms of CPU, so 50 calls a second saturate the lab. Under overload, a node rejects some ordinary ' +
      'calls and still accepts emergency calls ([ADR 25](adr/0025-overload-control.md)).',
    targets: [
      {
        source: 'calls',
        metric: 'failedCalls',
        what: 'Calls that fail at 50 a second for 60 s',
        atMost: { max: 0 },
      },
      {
        source: 'calls',
        metric: 'seatRingMs',
        what: 'From INVITE to ringing at that rate',
        unit: 'ms',
        atMost: { p99: 200 },
        unmeasurable: 'two nodes and the callers leave no CPU unused at that rate',
      },
      {
        source: 'calls',
        metric: 'emergencyRingMs',
        what: 'The same for emergency calls',
        unit: 'ms',
        atMost: { p99: 100 },
        unmeasurable: 'two nodes and the callers leave no CPU unused at that rate',
      },
      {
        source: 'media',
        metric: 'lostPackets',
        what: 'Packets lost in 200 calls of 5 minutes',
        atMost: { max: 0 },
      },
    ],
  },
  {
    title: 'Comparison with Asterisk',
    isOnPage: true,
    text:
      "Both site nodes, with replication, and one unreplicated Asterisk 22 get the same calls into a queue of 110 agents. A ratio is Wardline's figure divided by " +
      "Asterisk's. Wardline's recordings are encrypted and replicated; Asterisk's are plain files. Three-minute calls are extrapolated from shorter ones. " +
      'Short calls arrive at 10 a second. A trial gives no ratios if more than 5% of its calls or audio fail, or its recordings are late or short. ' +
      'A result is the median of five trials in which the two take turns, with its range. The targets for CPU time leave out the idle load. ' +
      'We do not pursue the targets for set-up and idle CPU. The store, rtpengine and Redis alone take 1.5 times Asterisk’s CPU for a set-up, and the busiest hour’s set-ups cost 2% of a core. ' +
      'The idle load is mostly the checks that make a takeover fast. What could still be saved would put failover at risk.',
    targets: [
      {
        source: 'asterisk',
        metric: 'setupCpuRatio',
        isComparison: true,
        withIdle: 'setupWithIdleCpuRatio',
        what: 'CPU to set up a call, as a ratio',
        atMost: { median: 1.5 },
      },
      {
        source: 'asterisk',
        metric: 'ringP99Ratio',
        isComparison: true,
        what: 'Time to ring (p99), as a ratio',
        atMost: { median: 3 },
      },
      {
        source: 'asterisk',
        metric: 'threeMinuteCallCpuRatio',
        isComparison: true,
        withIdle: 'threeMinuteCallWithIdleCpuRatio',
        what: 'CPU of a three-minute call, as a ratio',
        atMost: { median: 0.7 },
      },
      {
        source: 'asterisk',
        metric: 'recordedCallCpuRatio',
        isComparison: true,
        withIdle: 'recordedCallWithIdleCpuRatio',
        what: 'CPU of a recorded call, as a ratio',
        atMost: { median: 1.1 },
      },
      {
        source: 'asterisk',
        metric: 'warmUpFailedCalls',
        what: 'First calls of a new site that fail',
        atMost: { max: 0 },
      },
      {
        source: 'asterisk',
        metric: 'idleCorePercent',
        what: 'CPU of two idle nodes, in percent of a core',
        unit: '%',
        atMost: { median: 28 },
      },
      {
        source: 'asterisk',
        metric: 'nodePssMiB',
        what: 'Memory of a node with 100 calls',
        unit: 'MiB',
        atMost: { max: 800 },
      },
    ],
  },
  {
    title: 'Comparison with release 1.3',
    text: "The two releases take turns on the same machine and the same Node.js, without speech recognition. A ratio is this release's figure divided by that of 1.3.0.",
    targets: [
      {
        source: 'release-cost',
        metric: 'idleCpuRatio',
        isComparison: true,
        what: 'CPU of two idle nodes, as a ratio',
        atMost: { median: 1.05 },
      },
      {
        source: 'release-cost',
        metric: 'recordedCallCpuRatio',
        isComparison: true,
        what: 'CPU of a recorded call, as a ratio',
        atMost: { median: 1.05 },
      },
      {
        source: 'release-cost',
        metric: 'nodePssRatio',
        isComparison: true,
        what: 'Memory of a node, as a ratio',
        atMost: { median: 1.05 },
      },
    ],
  },
  {
    title: 'Cluster and disaster recovery',
    text:
      'The WAN to the DR site has 100 ms of delay and 2% loss each way, and the store is small. A store failover can take ' +
      '[two elections](adr/0008-raft-timers-stay-at-300-ms.md).',
    targets: [
      {
        source: 'lab',
        metric: 'vipMoveMs',
        what: 'Service address unreachable after a node failure',
        unit: 'ms',
        atMost: { p95: 150 },
      },
      {
        source: 'lab',
        metric: 'storeWritePauseMs',
        what: 'Until the store accepts writes after losing its leader',
        unit: 'ms',
        atMost: { p95: 1000 },
      },
      {
        source: 'lab',
        metric: 'rejoinMs',
        what: 'From power-on until a node has rejoined',
        unit: 'ms',
        atMost: { max: 15_000 },
      },
      {
        source: 'soak-lab',
        metric: 'addressMoves',
        what: 'Address moves in 10 minutes at full CPU load',
        atMost: { max: 0 },
      },
      {
        source: 'dr',
        metric: 'firstCallMs',
        what: 'From confirming a promotion to an answered call',
        unit: 'ms',
        atMost: { max: 30_000 },
      },
      {
        source: 'dr',
        metric: 'storeWritableMs',
        what: 'From confirming it to a writable store',
        unit: 'ms',
        atMost: { max: 10_000 },
      },
      {
        source: 'dr',
        metric: 'lostCdrs',
        what: 'CDRs lost, of calls that ended 2 s before the site',
        atMost: { max: 0 },
      },
      { source: 'dr', metric: 'shadowDrillMs', what: 'Shadow drill', unit: 'ms', atMost: { max: 180_000 } },
    ],
  },
  {
    title: 'A site with a year of calls',
    text:
      'The site has 3.65 million generated calls and no audio. ' +
      '[The benchmark of an aged site](developer/aged-benchmark.md) has the details.',
    targets: [
      { source: 'aged', metric: 'storeGiB', what: 'Size of the store', unit: 'GiB', atMost: { max: 3 } },
      {
        source: 'aged',
        metric: 'firstCallMs',
        what: 'From confirming a promotion to an answered call',
        unit: 'ms',
        atMost: { max: 15_000 },
      },
      {
        source: 'aged',
        metric: 'storeWritableMs',
        what: 'From confirming it to a writable store',
        unit: 'ms',
        atMost: { max: 60_000 },
      },
      {
        source: 'aged',
        metric: 'numberSearchMs',
        what: 'Search by number over the year',
        unit: 'ms',
        atMost: { p95: 1000 },
      },
      { source: 'aged', metric: 'reportMs', what: 'Report of the year', unit: 'ms', atMost: { p95: 1000 } },
      {
        source: 'aged',
        metric: 'backupRssMiB',
        what: 'Memory of the panel during a backup',
        unit: 'MiB',
        atMost: { max: 300 },
      },
    ],
  },
  {
    title: 'Installation and upgrade',
    text: 'A pair of containers is installed from the package.',
    targets: [
      {
        source: 'lifecycle',
        metric: 'packageMiB',
        what: 'Size of the package',
        unit: 'MiB',
        atMost: { max: 150 },
      },
      {
        source: 'lifecycle',
        metric: 'joinMs',
        what: 'From Admit until the partner is in service',
        unit: 'ms',
        atMost: { max: 120_000 },
      },
      {
        source: 'lifecycle',
        metric: 'configApplyMs',
        what: 'Until a new phone registers at every node',
        unit: 'ms',
        atMost: { max: 2000 },
      },
      {
        source: 'lifecycle',
        metric: 'upgradeDroppedCalls',
        what: 'Calls dropped by an upgrade, of 20',
        atMost: { max: 0 },
      },
    ],
  },
  {
    title: 'Recording',
    text:
      "The recorder's CPU includes encryption, mirroring and replication. A recording [starts](developer/recording.md) " +
      'about 0.1 s after the answer on a quiet node, and up to about a second after it on a saturated one.',
    targets: [
      {
        source: 'recording',
        metric: 'mbPerHour',
        what: 'Size of an hour in Opus',
        unit: 'MB',
        atMost: { median: 10 },
      },
      {
        source: 'recording',
        metric: 'stitchedLossMs',
        what: 'Audio lost when the node fails',
        unit: 'ms',
        atMost: { p95: 400 },
      },
      {
        source: 'recording',
        metric: 'crashLossMs',
        what: 'Audio lost when the recorder is killed',
        unit: 'ms',
        atMost: { max: 3000 },
      },
      {
        source: 'recording',
        metric: 'recorderCoresAt100',
        what: 'CPU with 100 calls in G.711',
        unit: 'cores',
        atMost: { median: 0.3 },
      },
      {
        source: 'recording',
        metric: 'recorderRssMiB',
        what: 'Memory with 100 calls',
        unit: 'MiB',
        atMost: { max: 200 },
      },
      {
        source: 'recording',
        metric: 'seekMs',
        what: 'Seeking in a one-hour recording',
        unit: 'ms',
        atMost: { p95: 300 },
      },
    ],
  },
  {
    title: 'Hospital systems',
    text: 'The patient index has 200,000 patients. Each HL7 message is stored before it is acknowledged. A node of the primary site leads the store; [a leader at the DR site is much slower](integrator/hl7.md#message-rate).',
    targets: [
      {
        source: 'his',
        metric: 'hl7PerSecond',
        what: 'HL7 messages a second on one connection',
        atLeast: { median: 80 },
      },
      {
        source: 'his',
        metric: 'leaderHomeMs',
        what: "Time until the store's leader has returned from the DR node",
        atMost: { max: 90_000 },
      },
      {
        source: 'his',
        metric: 'bulkPatientsPerSecond',
        what: 'Patients a second in a bulk load',
        atLeast: { median: 1000 },
      },
      {
        source: 'his',
        metric: 'ringDelayWithHungHisMs',
        what: 'Time to ring while the HIS hangs',
        unit: 'ms',
        atMost: { p95: 50 },
      },
      {
        source: 'his',
        metric: 'businessRssMiB',
        what: 'Memory of the business process',
        unit: 'MiB',
        atMost: { max: 250 },
      },
      {
        source: 'his-poll',
        metric: 'changeSeenMs',
        what: 'Time until a change among 70,000 polled appointments is seen',
        unit: 'ms',
        atMost: { p95: 60_000 },
      },
      {
        source: 'his-poll',
        metric: 'changeSeenLoadingMs',
        what: 'The same while 200,000 patients are being loaded',
        unit: 'ms',
        atMost: { p95: 60_000 },
      },
      {
        source: 'his-poll',
        metric: 'idleRowsPerMinute',
        what: 'Rows fetched a minute with a changed-since column and no change',
        atMost: { max: 10_000 },
      },
      {
        source: 'his-poll',
        metric: 'idlePollWrites',
        what: 'Writes of a poll that finds no change',
        atMost: { max: 2 },
      },
      {
        source: 'his-poll',
        metric: 'slotSearchMs',
        what: 'Slot search while polling',
        unit: 'ms',
        atMost: { p95: 300 },
      },
      {
        source: 'his-poll',
        metric: 'businessRssMiB',
        what: 'Memory of the business process that polls',
        unit: 'MiB',
        atMost: { max: 300 },
      },
    ],
  },
  {
    title: 'Speech and triage',
    text: 'Speech uses `whisper-small`. The accuracy is in the guides to [speech](administrator/speech.md#accuracy) and [triage](developer/triage.md#accuracy).',
    targets: [
      { source: 'speech', metric: 'streamsPerCore', what: 'Speech streams per core', atLeast: { median: 5 } },
      {
        source: 'speech',
        metric: 'keywordToRingMs',
        what: 'From the end of a keyword to a ringing seat',
        unit: 'ms',
        atMost: { p95: 2000 },
      },
      {
        source: 'speech',
        metric: 'speechRssMiB',
        what: 'Memory of speech recognition',
        unit: 'MiB',
        atMost: { max: 1000 },
      },
      {
        source: 'voice',
        metric: 'completedShare',
        what: 'Share of synthetic callers who book, with a key when asked',
        atLeast: { median: 0.85 },
      },
      {
        source: 'voice',
        metric: 'voiceOnlyShare',
        what: 'Share who book by voice alone',
        atLeast: { median: 0.6 },
      },
      {
        source: 'voice',
        metric: 'realWordShare',
        what: 'Share of real words that are right among twelve choices',
        atLeast: { median: 0.75 },
      },
      {
        source: 'voice',
        metric: 'falseEmergencyShare',
        what: 'Share of bookings and words that ring an emergency seat',
        atMost: { median: 0 },
      },
      {
        source: 'voice',
        metric: 'emergencyRecall',
        what: 'Share of synthetic emergencies that escalate',
        atLeast: { median: 0.9 },
      },
      {
        source: 'voice',
        metric: 'replyMs',
        what: 'From the end of speech to the reply',
        unit: 'ms',
        atMost: { p95: 2000 },
      },
      { source: 'triage', metric: 'triageMs', what: 'Triage of a sentence', unit: 'ms', atMost: { p95: 50 } },
      {
        source: 'triage',
        metric: 'triageRssMiB',
        what: 'Memory of the triage model',
        unit: 'MiB',
        atMost: { max: 350 },
      },
      {
        source: 'assistant',
        metric: 'understandMs',
        what: 'Understanding of a sentence',
        unit: 'ms',
        atMost: { p95: 50 },
      },
      {
        source: 'assistant',
        metric: 'assistantRssMiB',
        what: "Memory of the assistant's rules",
        unit: 'MiB',
        atMost: { max: 60 },
      },
    ],
  },
  {
    title: 'Workspace and reports',
    text: 'The site has 100,000 tickets, 5,000 articles and a year with a million contacts. The size of the first page is from the browser test `console/panel`.',
    targets: [
      { source: 'workspace', metric: 'searchMs', what: 'Article search', unit: 'ms', atMost: { p95: 200 } },
      { source: 'workspace', metric: 'ticketListMs', what: 'Ticket list', unit: 'ms', atMost: { p95: 300 } },
      {
        source: 'workspace',
        metric: 'controlMs',
        what: 'From a click to the SIP request',
        unit: 'ms',
        atMost: { p95: 300 },
      },
      {
        source: 'workspace',
        metric: 'mixerCoresAt10',
        what: 'CPU of ten conferences',
        unit: 'cores',
        atMost: { median: 0.2 },
      },
      {
        source: 'reports',
        metric: 'reportMs',
        what: 'Report of a million contacts',
        unit: 'ms',
        atMost: { p95: 1000 },
      },
      {
        source: 'reports',
        metric: 'exportRssMiB',
        what: 'Memory of the panel in an export of 100,000 rows',
        unit: 'MiB',
        atMost: { max: 300 },
      },
      {
        source: 'reports',
        metric: 'forecastErrorRatio',
        what: 'Forecast error, against "same time last week"',
        atMost: { median: 1 },
      },
      {
        source: 'tests',
        metric: 'firstPageKb',
        what: 'Gzipped script of the first page',
        unit: 'kB',
        atMost: { max: 700 },
      },
    ],
  },
  {
    title: 'Channels and governance',
    text: "The risk check has 100,000 listed numbers. The decision on a partner's request excludes the store and the audit entry.",
    targets: [
      {
        source: 'channels',
        metric: 'smsPerSecond',
        what: 'SMS a second, with receipts',
        atLeast: { median: 100 },
      },
      {
        source: 'channels',
        metric: 'duplicateMessages',
        what: 'SMS sent twice when a node is killed',
        atMost: { max: 0 },
      },
      {
        source: 'channels',
        metric: 'emergencyRingDuringBroadcastMs',
        what: 'Until an emergency call rings during a voice broadcast',
        unit: 'ms',
        atMost: { p95: 300 },
      },
      {
        source: 'abuse',
        metric: 'emergencyTextMs',
        what: 'Until an emergency SMS is answered during an attack',
        unit: 'ms',
        atMost: { p95: 1000 },
      },
      {
        source: 'abuse',
        metric: 'eventLoopStallMs',
        what: 'Stall of the business process during an attack',
        unit: 'ms',
        atMost: { max: 200 },
      },
      {
        source: 'abuse',
        metric: 'honestRefused',
        what: 'Patients refused during an attack on their numbers',
        atMost: { max: 0 },
      },
      {
        source: 'governance',
        metric: 'riskCheckMs',
        what: 'Risk check of a caller',
        unit: 'ms',
        atMost: { p99: 2 },
      },
      {
        source: 'governance',
        metric: 'policyDecisionMs',
        what: "Decision on a partner's request",
        unit: 'ms',
        atMost: { p99: 10 },
      },
      {
        source: 'governance',
        metric: 'signPdfMs',
        what: 'Signing a consent form',
        unit: 'ms',
        atMost: { p95: 2000 },
      },
    ],
  },
  {
    title: 'Task list',
    text: 'One department has 5,000 open tasks after a week of 10,000 calls a day. Each of 30 agents lists, takes and finishes a task every ten seconds, on a panel without live calls.',
    targets: [
      { source: 'tasks', metric: 'listMs', what: 'The list', unit: 'ms', atMost: { p95: 200 } },
      { source: 'tasks', metric: 'nextMs', what: 'Next', unit: 'ms', atMost: { p95: 200 } },
      {
        source: 'tasks',
        metric: 'eventLoopStallMs',
        what: "Longest stall of the panel's event loop",
        unit: 'ms',
        atMost: { max: 50 },
      },
    ],
  },
  {
    title: 'Appointment desk',
    text:
      'An agent searches and books from a real browser during a call. The index holds 200,000 patients, or 20,000 in a quick run. ' +
      "The times include the demo HIS's own. " +
      'The timetable is timed in the browser test `service-centre`, without a lab site or a cached week. Its HIS returns 3,600 sessions without delay; a real one adds its own time.',
    targets: [
      {
        source: 'desk',
        metric: 'slotSearchMs',
        what: 'Search for free slots',
        unit: 'ms',
        atMost: { p95: 300 },
      },
      {
        source: 'tests',
        metric: 'timetableOpenMs',
        what: "From the answer of a call to the week's timetable of 300 doctors",
        unit: 'ms',
        atMost: { median: 1000 },
      },
      { source: 'desk', metric: 'bookingMs', what: 'Booking', unit: 'ms', atMost: { p95: 500 } },
      {
        source: 'desk',
        metric: 'dueContactsMs',
        what: 'Finding the due contacts of 50,000 active plans',
        unit: 'ms',
        atMost: { median: 1000 },
      },
      {
        source: 'desk',
        metric: 'businessRssMiB',
        what: 'Memory of the business process',
        unit: 'MiB',
        atMost: { max: 300 },
      },
    ],
  },
  {
    title: 'Programmes',
    text: 'A satisfaction programme has 100,000 enrolments in one year, and three of five patients have answered. Synthetic patients answer automated calls through a noisy G.711 line, and listen to each read-back.',
    targets: [
      {
        source: 'outreach',
        metric: 'resultsMs',
        what: "The year's results",
        unit: 'ms',
        atMost: { p95: 1000 },
      },
      {
        source: 'outreach',
        metric: 'tasksAfterMapMs',
        what: 'The task list just after a change of the clinic map, with 50,000 enrolments',
        unit: 'ms',
        atMost: { p95: 200 },
      },
      {
        source: 'outreach',
        metric: 'completedShare',
        what: 'Share of synthetic patients who complete a call, with a key when asked',
        atLeast: { median: 0.85 },
      },
      {
        source: 'outreach',
        metric: 'wrongAnswerShare',
        what: 'Share of their stored answers that are wrong',
        atMost: { median: 0.02 },
      },
    ],
  },
  {
    title: 'The demo',
    text: 'These are the first minutes of a built `npm start`, while it adds its sample data. The start waits for a week of history, and the other days follow at one a second. Three nodes and the browser share the two cores. The first login comes while the DR node is still starting, and waits for CPU time: it has taken from 2 to 9 s on different runs.',
    targets: [
      { source: 'demo', metric: 'firstLoginMs', what: 'First login', unit: 'ms', atMost: { max: 1500 } },
      { source: 'demo', metric: 'pageMs', what: 'Opening a page', unit: 'ms', atMost: { p95: 1000 } },
    ],
  },
];
