import { decideSiteOff, SiteRecovery } from '#appliance/call-control/failover/site-recovery.js';
import type { ServedTime } from '#appliance/call-control/failover/served-time.js';
import { WarmLogins } from '#appliance/call-control/failover/warm-logins.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import type { CutOffCall, LoginRecord } from '#appliance/call-control/ports/site-recovery-port.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const MAIN = '01065129000';
const PATIENT = '13800138000';
/** Long enough for the role to be noticed and the store to be read. */
const SOON_MS = 600;
const LOST_WALL_MS = 7;
const URGENT = { department: 'emergency', isEmergency: true };

/** A node with site recovery, and a store whose contents never change by themselves. */
class Bench {
  readonly clock = new FakeClock();
  readonly node: FakeCallNode;
  readonly recovery: SiteRecovery;
  readonly served: ServedTime;
  readonly closed: string[] = [];
  logins: LoginRecord[] = [];
  requests: CallbackRecord[] = [];
  open: CutOffCall[] = [];
  orphans: CutOffCall[] = [];
  isStoreDown = false;
  /** How long a read of the open calls takes. */
  readMs = 0;
  wasSiteOff: boolean | undefined = false;
  isPowerCutForgotten = false;
  isPrimarySiteRunning = false;
  warm: WarmLogins | undefined;
  #warmFile: unknown;
  #replica: readonly LoginRecord[] | 'down' = [];
  #onChange = (): void => undefined;

  /** @param served Pass an earlier bench's to start a new process on its disk. */
  constructor(id: 'a' | 'd', served: ServedTime = { untilWallMs: 0 }) {
    this.served = served;
    const { clock } = this;
    this.node = new FakeCallNode(id, clock);
    this.recovery = new SiteRecovery({
      node: id,
      lostNodeIds: id === 'd' ? ['a', 'b'] : [],
      isInService: () => !this.node.isStandby && !this.node.isFenced,
      isPrimarySiteRunning: () => this.isPrimarySiteRunning,
      powerCut: Promise.resolve({
        fromWallMs: 1,
        lastCutWallMs: LOST_WALL_MS + 1,
        untilWallMs: clock.wallMs(),
        forget: () => Promise.resolve(void (this.isPowerCutForgotten = true)),
      }),
      wasSiteOff: () => Promise.resolve(this.wasSiteOff),
      served,
      control: this.node.control,
      store: {
        findLogins: () => this.#findLogins(),
        findCallbacksOf: (ids) =>
          Promise.resolve(this.requests.filter(({ homeNodeId }) => ids.includes(homeNodeId))),
        findOpenCalls: async () => {
          if (this.readMs > 0) await clock.sleep(this.readMs);
          return this.open;
        },
        findLastWriteWallMs: () => Promise.resolve(LOST_WALL_MS),
        findOrphans: () => Promise.resolve(this.orphans),
      },
      listWarmLogins: () => this.warm?.list() ?? [],
      records: {
        closeCutOff: (callId, endedWallMs) => void this.closed.push(`${callId} ${String(endedWallMs)}`),
      },
      oldestUnwrittenMs: () => 0,
      settled: () => Promise.resolve(),
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    this.recovery.start();
  }

  #findLogins(): Promise<readonly LoginRecord[]> {
    return this.isStoreDown ? Promise.reject(new Error('no leader')) : Promise.resolve(this.logins);
  }

  /** Starts to keep the replica's logins, as a new process does. */
  async startWarmLogins(expires = true): Promise<void> {
    this.warm?.stop();
    this.warm = new WarmLogins({
      expires,
      store: {
        findLogins: () => this.#findLogins(),
        findReplicatedLogins: async () => {
          if (this.#replica === 'down') throw new Error('no replica');
          return this.#replica;
        },
      },
      file: { read: async () => this.#warmFile, write: async (value) => void (this.#warmFile = value) },
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    await this.warm.start({ subscribe: (_topics, listener) => void (this.#onChange = listener) });
  }

  async setReplica(replica: readonly LoginRecord[] | 'down'): Promise<void> {
    this.#replica = replica;
    this.#onChange();
    await this.clock.advance(SOON_MS);
  }

  async setStandby(isStandby: boolean): Promise<void> {
    this.node.isStandby = isStandby;
    await this.clock.advance(SOON_MS);
  }

  cutOff(callId: string, callbackNumber: string, more: Partial<CutOffCall> = {}): CutOffCall {
    const openedWallMs = this.clock.wallMs();
    return {
      callId,
      callbackNumber,
      dialled: MAIN,
      department: 'reception',
      priority: 0,
      isEmergency: false,
      openedWallMs,
      ...more,
    };
  }

  request(call: CutOffCall): void {
    assert.ok(this.node.control.callbacks.requestForCutOffCall(call, { trunkId: 'main', homeNodeId: 'd' }));
  }

  logIn(extension: string, agentId: string): Promise<string> {
    return this.node.control.phones.command(`seat-${extension}`, {
      kind: 'login',
      agentId,
      pin: examplePin(agentId),
    });
  }

  seat(extension: string): string {
    const seat = this.node.control.seats.list().find((one) => one.extension === extension);
    return [seat?.state, seat?.agentId, seat?.reason].filter(Boolean).join(' ');
  }

  get callbackNumbers(): readonly string[] {
    return this.node.control.queue.waiting.flatMap(({ callback }) => callback?.number ?? []);
  }
}

function login(extension: string, agentId: string | null, notReadyReason: string | null = null): LoginRecord {
  return { seatId: `seat-${extension}`, agentId, notReadyReason, revision: 1 };
}

function storedRequest(arrivedWallMs: number): CallbackRecord {
  return {
    entryId: 'stored',
    callId: 'original',
    generation: 2,
    department: 'reception',
    priority: 0,
    skills: [],
    trigger: undefined,
    number: PATIENT,
    trunkId: 'main',
    homeNodeId: 'a',
    attempts: 0,
    arrivedWallMs,
    reason: 'requested',
    state: 'waiting',
  };
}

spec('call control at the DR site', (it) => {
  it('accepts ordinary calls only while promoted, and lets them finish after failback', async () => {
    const bench = new Bench('d');
    const { node } = bench;
    const isRejected = (callId: string): boolean => node.recorded.includes(`503 ${callId}-0`);
    assert.ok(isRejected(node.calls(PATIENT, MAIN)));
    await bench.setStandby(false);
    const queued = node.calls(PATIENT, MAIN);
    await bench.setStandby(true);
    assert.equal([isRejected(queued), isRejected(node.calls('13900139000', MAIN))], [false, true]);
    node.register('8005');
    await bench.logIn('8005', '1005');
    await bench.clock.advance(SOON_MS);
    assert.ok(node.recorded.includes(`INVITE ${queued}-1`));
  });

  it('keeps its agents after a failback while a caller is still in the IVR', async () => {
    const bench = new Bench('d');
    const { node, clock } = bench;
    node.flows = {
      findActive: () => ({ flow: HOSPITAL_FLOW, revision: '1' }),
      findRevision: () => HOSPITAL_FLOW,
    };
    await bench.setStandby(false);
    node.register('8005');
    await bench.logIn('8005', '1005');
    const callId = node.calls(PATIENT, '01065129100');
    await bench.setStandby(true);
    assert.equal([node.control.queue.waiting, bench.seat('8005')], [[], 'ready 1005']);
    node.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    await clock.advance(SOON_MS);
    assert.is(bench.seat('8005'), 'loggedOut');
  });

  it('leaves the calls of the primary site alone in a drill, unless that site fails', async () => {
    const bench = new Bench('d');
    bench.open = [bench.cutOff('talking', PATIENT)];
    bench.isPrimarySiteRunning = true;
    await bench.setStandby(false);
    await bench.clock.advance(35_000);
    assert.equal([bench.closed, bench.callbackNumbers], [[], []]);
    bench.isPrimarySiteRunning = false;
    await bench.clock.advance(3000);
    assert.equal([bench.closed.length, bench.callbackNumbers.length], [1, 1]);
  });

  it('leaves the calls of the primary site alone if a failback starts while the store is being read', async () => {
    const bench = new Bench('d');
    bench.readMs = 5000;
    bench.open = [bench.cutOff('talking', PATIENT)];
    await bench.setStandby(false);
    bench.isPrimarySiteRunning = true;
    await bench.clock.advance(10_000);
    assert.equal([bench.closed, bench.callbackNumbers], [[], []]);
  });

  it('calls back each cut-off caller once, emergencies first, when the store responds', async () => {
    const bench = new Bench('d');
    bench.open = [
      bench.cutOff('waiting', PATIENT),
      bench.cutOff('urgent', '13900139000', { department: 'emergency', isEmergency: true }),
      bench.cutOff('withheld', ''),
      bench.cutOff('stale', '13700137000', { openedWallMs: bench.clock.wallMs() - 25 * 3_600_000 }),
      bench.cutOff('redialled', '13600136000'),
    ];
    await bench.clock.advance(SOON_MS);
    assert.equal(bench.closed, [], 'on standby');
    bench.isStoreDown = true;
    await bench.setStandby(false);
    bench.node.calls('13600136000', MAIN);
    assert.is(bench.recovery.recovered, undefined);
    bench.isStoreDown = false;
    await bench.clock.advance(7000);
    assert.equal(
      bench.node.callbackRecords.map(({ callId }) => callId),
      ['urgent', 'waiting'],
    );
    assert.equal(
      bench.closed,
      bench.open.map(({ callId }) => `${callId} ${String(LOST_WALL_MS)}`),
    );
    assert.equal(bench.recovery.recovered, { logins: 0, callbacks: 2, closedCdrs: 5 });
  });

  it('takes a request that a returning node merges long after the promotion', async () => {
    const dr = new Bench('d');
    await dr.setStandby(false);
    await dr.clock.advance(120_000);
    dr.requests = [storedRequest(dr.clock.wallMs())];
    await dr.clock.advance(10_000);
    assert.equal(dr.callbackNumbers, [PATIENT]);
  });

  it('takes a request that has waited over a weekend, but not one from a month ago', async () => {
    for (const days of [2, 30]) {
      const dr = new Bench('d');
      dr.requests = [storedRequest(dr.clock.wallMs() - days * DAY_MS)];
      await dr.setStandby(false);
      await dr.clock.advance(3000);
      assert.equal(dr.callbackNumbers, days === 2 ? [PATIENT] : []);
    }
  });

  it('gives its waiting callbacks to the primary site on failback', async () => {
    const dr = new Bench('d');
    dr.open = [dr.cutOff('waiting', PATIENT)];
    await dr.setStandby(false);
    await dr.setStandby(true);
    assert.equal(dr.callbackNumbers, []);
    const primary = new Bench('a');
    primary.node.isFenced = true;
    await primary.clock.advance(SOON_MS);
    primary.node.isFenced = false;
    await primary.clock.advance(SOON_MS);
    // The record reaches the store only after the primary site has returned.
    primary.requests = dr.node.callbackRecords.slice(-1).map((record) => ({ ...record, generation: 0 }));
    await primary.clock.advance(5000);
    assert.equal(primary.callbackNumbers, [PATIENT]);
    const written = primary.node.callbackRecords.map(({ homeNodeId, state }) => `${homeNodeId} ${state}`);
    assert.equal(written, ['a waiting', '* done']);
  });

  it('gives them to a primary site whose fence was lifted minutes earlier', async () => {
    const primary = new Bench('a');
    primary.node.isFenced = true;
    await primary.clock.advance(SOON_MS);
    primary.node.isFenced = false;
    await primary.clock.advance(120_000);
    const dr = new Bench('d');
    dr.open = [dr.cutOff('urgent', PATIENT, URGENT)];
    await dr.setStandby(false);
    await dr.setStandby(true);
    primary.requests = dr.node.callbackRecords.slice(-1).map((record) => ({ ...record, generation: 0 }));
    await primary.clock.advance(20_000);
    assert.equal(primary.callbackNumbers, [PATIENT]);
    assert.is(primary.node.callbackRecords.length, 2, 'it is taken once');
  });

  it('gives back a callback that fails while its last calls are finishing', async () => {
    const dr = new Bench('d');
    await dr.setStandby(false);
    dr.node.calls('13900139000', MAIN);
    await dr.setStandby(true);
    dr.request(dr.cutOff('urgent', PATIENT, URGENT));
    await dr.clock.advance(SOON_MS);
    assert.equal([dr.callbackNumbers, dr.node.callbackRecords.at(-1)?.homeNodeId], [[], '*']);
  });

  it('gives back an emergency from its time in service, although call control has restarted since', async () => {
    const before = new Bench('d');
    await before.setStandby(false);
    const urgent = before.cutOff('urgent', PATIENT, URGENT);
    await before.setStandby(true);
    const dr = new Bench('d', before.served);
    await dr.clock.advance(10_000);
    dr.request(urgent);
    dr.request(dr.cutOff('new', '13900139000', URGENT));
    await dr.clock.advance(SOON_MS);
    assert.equal([dr.callbackNumbers, dr.node.callbackRecords.at(-1)?.homeNodeId], [['13900139000'], '*']);
  });

  it('ends its logins after a failback that the previous process did not finish', async () => {
    const before = new Bench('d');
    await before.setStandby(false);
    const dr = new Bench('d', before.served);
    dr.node.register('8005');
    await dr.logIn('8005', '1005');
    await dr.clock.advance(SOON_MS);
    assert.is(dr.seat('8005'), 'loggedOut');
    await dr.logIn('8005', '1005');
    await dr.clock.advance(SOON_MS);
    assert.is(dr.seat('8005'), 'ready 1005');
  });

  it('calls back a caller who was in the IVR, for the department that stands behind its number', async () => {
    const dr = new Bench('d');
    dr.open = [
      dr.cutOff('ivr', PATIENT, { department: null, dialled: '01065129100' }),
      dr.cutOff('unrouted', '13900139000', { department: null, dialled: '8005' }),
    ];
    await dr.setStandby(false);
    const waiting = dr.node.control.queue.waiting.map((one) => [one.callback?.number, one.departmentId]);
    assert.equal(waiting, [[PATIENT, 'reception']]);
  });

  it('calls back a caller whose call is lost in the IVR', async () => {
    const dr = new Bench('d');
    const { node } = dr;
    node.flows = {
      findActive: () => ({ flow: HOSPITAL_FLOW, revision: '1' }),
      findRevision: () => HOSPITAL_FLOW,
    };
    await dr.setStandby(false);
    const [lost, ended] = [node.calls(PATIENT, '01065129100'), node.calls('13900139000', '01065129100')];
    await dr.clock.advance(SOON_MS);
    node.control.sip.onLeg({
      kind: 'ended',
      legId: `${lost}-0`,
      by: 'network',
      cause: 'no audio',
      isLost: true,
    });
    node.control.sip.onLeg({ kind: 'ended', legId: `${ended}-0`, by: 'party', cause: 'hung up' });
    await dr.clock.advance(SOON_MS);
    assert.equal(dr.callbackNumbers, [PATIENT]);
  });

  it('gives back the requests that it restores on standby, but keeps an emergency in view', async () => {
    const dr = new Bench('d');
    dr.request(dr.cutOff('urgent', PATIENT, URGENT));
    dr.request(dr.cutOff('waiting', '13900139000'));
    await dr.clock.advance(SOON_MS);
    assert.equal([dr.callbackNumbers, dr.node.callbackRecords.at(-1)?.homeNodeId], [[PATIENT], '*']);
  });
});

spec('logins in the store', (it) => {
  it('are written when the login or readiness changes, and never for a call', async () => {
    const bench = new Bench('a');
    const { node, clock } = bench;
    node.register('8005');
    await bench.logIn('8005', '1005');
    const callId = node.calls(PATIENT, MAIN);
    await clock.advance(200);
    node.answers(`${callId}-1`);
    await clock.advance(200);
    assert.equal([bench.seat('8005'), node.logins.length], ['talking 1005', 1]);
    await node.control.phones.command('seat-8005', { kind: 'logout' });
    assert.equal(
      node.logins.map(({ agentId }) => agentId),
      ['1005', null],
    );
  });

  it('are restored once the phone is registered, with the ready state', async () => {
    const bench = new Bench('d');
    bench.logins = [login('8005', '1005'), login('8006', '1006', '2')];
    bench.node.register('8005');
    await bench.setStandby(false);
    assert.equal([bench.seat('8005'), bench.seat('8006')], ['ready 1005', 'loggedOut']);
    bench.node.register('8006');
    await bench.clock.advance(SOON_MS);
    assert.equal([bench.seat('8006'), bench.node.logins], ['notReady 1006 2', []]);
  });

  it('are not affected by the standby DR site, which forgets them after failback', async () => {
    const bench = new Bench('d');
    bench.logins = [login('8005', '1005')];
    bench.node.register('8005');
    await bench.logIn('8005', '1005');
    await bench.node.control.phones.command('seat-8005', { kind: 'logout' });
    await bench.setStandby(false);
    assert.is(bench.seat('8005'), 'ready 1005');
    await bench.setStandby(true);
    assert.equal([bench.seat('8005'), bench.node.logins], ['loggedOut', []]);
  });

  it('lose against a newer login, a move to another seat and the removal of the agent', async () => {
    const bench = new Bench('d');
    bench.logins = [login('8005', '1005'), login('8006', '1007'), login('8008', '9999')];
    for (const extension of ['8005', '8006', '8008']) bench.node.register(extension);
    await bench.logIn('8005', '1007');
    await bench.setStandby(false);
    assert.equal(
      ['8005', '8006', '8008'].map((one) => bench.seat(one)),
      ['ready 1007', 'loggedOut', 'loggedOut'],
    );
  });

  it('log out an agent at the fenced site who has logged out at the DR site', async () => {
    const bench = new Bench('a');
    await bench.logIn('8005', '1005');
    bench.node.isFenced = true;
    bench.logins = [{ ...login('8005', null), revision: bench.clock.wallMs() + 1 }];
    await bench.clock.advance(SOON_MS);
    assert.is(bench.seat('8005'), 'ready 1005');
    bench.node.isFenced = false;
    await bench.clock.advance(SOON_MS);
    assert.is(bench.seat('8005'), 'loggedOut');
  });
});

spec('a DR site that is promoted before its store has recovered', (it) => {
  const later = (record: LoginRecord): LoginRecord => ({ ...record, revision: 2 });
  const seatsOf = (bench: Bench): string => ['8005', '8006'].map((one) => bench.seat(one)).join();

  async function openBench(): Promise<Bench> {
    const bench = new Bench('d');
    bench.isStoreDown = true;
    for (const extension of ['8005', '8006']) bench.node.register(extension);
    await bench.startWarmLogins();
    await bench.setReplica([login('8005', '1005'), login('8006', '1006')]);
    return bench;
  }

  it('rings the agents that its replica last showed as logged in', async () => {
    const bench = await openBench();
    await bench.setReplica([login('8005', '1005'), later(login('8006', null))]);
    await bench.setReplica('down');
    assert.is(seatsOf(bench), 'loggedOut,loggedOut', 'on standby');
    await bench.setStandby(false);
    assert.is(seatsOf(bench), 'ready 1005,loggedOut');
    const callId = bench.node.calls(PATIENT, MAIN);
    await bench.clock.advance(SOON_MS);
    assert.ok(bench.node.recorded.includes(`INVITE ${callId}-1`));
  });

  it('remembers a logout when the node restarts and its replica goes back to a snapshot', async () => {
    const bench = await openBench();
    await bench.setReplica([login('8005', '1005'), later(login('8006', null))]);
    await bench.setReplica([login('8005', '1005'), login('8006', '1006')]);
    await bench.startWarmLogins();
    await bench.setStandby(false);
    assert.is(seatsOf(bench), 'ready 1005,loggedOut');
  });

  it('waits for the store if it has long been unable to read its replica', async () => {
    const bench = await openBench();
    await bench.setReplica('down');
    await bench.clock.advance(60_000);
    await bench.setStandby(false);
    assert.is(seatsOf(bench), 'loggedOut,loggedOut');
  });

  it('applies what only the recovered store knows, and keeps what has changed here', async () => {
    const bench = await openBench();
    await bench.setStandby(false);
    await bench.node.control.phones.command('seat-8005', { kind: 'logout' });
    bench.logins = [later(login('8005', '1005')), later(login('8006', '1006', '2'))];
    bench.isStoreDown = false;
    await bench.clock.advance(3000);
    assert.is(seatsOf(bench), 'loggedOut,notReady 1006 2');
  });

  it('offers no further call to a busy seat that the recovered store shows as logged out', async () => {
    const bench = await openBench();
    const { node, clock } = bench;
    await bench.setReplica([login('8005', '1005'), later(login('8006', null))]);
    await bench.setStandby(false);
    const first = node.calls(PATIENT, MAIN);
    await clock.advance(200);
    node.answers(`${first}-1`);
    bench.logins = [later(login('8005', null))];
    bench.isStoreDown = false;
    const second = node.calls('13900139000', MAIN);
    await clock.advance(3000);
    assert.is(bench.seat('8005'), 'talking 1005');
    node.control.sip.onLeg({ kind: 'ended', legId: `${first}-0`, by: 'party', cause: 'hung up' });
    // The agent's wrap-up ends meanwhile.
    await clock.advance(60_000);
    assert.equal([node.recorded.includes(`INVITE ${second}-1`), bench.seat('8005')], [false, 'loggedOut']);
  });
});

spec('a node that returns alone from a power cut', (it) => {
  async function restartWith(
    replica: readonly LoginRecord[] | 'down',
    own: readonly LoginRecord[] = [],
  ): Promise<Bench> {
    const bench = new Bench('a');
    bench.isStoreDown = true;
    bench.node.control.seats.setHolder('b', 'a', 2);
    await bench.startWarmLogins(false);
    await bench.setReplica([login('8005', '1005'), login('8006', '1006', '2')]);
    bench.warm?.merge(own);
    await bench.setReplica(replica);
    await bench.startWarmLogins(false);
    return bench;
  }

  async function registerSeats(bench: Bench): Promise<readonly string[]> {
    for (const extension of ['8005', '8006']) bench.node.register(extension);
    await bench.clock.advance(5000);
    return [bench.seat('8005'), bench.seat('8006')];
  }

  it('keeps its agents logged in, whether its replica is unreadable, empty or old', async () => {
    for (const replica of ['down', [], [{ ...login('8005', null), revision: 0 }]] as const)
      assert.equal(await registerSeats(await restartWith(replica)), ['ready 1005', 'notReady 1006 2']);
  });

  it('remembers a logout that was made without a quorum', async () => {
    const bench = await restartWith('down', [{ ...login('8005', null), revision: 2 }]);
    assert.equal(await registerSeats(bench), ['loggedOut', 'notReady 1006 2']);
  });

  it('restores the logins when it comes into service, however late', async () => {
    const bench = await restartWith('down');
    bench.node.isFenced = true;
    await bench.clock.advance(120_000);
    assert.equal(await registerSeats(bench), ['loggedOut', 'loggedOut']);
    bench.node.isFenced = false;
    assert.equal(await registerSeats(bench), ['ready 1005', 'notReady 1006 2']);
  });

  it('prefers a store that answers, and forgets the logins that its leader lacks', async () => {
    const bench = await restartWith('down');
    bench.isStoreDown = false;
    assert.equal(await registerSeats(bench), ['loggedOut', 'loggedOut']);
    await bench.setReplica([]);
    assert.equal(bench.warm?.list(), []);
  });
});

spec('a node that has started', (it) => {
  it('calls back its cut-off callers only if the whole site was off', async () => {
    for (const wasSiteOff of [true, false]) {
      const bench = new Bench('a');
      bench.wasSiteOff = wasSiteOff;
      bench.orphans = [bench.cutOff('waiting', PATIENT)];
      await bench.clock.advance(SOON_MS);
      assert.equal(bench.callbackNumbers, wasSiteOff ? [PATIENT] : []);
    }
  });

  it('calls back callers whose CDRs reach the store after the first read', async () => {
    const bench = new Bench('a');
    const cutOff = bench.cutOff('waiting', PATIENT);
    bench.wasSiteOff = undefined;
    await bench.clock.advance(SOON_MS);
    bench.wasSiteOff = true;
    await bench.clock.advance(3000);
    bench.orphans = [cutOff, bench.cutOff('ended in a later crash', '13900139000')];
    await bench.clock.advance(3000);
    assert.equal(bench.callbackNumbers, [PATIENT]);
  });

  it('remembers the power cut until it has read the store', async () => {
    const bench = new Bench('a');
    bench.wasSiteOff = true;
    bench.isStoreDown = true;
    await bench.clock.advance(60_000);
    assert.not.ok(bench.isPowerCutForgotten);
    bench.isStoreDown = false;
    await bench.clock.advance(35_000);
    assert.ok(bench.isPowerCutForgotten);
  });

  it("calls back its partner's callers once it is clear that the partner stays off", async () => {
    const bench = new Bench('a');
    bench.wasSiteOff = true;
    bench.open = [bench.cutOff('waiting', PATIENT)];
    await bench.clock.advance(SOON_MS);
    assert.equal(bench.callbackNumbers, []);
    bench.node.control.seats.setHolder('b', 'a', 1);
    await bench.clock.advance(5000);
    assert.equal([bench.callbackNumbers, bench.closed], [[PATIENT], [`waiting ${String(LOST_WALL_MS + 1)}`]]);
  });

  it("leaves its partner's calls alone if the partner returns while the store is being read", async () => {
    const bench = new Bench('a');
    bench.wasSiteOff = true;
    bench.readMs = 10_000;
    bench.open = [bench.cutOff('talking', PATIENT)];
    bench.node.control.seats.setHolder('b', 'a', 1);
    await bench.clock.advance(5000);
    bench.node.control.seats.setHolder('b', 'b', 2);
    await bench.clock.advance(20_000);
    assert.equal([bench.callbackNumbers, bench.closed], [[], []]);
  });

  it('does not blame the power cut for a call that its partner accepted afterwards', async () => {
    const bench = new Bench('a');
    bench.wasSiteOff = true;
    await bench.clock.advance(5000);
    bench.open = [bench.cutOff('talking', PATIENT)];
    bench.node.control.seats.setHolder('b', 'a', 1);
    await bench.clock.advance(5000);
    assert.equal([bench.callbackNumbers, bench.closed], [[], []]);
  });

  it('tells a partner that booted earlier from one that kept the calls', () => {
    const note = {
      homeNodeId: 'a',
      generation: 2,
      atWallMs: 0,
      isPlanned: false,
      tookMs: 1,
      from: 'a',
      to: 'b',
      lost: 0,
    };
    const decide = (kept: number, atWallMs = 0) =>
      decideSiteOff(3, [{ generation: 1 }, { generation: 2, note: { ...note, kept, atWallMs } }], 5);
    assert.equal(
      [decide(0), decide(1), decide(1, 9), decideSiteOff(1, [], 5), decideSiteOff(3, [], 5)],
      [true, false, true, true, undefined],
    );
  });
});
