/**
 * Walks every site state, entry node, call state and place of a ready emergency seat, with seeded faults. The property:
 * if a ready emergency seat is reachable, an unattended caller rings one within 3 s of being found unattended.
 */
import { findEmergencyLeg } from '#appliance/call-control/calls/model/call-attendance.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import type { FakeNetwork } from '#test/support/fakes/fake-call-node.js';
import { EmergencySites, NODE_IDS, type ModelLeg, type NodeId } from '#test/support/sim/emergency-sites.js';
import { assert, spec } from '#test/support/spec.js';

const [MAIN, EMERGENCY, PATIENT, DOCTOR] = ['01065129000', '01065129120', '13800138000', '13900139000'];
const RINGS_WITHIN_MS = 3000;
const STEP_MS = 100;
/** How long it may take to find a caller unattended: at once, after a phone has died, and during a transfer. */
const [AT_ONCE, PHONE_DIED, TRANSFER] = [500, 7000, 15_500];

/** The phones of one node. Each node of the pair dispatches the extensions that are listed for it. */
const PHONES = {
  a: { first: '8001', ready: '8003', ordinary: '8005', ward: '8009' },
  b: { first: '8002', ready: '8004', ordinary: '8006', ward: '8010' },
  d: { first: '8001', ready: '8004', ordinary: '8005', ward: '8011' },
} as const;

function promote({ nodes }: EmergencySites): void {
  nodes.d.isStandby = false;
}

/** To call control, an isolated node differs from a normal one only in that the DR site does not respond. */
const SITE_STATES: Readonly<Record<string, (sites: EmergencySites, entry: NodeId) => Promise<void> | void>> =
  {
    normal: () => undefined,
    isolated: (sites) => {
      sites.isWanCut = true;
    },
    draining: ({ nodes }, entry) => {
      nodes[entry].control.admission.drain(true);
    },
    'partner link down': ({ nodes }) => {
      nodes.a.disconnect();
    },
    'one node upgrading': (sites, entry) => sites.kill(entry === 'a' ? 'b' : 'a'),
    'drill or failback': promote,
    fenced: (sites) => {
      promote(sites);
      for (const id of ['a', 'b'] as const) sites.nodes[id].isFenced = true;
    },
  };

class Scene {
  readonly sites: EmergencySites;
  readonly entry: NodeId;
  readonly phones: (typeof PHONES)[NodeId];
  caller!: ModelLeg;

  constructor(sites: EmergencySites, entry: NodeId) {
    this.sites = sites;
    this.entry = entry;
    this.phones = PHONES[entry];
  }

  get control() {
    return this.sites.holderOf(this.entry)!.control;
  }

  get call(): CallState | undefined {
    return this.control.legs.findCall(this.caller.legId)?.state;
  }

  /** Connects a caller to an agent at the entry node. */
  async connect(
    extension: string = this.phones.first,
    dialled = EMERGENCY,
    from = PATIENT,
  ): Promise<ModelLeg> {
    await this.sites.logIn(this.entry, extension);
    this.caller = this.sites.dial(this.entry, from, dialled);
    await this.sites.clock.advance(STEP_MS);
    return this.sites.answer(extension);
  }

  /** Connects an agent to a patient who has abandoned an emergency call. */
  async callBack(): Promise<void> {
    const { sites, entry, phones } = this;
    await sites.logIn(entry, phones.first);
    const abandoned = sites.dial(entry, PATIENT, EMERGENCY);
    await sites.clock.advance(STEP_MS);
    sites.hangUp(abandoned, 'cancelled');
    while (sites.ringing(phones.first).length === 0) await sites.clock.advance(STEP_MS);
    await sites.answer(phones.first);
    this.caller = await sites.answer(sites.ringing().find(({ party }) => party.endsWith(PATIENT))!.party);
  }

  async command(action: 'hold' | 'transfer' | 'consult', to: object = {}): Promise<void> {
    const command = { action, callId: this.call!.callId, to } as PhoneCommand;
    const outcome = this.control.phones.command(`seat-${this.phones.first}`, { kind: 'phone', command });
    await this.sites.clock.advance(STEP_MS);
    assert.is(await outcome, 'done');
  }

  /** The agent logs out after the call, so that only the seat under test is ready. */
  leaveAfterCall(extension: string = this.phones.first): void {
    void this.control.seats.command(`seat-${extension}`, { kind: 'logout' });
    this.sites.busy.add(extension);
  }

  phoneDies(): number {
    this.sites.dead.add(this.phones.first);
    return PHONE_DIED;
  }
}

/** Sets a call up while every node serves. The returned step leaves its caller alone, and returns the time to notice. */
type CallScript = (scene: Scene) => Promise<() => Promise<number> | number>;

function transfer(
  to: (scene: Scene) => object,
  findMs = TRANSFER,
  connect = (scene: Scene): Promise<unknown> => scene.connect(),
): CallScript {
  return async (scene) => {
    await connect(scene);
    scene.sites.holderOf(scene.entry)?.register(scene.phones.ward);
    return async () => {
      scene.leaveAfterCall();
      await scene.command('transfer', to(scene));
      return findMs;
    };
  };
}

const CALL_STATES: Readonly<Record<string, CallScript>> = {
  new: (scene) =>
    Promise.resolve(() => {
      scene.caller = scene.sites.dial(scene.entry, PATIENT, EMERGENCY);
      return AT_ONCE;
    }),
  'queued, presses the emergency key': async (scene) => {
    scene.caller = scene.sites.dial(scene.entry, PATIENT, MAIN);
    await scene.sites.clock.advance(1000);
    return () => {
      scene.sites.emit(scene.caller, { kind: 'key', legId: scene.caller.legId, key: '1' });
      return AT_ONCE;
    };
  },
  'talking, phone dies': async (scene) => {
    await scene.connect();
    return () => scene.phoneDies();
  },
  'on hold, phone dies': async (scene) => {
    await scene.connect();
    await scene.command('hold');
    return () => scene.phoneDies();
  },
  'waiting for a consultation, phone dies': async (scene) => {
    await scene.connect();
    await scene.command('consult', { number: DOCTOR });
    return () => scene.phoneDies();
  },
  'from a ward, phone dies': async (scene) => {
    scene.sites.holderOf(scene.entry)?.register(scene.phones.ward);
    await scene.connect(scene.phones.first, EMERGENCY, scene.phones.ward);
    return () => scene.phoneDies();
  },
  'called back, phone dies': async (scene) => {
    await scene.callBack();
    return () => scene.phoneDies();
  },
  'called back, transferred to an ordinary queue': transfer(
    () => ({ departmentId: 'complaints' }),
    TRANSFER,
    (scene) => scene.callBack(),
  ),
  'losing its media as the phone dies': async (scene) => {
    await scene.connect();
    return () => {
      const findMs = scene.phoneDies();
      scene.control.legs.onMedia({ kind: 'lost', mediaCallId: scene.call!.mediaCallId });
      return findMs;
    };
  },
  'escalated by an agent, who hangs up': async (scene) => {
    const { ordinary } = scene.phones;
    const agentLeg = await scene.connect(ordinary, MAIN);
    return () => {
      scene.leaveAfterCall(ordinary);
      scene.control.triggers.hotKey(`seat-${ordinary}`);
      scene.sites.hangUp(agentLeg);
      return AT_ONCE;
    };
  },
  'transferred to a ward': transfer(({ phones }) => ({ number: phones.ward })),
  'transferred to a busy ward': transfer(({ sites, phones }) => {
    sites.busy.add(phones.ward);
    return { number: phones.ward };
  }, AT_ONCE),
  'transferred to an external number': transfer(() => ({ number: DOCTOR })),
  'transferred to an ordinary queue': transfer(() => ({ departmentId: 'complaints' })),
};

interface Case {
  readonly siteState: string;
  readonly entry: NodeId;
  readonly callState: string;
  readonly seatAt: NodeId;
}

/** Adds seats and callers that might keep the emergency from the ready seat. */
async function addDistractions({ sites, entry }: Scene, { seatAt }: Case, rng: Rng): Promise<void> {
  sites.delayMs = rng.pick([2, 20, 100]);
  const free = NODE_IDS.filter((id) => sites.isOn(id) && id !== entry);
  if (rng.fraction() < 0.3) {
    const extension = '8012';
    await sites.logIn(entry === 'd' ? 'd' : 'b', extension);
    if (rng.fraction() < 0.5) sites.dead.add(extension);
  }
  if (rng.fraction() < 0.3) sites.holderOf(rng.pick(free))?.register('8002');
  if (rng.fraction() < 0.3) for (const from of ['13700137001', '13700137002']) sites.dial(seatAt, from, MAIN);
  // A ready emergency seat whose phone has lost power, but is still registered.
  if (rng.fraction() < 0.2 && entry !== 'd' && seatAt === 'd') {
    sites.dead.add('8003');
    await sites.logIn('a', '8003');
  }
}

/** @returns What went wrong; undefined if the property holds or does not apply. */
async function play(one: Case, rng: Rng, disguise?: (network: FakeNetwork) => FakeNetwork) {
  const { siteState, entry, callState, seatAt } = one;
  if (siteState === 'isolated' && (entry === 'd') !== (seatAt === 'd')) return undefined;
  const sites = new EmergencySites(disguise);
  const scene = new Scene(sites, entry);
  const { clock, nodes } = sites;
  promote(sites);
  const leaveAlone = await CALL_STATES[callState]!(scene);
  nodes.d.isStandby = true;
  await SITE_STATES[siteState]!(sites, entry);
  await addDistractions(scene, one, rng);
  const { ready } = PHONES[seatAt];
  await sites.logIn(seatAt, ready);
  await clock.advance(rng.integer(0, 3000));

  const leftMs = clock.monotonicMs();
  let findByMs = leftMs + (await leaveAlone());
  const canFail = entry !== 'd' && sites.isOn('a') && sites.isOn('b') && siteState !== 'partner link down';
  const failsAtMs = canFail && rng.fraction() < 0.3 ? leftMs + rng.integer(0, findByMs - leftMs) : Infinity;
  let foundMs: number | undefined;
  while (sites.ringing(ready).length === 0) {
    const nowMs = clock.monotonicMs();
    if (nowMs >= failsAtMs && sites.isOn(entry)) {
      await sites.kill(entry);
      // The new node starts its own watch of the phones, but the supervisor's clock continues.
      if (callState.endsWith('phone dies')) findByMs = nowMs + PHONE_DIED;
    }
    if (scene.call?.queuePosition?.trigger !== undefined) foundMs ??= nowMs;
    if (foundMs === undefined && nowMs > findByMs) return 'the caller was not found unattended';
    if (nowMs > (foundMs ?? Infinity) + RINGS_WITHIN_MS) return 'the ready seat did not ring';
    await clock.advance(STEP_MS);
  }
  await sites.answer(ready);
  await clock.advance(1000);
  const { call, caller } = scene;
  if (caller.state !== 'up' || call?.name !== 'talking' || findEmergencyLeg(call)?.legId !== caller.legId)
    return 'the caller was not connected';
  const isStray = ({ party }: ModelLeg): boolean => party === 'node';
  return sites.ringing().some(isStray) ? 'the call still rings at another node' : undefined;
}

function* cases(): Generator<Case> {
  for (const siteState of Object.keys(SITE_STATES))
    for (const entry of NODE_IDS)
      for (const callState of Object.keys(CALL_STATES))
        for (const seatAt of NODE_IDS) yield { siteState, entry, callState, seatAt };
}

async function findViolations(some: readonly Case[], seed: string, disguise?: Parameters<typeof play>[2]) {
  const violations: string[] = [];
  for (const one of some) {
    const name = `${one.siteState}; call at ${one.entry}: ${one.callState}; seat at ${one.seatAt}`;
    const problem = await play(one, seededRng(`${seed} ${name}`), disguise).catch(String);
    if (problem !== undefined) violations.push(`${name}: ${problem}`);
  }
  return violations;
}

spec('an unattended emergency caller', { deadlineMs: 120_000 }, (it) => {
  const fenced = [...cases()].filter(
    ({ siteState, entry, seatAt }) => `${siteState} ${entry} ${seatAt}` === 'fenced a d',
  );

  it('rings a ready seat within 3 s in every site state, at every node and in every call state', async (t) => {
    assert.equal(await findViolations([...cases()], String(t.rng.integer(0, 1e9))), []);
  });

  it('is reported if the nodes do not offer calls to each other', async () => {
    const violations = await findViolations(fenced, '', (network) => ({
      ...network,
      nodeEndpoints: new Map(),
    }));
    assert.is(violations.filter((one) => one.endsWith('did not ring')).length, fenced.length);
  });

  it('is reported if a dead phone goes unnoticed', async () => {
    const violations = await findViolations(fenced, '', (network) => ({
      ...network,
      signalling: { ...network.signalling, pingDialog: () => Promise.resolve('responded') },
    }));
    assert.is(violations.length, fenced.filter(({ callState }) => callState.endsWith('phone dies')).length);
  });
});
