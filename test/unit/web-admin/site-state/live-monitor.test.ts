import { EMPTY_CONTROL, openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('site monitor', (it) => {
  it('reads the emergency departments from the directory and raises an alarm when one is unstaffed', async () => {
    const panel = await openPanel();
    const departments = [{ id: 'emergency', names: { zh: '急诊', en: 'Emergency' }, isEmergency: true }];
    panel.answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), departments });
    panel.live.start();
    panel.live.stop();
    await panel.live.refreshDirectory();
    await waitFor('the alarm is raised', () => {
      const { alarms } = panel.live.siteSnapshot();
      return alarms.some(({ alarmId }) => alarmId === 'emergencyUnstaffed emergency') || notYet(alarms);
    });
  });

  it('keeps the seats that call control omits, and sends them to each peer that lacks them', async () => {
    const panel = await openPanel();
    const seats = [{ seatId: 's1' }];
    panel.answers.set('seats', seats).set('seatsRevision', 'x');
    await panel.live.snapshot();
    panel.answers.set('seats', []);
    const headers = { authorization: `Bearer ${await panel.identity.options.tokens.issuePeer()}` };
    const read = async (query: string) => {
      const answer = await panel.server.inject({ url: `/api/peer/snapshot${query}`, headers });
      return answer.json<{ control: { seats: unknown } }>().control.seats;
    };
    assert.equal(await read(''), seats, 'the first request names no revision');
    assert.equal(await read('?knownSeats=old'), seats);
    assert.equal(await read('?knownSeats=x'), []);
    assert.equal(panel.commands.findLast(({ method }) => method === 'snapshot')?.params, { knownSeats: 'x' });
  });
});
