/**
 * Simulates a few seconds at a two-node site. Patients call, wait and talk; agents answer, reject or miss calls; faults
 * are injected. Then all faults are repaired, and the remaining callers must be served.
 */
import { openSeat } from '#appliance/call-control/agents/model/agent-state.js';
import type { CallRecovery } from '#appliance/call-control/failover/call-recovery.js';
import type { Rng } from '#cluster/base/rng.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { parseExampleCalls } from '../example-calls.js';
import { NODES, PairModel, type Cut, type NodeId } from './pair-model.js';
import type { Line, Person } from './sip-model.js';

const MAIN = '01065129000';
/** Two seats on each node, all in the same departments. */
const EXTENSIONS = ['8005', '8006', '8011', '8012'];
/** Partitions that interrupt live state and the call link as well as VRRP. */
const SEVERING: readonly Cut[] = ['fromA', 'fromB', 'everything'];
const DAY_MS = 5000;
const WHOLE_MS = 300;
const REPLICATED_MS = 10;
/** Calls that arrive within a few message delays of each other may be seen in either order (ADR 15). */
const ORDER_MS = 100;
/** Minimum time that a node takes to boot. */
const BOOT_MS = 3000;
const SETTLE_MS = 1500;
const DRAIN_MS = 60_000;
const LEFT_MS = 5500;
const SILENCE_TIMEOUT_MS = 10_000;
/** How long an agent that misses a call stays away from the desk. */
const OUTAGE_MS = 10_000;

const demonstration = parseExampleCalls(parseSite(exampleSite()), true);
const configs: CallConfigs = {
  ...demonstration,
  telephony: { ...demonstration.telephony, wrapUpMs: 0 },
};

type Fault = readonly [string, (model: PairModel, node: NodeId, forMs: number, rng: Rng) => void];

function cutFor(cut: Cut): Fault {
  return [
    `cut (${cut})`,
    (model, _, forMs) => {
      model.cut(cut);
      model.clock.schedule(forMs, () => {
        model.cut('nothing');
      });
    },
  ];
}

const FAULTS: readonly Fault[] = [
  [
    'kill',
    (model, node) => {
      model.kill(node);
    },
  ],
  [
    'kill',
    (model, node) => {
      model.kill(node);
    },
  ],
  [
    'restart the calls of',
    (model, node) => {
      model.restartCalls(node);
    },
  ],
  [
    'restart the live state of',
    (model, node, forMs) => {
      model.restartLiveState(node, forMs / 5);
    },
  ],
  [
    'move the address of',
    (model, node) => {
      model.move(node);
    },
  ],
  cutFor('adverts'),
];

/**
 * Faults during which both nodes briefly consider themselves the owner of an address. A hard run injects at most one.
 */
const HARD_FAULTS: readonly Fault[] = [
  [
    'freeze',
    (model, node, forMs) => {
      model.freeze(node, forMs);
    },
  ],
  ...SEVERING.map(cutFor),
];

class Agent implements Person {
  readonly name: string;
  readonly #day: PairDay;
  line: Line | undefined;

  constructor(name: string, day: PairDay) {
    this.name = name;
    this.#day = day;
  }

  rings(line: Line): boolean {
    if (this.line !== undefined) return false;
    this.line = line;
    this.#day.noteRinging(this, line);
    const { rng, model } = this.#day;
    const behaviour = this.#day.isHealed ? 0 : rng.integer(0, 9);
    if (behaviour === 9) this.#day.notePassedOver(line);
    // The ACD tries the next seat, if there is one, long before an absent agent returns.
    model.clock.schedule(behaviour === 9 ? OUTAGE_MS : rng.integer(30, 600), () => {
      if (this.line !== line || line.state === 'over') return;
      if (behaviour === 8) {
        this.#day.notePassedOver(line);
        this.line = undefined;
        model.telephone.refuse(line);
      } else model.telephone.answer(line);
    });
    return true;
  }

  answered(): void {
    // Agents place no calls in this simulation.
  }

  over(line: Line): void {
    if (this.line === line) this.line = undefined;
  }
}

export class Patient implements Person {
  readonly name: string;
  readonly arrivedMs: number;
  readonly servedBy = new Set<string>();
  line: Line | undefined;
  servedMs: number | undefined;
  /** When the patient's call last changed. */
  touchedMs = 0;
  /** The patient abandoned the call. */
  hasLeft = false;
  /** A seat did not take this call, so that seat is offered other calls first. */
  isPassedOver = false;
  /** The call changed while the change could not be replicated to the partner. */
  isUnprotected = false;

  constructor(name: string, arrivedMs: number) {
    this.name = name;
    this.arrivedMs = arrivedMs;
  }

  /** Patients never accept a callback. */
  rings(): boolean {
    return false;
  }

  answered(): void {
    // Nothing to do: the patient now hears music on hold or an agent.
  }

  over(line: Line): void {
    if (this.line === line) this.line = undefined;
  }
}

export interface PairDayOptions {
  /** Allows one of the `HARD_FAULTS`. */
  readonly isHard?: boolean;
  /** Wraps call control as the takeover sees it, so that a test can disable a continuity rule. */
  readonly disguise?: (recovery: CallRecovery) => CallRecovery;
}

export class PairDay {
  readonly rng: Rng;
  readonly model: PairModel;
  readonly patients: Patient[] = [];
  readonly #agents: readonly Agent[];
  /** Log of the events and faults of this run. */
  readonly trail: string[] = [];
  /** Invariant violations. */
  readonly broken: string[] = [];
  isHealed = false;
  isSettled = false;
  #wholeSinceMs: number | undefined;
  #failedMs = 0;
  #hardLeft: number;
  readonly #owners = new Map<string, NodeId>();
  /** Patient names by call ID. */
  readonly #callers = new Map<string, string>();

  constructor(rng: Rng, { isHard = false, disguise }: PairDayOptions = {}) {
    this.rng = rng;
    this.#hardLeft = isHard ? 1 : 0;
    this.#agents = EXTENSIONS.map((extension) => new Agent(extension, this));
    this.model = new PairModel({
      rng,
      configs,
      ...(disguise === undefined ? {} : { disguise }),
      findPerson: (uri) =>
        [...this.#agents, ...this.patients].find(({ name }) => uri.startsWith(`sip:${name}@`)),
      isSpeaking: (name) =>
        [...this.#agents, ...this.patients].some((one) => one.name === name && one.line !== undefined),
      observer: {
        onCall: (node, { callId, homeNodeId, name, sipCallId }, holders) => {
          this.#callers.set(callId, sipCallId);
          const known = holders.find((one) => one.homeNodeId === homeNodeId);
          if (known === undefined) return;
          const key = `${callId} in generation ${String(known.generation)}`;
          const owner = this.#owners.get(key);
          if (known.holder !== node) return;
          this.#owners.set(key, node);
          if (owner !== undefined && owner !== node)
            this.#recordViolation(`${key} is owned by both ${owner} and ${node} (${name})`);
        },
        onClosed: () => undefined,
        onJoined: (one, other, hears) => {
          this.#joined(one, other, hears);
        },
      },
    });
  }

  notePassedOver(line: Line): void {
    const patient = this.#patientOf(line);
    if (patient !== undefined) patient.isPassedOver = true;
  }

  /** Checks that, once the site has settled, a seat rings for the longest-waiting caller. */
  noteRinging(agent: Agent, line: Line): void {
    const patient = this.#patientOf(line);
    if (patient === undefined || !this.isSettled) return;
    const isRung = (one: Patient): boolean =>
      this.#agents.some(
        (other) => other !== agent && other.line !== undefined && this.#patientOf(other.line) === one,
      );
    const first = this.patients.find(
      (one) =>
        one.arrivedMs < patient.arrivedMs - ORDER_MS &&
        one.line?.state === 'up' &&
        !(
          one.servedBy.size > 0 ||
          one.isPassedOver ||
          one.isUnprotected ||
          isRung(one) ||
          this.#isAsked(one)
        ),
    );
    if (first !== undefined)
      this.#recordViolation(`${agent.name} rings for ${patient.name} before ${first.name}`);
  }

  /**
   * Returns true if the nodes recently failed to agree on a seat for this patient. That seat is then skipped for a
   * second.
   */
  #isAsked({ name }: Patient): boolean {
    return NODES.some((node) =>
      Object.values(this.model.controlOf(node)?.acd.state.entries ?? {}).some(
        ({ callId, skippedUntil }) =>
          this.#callers.get(callId) === name && Object.keys(skippedUntil).length > 0,
      ),
    );
  }

  /** Finds the patient for whom a seat's line is ringing. The line ID starts with the leg ID. */
  #patientOf({ id }: Line): Patient | undefined {
    const name = this.#callers.get(id.split('-', 1)[0] ?? '');
    return this.patients.find((one) => one.name === name);
  }

  async run(): Promise<void> {
    const { clock } = this.model;
    if (this.rng.integer(0, 4) === 0) this.#startPartitioned();
    this.model.start(this.#loggedIn());
    await clock.advance(SETTLE_MS);
    const endMs = clock.monotonicMs() + DAY_MS;
    while (clock.monotonicMs() < endMs) {
      if (this.rng.integer(0, 2) === 0) this.#fail();
      else this.#patientCalls();
      await clock.advance(this.rng.integer(5, 700));
    }
    if (!this.model.isWhole) await clock.advance(BOOT_MS);
    this.#heal();
    await clock.advance(SETTLE_MS);
    this.isSettled = this.model.isWhole;
    const untilMs = clock.monotonicMs() + DRAIN_MS;
    const isBusy = (): boolean =>
      this.patients.some(({ line, isUnprotected }) => line !== undefined && !isUnprotected);
    while (clock.monotonicMs() < untilMs && isBusy()) await clock.advance(500);
    // Parties hang up after this much silence.
    if ([...this.patients, ...this.#agents].some(({ line }) => line !== undefined))
      await clock.advance(SILENCE_TIMEOUT_MS);
    for (const person of [...this.patients, ...this.#agents]) {
      if (person.line === undefined) continue;
      this.model.telephone.hangUp(person.line);
      // An unserved patient keeps the line, so that the final check reports it. The other calls were already ending.
      if (person instanceof Agent || person.servedBy.size > 0 || person.isUnprotected)
        person.line = undefined;
    }
    await clock.advance(LEFT_MS);
    this.#checkFinalState();
  }

  /** Boots both nodes before the switch forwards traffic, so that each takes both addresses in the same generation. */
  #startPartitioned(): void {
    this.#note('initially partitioned');
    this.model.cut('everything');
    this.model.clock.schedule(SETTLE_MS / 2, () => {
      this.model.cut('nothing');
    });
  }

  #loggedIn(): ReadonlyMap<string, object> {
    const nowWallMs = this.model.clock.wallMs();
    return new Map(
      EXTENSIONS.map((extension) => {
        const seatId = `seat-${extension}`;
        const binding = {
          uri: `sip:${extension}@10.77.0.100`,
          untilWallMs: nowWallMs + 3_600_000,
          instance: undefined,
          regId: undefined,
          sipCallId: extension,
          cseq: 1,
          sinceWallMs: nowWallMs,
        };
        const state = {
          ...openSeat(seatId, nowWallMs),
          name: 'ready',
          agentId: `1${extension.slice(1)}`,
        };
        return [seatId, { bindings: [binding], state }];
      }),
    );
  }

  #patientCalls(): void {
    const { model, rng } = this;
    const patient = new Patient(`p${String(this.patients.length)}`, model.clock.monotonicMs());
    const line: Line = {
      id: patient.name,
      homeNodeId: rng.pick(NODES),
      person: patient,
      dialled: MAIN,
      state: 'calling',
    };
    patient.line = line;
    this.#touch(patient);
    this.patients.push(patient);
    this.trail.push(`${this.#at()} ${patient.name} calls ${line.homeNodeId}`);
    model.telephone.call(line);
    if (rng.integer(0, 7) === 0) this.#scheduleAbandon(patient, line);
  }

  #scheduleAbandon(patient: Patient, line: Line): void {
    const { model, rng } = this;
    model.clock.schedule(rng.integer(10, 1500), () => {
      if (patient.line !== line || patient.servedBy.size > 0) return;
      this.trail.push(`${this.#at()} ${patient.name} hangs up`);
      patient.hasLeft = true;
      patient.line = undefined;
      this.#touch(patient);
      model.telephone.hangUp(line);
    });
  }

  #touch(patient: Patient): void {
    patient.touchedMs = this.model.clock.monotonicMs();
    patient.isUnprotected ||= !this.model.isConnected;
  }

  /** Marks the calls whose latest change has not been replicated yet as unprotected. */
  #loseLastMoment(): void {
    const sinceMs = this.model.clock.monotonicMs() - REPLICATED_MS;
    for (const patient of this.patients) patient.isUnprotected ||= patient.touchedMs > sinceMs;
  }

  #at(): string {
    return String(Math.round(this.model.clock.monotonicMs()));
  }

  /**
   * Injects a fault only after the site has recovered from the last one. Overlapping faults may lose calls and are not
   * tested here.
   */
  #fail(): void {
    const { model, rng } = this;
    const nowMs = model.clock.monotonicMs();
    this.#wholeSinceMs = model.isWhole ? (this.#wholeSinceMs ?? nowMs) : undefined;
    const node = rng.pick(NODES);
    if (this.#wholeSinceMs === undefined || nowMs - this.#wholeSinceMs < WHOLE_MS) {
      if (nowMs - this.#failedMs > BOOT_MS) for (const id of NODES) model.boot(id);
      return;
    }
    const forMs = rng.integer(20, 1500);
    this.#failedMs = nowMs;
    const isHard = this.#hardLeft > 0 && rng.integer(0, 3) === 0;
    if (isHard) this.#hardLeft -= 1;
    const [what, act] = rng.pick(isHard ? HARD_FAULTS : FAULTS);
    this.#note(`${what} ${node} (${String(forMs)})`);
    act(model, node, forMs, rng);
    if (!model.isWhole) this.#loseLastMoment();
  }

  #note(what: string): void {
    this.trail.push(`${this.#at()} ${what}`);
  }

  #heal(): void {
    const { model } = this;
    this.isHealed = true;
    this.trail.push(`${this.#at()} healed`);
    model.cut('nothing');
    for (const id of NODES) {
      model.freeze(id, 0);
      model.boot(id);
    }
  }

  #joined(one: string, other: string, hears: (homeNodeId: string) => boolean): void {
    const patient = this.patients.find(({ name }) => name === one || name === other);
    const agent = this.#agents.find(({ name }) => name === one || name === other);
    if (patient === undefined || agent === undefined) return;
    // A node that resumes after a stall may bridge a call that is served elsewhere. No audio flows, so ignore it.
    if (patient.servedBy.size > 0 && !hears(patient.line?.homeNodeId ?? '')) return;
    const isNew = !patient.servedBy.has(agent.name);
    this.#touch(patient);
    patient.servedBy.add(agent.name);
    if (!isNew) return;
    if (patient.servedBy.size > 1 && !patient.isUnprotected)
      this.#recordViolation(`${patient.name} is served by ${[...patient.servedBy].join(' and ')}`);
    const { clock, telephone } = this.model;
    patient.servedMs = clock.monotonicMs();
    const [line, seatLine] = [patient.line, agent.line];
    clock.schedule(this.rng.integer(300, 2500), () => {
      const who = this.rng.pick([patient, agent]);
      const ending = who === patient ? line : seatLine;
      if (ending === undefined || ending.state === 'over') return;
      if (who.line === ending) who.line = undefined;
      this.#touch(patient);
      telephone.hangUp(ending);
    });
  }

  #recordViolation(what: string): void {
    this.broken.push(`${this.#at()} ${what}`);
  }

  /** Checks that every caller was served and that no call state remains. */
  #checkFinalState(): void {
    const { model } = this;
    for (const { name, line, servedBy, isUnprotected, hasLeft } of this.patients) {
      if (isUnprotected) continue;
      if (line !== undefined) this.#recordViolation(`${name} is still on the line (${line.state})`);
      if (servedBy.size === 0 && !hasLeft) this.#recordViolation(`${name} was not served`);
    }
    for (const { name, line } of this.#agents)
      if (line !== undefined)
        this.#recordViolation(`${name} is still on the line (${line.id} ${line.state})`);
    for (const node of NODES) {
      const control = model.controlOf(node);
      const left = {
        calls: control?.calls.states.map(({ callId, name }) => `${callId} ${name}`) ?? [],
        queuePositions: Object.keys(control?.acd.state.entries ?? {}),
        records: [...model.recordsOf(node, 'call'), ...model.recordsOf(node, 'queueEntry')],
        seats: (control?.seats.list() ?? [])
          .filter(({ extension, state }) => EXTENSIONS.includes(extension) && state !== 'ready')
          .map(({ extension, state }) => `${extension} ${state}`),
      };
      for (const [what, some] of Object.entries(left))
        if (some.length > 0) this.#recordViolation(`${node} has ${what}: ${some.join(', ')}`);
      if (model.legsOf(node) > 0) this.#recordViolation(`${node} has ${String(model.legsOf(node))} dialogs`);
    }
    const isUnprotected = (callId: string): boolean =>
      this.patients.some(({ name, isUnprotected: isSo }) => isSo && name === this.#callers.get(callId));
    // Closing a CDR twice is harmless, because the store knows which node owns it (continuity rule 15).
    for (const [callId, nodes] of model.records)
      if (nodes.length === 0 && !isUnprotected(callId))
        this.#recordViolation(`the CDR of ${callId} is still open`);
  }
}
