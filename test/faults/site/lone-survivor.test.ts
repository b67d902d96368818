/** One node of a plain pair returns from a power cut, so the store has no quorum (continuity rules 19e and 20). */
import { readFile } from 'node:fs/promises';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { CallLab, rings } from '#test/support/box/call-lab.js';
import { makeTestBox, RELAXED_TIMERS, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { PanelSession } from '#test/support/site/panel-session.js';
import { spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 90_000, intervalMs: 500 };

spec('the lone survivor of a power cut', { deadlineMs: 340_000 }, (it) => {
  it('rings an agent who logged in at its partner, and lets an operator log in', async (t) => {
    const site = { ...(exampleSite('pair') as object), ...RELAXED_TIMERS, vaults: [] };
    const { box } = makeTestBox({ site, isAllDay: true, hasDemoLogin: true });
    t.defer(() => box.stop());
    await box.start();
    const lab = await CallLab.open(box);
    t.defer(() => lab.close());
    await lab.openCarrier({ agent: 'b' }, 'b');
    const logInOperator = () =>
      waitFor('an operator logs in', () => PanelSession.logIn(box, SERVICE_ADDRESSES.b, 'dutyManager'), SLOW);
    await logInOperator();
    await lab.logIn(await lab.plugIn('8005'), '1005');
    const copy = `${await box.rootOf('b')}/var/lib/wardline/calls/warm-logins.json`;
    await waitFor(
      'the partner knows the login',
      async () => (await readFile(copy, 'utf8')).includes('seat-8005'),
      SLOW,
    );

    await Promise.all([box.kill('a'), box.kill('b')]);
    await box.powerOn('b');
    await waitFor('the phone registers', async () => (await lab.phones.register('8005')) === 200, SLOW);
    const isReady = async () =>
      (await box.requestCallControl('b', 'seats')).some(
        ({ agentId, state }) => agentId === '1005' && state === 'ready',
      );
    await waitFor('the agent is ready', isReady, SLOW);
    await lab.trunk.call('b', '01065129000', '13800140051');
    await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings', SLOW.deadlineMs);
    await (await logInOperator()).get('membership');
  });
});
