/** Tests the test calls with which Wardline verifies that its emergency numbers are reachable from the PSTN. */
import { CallLab, type Phone } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const NUMBER = '+861065129120';
const HOSPITAL_NUMBER = '01065129000';

interface Tested {
  readonly number: string;
  readonly trunkId: string;
  readonly outcome?: string;
  readonly status?: number;
  readonly failuresInARow: number;
}

spec('test calls', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let urgent: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ policy: { kind: 'return' } });
    // This carrier returns calls to the other node.
    await lab.openCarrier({ agent: 'backup', user: 'backup', port: 5070, policy: { kind: 'return' } }, 'b');
    urgent = await lab.plugIn('8001');
    await lab.logIn(urgent, '1001');
  });

  const test = (trunk: string, node: 'a' | 'b' = 'a'): Promise<Tested> =>
    lab.request<Tested>(node, 'runTestCall', { number: NUMBER, trunk });

  async function nothingIsLeft(node: 'a' | 'b' = 'a'): Promise<void> {
    await lab.waitUntilIdle(node);
    assert.equal(
      await lab.phones.calls(urgent.extension).then((calls) => calls.filter(({ isIncoming }) => isIncoming)),
      [],
    );
  }

  it('exist for each external emergency number on each trunk', async () => {
    const { isOn, tests } = await lab.request<{ isOn: boolean; tests: readonly Tested[] }>('a', 'testCalls');
    assert.is(isOn, false, 'scheduled test calls are disabled in tests');
    assert.equal(
      tests.map(({ number, trunkId }) => [number, trunkId]),
      [
        [NUMBER, 'main'],
        [NUMBER, 'backup'],
      ],
    );
    await assertRejects(lab.request('a', 'runTestCall', { number: '120', trunk: 'main' }), /number/);
  });

  it('loop back to either node with two-way audio and ring no seat', async () => {
    // The node link can drop while the site and its phones start, and no test is sent that the partner has not heard of.
    const first = await waitFor('a test call is sent', async () => {
      const tested = await test('main');
      return tested.outcome === 'notSent' ? notYet(tested) : tested;
    });
    assert.is(first.outcome, 'ok');
    assert.is((await test('backup')).outcome, 'ok');
    assert.is((await test('main', 'b')).outcome, 'ok');
    await nothingIsLeft();
    const [row = []] = await lab.query('SELECT count(*) FROM calls');
    assert.is(Number(row[0]), 0, 'test calls create no CDR');
  });

  it('report whether the call was unanswered, did not return or had one-way audio', async () => {
    const carrier = (policy: object): Promise<unknown> =>
      lab.trunk.command({ do: 'policy', agent: 'carrier', policy } as never);
    await carrier({ kind: 'refuse', status: 503 });
    const refused = await test('main');
    assert.equal([refused.outcome, refused.status, refused.failuresInARow], ['notAnswered', 503, 1]);
    await carrier({ kind: 'answer', afterMs: 0 });
    const lost = await test('main');
    assert.equal([lost.outcome, lost.failuresInARow], ['notReturned', 2]);
    await carrier({ kind: 'return', deafness: 'toCalled' });
    assert.is((await test('main')).outcome, 'silentIn');
    await carrier({ kind: 'return', deafness: 'toCaller' });
    assert.is((await test('main')).outcome, 'silentOut');
    await carrier({ kind: 'return' });
    const healed = await test('main');
    assert.equal([healed.outcome, healed.failuresInARow], ['ok', 0]);
    await nothingIsLeft();
  });

  it("do not capture a real emergency call, even one that shows the hospital's number", async (t) => {
    await lab.trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'answer', afterMs: 0 } });
    t.defer(() => lab.reset([urgent]));
    const tested = test('main');
    const patient = await lab.trunk.call('carrier', '01065129120', HOSPITAL_NUMBER);
    const { id } = await lab.until(
      lab.phones,
      urgent.extension,
      undefined,
      ({ progress }) => progress === 'ringing',
      'the emergency seat rings',
      10_000,
    );
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', patient, 900],
      [lab.phones, urgent.extension, id, urgent.hz],
    );
    assert.not.equal((await tested).outcome, 'ok');
  });

  it('have a real caller called back who hangs up while a failed test is being repeated', async (t) => {
    await lab.trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'ring' } });
    t.defer(() => lab.reset([urgent]));
    const tested = test('main');
    await waitFor('the test call rings', async () =>
      (await lab.trunk.calls('carrier')).some(({ progress }) => progress === 'ringing'),
    );
    const patient = await lab.trunk.call('carrier', '01065129120', '13800138077');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    assert.is((await tested).outcome, 'notAnswered');
    await lab.trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'answer', afterMs: 0 } });
    await waitFor('the call has a CDR', async () => {
      const [row = []] = await lab.query("SELECT count(*) FROM calls WHERE end_reason = 'refused'");
      return Number(row[0]) === 1;
    });
    const { id } = await lab.until(
      lab.phones,
      urgent.extension,
      undefined,
      ({ progress }) => progress === 'ringing',
      'the emergency seat rings for the callback',
      30_000,
    );
    await lab.phones.command({ do: 'answer', call: id });
  });

  it('are ended by the partner without ringing a seat when their node fails, and then run on the partner', async () => {
    // One-way audio keeps the test call in progress.
    const policy = { kind: 'return', deafness: 'toCaller' } as const;
    await lab.trunk.command({ do: 'policy', agent: 'carrier', policy });
    const tested = test('main').catch(() => undefined);
    const areAll = (progress: string) => async () => {
      const calls = (await lab.trunk.calls('carrier')).map((call) => call.progress);
      return (calls.length === 2 && calls.every((one) => one === progress)) || notYet(calls);
    };
    await waitFor('the test call has looped back', areAll('up'));
    await box.kill('a');
    assert.is(await tested, undefined, 'the test call was still in progress');
    await waitFor('both legs have ended', areAll('over'));
    await nothingIsLeft('b');
    await lab.trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'return' } });
    assert.is((await test('backup', 'b')).outcome, 'ok');
  });
});
