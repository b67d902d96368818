/** Calls while parts of the house are ill: whoever talks goes on, whoever calls is served. */
import type { CallReport } from '../../ops/softphone/ua-call.js';
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '../support/box/call-lab.js';
import { clock, makeTestBox, type SiteNodeId } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const EMERGENCY = '01065129120';
const PATIENT = '13800138000';

spec('calls while something is ill', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let first: Phone;
  let second: Phone;
  /** Patients of the main number who were talked to. */
  let talks = 0;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    first = await lab.plugIn('8005');
    second = await lab.plugIn('8011');
    await lab.logIn(first, '1005');
    await lab.logIn(second, '1011');
  });

  const calm = (): Promise<void> => lab.calm([first, second]);
  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];

  /** @returns how much of the calls' records waits for the store */
  async function backlog(): Promise<number> {
    const { records } = await lab.ask<{ records: { backlog: { entries: number } } }>('a', 'status');
    return records.backlog.entries;
  }

  /** A service is there and dead to everybody. Resolves when it is. @returns to be waited for: it goes on */
  async function freeze(
    service: string,
    nodes: readonly string[],
    forMs: number,
  ): Promise<() => Promise<void>> {
    const standing = Promise.all(nodes.map((node) => box.freezeService(node, service, forMs)));
    await waitFor(`${service} stands still`, async () => {
      const seen = await Promise.all(nodes.map((node) => box.inspect(node)));
      return seen.every(({ services }) => services.find(({ name }) => name === service)?.isFrozen === true);
    });
    return async () => {
      await standing;
      // Its watchdog may have ended what stood still.
      const isLinked = async (node: SiteNodeId): Promise<boolean> =>
        (await lab.ask<{ partner: { isLinked: boolean } }>(node, 'status')).partner.isLinked;
      const areLinked = async (): Promise<boolean> => (await isLinked('a')) && (await isLinked('b'));
      await waitFor('call control of both nodes goes on', () => areLinked().catch(() => false), {
        deadlineMs: 20_000,
      });
    };
  }

  const callIds = async (): Promise<readonly string[]> =>
    (await lab.ask<readonly { callId: string }[]>('a', 'calls')).map(({ callId }) => callId);

  /** @returns the seat that rings for the patient */
  async function findRinging(): Promise<{ phone: Phone; id: string }> {
    return waitFor('a seat rings', async () => {
      for (const phone of [first, second]) {
        const call = (await lab.phones.calls(phone.extension)).find(rings);
        if (call !== undefined) return { phone, id: call.id };
      }
      return notYet(await lab.ask('a', 'seats'));
    });
  }

  async function talk(): Promise<{ patient: string; seat: string; phone: Phone }> {
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { phone, id } = await findRinging();
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk(carrier(patient), party(phone, id));
    talks += 1;
    return { patient, seat: id, phone };
  }

  it('who rings for nobody any more is followed by the next seat', async (t) => {
    t.defer(async () => {
      // What it has not answered may be sent to it for half a minute: by then it is elsewhere.
      await lab.phones.order({ do: 'close', agent: first.extension });
      await lab.plugIn(first.extension);
      await calm();
    });
    await lab.phones.order({ do: 'policy', agent: first.extension, policy: { kind: 'vanish' } });
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const call = await lab.until(
      lab.phones,
      second.extension,
      undefined,
      rings,
      'the next seat rings',
      40_000,
    );
    await lab.phones.order({ do: 'answer', call: call.id });
    await lab.talk(carrier(patient), party(second, call.id));
    talks += 1;
  });

  it('a phone that changes its media without end disturbs nobody', async (t) => {
    t.defer(calm);
    const { patient, phone, seat } = await talk();
    const storm = Promise.all(
      Array.from({ length: 300 }, () => lab.phones.order({ do: 'reinvite', call: seat })),
    );
    const { patient: other, phone: next, seat: there } = await talk();
    const statuses = new Set(await storm);
    assert.ok(statuses.has(200), [...statuses].join(' '));
    await lab.talk(carrier(other), party(next, there));
    await lab.talk(carrier(patient), party(phone, seat));
  });

  it('a store that stands still keeps no call waiting, and has the records when it goes on', async (t) => {
    t.defer(calm);
    await waitFor('what came before is in the store', async () => (await backlog()) === 0);
    const [before = []] = await lab.query('SELECT count(ended_wall_ms) FROM calls');
    const goesOn = await freeze('rqlited', ['a', 'b', 'd'], 9000);
    for (let count = 0; count < 3; count += 1) {
      const { patient } = await talk();
      await lab.trunk.order({ do: 'hangUp', call: patient });
      await lab.isQuiet();
      await calm();
    }
    assert.ok((await backlog()) > 0, 'the backlog is seen');
    await goesOn();
    await waitFor(
      'the records are in the store',
      async () => {
        const [row = []] = await lab.query('SELECT count(ended_wall_ms) FROM calls');
        return Number(row[0]) === Number(before[0]) + 3 || notYet(row);
      },
      { deadlineMs: 20_000 },
    );
  });

  it('a live state that stands still keeps no call waiting', async (t) => {
    t.defer(calm);
    const { patient, phone, seat } = await talk();
    const goesOn = await freeze('redis-own', ['a'], 4000);
    const startMs = clock.monotonicMs();
    const other = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { phone: next, id } = await findRinging();
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk(carrier(other), party(next, id));
    talks += 1;
    assert.ok(clock.monotonicMs() - startMs < 8000);
    await goesOn();
    await lab.talk(carrier(patient), party(phone, seat));
  });

  it('a SIP engine that was killed has its calls, and whoever hangs up ends the call for both', async (t) => {
    t.defer(calm);
    const { patient, phone, seat } = await talk();
    await box.killService('a', 'sip-engine');
    await waitFor('it is back', async () => {
      const there = await box.askEngine('a', 'status').catch(() => undefined);
      return there !== undefined || notYet('not yet');
    });
    await lab.phones.order({ do: 'hold', call: seat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.trunk.order({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, phone.extension, seat, isOver, 'the seat hears that it is over');
  });

  for (const [how, signal] of [
    ['killed', 'SIGKILL'],
    ['restarted by order', 'SIGINT'],
  ] as const) {
    it(`a SIP engine that was ${how} while it rang has the same caller, and who answers hears him`, async (t) => {
      const urgent = await lab.plugIn('8001');
      t.defer(async () => {
        await calm();
        await lab.phones.order({ do: 'close', agent: '8001' });
      });
      await lab.logIn(urgent, '1001');
      const patient = await lab.trunk.call('carrier', EMERGENCY, PATIENT);
      const old = await lab.until(lab.phones, '8001', undefined, rings, 'the seat rings');
      const before = await callIds();
      await box.killService('a', 'sip-engine', signal);
      const isNew = (call: CallReport): boolean => rings(call) && call.id !== old.id;
      const { id } = await lab.until(lab.phones, '8001', undefined, isNew, 'it rings again', 20_000);
      assert.equal(await callIds(), before);
      await lab.phones.order({ do: 'answer', call: id });
      await lab.talk(carrier(patient), party(urgent, id));
    });
  }

  it('a SIP engine that was killed while a colleague rang rings him again, in the same call', async (t) => {
    t.defer(calm);
    const id = await lab.phones.call(first.extension, second.extension);
    const old = await lab.until(lab.phones, second.extension, undefined, rings, 'the colleague rings');
    const before = await callIds();
    await box.killService('a', 'sip-engine');
    const isNew = (call: CallReport): boolean => rings(call) && call.id !== old.id;
    const again = await lab.until(lab.phones, second.extension, undefined, isNew, 'he rings again', 20_000);
    assert.equal(await callIds(), before);
    await lab.phones.order({ do: 'answer', call: again.id });
    await lab.talk(party(first, id), party(second, again.id));
  });

  it('a SIP engine that was killed when a caller was to be answered answers him when it is back', async (t) => {
    t.defer(calm);
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    await findRinging();
    const before = await callIds();
    // He is answered three seconds after his seat began to ring.
    await clock.sleep(2700);
    await box.killService('a', 'sip-engine');
    const isUp = ({ progress }: CallReport): boolean => progress === 'up';
    await lab.until(lab.trunk, 'carrier', patient, isUp, 'he is answered', 20_000);
    assert.equal(await callIds(), before);
  });

  it('a relay that was killed comes back, and both parties hear each other again', async (t) => {
    t.defer(calm);
    const { patient, phone, seat } = await talk();
    await box.killService('a', 'rtpengine');
    await lab.talk(carrier(patient), party(phone, seat));
    await lab.phones.order({ do: 'hold', call: seat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await box.killService('a', 'rtpengine');
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    const other = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { phone: next, id } = await findRinging();
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk(carrier(other), party(next, id));
    talks += 1;
  });

  it('a relay that was killed loses no call in which one party encrypts, wherever its counters stood', async (t) => {
    const sealed = await lab.plugIn('8012', { isSecure: true, firstSequence: 65_500 });
    const plain = await lab.plugIn('8006', { firstSequence: 65_500 });
    t.defer(async () => {
      await calm();
      for (const agent of ['8006', '8012']) await lab.phones.order({ do: 'close', agent });
    });
    const id = await lab.phones.call('8012', '8006');
    const there = await lab.until(lab.phones, '8006', undefined, rings, 'the colleague rings');
    await lab.phones.order({ do: 'answer', call: there.id });
    await lab.talk(party(sealed, id), party(plain, there.id));
    // Past the end of its sequence numbers.
    await clock.sleep(1500);
    await box.killService('a', 'rtpengine');
    await lab.talk(party(sealed, id), party(plain, there.id));
    await lab.phones.order({ do: 'hangUp', call: id });
  });

  it('a relay that stood still for longer than its sockets hold is heard again', async (t) => {
    t.defer(calm);
    const { patient, phone, seat } = await talk();
    const goesOn = await freeze('rtpengine', ['a'], 8000);
    await goesOn();
    await lab.talk(carrier(patient), party(phone, seat));
  });

  it('a relay that stands still: other callers are sent elsewhere, an emergency is heard without it', async (t) => {
    const urgent = await lab.plugIn('8001');
    t.defer(async () => {
      await calm();
      await lab.phones.order({ do: 'close', agent: '8001' });
    });
    await lab.logIn(urgent, '1001');
    const goesOn = await freeze('rtpengine', ['a'], 12_000);
    // Who comes first finds it out.
    const found = await lab.trunk.call('carrier', MAIN, PATIENT);
    await lab.until(
      lab.trunk,
      'carrier',
      found,
      ({ status }) => status === 503,
      'the first caller is sent away',
    );
    const next = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { times } = await lab.until(
      lab.trunk,
      'carrier',
      next,
      ({ status }) => status === 503,
      'so is the next',
    );
    assert.ok((times.over ?? 0) - (times.invite ?? 0) < 1000, 'at once');
    const patient = await lab.trunk.call('carrier', '01065129120', PATIENT);
    const { id } = await lab.until(lab.phones, '8001', undefined, rings, 'the emergency seat rings');
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk(carrier(patient), party(urgent, id));
    await lab.trunk.order({ do: 'hangUp', call: patient });
    await lab.until(
      lab.phones,
      '8001',
      id,
      ({ progress }) => progress === 'over',
      'the seat hears that it is over',
    );
    await goesOn();
    await waitFor('the relay answers again', async () => {
      const { isMediaReachable } = await lab.ask<{ isMediaReachable: boolean }>('a', 'status');
      return isMediaReachable || notYet('not yet');
    });
    const { patient: later } = await talk();
    await lab.trunk.order({ do: 'hangUp', call: later });
  });

  it('a node that is drained goes on with its calls and takes emergencies, nothing else', async (t) => {
    t.defer(calm);
    const { patient, phone, seat } = await talk();
    await lab.ask('a', 'drain', { isDraining: true });
    await waitFor('it is a fact', async () => {
      const { liveState } = await lab.ask<{ liveState: { unsent: number } }>('a', 'status');
      return liveState.unsent === 0 || notYet(liveState);
    });
    await box.killService('a', 'calls');
    await waitFor(
      'call control is back and has not forgotten it',
      async () => {
        const status = await lab
          .ask<{ isDraining: boolean; calls: number }>('a', 'status')
          .catch(() => undefined);
        return (status?.isDraining === true && status.calls === 1) || notYet(status);
      },
      { deadlineMs: 15_000 },
    );
    const refused = await lab.trunk.call('carrier', MAIN, PATIENT);
    await lab.until(
      lab.trunk,
      'carrier',
      refused,
      ({ status }) => status === 503,
      'a new caller is sent away',
    );
    const urgent = await lab.trunk.call('carrier', '01065129120', PATIENT);
    await lab.until(
      lab.trunk,
      'carrier',
      urgent,
      ({ progress }) => progress === 'ringing',
      'an emergency is not',
    );
    await lab.talk(carrier(patient), party(phone, seat));
    await lab.ask('a', 'drain', { isDraining: false });
    await lab.trunk.order({ do: 'hangUp', call: urgent });
    await lab.trunk.order({ do: 'hangUp', call: patient });
    await lab.isQuiet();
    await calm();
    const { patient: again } = await talk();
    await lab.trunk.order({ do: 'hangUp', call: again });
  });

  it('when a trunk is down its backup takes the call', async (t) => {
    t.defer(calm);
    await lab.trunk.order({ do: 'policy', agent: 'carrier', policy: { kind: 'refuse', status: 503 } });
    t.defer(() => lab.trunk.order({ do: 'policy', agent: 'carrier', policy: { kind: 'ring' } }));
    await lab.openCarrier({ agent: 'backup', port: 5070, hz: 850 });
    const outside = await lab.phones.call(first.extension, '01088880000');
    const there = await lab.until(lab.trunk, 'backup', undefined, rings, 'the backup has the call');
    await lab.trunk.order({ do: 'answer', call: there.id });
    await lab.talk(party(first, outside), [lab.trunk, 'backup', there.id, 850]);
  });

  it('call control that stands still: the partner has the emergencies of trunk and phone', async (t) => {
    const colleague = await lab.plugIn('8002', {}, 'b');
    t.defer(async () => {
      await calm();
      await lab.isQuiet('b');
      await lab.phones.order({ do: 'close', agent: '8002' });
    });
    await lab.logIn(colleague, '1002');
    const goesOn = await freeze('calls', ['a'], 8000);
    const patient = await lab.trunk.call('carrier', '01065129120', PATIENT);
    const there = await lab.until(lab.phones, '8002', undefined, rings, 'the reserved seat of b rings');
    assert.is(there.caller, PATIENT);
    await lab.phones.order({ do: 'answer', call: there.id });
    await lab.talk(carrier(patient), party(colleague, there.id));
    await lab.phones.order({ do: 'hangUp', call: there.id });
    await lab.until(lab.trunk, 'carrier', patient, isOver, 'the patient hears that it is over');
    await lab.dialCode(colleague, '*13');
    const inside = await lab.phones.call(first.extension, '120');
    const next = await lab.until(lab.phones, '8002', undefined, rings, 'it rings for a colleague, too');
    await lab.phones.order({ do: 'answer', call: next.id });
    await lab.talk(party(first, inside), party(colleague, next.id));
    await lab.phones.order({ do: 'hangUp', call: inside });
    await lab.until(lab.phones, '8002', next.id, isOver, 'the seat hears that it is over');
    await goesOn();
  });

  it('call control that stands still while an emergency rings: the partner has it, and the first seat falls quiet', async (t) => {
    t.defer(async () => {
      await calm();
      await lab.isQuiet('b');
      await lab.phones.order({ do: 'close', agent: '8002' });
    });
    const colleague = await lab.plugIn('8002', {}, 'b');
    await lab.dialCode(colleague, '*12');
    const patient = await lab.trunk.call('carrier', '01065129120', PATIENT);
    const rung = await findRinging();
    // Longer than the engine waits for a word: one that works keeps its caller.
    await clock.sleep(2500);
    assert.equal(await lab.ask('b', 'calls'), []);
    const goesOn = await freeze('calls', ['a'], 9000);
    await lab.logIn(colleague, '1002');
    const there = await lab.until(lab.phones, '8002', undefined, rings, 'the seat of b rings', 5000);
    await lab.phones.order({ do: 'answer', call: there.id });
    await lab.talk(carrier(patient), party(colleague, there.id));
    await goesOn();
    await lab.until(lab.phones, rung.phone.extension, rung.id, isOver, 'the first seat rings no more');
    await lab.talk(carrier(patient), party(colleague, there.id));
  });

  it('no call control at either node: emergencies are heard by the outside line', async (t) => {
    t.defer(calm);
    const goesOn = await freeze('calls', ['a', 'b'], 8000);
    const calls = [
      party(first, await lab.phones.call(first.extension, '120')),
      carrier(await lab.trunk.call('carrier', '01065129120', PATIENT)),
    ];
    const outside = await waitFor('the outside line has both', async () => {
      const ringing = (await lab.trunk.calls('carrier')).filter(rings);
      return ringing.length === 2 ? ringing : notYet(ringing);
    });
    for (const { id, caller, dialled } of outside) {
      assert.is(dialled, '120');
      await lab.trunk.order({ do: 'answer', call: id });
      await lab.hears(lab.trunk, 'carrier', id, caller === PATIENT ? CARRIER_HZ : first.hz);
    }
    for (const [farm, agent, id] of calls) {
      await lab.hears(farm, agent, id, CARRIER_HZ);
      await farm.order({ do: 'hangUp', call: id });
    }
    for (const { id } of outside) await lab.until(lab.trunk, 'carrier', id, isOver, 'the line is free again');
    await goesOn();
  });

  it('the DR site sends callers back to the hospital, and takes emergencies', async (t) => {
    t.defer(calm);
    const server = { address: '10.78.0.11', port: 5060 };
    await lab.openCarrier({ agent: 'carrier-d', user: 'carrier-d', port: 5090, server });
    const call = (dialled: string): Promise<string> => lab.trunk.call('carrier-d', dialled, PATIENT);
    const refused = await call(MAIN);
    const isRefused = ({ status }: { status: number }): boolean => status === 503;
    await lab.until(lab.trunk, 'carrier-d', refused, isRefused, 'a caller is sent back');
    const urgent = await call('01065129120');
    const outside = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the outside line rings', 25_000);
    await lab.trunk.order({ do: 'answer', call: outside.id });
    await lab.talk([lab.trunk, 'carrier-d', urgent, CARRIER_HZ], carrier(outside.id));
    await lab.trunk.order({ do: 'hangUp', call: urgent });
    // A seat that node a dispatches in the hospital.
    const seat = await lab.plugIn('8003', { server });
    await lab.logIn(seat, '1003');
    const next = await call(EMERGENCY);
    const { id } = await lab.until(lab.phones, '8003', undefined, rings, 'who has logged in there is rung');
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk([lab.trunk, 'carrier-d', next, CARRIER_HZ], party(seat, id));
    await lab.trunk.order({ do: 'hangUp', call: next });
    await lab.phones.order({ do: 'close', agent: '8003' });
  });

  it('a node that is drained takes calls when its partner is drained too, or has died', async (t) => {
    t.defer(async () => {
      await lab.ask('a', 'drain', { isDraining: false });
      await calm();
    });
    await waitFor('a knows that its partner takes calls', async () => {
      const { partner } = await lab.ask<{ partner: { isLinked: boolean } }>('a', 'status');
      return partner.isLinked || notYet(partner);
    });
    await lab.ask('a', 'drain', { isDraining: true });
    const refused = await lab.trunk.call('carrier', MAIN, PATIENT);
    await lab.until(lab.trunk, 'carrier', refused, ({ status }) => status === 503, 'b would take it');
    await lab.ask('b', 'drain', { isDraining: true });
    await waitFor('a knows that nobody else takes calls', async () => {
      const { partner } = await lab.ask<{ partner: { isDrained: boolean } }>('a', 'status');
      return partner.isDrained || notYet(partner);
    });
    const { patient: taken } = await talk();
    await lab.trunk.order({ do: 'hangUp', call: taken });
    await lab.ask('b', 'drain', { isDraining: false });
    await box.kill('b');
    await waitFor('a knows that it is alone', async () => {
      const { partner } = await lab.ask<{ partner: { isLinked: boolean } }>('a', 'status');
      return !partner.isLinked || notYet(partner);
    });
    const { patient } = await talk();
    await lab.trunk.order({ do: 'hangUp', call: patient });
  });

  it('of all that, every record is closed, and each patient who was talked to has one', async () => {
    const answered = `dialled = '${MAIN}' AND answered_wall_ms IS NOT NULL`;
    const sql = `SELECT count(*) - count(ended_wall_ms), count(CASE WHEN ${answered} THEN 1 END) FROM calls`;
    await waitFor(
      'the records are closed',
      async () => {
        const [row = []] = await lab.query(sql);
        return (Number(row[0]) === 0 && Number(row[1]) === talks) || notYet(row);
      },
      { deadlineMs: 20_000 },
    );
  });
});
