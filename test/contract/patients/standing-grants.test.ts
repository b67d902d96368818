/** What a standing grant opens, and what one curious employee can try with it. */
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { endConfirmation, restrict } from '#cluster/store/identity/account-trust.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { resetStore } from '#test/support/business/business-node.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import { Person } from '#test/support/panel/person.js';
import {
  callOf,
  FAMILY_NUMBER,
  OWN_NUMBER,
  prepareScreenPop,
  seatOf,
  talkingAt,
} from '#test/support/panel/screen-pop-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';

const DEADLINE_MS = 10_000;
const [BY_CODE, BY_CHECK] = ['agent/recordByCode/30', 'agent/recordByCheck/30'];
const SEAT = { kind: 'seat', seatId: 'seat-8001' };
const PATIENT = { kind: 'trunk', number: FAMILY_NUMBER };

async function open(t: TestContext, database: StorePort) {
  await resetStore(database);
  await database.execute(
    ['desk_identity_checks', 'call_patients', 'sealed_rows'].map((table) => [`DELETE FROM ${table}`]),
    DEADLINE_MS,
  );
  const panel = await panelWith('approvals', 'calls', 'contacts', 'standing-grants')({ database });
  t.defer(() => panel.server.close());
  const { his, show } = await prepareScreenPop(panel);
  const user = async (role: string, department = 'reception') =>
    Person.at(panel, role, panel.headers(await panel.logIn([role], [department])));
  const [agent, supervisor] = [await user('agent'), await user('supervisor')];
  const [operator, manager] = [await user('operations'), await user('dutyManager')];
  const talk = (fields: object = {}) =>
    show(
      [callOf('c1', { ...talkingAt('8001'), ...fields })],
      [seatOf('8001', { state: 'talking', callId: 'c1' }), seatOf('8002')],
    );
  await talk();
  const give = async (terms: string): Promise<void> => {
    assert.is(await manager.approve(await operator.request('standingGrant', terms)), 'ok');
  };
  /** Returns what the page is told, and checks that the report and the record open only if it is `covered`. */
  const coverageOf = async (ref: string, person = agent): Promise<string> => {
    const path = `calls/c1/patients/${ref}`;
    const { coverage } = await person.call<{ coverage: string }>(`${path}/coverage`);
    for (const part of ['reports/r1', 'record'])
      assert.is(await person.attempt(`${path}/${part}`), coverage === 'covered' ? 'ok' : 'PATIENT_NO_GRANT');
    return coverage;
  };
  const check = (isRelative = false) =>
    agent.call('calls/c1/desk/identity', { answer: '19800517', isRelative });
  const accountOf = (index: number) => panel.identity.options.cache.findByName(`someone-${String(index)}`)!;
  return {
    panel,
    his,
    show,
    user,
    agent,
    supervisor,
    operator,
    manager,
    talk,
    give,
    coverageOf,
    check,
    accountOf,
  };
}

spec('a standing grant', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = await openTestStore(t);
  });

  it('takes two people to give and one to revoke, and is named in the audit log', async (t) => {
    const { panel, his, operator, manager, give, coverageOf } = await open(t, store);
    his.verifiedRef = 'mother';
    assert.is(
      await manager.approve(await manager.request('standingGrant', BY_CODE)),
      'PANEL_APPROVAL_REFUSED',
    );
    assert.is(await coverageOf('mother'), 'noGrant');
    await give(BY_CODE);
    assert.equal([await coverageOf('mother'), await coverageOf('child')], ['covered', 'needsCode']);
    const { grantId } = (await operator.call<{ grantId: string }[]>('standing-grants'))[0]!;
    assert.equal(
      panel.store.entries
        .filter(({ detail }) => detail['grantId'] === grantId)
        .map(({ action }) => action)
        .toSorted(),
      ['patientRecordOpened', 'patientReportOpened'],
    );
    assert.is(await operator.attempt(`standing-grants/${grantId}`, undefined, 'DELETE'), 'ok');
    assert.is(await coverageOf('mother'), 'noGrant');
  });

  it('has limited terms, and ends on time', async (t) => {
    const { panel, user, operator, give } = await open(t, store);
    for (const subject of [
      'agent/notes/30',
      'integration/recordByCode/30',
      'agent/all/30',
      `${BY_CODE}00`,
      `${BY_CODE}/x`,
    ])
      assert.is(
        await operator.attempt('approvals', { kind: 'standingGrant', subject, reason: 'r', hours: 1 }),
        'PANEL_NOT_FOUND',
      );
    await give(BY_CODE);
    for (const [ms, count] of [
      [30 * DAY_MS - HOUR_MS, 1],
      [HOUR_MS, 0],
    ] as const) {
      panel.clock.jumpWall(ms);
      assert.is((await (await user('auditor')).call<unknown[]>('standing-grants')).length, count);
    }
  });

  it('covers no dialled call, callback, wrap-up or transferred call, and no other role', async (t) => {
    const { panel, his, show, supervisor, talk, give, coverageOf } = await open(t, store);
    his.verifiedRef = 'mother';
    await give(BY_CHECK);
    const outbound = { direction: 'outbound', dialled: FAMILY_NUMBER };
    for (const call of [
      { ...outbound, caller: SEAT, other: PATIENT, departmentId: undefined },
      outbound,
      talkingAt('8002'),
    ]) {
      await talk(call);
      assert.is(await coverageOf('mother'), 'notIncoming');
    }
    assert.is(await coverageOf('mother', supervisor), 'noGrant');
    panel.records.push({ callId: 'c1', direction: 'inbound', caller: FAMILY_NUMBER } as Cdr);
    await show([], [seatOf('8001', { state: 'wrapUp', callId: 'c1' })]);
    assert.is(await coverageOf('mother'), 'notIncoming');
  });

  it("accepts the agent's check only if it says so, and only from the patient on the patient's own number", async (t) => {
    const { agent, talk, give, coverageOf, check } = await open(t, store);
    await give(BY_CHECK);
    // The agent calls from a phone of their own, and knows a neighbour's ID and birthday.
    await talk({ caller: { ...PATIENT, number: '+8613900000000' } });
    await agent.call('calls/c1/patient/search', { identifier: 'P0000003' });
    assert.is(await coverageOf('stranger'), 'needsCheck');
    await check();
    assert.is(await coverageOf('stranger'), 'otherNumber');
    await talk({ caller: { ...PATIENT, number: OWN_NUMBER } });
    await check(true);
    assert.is(await coverageOf('stranger'), 'relative');
    await check();
    assert.is(await coverageOf('stranger'), 'covered');
    await give(BY_CODE);
    assert.is(await coverageOf('stranger'), 'needsCode');
  });

  it('does not serve an account that its creator may hold', async (t) => {
    const {
      panel: { identity },
      his,
      agent,
      give,
      coverageOf,
      accountOf,
    } = await open(t, store);
    his.verifiedRef = 'mother';
    await give(BY_CODE);
    await identity.replace(endConfirmation(accountOf(0), 'creator'), 'test');
    assert.is(await coverageOf('mother'), 'unconfirmed');
    await identity.replace(restrict(accountOf(0), identity.options.cache.accounts), 'test');
    assert.match(await agent.attempt('calls/c1/patients/mother/record'), /^PANEL_/);
    assert.not.match(await agent.send('calls/c1/patient'), 'hasStandingGrant');
  });

  it("shows a supervisor the notes of the department's own staff, except on a call that the supervisor has dialled", async (t) => {
    const { panel, show, user, agent, supervisor, manager, give, accountOf } = await open(t, store);
    await show([]);
    await user('agent', 'psychiatry');
    const cdr = { callId: 'c0', direction: 'inbound', department: 'reception', agent: '1001' } as Cdr;
    panel.records.push(cdr);
    const sql =
      "INSERT INTO call_notes (note_id, call_id, patient_ref, author, wall_ms, text) VALUES (?, 'c0', '', ?, 1, ?)";
    await store.execute(
      Object.entries({ own: 0, foreign: 4 }).map(([text, index]) => [
        sql,
        text,
        accountOf(index).accountId,
        dataKey.encrypt('call_notes.text', text),
      ]),
      DEADLINE_MS,
    );
    const read = async (person: Person): Promise<string> =>
      (await person.call<{ notes: { text: string }[] }>('contacts/c0/notes')).notes
        .map(({ text }) => text)
        .join();
    await give('supervisor/recordByCheck/30');
    assert.is(await read(supervisor), '');
    await give('supervisor/notes/30');
    assert.equal([await read(supervisor), await read(agent), await read(manager)], ['own', '', '']);
    assert.ok(
      panel.store.entries.some(({ action, detail }) => action === 'callNotesViewed' && 'grantId' in detail),
    );
    assert.is(await (await user('supervisor', 'psychiatry')).attempt('contacts/c0/notes'), 'PANEL_NOT_FOUND');
    Object.assign(cdr, { direction: 'outbound', agent: '1002' });
    assert.is(await read(supervisor), '');
  });
});
