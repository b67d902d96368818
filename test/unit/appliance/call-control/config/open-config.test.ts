import { readFile, writeFile } from 'node:fs/promises';
import { openConfig, type RuntimeConfig } from '../../../../../appliance/call-control/config/open-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { SignedFile } from '../../../../../cluster/store/config/signed-file.js';
import { checkConfigChange } from '../../../../../firmware-config/validate/check-change.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { staffOf } from '../../../../../firmware-config/derive/staff.js';
import { sealConfig } from '../../../../../firmware-config/load/sealed-config.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigVersions } from '../../../../support/fakes/fake-config-versions.js';
import { assert, spec } from '../../../../support/spec.js';
import { makeFolder } from '../../../../support/store/make-folder.js';

const site = parseSite(exampleSite());
const given = parseExampleCalls(site);
const KINDS = ['routing', 'staff', 'settings'] as const;
const CLOSED = 'complaints';
const OPENED = 'paediatrics';

function openAt(folder: string, configVersions: FakeConfigVersions): Promise<RuntimeConfig> {
  return openConfig({
    given,
    site,
    folder,
    configVersions,
    onChange: () => undefined,
    clock: new FakeClock(),
    check: (question) => Promise.resolve(question).then(checkConfigChange),
    past: { findCalls: () => Promise.resolve([]), findTriggers: () => Promise.resolve([]) },
    log: openLog({ name: 'test', level: 'silent' }),
  });
}

/** Replaces one department with another in both the routing and the staff configuration. */
async function replaceDepartment(configVersions: FakeConfigVersions): Promise<void> {
  const moved = (config: object): object =>
    JSON.parse(JSON.stringify(config).replaceAll(`"${CLOSED}"`, `"${OPENED}"`)) as object;
  for (const [kind, config] of [
    ['routing', given.routing],
    ['staff', staffOf(given.telephony)],
  ] as const) {
    const { version } = await configVersions.add(kind, sealConfig(kind, moved(config)), 'li');
    await configVersions.activate(kind, version, 'li');
  }
}

/** Makes the saved configs look as if the previous release had sealed them. */
async function makeOlder(folder: string): Promise<void> {
  for (const kind of KINDS) {
    const file = await SignedFile.open(`${folder}/accepted-${kind}.json`, `${folder}/accepted-key.pem`);
    const kept = (await file.read()) as { readonly json: string } | undefined;
    if (kept === undefined) continue;
    const { config } = JSON.parse(kept.json) as { readonly config: object };
    await file.write({ ...kept, json: JSON.stringify({ seal: 'of another release', config }) });
  }
}

const describeActiveConfig = (runtimeConfig: RuntimeConfig): readonly boolean[] => [
  runtimeConfig.routing.status().config.departments.some(({ id }) => id === CLOSED),
  runtimeConfig.telephony.seats.some((seat) => seat.departments.includes(CLOSED)),
  runtimeConfig.telephony.seats.some((seat) => seat.departments.includes(OPENED)),
];
const CHANGED = [false, false, true];

async function pollAll(runtimeConfig: RuntimeConfig): Promise<void> {
  for (const versioned of [runtimeConfig.staff, runtimeConfig.settings, runtimeConfig.routing])
    await versioned.accepted.poll();
}

spec('configuration changes that are individually incompatible with the initial setup', (it, before) => {
  const configVersions = new FakeConfigVersions();

  before(() => replaceDepartment(configVersions));

  it('are accepted together by a node with an empty disk', async (t) => {
    const runtimeConfig = await openAt(makeFolder(t), configVersions);
    assert.equal(describeActiveConfig(runtimeConfig), [true, true, false]);
    await pollAll(runtimeConfig);
    assert.equal(describeActiveConfig(runtimeConfig), CHANGED);
    assert.equal(
      KINDS.map((kind) => runtimeConfig[kind].accepted.status().refused),
      [null, null, null],
    );
  });

  it('are restored from disk after an upgrade without the store', async (t) => {
    const folder = makeFolder(t);
    await pollAll(await openAt(folder, configVersions));
    await makeOlder(folder);
    const unavailable = new FakeConfigVersions();
    unavailable.isUnavailable = true;
    assert.equal(describeActiveConfig(await openAt(folder, unavailable)), CHANGED);
    const path = `${folder}/accepted-staff.json`;
    await writeFile(path, (await readFile(path, 'utf8')).slice(1));
    assert.equal(
      describeActiveConfig(await openAt(folder, unavailable)),
      [true, true, false],
      'one unreadable file makes all documents fall back',
    );
  });
});
