/** Tests BLF and MWI on desk phones: which colleagues are in a call, and whether a callback is pending. */
import type { ReceivedNotify } from '#ops/softphone/ua-subscription.js';
import { CallLab, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENT = '13800138000';

/** A phone ignores a dialog-info document whose version is not higher than the previous one (RFC 4235 4.1). */
function assertNewer(received: readonly ReceivedNotify[]): void {
  const versions = received.map(({ body }) => Number(/version="(\d+)"/.exec(body)?.[1]));
  const isNewer = versions.every((version, index) => index === 0 || version > (versions[index - 1] ?? 0));
  assert.ok(versions.length > 1 && isNewer, versions.join(' '));
}

spec('BLF and MWI', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let seat: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    seat = await lab.plugIn('8005');
    await lab.plugIn('8006');
    await lab.logIn(seat, '1005');
  });

  const subscribe = (to: string, event: string, expires = 600): Promise<number> =>
    lab.phones.command({ do: 'subscribe', agent: '8006', to, event, expires }) as Promise<number>;
  const notices = async (event: string): Promise<readonly ReceivedNotify[]> => {
    const all = (await lab.phones.command({ do: 'notices', agent: '8006' })) as readonly ReceivedNotify[];
    return all.filter((one) => one.event === event);
  };
  const blfState = async (): Promise<string> => {
    const last = (await notices('dialog')).at(-1);
    return /<state>(\w+)</.exec(last?.body ?? '')?.[1] ?? 'none';
  };
  const isLit = (state: string): Promise<unknown> =>
    waitFor(`BLF shows ${state}`, async () => (await blfState()) === state || notYet(await blfState()));

  it('show a colleague as idle, ringing, connected and idle again, with increasing versions', async () => {
    assert.is(await subscribe('8005', 'dialog'), 202);
    await waitFor('the initial NOTIFY arrives', async () => (await notices('dialog')).length > 0);
    assert.is(await blfState(), 'terminated');
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id } = await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings');
    await isLit('early');
    await lab.phones.command({ do: 'answer', call: id });
    await isLit('confirmed');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await isLit('terminated');
    const received = await notices('dialog');
    assertNewer(received);
    assert.match(received[0]?.body ?? '', /version="0"/);
    for (const { state } of received) assert.match(state, /^active;expires=\d+$/);
  });

  it('show a change that happened while call control was restarting', async (t) => {
    t.defer(() => lab.reset([seat]));
    // End the wrap-up of the previous call.
    await lab.reset([seat]);
    const before = (await notices('dialog')).length;
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id } = await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings');
    await lab.phones.command({ do: 'answer', call: id });
    await isLit('confirmed');
    await box.killService('a', 'calls');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await isLit('terminated');
    assertNewer((await notices('dialog')).slice(before));
  });

  it('indicate a pending callback', async () => {
    assert.is(await subscribe('8005', 'message-summary'), 202);
    await waitFor('the initial NOTIFY arrives', async () => (await notices('message-summary')).length > 0);
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.trunk.command({ do: 'press', call: patient, keys: '2' });
    await waitFor('MWI is on', async () => {
      const last = (await notices('message-summary')).at(-1)?.body ?? '';
      return /Messages-Waiting: yes\r\nVoice-Message: 1\/0/.test(last) || notYet(last);
    });
  });

  it('reject unknown extensions and events, and terminate a one-time fetch', async () => {
    assert.is(await subscribe('8099', 'dialog'), 404);
    assert.is(await subscribe('8005', 'presence'), 489);
    const before = (await notices('dialog')).length;
    assert.is(await subscribe('8001', 'dialog', 0), 202);
    await waitFor(
      'the state and the termination are notified',
      async () => (await notices('dialog')).length === before + 2,
    );
    assert.match((await notices('dialog')).at(-1)?.state ?? '', /^terminated/);
  });

  it('continue on the partner after a node failure', async () => {
    assert.is(await subscribe('8005', 'dialog'), 202);
    await box.kill('a');
    await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id } = await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings');
    await isLit('early');
    await lab.phones.command({ do: 'answer', call: id });
    await isLit('confirmed');
  });

  it('leave one closed CDR for every call', async () => {
    await lab.reset([], 'b');
    await lab.closedRecords(PATIENT, 4, 'b');
  });
});
