/** Gives a test panel call control's own phones and trunks, with their validation, on the example site. */
import { deviceMethods, type DeviceParts } from '#appliance/call-control/api/device-methods.js';
import { openConfig, type RuntimeConfig } from '#appliance/call-control/config/open-config.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { ConfigVersionsPort } from '#cluster/store/config/config-versions-port.js';
import { checkConfigChange } from '#firmware-config/changes/check-change.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { EXAMPLE_DIRECTORY } from '../browser/example-snapshot.js';
import { parseExampleCalls } from '../example-calls.js';
import { FakeConfigVersions } from '../fakes/fake-config-versions.js';
import { dataKey } from '../store/test-data-key.js';
import type { OpenedPanel } from './open-panel.js';

export async function serveRealDevices(
  { answers, live }: OpenedPanel,
  folder: string,
  configVersions: ConfigVersionsPort = new FakeConfigVersions(),
): Promise<RuntimeConfig> {
  const site = parseSite(exampleSite());
  const given = parseExampleCalls(site);
  const runtimeConfig = await openConfig({
    given,
    site,
    folder,
    configVersions,
    dataKey,
    onChange: () => undefined,
    clock: new FakeClock(),
    check: (question) => Promise.resolve(question).then(checkConfigChange),
    past: { findCalls: () => Promise.resolve([]), findTriggers: () => Promise.resolve([]) },
    log: openLog({ name: 'test', level: 'silent' }),
  });
  await runtimeConfig.devices.accepted.poll();
  const methods = deviceMethods({ runtimeConfig, site } as unknown as DeviceParts);
  answers.set('devices', methods.devices);
  answers.set('changeDevices', async (...args: Parameters<typeof methods.changeDevices>) => {
    const changed = await methods.changeDevices(...args);
    await runtimeConfig.devices.accepted.poll();
    return changed;
  });
  for (const node of ['', 'b ', 'd ']) {
    answers.set(`${node}deviceStatus`, { version: 1, contacts: {}, channels: {} });
    answers.set(`${node}blockedAudio`, []);
    answers.set(`${node}awaitDevices`, true);
  }
  const { departments, numberPlan } = given.routing;
  answers.set('directory', { ...EXAMPLE_DIRECTORY, departments, numberPlan });
  await live.refreshDirectory();
  return runtimeConfig;
}
