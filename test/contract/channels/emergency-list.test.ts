import { planOpenConversation } from '#appliance/business/channels/conversations/conversation-rows.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { NewEmergency } from '#cluster/schema/emergencies.js';
import { planCloseEmergency, planOpenEmergency } from '#cluster/store/emergency-rows.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { EMERGENCY_NUMBER, openListScene } from '#test/support/emergencies/list-scene.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const PATIENT = '13800138000';
const DIALLED = `+86${PATIENT}`;
const WITHHELD = 'anonymous';

const planEntry = (id: string, wallMs: number, changes: Partial<NewEmergency> = {}): readonly Statement[] =>
  planOpenEmergency(dataKey, {
    id,
    wallMs,
    channel: 'chat',
    reason: 'unopened',
    department: 'emergency',
    ...changes,
  });

spec('the list of emergencies', { deadlineMs: 120_000 }, (it, before) => {
  let store: StorePort;
  const write = (statements: readonly Statement[]) => store.execute(statements, 60_000);
  const read = async (sql: string) =>
    (await store.query([sql], 'weak', 30_000)).flatMap((row) => Object.values(row));

  before({ deadlineMs: 120_000 }, async (t) => {
    store = (await startRqlited(t)).client;
  });

  it('follows a call through a takeover to its normal end, without an alarm', async (t) => {
    const { sites, dial, states, alarms, finish, list } = await openListScene(t, store);
    await sites.logIn('a', '8001');
    sites.dial('a', '13900139000', '01065129000');
    const caller = await dial(PATIENT);
    assert.equal(await states(), ['waiting']);
    await sites.answer('8001');
    await sites.kill('a');
    assert.equal([await alarms(), await states()], [[], ['talking']]);
    await finish(caller);
    const { open, closed } = await list(['agent'], ['emergency']);
    assert.equal([open, await alarms()], [[], []]);
    assert.equal(
      closed.map(({ outcome, phone, ownerName }) => [outcome, phone, ownerName]),
      [['conversation', '+86138****8000', sites.nodes.a.telephony.agents[0]!.name]],
    );
  });

  it('keeps an abandoned call through a takeover, and alarms until a user records the outcome', async (t) => {
    const { sites, panel, abandon, alarms, list } = await openListScene(t, store);
    const id = await abandon(WITHHELD);
    await sites.kill('a');
    assert.equal(
      (await alarms()).map(({ code, severity }) => [code, severity]),
      [['emergencyOpen', 'critical']],
    );
    await (
      await panel.user(['agent'], ['emergency'])
    )('POST', `emergencies/${id}/take`, {});
    assert.equal([await alarms(), (await list()).open[0]?.ownerName], [[], 'Someone']);
    assert.is(panel.live.siteSnapshot().emergencies.unattended?.[0]?.count, 1);
    await sites.clock.advance(15 * MINUTE_MS);
    const [forgotten] = await alarms();
    assert.ok(forgotten);
    const next = await abandon(WITHHELD);
    assert.is.not(
      (await alarms())[0]!.alarmId,
      forgotten.alarmId,
      'an acknowledged alert does not cover a new entry',
    );

    const agent = await panel.user(['agent'], ['emergency']);
    assert.is((await agent('POST', 'emergencies/close', { ids: [id] })).httpStatus, 400);
    await agent('POST', 'emergencies/close', { ids: [id, next], outcome: 'unreachable', note: '无号码' });
    assert.equal([await alarms(), (await list()).closed[0]?.note], [[], '无号码']);
    assert.is(panel.live.siteSnapshot().emergencies.unattended, undefined);
    assert.equal(
      panel.store.entries.map(({ action }) => action).filter((action) => action.startsWith('emergency')),
      ['emergencyTaken', 'emergencyClosed', 'emergencyClosed'],
    );
  });

  it("closes the calls that a callback returns only with the agent's word, since it may have reached a mailbox", async (t) => {
    const { sites, abandon, states, finish, outcomes, alarms } = await openListScene(t, store);
    await abandon(PATIENT);
    await abandon(PATIENT);
    assert.equal(await states(), ['callback', 'callback']);
    const answerCallback = async (extension: string) => {
      await sites.logIn('a', extension);
      for (let second = 0; second < 90 && sites.ringing().length === 0; second += 1)
        await sites.clock.advance(1000);
      await sites.answer(sites.ringing()[0]!.party);
      return sites.answer(sites.ringing().find(({ party }) => party.endsWith(PATIENT))!.party);
    };
    sites.hangUp(await answerCallback('8001'));
    await sites.clock.advance(3000);
    assert.equal(await states(), ['callback', 'callback']);
    await finish(await answerCallback('8003'));
    assert.equal(
      [await states(), (await alarms()).map(({ severity }) => severity)],
      [['gone', 'gone'], ['warning']],
    );
    const seat = sites.nodes.a.control.seats.list().find(({ state }) => state === 'wrapUp')!;
    await sites.nodes.a.control.phones.command(seat.seatId, { kind: 'disposition', code: '991' });
    assert.equal([await states(), await outcomes(), await alarms()], [[], ['helped', 'helped'], []]);
  });

  for (const number of [PATIENT, WITHHELD])
    it(`does not close an entry because another call from ${number} has finished`, async (t) => {
      const { sites, abandon, dial, finish, list, alarms } = await openListScene(t, store);
      const id = await abandon(number);
      const other = await dial(number);
      await sites.logIn('a', '8001');
      await sites.answer('8001');
      await finish(other);
      assert.equal(
        (await list()).open.map((one) => [one.id, one.state, one.isNumberHelped]),
        [[id, 'gone', number === PATIENT]],
      );
      assert.equal(
        (await alarms()).map(({ severity }) => severity),
        [number === PATIENT ? 'warning' : 'critical'],
      );
    });

  for (const isSamePatient of [true, false])
    it(`lets the agent of a second call say that the first was ${isSamePatient ? 'the same' : 'another'} patient's`, async (t) => {
      const { sites, panel, abandon, dial, list, alarms, outcomes } = await openListScene(t, store);
      await sites.logIn('a', '8001');
      const id = await abandon(PATIENT);
      await sites.clock.advance(1000);
      const again = await dial(PATIENT);
      await sites.answer('8001');
      assert.equal(await alarms(), []);
      if (!isSamePatient)
        await (
          await panel.user(['agent'], ['emergency'])
        )('POST', `emergencies/${id}/take`, {});
      sites.hangUp(again);
      await sites.clock.advance(100);
      assert.not.ok((await alarms()).some(({ severity }) => severity === 'critical'));
      await sites.nodes.a.control.phones.command('seat-8001', { kind: 'disposition', code: '991' });
      assert.equal(
        [(await list()).open.map((one) => one.id), await outcomes()],
        isSamePatient ? [[], ['helped', 'helped']] : [[id], ['helped']],
      );
    });

  it('closes both entries of an INVITE that has reached both nodes, whichever journal arrives first', async (t) => {
    for (const isLate of [false, true]) {
      const { sites, dial, finish, sync, states } = await openListScene(t, store);
      await sites.logIn('a', '8001');
      const caller = await dial(PATIENT);
      const reports = sites.nodes.a.emergencyReports;
      const ofFailedNode = { entry: { ...reports[0]!.entry, id: 'first' } };
      if (!isLate) reports.unshift(ofFailedNode);
      await sites.answer('8001');
      await finish(caller);
      await sync();
      if (isLate) reports.push(ofFailedNode);
      assert.equal(
        [await states(), await read('SELECT outcome FROM emergencies ORDER BY id')],
        [[], ['conversation', 'moved']],
      );
    }
  });

  it('leaves nothing open after an agent of the other site has finished the call', async (t) => {
    const { sites, dial, finish, states, outcomes } = await openListScene(t, store);
    sites.nodes.d.isStandby = false;
    sites.nodes.a.isFenced = true;
    await sites.logIn('d', '8002');
    const caller = await dial(PATIENT);
    await sites.clock.advance(2000);
    assert.equal(await states(), ['waiting']);
    await sites.answer('8002');
    await finish(caller);
    assert.equal([await states(), await outcomes()], [[], ['conversation']]);
  });

  it('closes an escalation that is undone, and reopens it when it is raised again', async (t) => {
    const { sites, states, outcomes } = await openListScene(t, store);
    const { triggers, calls } = sites.nodes.a.control;
    await sites.logIn('a', '8001');
    sites.dial('a', PATIENT, '01065129000');
    await sites.clock.advance(1000);
    const { callId } = calls.states[0]!;
    triggers.trigger(callId, { kind: 'hotKey' });
    assert.equal(await states(), ['waiting']);
    triggers.undo(callId);
    assert.equal([await states(), await outcomes()], [[], ['withdrawn']]);
    assert.equal(await read('SELECT phone FROM emergencies'), [null]);
    triggers.trigger(callId, { kind: 'hotKey' });
    assert.equal([await states(), await outcomes()], [['waiting'], []]);
  });

  it('alarms without the store, also after a restart of call control, and stores the entry later', async (t) => {
    const scene = await openListScene(t, store);
    const { sites, faults, abandon, alarms, list, dial, finish } = scene;
    await sites.logIn('a', '8001');
    const served = await dial(PATIENT);
    await sites.answer('8001');
    await scene.sync();
    faults.isStoreDown = true;
    await finish(served);
    assert.equal(await alarms(), []);
    const id = await abandon(WITHHELD);
    await scene.sync();
    await scene.restartJournal();
    for (let round = 0; round < 6; round += 1) assert.is((await alarms()).length, 1);
    const { open, isStale } = await list();
    assert.equal([open.map((one) => one.id), isStale], [[id], true]);
    faults.isStoreDown = false;
    for (let round = 0; round < 4; round += 1) assert.is((await alarms()).length, 1);
    await scene.restartJournal();
    assert.equal(
      [scene.countRecent(), await read('SELECT id FROM emergencies WHERE outcome IS NULL')],
      [0, [id]],
    );
  });

  it('alarms for a rejected call during its callback, and warns afterwards', async (t) => {
    const { sites, panel, alarms } = await openListScene(t, store);
    const { a } = sites.nodes;
    const id = a.calls(PATIENT, EMERGENCY_NUMBER);
    a.control.calls.sessions.get(id)!.apply({ kind: 'closeAsked', reason: 'mediaFailed' });
    await sites.clock.advance(3000);
    const shown = async () => (await alarms()).map(({ code, severity }) => `${code} ${severity}`);
    assert.equal(await shown(), ['emergencyRejected critical']);
    await (
      await panel.user(['dutyManager'])
    )('POST', 'emergencies/close', { ids: [id], outcome: 'helped' });
    assert.equal([await shown(), a.control.acd.state.entries], [['emergencyRejected warning'], {}]);
  });

  it('lists a callback whose call it has never seen, and alarms if that must not be dialled', async (t) => {
    const { sites, states, alarms } = await openListScene(t, store);
    const request = {
      number: '0088216900010',
      trunkId: 'main',
      reason: 'abandoned',
      ofCallId: 'elsewhere',
      homeNodeId: 'a',
    } as const;
    sites.nodes.a.control.callbacks.requestForOtherNode('emergency', sites.clock.wallMs(), request);
    await sites.clock.advance(2000);
    assert.equal([await states(), (await alarms()).length], [['gone'], 1]);
  });

  it('dials a number as it was presented, and the stored one while the store is down', async (t) => {
    const { sites, panel, abandon, sync, faults } = await openListScene(t, store);
    const id = await abandon('013700000044');
    await write([
      [
        `INSERT OR REPLACE INTO calls (call_id, generation, revision, direction, caller, opened_wall_ms) VALUES (?, 1, 1, 'inbound', ?, 1)`,
        id,
        dataKey.encrypt('calls.caller', '013700000044'),
      ],
    ]);
    const session = await panel.logIn(['agent'], ['emergency']);
    const { telephony } = sites.nodes.a;
    telephony.agents = telephony.agents.with(0, {
      ...telephony.agents[0]!,
      account: panel.identity.options.cache.accounts.at(-1)!.name,
    });
    await panel.live.refreshDirectory();
    await sites.logIn('a', '8001');
    await sync();
    const dialled: unknown[] = [];
    panel.answers.set('controlPhone', ({ command }: { command: { to: unknown } }) => {
      dialled.push(command.to);
      return { outcome: 'done' };
    });
    for (const isStoreDown of [false, true]) {
      faults.isStoreDown = isStoreDown;
      await panel.server.inject({
        method: 'POST',
        url: `/api/emergencies/${id}/call`,
        headers: panel.headers(session),
        payload: {},
      });
    }
    assert.equal(dialled, [{ number: '013700000044' }, { number: '+8613700000044' }]);
  });

  it('is closed to other departments, and stores no number in clear', async (t) => {
    const { panel, abandon, list } = await openListScene(t, store);
    const id = await abandon(PATIENT);
    assert.is((await list(['agent'], ['emergency'])).open[0]?.phone, DIALLED);
    assert.equal((await list(['supervisor'], ['pharmacy'])).open, []);
    const [stranger, body] = [
      await panel.user(['supervisor'], ['pharmacy']),
      { ids: [id], outcome: 'helped' },
    ];
    for (const path of [`${id}/take`, `${id}/call`, 'close'])
      assert.is((await stranger('POST', `emergencies/${path}`, body)).error?.code, 'EMERGENCY_NOT_OPEN');
    await (
      await panel.user(['dutyManager'])
    )('POST', 'emergencies/close', body);
    assert.equal((await list(['supervisor'], ['pharmacy'])).closed, []);
    assert.not.match(
      JSON.stringify([await read('SELECT * FROM emergencies'), panel.answers.get('status')]),
      PATIENT,
    );
  });

  it('closes the entry of a waiting caller only if a supervisor hangs up on purpose', async (t) => {
    const { sites, panel, dial, list, outcomes } = await openListScene(t, store);
    const caller = await dial(PATIENT);
    const body = { ids: (await list()).open.map(({ id }) => id), outcome: 'nuisance' };
    const close = async (role: string, endsCall: boolean) =>
      (await (await panel.user([role], ['emergency']))('POST', 'emergencies/close', { ...body, endsCall }))
        .httpStatus;
    assert.equal(
      [await close('supervisor', false), await close('agent', true), caller.state],
      [409, 409, 'ringing'],
    );
    assert.is(await close('supervisor', true), 200);
    assert.equal(
      [await outcomes(), caller.state, sites.nodes.a.control.acd.state.entries],
      [['nuisance'], 'over', {}],
    );
  });

  it('groups a flood, but never a patient who is waiting on the line or in a chat', async (t) => {
    const { sites, panel, dial, list, alarms, countRecent } = await openListScene(t, store);
    const nowWallMs = sites.clock.wallMs();
    const planGone = (channel: 'call' | 'chat', id: string, wallMs: number) =>
      planEntry(id, wallMs, { channel, reason: 'emergency', contactId: id });
    for (const channel of ['call', 'chat'] as const)
      await write(
        Array.from({ length: 300 }, (_, at) =>
          planGone(channel, `${channel}${String(at)}`, nowWallMs - 1000 + at),
        ).flat(),
      );
    await write([
      planOpenConversation(dataKey, {
        id: 'live',
        channel: 'chat',
        state: 'bot',
        language: 'zh',
        createdWallMs: nowWallMs,
      }),
      ["UPDATE conversations SET state = 'queued', emergency_wall_ms = 1"],
      ...planGone('chat', 'live', nowWallMs),
    ]);
    await dial(PATIENT);
    for (let round = 0; round < 5; round += 1) assert.is((await alarms()).length, 1);
    const { open, groups } = await list();
    assert.equal([countRecent(), open.length, groups.map(({ count }) => count)], [0, 102, [250, 250]]);
    assert.equal(
      open.slice(0, 3).map(({ state }) => state),
      ['waiting', 'waiting', 'gone'],
    );
    assert.equal((await list(['agent'], ['emergency'], 5)).groups, []);
    assert.equal((await list(['agent'], ['pharmacy'])).groups, []);

    await write(planGone('call', 'unseen', nowWallMs + 5000));
    for (const { count, ...group } of groups)
      for (const [department, status] of [
        ['pharmacy', 400],
        ['emergency', 200],
      ] as const) {
        const body = { ...group, newestWallMs: nowWallMs + 1000, outcome: 'nuisance' };
        assert.is(
          (await (await panel.user(['supervisor'], [department]))('POST', 'emergencies/close-group', body))
            .httpStatus,
          status,
        );
      }
    assert.equal(await read('SELECT COUNT(*) FROM emergencies WHERE outcome IS NULL'), [103]);
  });

  it('keeps a waiting caller in view during a flood without the store', async (t) => {
    const { sites, faults, dial, states } = await openListScene(t, store);
    faults.isStoreDown = true;
    await dial(PATIENT);
    const reports = sites.nodes.a.emergencyReports;
    for (let at = 0; at < 300; at += 1)
      reports.push({ entry: { ...reports[0]!.entry, id: `f${String(at)}`, phone: undefined } });
    const shown = await states();
    assert.equal([shown.length, shown[0]], [200, 'waiting']);
  });

  it('counts anonymous messages above 2,000 in one row, and still lists a patient who can be reached', async () => {
    await resetStore(store);
    await write(Array.from({ length: 2005 }, (_, at) => planEntry(`m${String(at)}`, at)).flat());
    await write([...planEntry('m0', 0), ...planEntry('known', 3000, { phone: DIALLED })]);
    assert.equal(await read('SELECT COUNT(*) AS a, MAX(count) AS b FROM emergencies'), [2002, 5]);
  });

  it('deletes an entry 180 days after its closing, and never an open one', async (t) => {
    await resetStore(store);
    const node = new BusinessNode(t, store, () => Promise.resolve({}));
    const planClosed = (id: string, days: number) => [
      ...planEntry(id, 1),
      planCloseEmergency(dataKey, id, { outcome: 'helped', wallMs: node.clock.wallMs() - days * DAY_MS }),
    ];
    await write([...planEntry('open', 1), ...planClosed('old', 181), ...planClosed('recent', 179)]);
    await node.tick();
    assert.equal(await read('SELECT id FROM emergencies ORDER BY id'), ['open', 'recent']);
  });
});
