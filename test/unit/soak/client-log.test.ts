import type { Outcome } from '#test/soak/hospital-faults/checker.js';
import { ClientLog } from '#test/soak/hospital-faults/client-log.js';
import { assert, spec } from '#test/support/spec.js';

const UNAVAILABLE = new Error('tickets answered 503: no leader');
const REJECTED = new Error('tickets answered 400: wrong');

/** @returns The logged outcome, and the nodes that were asked. */
async function attempt(canRetry: boolean, ...answers: (Outcome | Error)[]): Promise<string> {
  const log = new ClientLog();
  const nodes: string[] = [];
  const send = async (node: string): Promise<Outcome> => {
    const answer = answers[nodes.push(node) - 1]!;
    if (answer instanceof Error) throw answer;
    return answer;
  };
  log.start({ kind: 'ticket', canRetry, prepare: () => ({ key: '1', send }), collect: async () => [] }, 'a');
  await log.settle();
  return `${log.attempts.map(({ outcome }) => outcome).join()} ${nodes.join()}`;
}

spec("the clients' log of the fault soak", (it) => {
  it('counts an error as a refusal only if the site cannot have acted', async () => {
    assert.is(await attempt(true, REJECTED), 'refused a');
    assert.is(await attempt(true, new Error('curl: (7) Failed to connect')), 'refused a');
    assert.is(await attempt(false, UNAVAILABLE), 'unknown a');
    assert.is(await attempt(false, new Error('curl: (56) Connection reset by peer')), 'unknown a');
  });

  it('repeats an unknown outcome at the partner, whose refusal leaves it unknown', async () => {
    assert.is(await attempt(true, UNAVAILABLE, 'acknowledged'), 'acknowledged a,b');
    assert.is(await attempt(true, UNAVAILABLE, REJECTED), 'unknown a,b');
  });
});
