/** A carrier and desk phones that know every service address, and the calls that arrive throughout the run. */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { CARRIER_ADDRESS, clock, ROUTER_ADDRESS } from '#test/support/containers/container-site.js';
import { ANSWERS, DR_NODE, PARTNER, SLOW, type Operator } from '#test/support/containers/operator.js';
import { scaledMs } from '#test/support/slowness.js';
import { waitFor } from '#test/support/wait.js';
import type { EmergencyCall, SeamlessCall } from './checker.js';

/** The first is the emergency phone. */
const PHONES = ['8001', '8002'];
const SERVERS = {
  server: { address: ANSWERS.serviceAddress, port: 5060 },
  fallbacks: [PARTNER, DR_NODE].map(({ serviceAddress = '' }) => ({ address: serviceAddress, port: 5060 })),
};
const ANSWER = { kind: 'answer', afterMs: 0, hangUpAfterMs: 3500 } as const;
/** The carrier that tries each address once. */
const ONE_TRY = 'impatient-carrier';
const PIN = '4831';
const FIRST_CALLER = 13_820_000_000;
/** A caller dials once, and waits this long for a phone to ring. */
const PATIENCE_MS = scaledMs(20_000);
const POLL_INTERVAL_MS = 250;

export class Callers {
  readonly seamless: SeamlessCall[] = [];
  readonly #farm: UaFarm;
  #count = 0;

  constructor(farm: UaFarm) {
    this.#farm = farm;
  }

  /** Lets the trunk overflow to the DR site, and logs an agent in at each phone. */
  async prepare(operator: Operator): Promise<void> {
    const farm = this.#farm;
    const policy = { kind: 'return', prefix: '+8610651', others: ANSWER } as const;
    // The last address often belongs to no machine, so the carrier must not wait there.
    await farm.open({
      agent: 'carrier',
      address: CARRIER_ADDRESS,
      port: 5060,
      policy,
      retriesServers: true,
      ...SERVERS,
    });
    await farm.open({ agent: ONE_TRY, address: CARRIER_ADDRESS, port: 5070, policy, ...SERVERS });
    const departments = ANSWERS.departments.map(({ id }) => id);
    for (const extension of PHONES) {
      const phone = { extension, media: 'rtp', departments, takesEmergencies: extension === PHONES[0] };
      const { user, password } = await operator.call('POST /api/phones', phone);
      await farm.open({
        agent: extension,
        user,
        password: password ?? '',
        address: ROUTER_ADDRESS,
        policy: ANSWER,
        ...SERVERS,
      });
      const agentId = `1${extension.slice(1)}`;
      const agent = { name: `Agent ${agentId}`, pin: PIN, departments, skills: [], language: 'zh' };
      await operator.call('POST /api/staff/agents/:agentId', agent, agentId);
      const logIn = async (): Promise<boolean> => {
        await farm.register(extension);
        const call = await farm.call(extension, `*11*${agentId}*${PIN}#`);
        await waitFor('the login has ended', async () => (await farm.report(call)).progress === 'over', SLOW);
        return (await operator.call('GET /api/live')).seats.some((seat) => seat.agentId === agentId);
      };
      await waitFor('the agent is logged in', logIn, SLOW);
    }
    for (const { id, hasPassword, ...trunk } of (await operator.call('GET /api/devices')).trunks)
      await operator.call('POST /api/trunks/:id', { ...trunk, drWay: 'overflow' }, id);
  }

  /** The responses are not awaited, because some of the addresses may belong to no node. */
  register(): void {
    for (const phone of PHONES) this.#farm.register(phone).catch(() => undefined);
  }

  callEmergency(isSeamless: boolean): Promise<EmergencyCall> {
    return this.#call('+861065120120', isSeamless);
  }

  async callReception(isSeamless: boolean): Promise<void> {
    await this.#call('+861065129000', isSeamless, true);
  }

  /** A call has rung if it has arrived at a phone or at the external emergency number. The ringback tone proves nothing. */
  async #call(number: string, isSeamless: boolean, hasMenu = false): Promise<EmergencyCall> {
    const farm = this.#farm;
    this.#count += 1;
    const caller = String(FIRST_CALLER + this.#count);
    const dialledMs = clock.monotonicMs();
    const call = await farm.call(isSeamless ? ONE_TRY : 'carrier', number, `+86${caller}`);
    let isInMenu = hasMenu;
    while (clock.monotonicMs() < dialledMs + PATIENCE_MS) {
      const { progress, audio } = await farm.report(call);
      if (progress === 'over') break;
      if (isInMenu && progress === 'up' && audio.received > 0) {
        isInMenu = false;
        await farm.command({ do: 'press', call, keys: '0' }).catch(() => undefined);
      }
      await clock.sleep(POLL_INTERVAL_MS);
    }
    const { times, status, endedBy } = await farm.report(call);
    const legs = (await Promise.all([...PHONES, 'carrier'].map((agent) => farm.calls(agent)))).flat();
    const rung = legs.find((leg) => leg.isIncoming && leg.caller.endsWith(caller));
    const rangMs = rung?.times.invite;
    const endMs = rangMs === undefined ? clock.monotonicMs() : dialledMs + rangMs - (times.invite ?? rangMs);
    const { invite = 0, ringing = Infinity, up = Infinity } = times;
    const hasHungUp = legs.some(
      (leg) => leg.isIncoming && leg.caller.endsWith(caller) && leg.endedBy === 'us',
    );
    const isDropped = endedBy === 'them' && !hasHungUp;
    if (isSeamless) this.seamless.push({ status, silenceMs: Math.min(ringing, up) - invite, isDropped });
    await farm.command({ do: 'hangUp', call }).catch(() => undefined);
    return { dialledMs, endMs, status, hasRung: rung !== undefined, isExternal: rung?.agent === 'carrier' };
  }
}
