/** The host and the client of the triage model, with a real child process that stands in for the model. */
import { rmSync, writeFileSync } from 'node:fs';
import { TriageModelFeature } from '#appliance/business/telephony/triage-model/feature.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { TRIAGE_DEADLINE_MS, triageWithModel } from '#cluster/rules/triage/triage-client.js';
import { readings } from '#test/support/readings.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { SHIPPED_POLICY } from '#test/support/triage/triage-model.js';
import { waitFor } from '#test/support/wait.js';

const PROGRAM = `
  process.on('message', (text) => {
    if (text.startsWith('SIG')) process.kill(process.pid, text);
    else process.send({ score: 1, category: 'other' });
  });
  process.send('ready');`;

async function startHost(t: TestContext) {
  const folder = makeFolder(t);
  const model = { program: `${folder}/model.mjs`, settingFile: `${folder}/model.json` };
  writeFileSync(model.program, PROGRAM);
  writeFileSync(model.settingFile, '');
  const clock = new FakeClock();
  const host = new TriageModelFeature(
    { clock, log: openLog({ name: 'triage', node: 'a', level: 'silent' }) },
    { readings, model },
  );
  t.defer(() => host.stop());
  const state = () => host.rpc.panel?.['triageModelState']?.({});
  const verdictOf = async (text: string) => (await triageWithModel(host, SHIPPED_POLICY, text)).verdict;
  const untilWorking = async () => {
    host.checkConnections();
    await waitFor('the model is ready', () => state() === 'ready');
    assert.is(await verdictOf('你好'), 'unsure');
  };
  await untilWorking();
  return { host, model, clock, state, verdictOf, untilWorking };
}

spec('the triage model in its own process', (it) => {
  it('leaves the rules working once it has been removed', async (t) => {
    const { host, model, state, verdictOf } = await startHost(t);
    rmSync(model.settingFile);
    host.checkConnections();
    assert.equal(
      [state(), await verdictOf('你好'), await verdictOf('他昏迷了')],
      ['notInstalled', 'routine', 'emergency'],
    );
  });

  it('delays no emergency while it hangs, delays other texts only to the deadline, and is replaced', async (t) => {
    const { clock, state, verdictOf, untilWorking } = await startHost(t);
    const verdicts = Promise.all([verdictOf('SIGSTOP'), verdictOf('我妈突然很难受')]);
    assert.is(await verdictOf('他昏迷了'), 'emergency');
    await clock.advance(TRIAGE_DEADLINE_MS);
    assert.equal(await verdicts, ['routine', 'unsure']);
    await clock.advance(60_000);
    await waitFor('the hang is noticed', () => state() === 'failed');
    await untilWorking();
  });

  it('falls back at once when it is killed, and restarts after a pause', async (t) => {
    const { host, clock, state, verdictOf, untilWorking } = await startHost(t);
    assert.is(await verdictOf('SIGKILL'), 'routine');
    host.checkConnections();
    assert.is(state(), 'failed');
    await clock.advance(60_000);
    await untilWorking();
  });

  it('falls back when its host cannot be reached', async () => {
    const access = { askModel: () => Promise.reject(new Error('unreachable')), clock: new FakeClock() };
    assert.is((await triageWithModel(access, SHIPPED_POLICY, '我妈突然很难受')).verdict, 'unsure');
  });
});
