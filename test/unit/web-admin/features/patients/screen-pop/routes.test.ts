/** Checks who may see which patient. test/integration/patients/screen-pop-browser.test.ts covers what needs a site. */
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { restrict } from '#cluster/store/identity/account-trust.js';
import type { PopView } from '#web-admin/features/patients/screen-pop/schemas.js';
import { GRANT_MS } from '#web-admin/features/patients/screen-pop/model/record-grants.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import {
  callOf,
  FAMILY_NUMBER,
  FINDINGS,
  prepareScreenPop,
  seatOf,
  talkingAt,
} from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('approvals', 'break-glass', 'calls');

const CARD = '/api/calls/c1/patient';
const MOTHER = '/api/calls/c1/patients/mother';
const GLASS = { purpose: 'urgentCare', breakGlass: true };
const NOT_SERVED = 'PATIENT_NOT_SERVED';

async function open(call: object = talkingAt('8001')) {
  const panel = await openPanel();
  const site = await prepareScreenPop(panel);
  await site.show([callOf('c1', call)]);
  const userOf = async (role: string) => {
    const headers = panel.headers(await panel.logIn([role], ['reception']));
    /** Returns the response, or the code of its error. */
    return async <T = PopView>(url: string, payload?: object): Promise<T> => {
      const answer = await panel.server.inject({ url, headers, ...(payload && { method: 'POST', payload }) });
      const body = answer.json<{ error?: { code: string } }>();
      return (body.error?.code ?? body) as T;
    };
  };
  const [agent, colleague] = [await userOf('agent'), await userOf('agent')];
  const audited = (): readonly string[] =>
    panel.store.entries.map(({ action, outcome }) => `${action} ${outcome}`).sort();
  return { ...site, panel, userOf, agent, colleague, audited };
}

function addCdr({ panel }: Awaited<ReturnType<typeof open>>): void {
  const endedWallMs = panel.clock.wallMs();
  const fields = { direction: 'inbound', caller: FAMILY_NUMBER, agent: '1001', recording: true };
  panel.records.push({ callId: 'c1', ...fields, openedWallMs: 1, endedWallMs } as Cdr);
}

spec('screen pop', (it) => {
  it('shows the candidates with masked identifiers to the ringing agent only, and audits both requests', async () => {
    const { agent, colleague, audited, panel } = await open({ ringingSeatIds: ['seat-8001'] });
    const view = await agent(CARD);
    assert.equal([view.candidates.map(({ name }) => name), view.card], [['王秀英', '王小雪'], null]);
    assert.not.match(JSON.stringify(view), /P000000|1980|171234|13800130901|二甲双胍/);
    assert.is(await colleague(CARD), NOT_SERVED);
    assert.is(await agent(`${MOTHER}/access`, { purpose: 'urgentCare', breakGlass: true }), NOT_SERVED);
    assert.equal(audited(), ['patientDenied refused', 'patientDenied refused', 'patientViewed done']);
    assert.not.match(JSON.stringify(panel.store.entries), /王|P000000/);
  });

  it('shows a restricted account its caller, but not the patient whose number it has dialled', async () => {
    const { agent, panel, show } = await open();
    const { identity } = panel;
    const { accounts } = identity.options.cache;
    await identity.replace(restrict(accounts[0]!, accounts), 'test');
    assert.is((await agent(CARD)).candidates.length, 2);
    const caller = { kind: 'seat', seatId: 'seat-8001' };
    const other = { kind: 'trunk', number: FAMILY_NUMBER };
    await show([
      callOf('c1', { direction: 'outbound', dialled: FAMILY_NUMBER, departmentId: undefined, caller, other }),
    ]);
    assert.is(await agent(CARD), NOT_SERVED);
  });

  it('preselects the verified patient, and keeps a choice through a transfer', async () => {
    const { agent, colleague, his, show } = await open();
    his.verifiedRef = 'child';
    const { card } = await agent(CARD);
    assert.equal([card?.patient.ref, card?.patient.isVerified], ['child', true]);
    assert.is(await agent(CARD, { patientRef: 'stranger' }), NOT_SERVED);
    await agent(CARD, { patientRef: 'mother' });
    await show([callOf('c1', talkingAt('8002'))]);
    assert.is((await colleague(CARD)).card?.patient.ref, 'mother');
    assert.is(await agent(CARD), NOT_SERVED);
  });

  it('lasts through wrap-up, after which only a note is accepted, for an hour', async () => {
    const site = await open();
    const { agent, colleague, show, panel } = site;
    addCdr(site);
    await show([], [seatOf('8001', { state: 'wrapUp', callId: 'c1' })]);
    assert.is((await agent(CARD)).candidates.length, 2);
    await show([]);
    assert.is(await agent(CARD), NOT_SERVED);
    const note = { text: '已告知复诊时间' };
    assert.is(await colleague(`${MOTHER}/notes`, note), NOT_SERVED);
    assert.is((await agent<{ delivery: string }>(`${MOTHER}/notes`, note)).delivery, 'waiting');
    const sent = panel.commands.find(({ method }) => method === 'writeCallNote');
    assert.match(JSON.stringify(sent?.params), /"mother".*已告知复诊时间.*#\/recordings\/c1/);
    Object.assign(panel.records[0]!, { endedWallMs: panel.clock.wallMs() - 3_600_001 });
    assert.is(await agent(`${MOTHER}/notes`, note), NOT_SERVED);
  });

  it('shows nothing for a number that the agent has dialled until it answers, and offers no search', async () => {
    const caller = { kind: 'seat', seatId: 'seat-8001' };
    const dialling = { direction: 'outbound', dialled: FAMILY_NUMBER, departmentId: undefined, caller };
    const { agent, show } = await open(dialling);
    const seats = [seatOf('8001', { state: 'talking', callId: 'c1' })];
    await show([callOf('c1', dialling)], seats);
    assert.is(await agent(CARD), NOT_SERVED);
    await show([callOf('c1', { ...dialling, other: { kind: 'trunk', number: FAMILY_NUMBER } })], seats);
    assert.is((await agent(CARD)).candidates.length, 2);
    assert.is(await agent(`${CARD}/search`, { identifier: 'P0000003' }), NOT_SERVED);
  });

  it('finds an unknown caller by identifier at most three times in a call', async () => {
    const { agent, audited, panel } = await open({
      ...talkingAt('8001'),
      caller: { kind: 'trunk', number: '' },
    });
    const search = (identifier: string) => agent<{ found: PopView | null }>(`${CARD}/search`, { identifier });
    assert.equal([(await search('P0')).found, (await search('P1')).found], [null, null]);
    assert.is((await search('P0000003')).found?.card?.patient.name, '李弢');
    assert.is(await search('P0000001'), 'PATIENT_SEARCH_LIMIT');
    assert.is((await agent(CARD)).card?.patient.name, '李弢');
    assert.is(audited().filter((entry) => entry.startsWith('patientSearched')).length, 4);
    assert.not.match(JSON.stringify(panel.store.entries), /P000000/);
  });

  it('has a search ask the HIS, and does not take its silence for "not found"', async () => {
    const { agent, panel } = await open();
    panel.answers.set('patientCards', ({ isSearch = false }: { isSearch?: boolean }) => ({
      cards: [],
      isStale: isSearch,
    }));
    assert.is(await agent(`${CARD}/search`, { identifier: 'P9' }), 'HIS_UNAVAILABLE');
  });

  it('opens a report only under an approved grant for that agent and patient, until it expires', async () => {
    const { agent, colleague, userOf, audited, panel, show } = await open();
    const report = `${MOTHER}/reports/r1`;
    await agent(`${MOTHER}/access`, { purpose: 'resultQuery' });
    assert.is(await agent(report), 'PATIENT_NO_GRANT');
    const decision = `/api/approvals/${panel.identity.options.cache.approvals[0]?.approvalId ?? ''}/decision`;
    assert.is(await colleague(decision, { decision: 'approve' }), 'PANEL_NOT_ALLOWED');
    await (
      await userOf('dutyManager')
    )(decision, { decision: 'approve' });
    assert.is((await agent<{ text: string }>(report)).text, FINDINGS);
    assert.is(await agent('/api/calls/c1/patients/child/record'), 'PATIENT_NO_GRANT');
    await show([callOf('c1', talkingAt('8002'))]);
    assert.equal([await agent(report), await colleague(report)], [NOT_SERVED, 'PATIENT_NO_GRANT']);
    await panel.clock.advance(GRANT_MS);
    await show([callOf('c1', talkingAt('8001'))]);
    assert.is(await agent(report), 'PATIENT_NO_GRANT');
    assert.is(audited().filter((entry) => entry === 'patientReportOpened done').length, 1);
  });

  it('opens three records by break-glass until one is reviewed, and still shows the card and takes a request', async () => {
    const { agent, userOf, panel, show, audited } = await open();
    const breakGlass = async (ref: string) => {
      const answer = await agent<string | { state: string }>(`/api/calls/c1/patients/${ref}/access`, GLASS);
      return typeof answer === 'string' ? answer : answer.state;
    };
    const both = async () => (await Promise.all(['mother', 'child'].map(breakGlass))).join();
    assert.is(await both(), 'granted,granted');
    await panel.clock.advance(GRANT_MS);
    await show([callOf('c1', { ...talkingAt('8001'), isEmergency: true })]);
    assert.is(await both(), 'granted,PANEL_BREAK_GLASS_LIMIT');
    assert.ok(audited().includes('breakGlassUsed refused'));
    assert.is(await agent('/api/calls/c1/patients/child/record'), 'PATIENT_NO_GRANT');
    assert.is((await agent(CARD)).candidates.length, 2);
    assert.is(
      (await agent<{ state: string }>('/api/calls/c1/patients/child/access', { purpose: 'urgentCare' }))
        .state,
      'pending',
    );
    const reviewer = await userOf('securityAdministrator');
    const [access] = await reviewer<{ grantId: string }[]>('/api/break-glass');
    await reviewer(`/api/break-glass/${access!.grantId}/review`, { note: 'justified' });
    assert.is(await breakGlass('child'), 'granted');
  });

  it('breaks the glass for a searched patient only in a call that has arrived as an emergency', async () => {
    const { agent, show } = await open();
    const stranger = '/api/calls/c1/patients/stranger';
    await agent(`${CARD}/search`, { identifier: 'P0000003' });
    for (const isEmergency of [false, true]) {
      await show([callOf('c1', { ...talkingAt('8001'), isEmergency })]);
      assert.is(await agent(`${stranger}/access`, GLASS), 'PATIENT_ONLY_SEARCHED');
      assert.is(await agent(`${stranger}/record`), 'PATIENT_NO_GRANT');
    }
    await show([callOf('c1', { ...talkingAt('8001'), isEmergency: true, hasArrivedAsEmergency: true })]);
    await agent(`${stranger}/access`, GLASS);
    assert.match(JSON.stringify(await agent(`${stranger}/record`)), /二甲双胍/);
  });

  it('raises the break-glass alarm until a security administrator has reviewed the access', async () => {
    const { agent, userOf, panel } = await open();
    await agent(`${MOTHER}/access`, { purpose: 'urgentCare', breakGlass: true });
    assert.match(JSON.stringify(await agent(`${MOTHER}/record`)), /二甲双胍/);
    const reviewer = await userOf('securityAdministrator');
    const [access] = await reviewer<{ grantId: string; callId: string }[]>('/api/break-glass');
    const alarms = async () =>
      (await panel.live.snapshot()).alarms.filter(({ code }) => code === 'breakGlass').length;
    assert.equal([access?.callId, await alarms()], ['c1', 1]);
    await reviewer(`/api/break-glass/${access?.grantId ?? ''}/review`, { note: 'justified' });
    assert.is(await alarms(), 0);
  });
});
