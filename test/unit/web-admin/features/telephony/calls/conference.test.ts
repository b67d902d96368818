/** Who may add guests and monitor a call, and what is audited first. */
import { auditErrors } from '#cluster/audit/errors.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { createFakeAudit } from '#test/support/panel/fake-audit.js';
import { FakeIdentityStore } from '#test/support/panel/fake-identity-store.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';

const WHISPER = { agentSeatId: 'seat-8001', seatId: 'seat-8009', mode: 'whisper' };
const GUESTS = [
  { guestId: 'g1', role: 'participant', party: { kind: 'trunk', number: '+8613900001200' } },
  { guestId: 'g2', role: 'listen', party: { kind: 'seat', seatId: 'seat-8002' }, accountId: 'other' },
].map((guest) => ({ ...guest, isAnswered: true, isOnCall: false }));

async function open() {
  const store = new FakeIdentityStore();
  const audit = createFakeAudit(store);
  const panel = await openPanel({ store, audit });
  const { show } = await prepareScreenPop(panel);
  const seats = [
    seatOf('8001'),
    seatOf('8002', { state: 'talking', callId: 'c1' }),
    seatOf('8009', { agentId: undefined, state: 'loggedOut' }),
  ];
  await show(
    [callOf('c1', { ...talkingAt('8001'), conference: { guests: GUESTS, isMixerDown: false } })],
    seats,
  );
  /** The audit actions that existed when each command reached call control. */
  const commands: string[] = [];
  for (const method of ['addGuest', 'monitorCall', 'removeGuest'])
    panel.answers.set(method, () => {
      commands.push(`${method} after [${store.entries.map(({ action }) => action).join()}]`);
      return { guestId: 'g', done: true };
    });
  const userOf = async (roles: readonly string[], department = 'reception') => {
    const headers = panel.headers(await panel.logIn(roles, [department]));
    return async <T = string>(method: 'GET' | 'POST' | 'PUT' | 'DELETE', path: string, payload?: object) => {
      const url = path.startsWith('/') ? path : `/api/calls/c1/${path}`;
      const answer = await panel.server.inject({ method, url, headers, ...(payload && { payload }) });
      const body = answer.json<{ error?: { code: string } }>();
      return (body.error?.code ?? (method === 'GET' ? body : 'done')) as T;
    };
  };
  const [agent, colleague] = [await userOf(['agent']), await userOf(['agent'])];
  return { audit, commands, userOf, agent, colleague };
}

spec('conference routes', (it) => {
  it("let only the call's agent add and remove participants, and hide a listening supervisor", async () => {
    const { agent, colleague, commands } = await open();
    assert.is(await colleague('POST', 'guests', { number: '8009' }), 'PANEL_NOT_FOUND');
    assert.is(await colleague('POST', 'on-call'), 'PANEL_NOT_FOUND');
    assert.is(
      await colleague('GET', 'patient'),
      'PATIENT_NOT_SERVED',
      "a guest's seat does not serve the patient",
    );
    assert.is(await agent('DELETE', 'guests/g2'), 'PANEL_NOT_FOUND');
    assert.equal(commands, []);
    assert.is(await agent('POST', 'guests', { number: '8009' }), 'done');
    assert.is(await agent('DELETE', 'guests/g1'), 'done');
    const { calls } = await agent<SiteSnapshot>('GET', '/api/live');
    assert.equal(
      calls[0]?.conference?.guests.map(({ party }) => party.number),
      ['+86139****1200'],
    );
  });

  it('connect a supervisor of the department only, and only after the audit entry is written', async () => {
    const { audit, commands, userOf } = await open();
    const supervisor = await userOf(['supervisor']);
    assert.is(await supervisor('PUT', 'monitor', { ...WHISPER, seatId: 'seat-8002' }), 'MONITOR_NO_PHONE');
    assert.is(
      await supervisor('PUT', 'monitor', { ...WHISPER, agentSeatId: 'seat-8002' }),
      'PANEL_NOT_FOUND',
    );
    assert.is(await supervisor('PUT', 'monitor', WHISPER), 'done');
    const stranger = await userOf(['supervisor', 'operations'], 'pharmacy');
    assert.is(await stranger('PUT', 'monitor', WHISPER), 'MONITOR_OTHER_DEPARTMENT');
    audit.appendProven = () => Promise.reject(auditErrors.AUDIT_ROLLED_BACK({ logId: 'a' }));
    assert.is(await supervisor('PUT', 'monitor', WHISPER), 'AUDIT_ROLLED_BACK');
    assert.equal(commands, ['monitorCall after [callMonitored]']);
    const { accesses } = await audit.findAccesses('c1');
    assert.equal(
      accesses.map(({ detail }) => detail['monitorMode']),
      ['whisper'],
    );
  });
});
