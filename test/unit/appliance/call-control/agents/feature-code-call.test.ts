import { FakeClock } from '#cluster/base/clock.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { cases } from '#test/support/cases.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { waitFor } from '#test/support/wait.js';

const LOGIN = `1005#${examplePin('1005')}#`;
const RESULTS = ['loginOk', 'loginWrong', 'ivrNoInput'];

cases<{ readonly keys: string; readonly isDoubled?: true }>(
  'the login code without arguments',
  async ({ keys, isDoubled }) => {
    const clock = new FakeClock();
    const node = new FakeCallNode('a', clock);
    node.register('8005');
    const callId = node.calls('8005', '*11');
    const legId = `${callId}-0`;
    await clock.advance(100);
    for (const key of keys) {
      node.control.sip.onLeg({ kind: 'key', legId, key });
      const leg = { mediaCallId: callId, legTag: legId };
      if (isDoubled) node.control.legs.onMedia({ kind: 'dtmf', transport: 'rtp', leg, key, durationMs: 100 });
      await clock.advance(100);
    }
    // The PIN is hashed in real time.
    await waitFor('the call ends', async () => {
      await clock.advance(5000);
      return node.control.phones.dialling.length === 0;
    });
    return [node.played.find((prompt) => RESULTS.includes(prompt)), node.control.seats.agentOf('seat-8005')];
  },
  [
    ['logs in with the number and the PIN', { keys: LOGIN }, ['loginOk', '1005']],
    ['counts a key once that arrives in two ways', { keys: LOGIN, isDoubled: true }, ['loginOk', '1005']],
    ['refuses a wrong PIN', { keys: '1005#0000#' }, ['loginWrong', undefined]],
    ['refuses an empty PIN', { keys: '1005##' }, ['loginWrong', undefined]],
    ['ends if no key is pressed', { keys: '' }, ['ivrNoInput', undefined]],
    ['ends if the PIN is not finished', { keys: LOGIN.slice(0, -1) }, ['ivrNoInput', undefined]],
  ],
);
