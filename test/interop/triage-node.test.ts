/** The real triage model on a lab node: in root's files, and run by the business service's user. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import type { ModelSetting } from '#ops/triage/open-model.js';
import { makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { obtainTriageModel } from '#test/support/triage/triage-model.js';
import { notYet, waitFor } from '#test/support/wait.js';

const ADDRESS = SERVICE_ADDRESSES.a;
const NODE = { id: 'a', location: 'site', role: 'full', address: ADDRESS, serviceAddress: ADDRESS };

spec('the triage model on a node', { deadlineMs: 280_000 }, (it) => {
  it('starts when its files arrive, returns after a crash of its host, and stops when they go', async (t) => {
    const settingFile = await obtainTriageModel(undefined, () => undefined);
    const { folder } = JSON.parse(readFileSync(settingFile, 'utf8')) as ModelSetting;
    const site = { ...(exampleSite() as object), layout: 'single', nodes: [NODE], vaults: [] };
    const { box } = makeTestBox({ site });
    t.defer(() => box.stop());
    await box.start();
    const installed = `${await box.rootOf('a')}/var/lib/wardline/triage`;
    const untilState = (wanted: string) =>
      waitFor(
        `the model is ${wanted}`,
        async () => {
          const state = await box.requestBusiness('a', 'triageModelState');
          return state === wanted || notYet(state);
        },
        { deadlineMs: 60_000, intervalMs: 200 },
      );
    const ask = (text: string) => box.requestBusiness('a', 'triageOpinion', { text });

    for (const name of [folder, 'model.json'])
      cpSync(join(dirname(settingFile), name), join(installed, name), { recursive: true });
    await untilState('ready');
    await box.killService('a', 'business');
    await untilState('ready');
    const [urgent, routine] = [await ask('我爸怎么喊都不睁眼'), await ask('请问停车场怎么走')];
    assert.ok(urgent!.score > 0.5 && routine!.score < 0.5);

    rmSync(join(installed, 'model.json'));
    await untilState('notInstalled');
    assert.is(await ask('我爸怎么喊都不睁眼'), null);
  });
});
