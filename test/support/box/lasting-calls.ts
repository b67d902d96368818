/** Maintains connected, held and queued calls on both nodes and checks that they survive node failures. */
import type { Box } from '#ops/tooling/lab/box.js';
import { assert } from '../assert.js';
import { notYet, waitFor } from '../wait.js';
import { type CallLab, CARRIER_HZ, type Party, type Phone, rings } from './call-lab.js';
import type { Rows } from './store-query.js';
import { SITE_NODES, type SiteNodeId } from './test-box.js';

const MAIN = '01065129000';
/** A department with two spare seats at which no agent is logged in yet. */
const APPOINTMENTS = '01065129114';
const PATIENTS = '138001372';

interface ConnectedCall {
  readonly node: SiteNodeId;
  readonly patient: string;
  readonly phone: Phone;
  readonly seat: string;
}

interface Waiting {
  readonly callId: string;
  readonly arrivedWallMs: number;
  readonly mediaNode: string;
}

export class LastingCalls {
  readonly #lab: CallLab;
  readonly #box: Box;
  readonly #connected: ConnectedCall[] = [];
  readonly #held: ConnectedCall[] = [];
  readonly #waiting: (readonly [SiteNodeId, string])[] = [];
  #queue: unknown = [];
  #patients = 0;

  private constructor(lab: CallLab, box: Box) {
    this.#lab = lab;
    this.#box = box;
  }

  static async open(lab: CallLab, box: Box): Promise<LastingCalls> {
    await lab.openCarrier({ agent: 'carrier-a', port: 5060, firstSequence: 65_400 }, 'a');
    await lab.openCarrier({ agent: 'carrier-b', port: 5070, firstSequence: 65_400 }, 'b');
    return new LastingCalls(lab, box);
  }

  async talk(
    node: SiteNodeId,
    extension: string,
    dialled = MAIN,
    more: Parameters<CallLab['plugIn']>[1] = {},
  ): Promise<void> {
    this.#connected.push(await this.#connect(node, extension, dialled, more));
  }

  async hold(node: SiteNodeId, extension: string): Promise<void> {
    const made = await this.#connect(node, extension, MAIN, {});
    await this.#lab.phones.command({ do: 'hold', call: made.seat, isHolding: true });
    this.#held.push(made);
  }

  /** Queues one caller on each node. */
  async fillQueue(): Promise<void> {
    for (const node of SITE_NODES) this.#waiting.push([node, await this.#dial(node, APPOINTMENTS)]);
    await waitFor('both callers are queued', async () => {
      this.#queue = await this.#queueAt('a');
      return (this.#queue as readonly unknown[]).length === 2 || notYet(this.#queue);
    });
  }

  /** Logs in an agent at a phone on node b and answers the next queued call. */
  async serveNext(extension: string): Promise<void> {
    const lab = this.#lab;
    const phone = await lab.plugIn(extension, {}, 'b');
    await lab.logIn(phone, `1${extension.slice(1)}`);
    const { id: seat, caller } = await lab.until(
      lab.phones,
      extension,
      undefined,
      rings,
      `${extension} rings`,
    );
    await lab.phones.command({ do: 'answer', call: seat });
    // Both callers arrived at the same time, so either may be first.
    const patients = await lab.trunk.allCalls();
    const patient = patients.find((one) => one.caller === caller)?.id ?? '';
    const [served = ['a', '']] = this.#waiting.splice(
      this.#waiting.findIndex(([, id]) => id === patient),
      1,
    );
    const made = { node: served[0], patient, phone, seat };
    await lab.waitForTwoWayAudio(this.#patientOf(made), this.#seatOf(made));
    this.#connected.push(made);
  }

  /**
   * Asserts that connected parties hear each other, that held and queued callers hear music on hold, and that the queue
   * is unchanged.
   */
  async assertIntact(): Promise<void> {
    const listening = [...this.#held.map(({ node, patient }) => [node, patient] as const), ...this.#waiting];
    await Promise.all([
      ...this.#connected.map((one) => this.#lab.waitForTwoWayAudio(this.#patientOf(one), this.#seatOf(one))),
      ...listening.map(([node, id]) => this.#lab.hears(this.#lab.trunk, `carrier-${node}`, id, 'music')),
    ]);
    const [node] = SITE_NODES.filter((id) => this.#box.isOn(id));
    assert.ok(node);
    await waitFor('all callers keep their queue positions', async () => {
      const now = await this.#queueAt(node);
      return JSON.stringify(now) === JSON.stringify(this.#queue) || notYet(now);
    });
  }

  /**
   * Resumes the held calls and hangs up all calls.
   * @returns The CDRs as read through node b: one closed CDR per call.
   */
  async end(): Promise<Rows> {
    for (const one of this.#held) {
      await this.#lab.phones.command({ do: 'hold', call: one.seat, isHolding: false });
      await this.#lab.waitForTwoWayAudio(this.#patientOf(one), this.#seatOf(one));
    }
    const { trunk } = this.#lab;
    for (const { id } of await trunk.allCalls()) await trunk.command({ do: 'hangUp', call: id });
    await this.#lab.waitUntilIdle('b');
    return this.records();
  }

  records(): Promise<Rows> {
    return this.#lab.closedRecords(PATIENTS, this.#patients, 'b');
  }

  #patientOf({ node, patient }: ConnectedCall): Party {
    return [this.#lab.trunk, `carrier-${node}`, patient, CARRIER_HZ];
  }

  #seatOf({ phone, seat }: ConnectedCall): Party {
    return [this.#lab.phones, phone.extension, seat, phone.hz];
  }

  #dial(node: SiteNodeId, dialled: string): Promise<string> {
    this.#patients += 1;
    const number = `${PATIENTS}${String(this.#patients).padStart(2, '0')}`;
    return this.#lab.trunk.call(`carrier-${node}`, dialled, number);
  }

  async #connect(
    node: SiteNodeId,
    extension: string,
    dialled: string,
    more: Parameters<CallLab['plugIn']>[1],
  ): Promise<ConnectedCall> {
    const lab = this.#lab;
    const phone = await lab.plugIn(extension, more, node);
    await lab.logIn(phone, `1${extension.slice(1)}`);
    const patient = await this.#dial(node, dialled);
    const { id: seat } = await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`);
    await lab.phones.command({ do: 'answer', call: seat });
    const made = { node, patient, phone, seat };
    await lab.waitForTwoWayAudio(this.#patientOf(made), this.#seatOf(made));
    return made;
  }

  /** Returns the queue entries of both nodes as seen by `node`, in arrival order. */
  async #queueAt(node: SiteNodeId): Promise<unknown> {
    const entries = await this.#lab.request<readonly Waiting[]>(node, 'queue');
    return entries
      .map(({ callId, arrivedWallMs }) => ({ callId, arrivedWallMs }))
      .toSorted((one, other) => one.arrivedWallMs - other.arrivedWallMs);
  }
}
