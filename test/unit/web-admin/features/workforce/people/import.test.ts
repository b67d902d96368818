/** A sheet of agents becomes accounts, agents and phones, which two people then confirm as a group. */
import { DAY_MS } from '#cluster/base/durations.js';
import { isRestricted } from '#cluster/store/identity/account-trust.js';
import { verifyPin } from '#firmware-config/secrets/telephony-secrets.js';
import { importFile, placesOf } from '#test/support/panel/import-file.js';
import { FIRST_CODE, panelWith } from '#test/support/panel/open-panel.js';
import { Person } from '#test/support/panel/person.js';
import { connectStaff } from '#test/support/panel/staff-site.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import type { Slip } from '#web-admin/features/platform/accounts/schemas.js';

const openPanel = panelWith('accounts', 'confirmations', 'people', 'session', 'staff');
const FOUNDER = ['securityAdministrator', 'operations', 'dutyManager'];
const SHEET = '工号,姓名,科室,技能,分机\n2001,张三,总机,英语,8101\n2002,李四,总机,,8101';
const WRONG = 'PANEL_WRONG_CONFIRMATION_CODE';

const upload = (user: Person, sheet = SHEET) =>
  importFile<{ slips: Slip[] }>((body) => user.call('people/import', body), sheet);
const enter = (owner: Person, code: string | undefined) => owner.attempt('confirmations/own', { code });

async function openSite(t: TestContext) {
  const panel = await openPanel();
  t.defer(() => panel.server.close());
  const telephony = await connectStaff(panel, makeFolder(t));
  const accountOf = (name: string) => panel.identity.options.cache.findByName(name);
  const agentOf = (id: string) => telephony.agents.find((one) => one.id === id);
  return { panel, telephony, accountOf, agentOf };
}

async function openImported(t: TestContext) {
  const site = await openSite(t);
  const { panel, accountOf } = site;
  const first = await Person.confirmed(panel, ...FOUNDER);
  const second = await Person.confirmed(panel, ...FOUNDER);
  const { slips } = (await upload(first)).result!;
  const enrol = (name: string, code = slips.find((one) => one.name === name)!.code!) =>
    Person.at(panel, name).enrol(code);
  const issue = async (by: Person, name: string, path = 'confirmations/slips') =>
    (await by.call<Slip[]>(path, { accountIds: [accountOf(name)!.accountId] }))[0]!.code!;
  return { ...site, first, second, slips, enrol, issue };
}

spec('the import of agents', { deadlineMs: 60_000 }, (it) => {
  it('links account, agent and phone, and a second import keeps the secrets', async (t) => {
    const { telephony, first, slips, agentOf, accountOf, enrol } = await openImported(t);
    assert.is(telephony.seats.filter(({ extension }) => extension === '8101').length, 1);
    assert.equal((await upload(first)).preview.counts, { add: 0, change: 0, unchanged: 2, problems: 0 });
    assert.equal((await upload(first, '工号,姓名,科室\n2001,张 三,pharmacy')).result, { slips: [] });
    const { pinHash, ...agent } = agentOf('2001')!;
    const fields = {
      name: '张三',
      departments: ['pharmacy'],
      skills: ['english'],
      language: 'zh',
      account: '2001',
    };
    assert.equal(agent, { ...fields, id: '2001', seatId: 'seat-8101' });
    assert.equal(accountOf('2001')!.departments, ['pharmacy']);
    assert.ok(await verifyPin(slips[0]!.pin!, pinHash));
    assert.is((await (await enrol('2001')).account()).awaits, 'patientData');
    await first.call('staff/agents/2001', fields);
    assert.is(agentOf('2001')!.seatId, 'seat-8101', 'a request without a seat keeps the seat');
    await first.call('staff/agents/2001', { ...fields, seatId: '' });
    assert.is(agentOf('2001')!.seatId, undefined);
  });

  it('names in the preview the departments that an agent would leave', async (t) => {
    const { first } = await openImported(t);
    const { preview } = await upload(first, '工号,姓名,科室\n2001,张三,pharmacy\n2002,李四,总机、pharmacy');
    assert.equal(
      preview.rows.map(({ action, reason }) => [action, reason]),
      [
        ['change', 'Leaves Reception'],
        ['change', undefined],
      ],
    );
  });

  for (const role of ['operations', 'securityAdministrator'])
    it(`is undone by one offboarding as ${role}, which ends the leaver's session and PIN`, async (t) => {
      const { panel, enrol, accountOf, agentOf } = await openImported(t);
      const leaver = await enrol('2001');
      const user = await Person.confirmed(panel, role);
      assert.equal(await user.call('people/2001/offboard', {}), { isAccountOpen: false });
      assert.equal([accountOf('2001')!.isDisabled, agentOf('2001')], [true, undefined]);
      assert.is(await enter(leaver, '0'), 'PANEL_NOT_LOGGED_IN');
    });

  it('finds the columns by the words in their headings', async (t) => {
    const { panel, agentOf } = await openSite(t);
    const operator = await Person.confirmed(panel, 'operations');
    for (const [at, headings] of [
      '工号,姓名,所在科室,座机分机',
      '话务员工号,职工姓名,归属部门,办公分机号码',
      'Staff ID,Full name,Dept.,Desk phone extension',
    ].entries()) {
      await upload(operator, `${headings}\n200${at},张三,总机,810${at}`);
      const { departments, seatId } = agentOf(`200${at}`) ?? {};
      assert.equal([departments, seatId], [['reception'], `seat-810${at}`], headings);
    }
  });

  it('asks about each unclear heading, and imports nothing until all are answered', async (t) => {
    const { panel, agentOf } = await openSite(t);
    const operator = await Person.confirmed(panel, 'operations');
    const sheet = '工号,姓名,科室,主管分机,待学技能,原账号\n2001,张三,总机,8101,英语,';
    const answer = async (...answers: string[]) => {
      const chosen = answers.length > 0 && { columns: ['agentId', 'displayName', 'departments', ...answers] };
      const { preview } = await importFile(
        (body) => operator.call('people/import', { ...body, ...chosen }),
        sheet,
      );
      return [preview.columns.flatMap(({ candidates }) => candidates), agentOf('2001')?.skills];
    };
    assert.equal(await answer(), [['extension', 'skills'], undefined]);
    assert.equal(await answer('', '?'), [['skills'], undefined]);
    assert.equal(await answer('', 'skills'), [[], ['english']]);
    assert.is(agentOf('2001')?.seatId, undefined);
  });

  it('reports every conflict at once, and saves nothing', async (t) => {
    const { first, second, agentOf, accountOf } = await openImported(t);
    await first.change('2002', { isDisabled: true });
    const rows = [
      '工号,姓名,科室,用户名,分机',
      '3001,甲,总机,,',
      '1001,乙,总机,,',
      `3003,丙,总机,${second.name},`,
      '3004,丁,总机,3001,',
      '2002,李四,总机,,',
      '2001,张三,总机,other,',
      '3007,戊,总机,戊戊,120',
      '3008,己,无此科,,',
    ];
    assert.equal(placesOf(await upload(first, rows.join('\n'))), [
      '3:agentId',
      '4:username',
      '5:username',
      '6:username',
      '7:username',
      '8:extension',
      '8:username',
      '9:departments',
    ]);
    assert.equal([agentOf('3001'), accountOf('3001')], [undefined, undefined]);
  });

  it('gives each role only its own part of the sheet', async (t) => {
    const { panel, agentOf, accountOf } = await openSite(t);
    await upload(await Person.confirmed(panel, 'securityAdministrator'));
    assert.equal([accountOf('2001')?.roles, agentOf('2001')], [['agent'], undefined]);
    const supervisor = Person.at(panel, 's', { cookie: await panel.logIn(['supervisor'], ['pharmacy']) });
    const foreign = `工号,姓名,科室,用户名,分机\n2001,张三,pharmacy,2001,8101\n1001,${agentOf('1001')!.name},pharmacy,,\n2003,王五,总机,,`;
    assert.equal(placesOf(await upload(supervisor, foreign)), [
      '2:extension',
      '2:username',
      '3:departments',
      '4:departments',
    ]);
    await upload(await Person.confirmed(panel, 'operations'), `${SHEET}\n2003,王五,总机,,`);
    assert.equal(
      [agentOf('2001')?.account, agentOf('2003')?.name, accountOf('2003')],
      ['2001', '王五', undefined],
    );
  });

  it('leaves the accounts to a security administrator, who creates only what was read', async (t) => {
    const { panel, accountOf } = await openSite(t);
    const operator = await Person.confirmed(panel, 'operations');
    const security = await Person.confirmed(panel, 'securityAdministrator');
    const supervisor = Person.at(panel, 's', { cookie: await panel.logIn(['supervisor'], ['pharmacy']) });
    const listNew = async () => {
      const { withoutAccount } = await security.call<{ withoutAccount: string[] }>('people/unfinished');
      return withoutAccount.filter((id) => id.startsWith('2'));
    };
    const read = (...ids: string[]) => ({
      agents: panel.live.directory.agents.flatMap(({ id, revision }) =>
        ids.includes(id) ? { id, revision } : [],
      ),
    });
    await upload(operator);
    await upload(supervisor, '工号,姓名,科室\n2003,王五,pharmacy');
    assert.equal(placesOf(await upload(supervisor, '工号,姓名,科室,用户名\n2004,赵六,pharmacy,boss')), [
      '2:username',
    ]);
    await upload(operator, '工号,姓名,科室,用户名,创建账号\n2005,孙七,总机,孙七,否');
    assert.equal(await listNew(), ['2001', '2002', '2003', '2005']);

    const outdated = read('2001', '2002');
    await upload(operator, '工号,姓名,科室\n2002,李四,pharmacy');
    assert.is(await security.attempt('people/accounts', outdated), 'PANEL_CONFLICT');
    assert.match(await security.send('people/accounts', read('2001', '2005')), '孙七');
    assert.is(accountOf('2001'), undefined);

    await security.call('people/accounts', read('2001'));
    const slips = await security.call<Slip[]>('people/accounts', read('2001', '2002', '2003'));
    assert.equal(
      slips.map(({ name }) => name),
      ['2002', '2003'],
    );
    assert.equal(await listNew(), ['2005']);
    const { roles, departments, awaits } = await (
      await Person.at(panel, '2003').enrol(slips[1]!.code!)
    ).account();
    assert.equal([roles, departments, awaits], [['agent'], ['pharmacy'], 'patientData']);
  });

  it('counts the accounts that wait for an operator to import the sheet', async (t) => {
    const { panel } = await openSite(t);
    const operator = await Person.confirmed(panel, 'operations');
    const count = async () =>
      (await operator.call<{ withoutAgent: number }>('people/unfinished')).withoutAgent;
    await Person.confirmed(panel, 'agent');
    await upload(await Person.confirmed(panel, 'securityAdministrator'));
    assert.is(await count(), 2);
    await upload(operator);
    assert.is(await count(), 0);
  });

  it('completes an interrupted import, and restricts its accounts even in set-up mode', async (t) => {
    const { panel, agentOf, accountOf } = await openSite(t);
    const founder = await Person.at(panel, 'li').found(FIRST_CODE);
    const changeStaff = panel.answers.get('changeStaff');
    panel.answers.set('changeStaff', () => Promise.reject(new Error('call control has stopped')));
    await assertRejects(upload(founder), /people\/import/);
    panel.answers.set('changeStaff', changeStaff);
    assert.is((await upload(founder)).result?.slips.length, 2);
    assert.is(agentOf('2002')?.seatId, 'seat-8101');
    assert.ok(isRestricted(accountOf('2002')!));
  });
});

spec('the confirmation of a group', { deadlineMs: 60_000 }, (it) => {
  it('frees only the account whose holder has a slip from each of two people', async (t) => {
    const { panel, first, second, enrol, issue, accountOf } = await openImported(t);
    const code = await issue(second, '2001');
    await issue(second, '2002');
    const [owner, keptByImporter] = [await enrol('2001'), await enrol('2002')];
    await assertRejects(issue(first, '2002'), /accountIds/);
    assert.is(await first.vouchFor(keptByImporter), 'PANEL_TWO_CONFIRMERS');
    for (const guess of [code, '-']) assert.is(await enter(keptByImporter, guess), WRONG);
    assert.is(await enter(second, code), WRONG);
    assert.is(await enter(owner, code.toLowerCase()), 'ok');
    assert.equal(
      ['2001', '2002'].map((name) => isRestricted(accountOf(name)!)),
      [false, true],
    );
    const { detail } = panel.store.entries.find(({ action }) => action === 'accountConfirmed')!;
    assert.is(detail['participants'], `${first.name}, ${second.name}`);
  });

  it("does not let a second administrator inherit the importer's vote", async (t) => {
    const { first, second, enrol, issue, accountOf } = await openImported(t);
    const earlier = await issue(second, '2001');
    const reissued = await enrol('2001', await issue(second, '2001', 'accounts/enrolment-slips'));
    assert.is(await enter(reissued, earlier), WRONG);
    assert.is(await second.vouchFor(reissued), 'PANEL_TWO_CONFIRMERS');
    await assertRejects(issue(first, '2001', 'accounts/enrolment-slips'), /accountIds/);

    const reset = await enrol(
      '2002',
      (await second.change('2002', { resetSecondFactor: true })).enrolmentCode,
    );
    const codes = [await issue(second, '2002'), await issue(first, '2002')];
    assert.is(await enter(reset, codes[0]), 'ok');
    assert.is(await enter(reset, codes[0]), WRONG);
    assert.ok(isRestricted(accountOf('2002')!));
    assert.is(await enter(reset, codes[1]), 'ok');
    assert.not.ok(isRestricted(accountOf('2002')!));
  });

  it('voids a slip that is old, is for other rights, or whose issuer has left', async (t) => {
    const { panel, first, second, enrol, issue } = await openImported(t);
    const [owner, other] = [await enrol('2001'), await enrol('2002')];
    for (const change of [{ departments: ['pharmacy'] }, { roles: ['agent', 'dutyManager'] }]) {
      const code = await issue(second, '2001');
      await first.change('2001', change);
      assert.is(await enter(owner, code), WRONG);
    }
    await assertRejects(issue(second, '2001'), /accountIds/);
    const orphaned = await issue(second, '2002');
    await first.change(second.name, { isDisabled: true });
    assert.is(await enter(other, orphaned), WRONG);
    const old = await issue(await Person.confirmed(panel, 'dutyManager'), '2002');
    await panel.clock.advance(7 * DAY_MS);
    assert.is(await enter(await other.logIn(), old), WRONG);
  });
});
