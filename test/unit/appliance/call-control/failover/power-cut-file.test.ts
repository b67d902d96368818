import { writeFile } from 'node:fs/promises';
import { openPowerCut, type PowerCutOptions } from '#appliance/call-control/failover/power-cut-file.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const log = openLog({ name: 'test', level: 'silent' });

type Start = Pick<PowerCutOptions, 'hasBooted' | 'lastAliveWallMs' | 'startedWallMs'>;

function boot(lastAliveWallMs: number, startedWallMs: number): Start {
  return { hasBooted: true, lastAliveWallMs, startedWallMs };
}

function restart(lastAliveWallMs: number, startedWallMs: number): Start {
  return { hasBooted: false, lastAliveWallMs, startedWallMs };
}

async function findOutage(path: string, start: Start): Promise<readonly number[] | undefined> {
  const powerCut = await openPowerCut({ path, log, ...start });
  return powerCut && [powerCut.fromWallMs, powerCut.untilWallMs];
}

spec('the power cut file', (it) => {
  it('keeps an outage over a restart and a second cut, until it is forgotten', async (t) => {
    const path = `${makeFolder(t)}/power-cut.json`;
    assert.equal(await findOutage(path, boot(1000, 2000)), [1000, 2000]);
    assert.equal(await findOutage(path, restart(3000, 4000)), [1000, 2000]);
    assert.equal(await findOutage(path, boot(5000, 6000)), [1000, 6000]);
    const powerCut = await openPowerCut({ path, log, ...restart(7000, 8000) });
    assert.is(powerCut?.lastCutWallMs, 5000);
    await powerCut?.forget();
    assert.is(await findOutage(path, restart(9000, 10_000)), undefined);
  });

  it('dates an outage that follows the very first boot', async (t) => {
    const path = `${makeFolder(t)}/power-cut.json`;
    assert.equal(await findOutage(path, boot(0, 2000)), [0, 2000]);
    assert.equal(await findOutage(path, boot(3000, 4000)), [3000, 4000]);
  });

  it('excludes no call by its time if the node boots with a clock that is behind', async (t) => {
    const path = `${makeFolder(t)}/power-cut.json`;
    assert.equal(await findOutage(path, boot(5000, 1000)), [5000, Number.MAX_SAFE_INTEGER]);
  });

  it('reports the outage although the file is damaged or cannot be written', async (t) => {
    const path = `${makeFolder(t)}/power-cut.json`;
    await writeFile(path, '{"fromWallMs":');
    assert.equal(await findOutage(path, boot(1000, 2000)), [1000, 2000]);
    assert.equal(await findOutage(`${path}/below-a-file`, boot(1000, 2000)), [1000, 2000]);
  });
});
