import type { GoLiveResult } from '#ops/drill/go-live-contract.js';
import { wardline } from '#test/support/backup/backup-commands.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';

story('wardline doctor tests the emergency path during a call, and rings no seat', async (site) => {
  const { box, lab } = site;
  const call = await site.answer(await site.logInAgent('8005'), await site.dial(MAIN_NUMBER, '13800137401'));
  const urgent = await site.logInAgent('8001');
  await lab.trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'return' } });
  await lab.openCarrier({ agent: 'backup', user: 'backup', port: 5070, policy: { kind: 'return' } });
  const operator = await site.panel('operations');
  for (const trunk of ['main', 'backup'])
    await operator.post('test-calls', { number: '+861065129120', trunk });

  const { state, lines } = JSON.parse(await wardline(box, 'a', 'doctor', '--json')) as GoLiveResult;

  const problemsOf = (id: string) => lines.find((line) => line.id === id)!.problems;
  assert.equal([...problemsOf('trunks'), ...problemsOf('emergency'), ...problemsOf('emergencyKey')], []);
  assert.is(state, 'failed');
  const phoneProblems = problemsOf('phones')
    .map(({ text }) => text)
    .join('\n');
  assert.match(phoneProblems, /not registered: 8002, 8003, 8004, 8006,/);
  assert.match(phoneProblems, /same model as 8001 .* has passed its check/);
  assert.equal(
    (await lab.phones.calls(urgent.extension)).filter(({ isIncoming }) => isIncoming),
    [],
  );
  await lab.waitForTwoWayAudio(call.caller, call.agent);
});
