/** A lab site with phones and a carrier, plus helpers for checking audio between the parties. */
import { examplePassword, examplePin } from '#ops/tooling/lab/example-telephony.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import { assert } from '../assert.js';
import type { TestContext } from '../spec-case.js';
import { notYet, waitFor } from '../wait.js';
import { confirmConversations, untilConversations } from './emergency-ends.js';
import { CARRIER_HZ, type Sound, untilHeard } from './hearing.js';
import { findClosedRecords, queryStore, type Rows } from './store-query.js';
import { clock, isEverythingInSync, LAN, SERVICE_ADDRESSES, type SiteNodeId } from './test-box.js';

export { CARRIER_HZ };

export interface Phone {
  /** The extension, which is also the name of the phone's user agent. */
  readonly extension: string;
  readonly hz: number;
}

/** One party of a call and the tone that it sends. */
export type Party = readonly [farm: UaFarm, agent: string, call: string, hz: number];

/** A takeover rekeys a new call whose sequence numbers are so low that they may have wrapped (docs/adr/0040). */
const FIRST_SEQUENCE = 20_000;
const ENCRYPTED_PHONE = {
  protocol: 'tls',
  isSecure: true,
  isStrictSrtp: true,
  firstSequence: FIRST_SEQUENCE,
} as const;

/** Returns the tone of an extension, which differs from those of other phones and of the carrier. */
function toneOf(extension: string): number {
  return 1000 + (Number(extension) % 100) * 100;
}

/** Returns true for an incoming call that is ringing. */
export function rings({ progress, isIncoming }: CallReport): boolean {
  return isIncoming && progress === 'ringing';
}

export function isOver({ progress }: CallReport): boolean {
  return progress === 'over';
}

export class CallLab {
  readonly phones: UaFarm;
  readonly trunk: UaFarm;
  readonly #box: Box;

  private constructor(box: Box, phones: UaFarm, trunk: UaFarm) {
    this.#box = box;
    this.phones = phones;
    this.trunk = trunk;
  }

  /** Starts the lab site and both farms, and stops them when the test ends. */
  static async start(t: Pick<TestContext, 'defer'>, box: Box): Promise<CallLab> {
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    const lab = await CallLab.open(box);
    t.defer(() => lab.close());
    return lab;
  }

  static async open(box: Box): Promise<CallLab> {
    const farm = (id: string): Promise<UaFarm> => UaFarm.start(getSpace(box.plan, id).namespace, clock);
    const [phones, trunk] = await Promise.all([farm('phones'), farm('trunk')]);
    return new CallLab(box, phones, trunk);
  }

  get #isEncrypted(): boolean {
    return this.#box.calls.telephony.seats.every(({ media }) => media === 'srtp');
  }

  async close(): Promise<void> {
    await Promise.all([this.phones.stop(), this.trunk.stop()]);
  }

  /**
   * Opens and registers a phone. It rings on incoming calls unless `more` sets another policy. On a site whose seats all
   * have SRTP, it is an `ENCRYPTED_PHONE`.
   */
  async plugIn(extension: string, more: Partial<OpenUaCommand> = {}, node: SiteNodeId = 'a'): Promise<Phone> {
    const hz = toneOf(extension);
    const isEncrypted = this.#isEncrypted && (more.protocol ?? 'tls') === 'tls';
    await this.phones.open({
      ...(isEncrypted && ENCRYPTED_PHONE),
      agent: extension,
      user: extension,
      password: examplePassword(extension),
      hz,
      address: `${LAN}.${String(100 + (Number(extension) % 100))}`,
      server: { address: SERVICE_ADDRESSES[node], port: isEncrypted ? 5061 : 5060 },
      ...more,
    });
    assert.is(await this.phones.register(extension), 200, `${extension} registers`);
    return { extension, hz };
  }

  /**
   * Dials a feature code and hangs up after the final response, by which time the code has been executed.
   * @returns The SIP status code.
   */
  async dialCode(phone: Phone, code: string): Promise<number> {
    const id = await this.phones.call(phone.extension, code);
    const hasAnswer = ({ progress }: CallReport): boolean => progress === 'up' || progress === 'over';
    const { status } = await this.until(this.phones, phone.extension, id, hasAnswer, `${code} is answered`);
    await this.phones.command({ do: 'hangUp', call: id });
    return status;
  }

  async logIn(phone: Phone, agentId: string): Promise<void> {
    const status = await this.dialCode(phone, `*11*${agentId}*${examplePin(agentId)}#`);
    assert.is(status, 200, `${agentId} logs in at ${phone.extension}`);
  }

  async openCarrier(more: Partial<OpenUaCommand> = {}, node: SiteNodeId = 'a'): Promise<void> {
    await this.trunk.open({
      agent: 'carrier',
      user: 'carrier',
      address: `${LAN}.20`,
      port: 5060,
      hz: CARRIER_HZ,
      ...(this.#isEncrypted && { firstSequence: FIRST_SEQUENCE }),
      server: { address: SERVICE_ADDRESSES[node], port: 5060 },
      ...more,
    });
  }

  /** Waits until a call of a user agent satisfies `fits`. Checks the most recent call if `id` is undefined. */
  async until(
    farm: UaFarm,
    agent: string,
    id: string | undefined,
    fits: (call: CallReport) => boolean,
    description: string,
    deadlineMs = 8000,
  ): Promise<CallReport> {
    return waitFor(
      description,
      async () => {
        const calls = await farm.calls(agent);
        const call = id === undefined ? calls.at(-1) : calls.find((one) => one.id === id);
        return call !== undefined && fits(call) ? call : notYet(call ?? 'no call');
      },
      { deadlineMs },
    );
  }

  /** Waits until each party hears the other and nothing else. */
  async waitForTwoWayAudio(one: Party, other: Party): Promise<void> {
    await Promise.all([
      this.hears(one[0], one[1], one[2], other[3]),
      this.hears(other[0], other[1], other[2], one[3]),
    ]);
  }

  /** Waits until the party has heard only this sound for half a second. */
  hears(farm: UaFarm, agent: string, id: string, sound: Sound): Promise<void> {
    return untilHeard(farm, id, sound, agent);
  }

  /** Sends an RPC request to call control on a node and returns the result. */
  async request<T>(
    node: SiteNodeId,
    method: string,
    params: Readonly<Record<string, unknown>> = {},
  ): Promise<T> {
    // Bypasses the contract, so that tests can send invalid requests and read diagnostic fields.
    return this.#box.requestCallControl(node, method as never, params as never);
  }

  /** Call this before hanging up an emergency that has just been answered; see emergency-ends.ts. */
  untilConversations(nodeIds?: readonly string[]): Promise<void> {
    return untilConversations(this.#box, nodeIds);
  }

  confirmConversations(nodeIds?: readonly string[]): Promise<void> {
    return confirmConversations(this.#box, nodeIds);
  }

  /** Resets the lab for the next test: hangs up all calls, sets the phones to ring and makes logged-in agents ready. */
  async reset(phones: readonly Phone[], node: SiteNodeId = 'a'): Promise<void> {
    await this.confirmConversations();
    for (const farm of [this.phones, this.trunk])
      for (const { id, progress } of await farm.allCalls())
        if (progress !== 'over') await farm.command({ do: 'hangUp', call: id });
    await this.endCallbacks(node);
    for (const farm of [this.phones, this.trunk]) await farm.command({ do: 'forgetEnded' });
    const seats = await this.request<readonly { extension: string; state: string }[]>(node, 'seats');
    for (const phone of phones) {
      await this.phones.command({ do: 'policy', agent: phone.extension, policy: { kind: 'ring' } });
      const state = seats.find(({ extension }) => extension === phone.extension)?.state;
      if (state !== 'ready' && state !== 'loggedOut') await this.dialCode(phone, '*13');
    }
  }

  /** Queries the store with strong consistency. */
  query(sql: string, node: SiteNodeId = 'a'): Promise<Rows> {
    return queryStore(this.#box, sql, node);
  }

  /** See `findClosedRecords`. */
  closedRecords(digits: string, calls: number, node: SiteNodeId): Promise<Rows> {
    return findClosedRecords((sql) => this.query(sql, node), digits, calls);
  }

  /** Waits until the node has no calls, then cancels the callbacks created by unanswered emergency calls. */
  async endCallbacks(node: SiteNodeId = 'a'): Promise<void> {
    await this.waitUntilIdle(node);
    interface QueueEntryView {
      readonly callId: string;
      readonly mediaNode: SiteNodeId;
      readonly callback?: object;
    }
    const waiting = await this.request<readonly QueueEntryView[]>(node, 'queue');
    const kept = waiting.filter(({ callback }) => callback !== undefined);
    for (const { callId: call, mediaNode } of kept) await this.request(mediaNode, 'endCallback', { call });
    if (kept.length === 0) return;
    await waitFor('no phone rings for a cancelled callback', async () => {
      const ringing = (await this.phones.allCalls()).filter(({ progress }) => progress === 'ringing');
      return ringing.length === 0 || notYet(ringing);
    });
  }

  /** Waits until the node has no calls. */
  async waitUntilIdle(node: SiteNodeId = 'a'): Promise<void> {
    await waitFor('no calls remain', async () => {
      const calls = await this.request<readonly unknown[]>(node, 'calls');
      return calls.length === 0 || notYet(calls);
    });
  }
}
