import { readFile, writeFile } from 'node:fs/promises';
import { deviceMethods, type DeviceParts } from '#appliance/call-control/api/device-methods.js';
import { openConfig, type RuntimeConfig } from '#appliance/call-control/config/open-config.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { SignedFile } from '#appliance/call-control/config/signed-file.js';
import { checkConfigChange } from '#firmware-config/changes/check-change.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { admittedNetworksOf, omit, optionsOf } from '#firmware-config/derive/devices.js';
import type { DeviceChange, TrunkInput } from '#cluster/schema/devices.js';
import { staffOf } from '#firmware-config/derive/staff.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { FakeConfigVersions } from '#test/support/fakes/fake-config-versions.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';

const site = parseSite(exampleSite());
const given = parseExampleCalls(site);
const KINDS = ['routing', 'staff', 'settings'] as const;
const CLOSED = 'complaints';
const OPENED = 'oncology';

function openAt(
  folder: string,
  configVersions: FakeConfigVersions,
  clock = new FakeClock(),
): Promise<RuntimeConfig> {
  return openConfig({
    given,
    site,
    folder,
    configVersions,
    dataKey,
    onChange: () => undefined,
    clock,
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
    const { version } = await configVersions.add(kind, withChecksum(kind, moved(config)), 'li');
    await configVersions.activate(kind, version, 'li');
  }
}

/** Makes the saved configs look as if the previous release had validated them. */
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
  for (const versioned of [
    runtimeConfig.devices,
    runtimeConfig.staff,
    runtimeConfig.settings,
    runtimeConfig.routing,
  ])
    await versioned.accepted.poll();
}

spec('a node whose store has a leader, but lacks the configuration that the node has run', (it) => {
  const LATER_MS = 1000;

  /** Runs the changed configuration, and then restarts the node on the other store. */
  async function moveTo(folder: string, other: FakeConfigVersions): Promise<RuntimeConfig> {
    const original = new FakeConfigVersions(LATER_MS / 2);
    const before = await openAt(folder, original);
    await pollAll(before);
    await replaceDepartment(original);
    await pollAll(before);
    return openAt(folder, other);
  }

  async function followUntil(
    node: RuntimeConfig,
    what: string,
    probe: () => Promise<boolean>,
  ): Promise<void> {
    node.start({ subscribe: () => undefined });
    await waitFor(what, probe).finally(() => node.stop());
  }

  it('keeps it if the store is empty or earlier, and writes it back for the other nodes', async (t) => {
    const earlier = new FakeConfigVersions();
    await earlier.change('routing', () => withChecksum('routing', given.routing), 'li');
    for (const other of [new FakeConfigVersions(LATER_MS), earlier]) {
      const node = await moveTo(makeFolder(t), other);
      await pollAll(node);
      assert.equal(describeActiveConfig(node), CHANGED);
      const isBack = async () => (await other.findActive('routing'))?.activatedBy === 'repair';
      await followUntil(node, 'the routing is written back', isBack);
      const spare = await openAt(makeFolder(t), other);
      await pollAll(spare);
      assert.equal([node, spare].map(describeActiveConfig), [CHANGED, CHANGED]);
    }
  });

  it('adopts the older content once a restore has activated it', async (t) => {
    const other = new FakeConfigVersions(LATER_MS);
    await other.change('routing', () => withChecksum('routing', given.routing), 'li');
    await other.change('staff', () => withChecksum('staff', staffOf(given.telephony)), 'li');
    const node = await moveTo(makeFolder(t), other);
    await pollAll(node);
    assert.equal(describeActiveConfig(node), [true, true, false]);
  });

  it('follows the site if a later change there contradicts the lost one', async (t) => {
    const other = new FakeConfigVersions(LATER_MS);
    await other.change('staff', () => withChecksum('staff', staffOf(given.telephony)), 'li');
    const node = await moveTo(makeFolder(t), other);
    await followUntil(node, 'the node follows', async () => describeActiveConfig(node)[0] === true);
    await pollAll(node);
    assert.equal(describeActiveConfig(node), [true, true, false]);
    assert.is((await other.list('routing')).length, 1);
  });
});

spec('caller rules', (it) => {
  it('are encrypted in the store, and read back by another node', async (t) => {
    const configVersions = new FakeConfigVersions();
    const [here, there] = [
      await openAt(makeFolder(t), configVersions),
      await openAt(makeFolder(t), configVersions),
    ];
    const callers = [{ id: 'vip', number: '+8613800130901', priority: 5 }];
    const { version } = await here.routing.propose({ ...given.routing, callers }, 'li');
    await here.routing.activate(version, 'li');
    assert.not.match((await configVersions.getVersion('routing', version)).json, /13800130901/);
    await pollAll(there);
    assert.equal(there.routing.status().config.callers, callers);
  });
});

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

const TRUNK: TrunkInput = {
  id: 'second',
  kind: 'registering',
  host: 'sip.example',
  allowedSources: ['203.0.113.0/28'],
  user: 'hospital',
  password: 'carrier-secret',
  callsMax: 30,
  callerId: '+861065129000',
  drWay: 'manual',
};

spec('phones and trunks', (it) => {
  async function open(folder: string, store = new FakeConfigVersions()) {
    const config = await openAt(folder, store);
    await pollAll(config);
    const change = async (command: DeviceChange): Promise<number> => {
      const { version } = await config.devices.change(command, 'li');
      await config.devices.poll();
      return version;
    };
    const phone = (extension: string) => config.telephony.seats.find((one) => one.extension === extension);
    return { config, store, change, phone };
  }

  it('are encrypted in the store, reach another node, and survive its restart without the store', async (t) => {
    const { store, change, phone } = await open(makeFolder(t));
    await change({ kind: 'addPhones', phones: [{ extension: '8013' }] });
    await change({ kind: 'addTrunks', trunks: [TRUNK] });
    assert.is(phone('8013')?.media, 'srtp');
    assert.match((await store.findActive('devices'))?.json ?? '', /^enc:[\w:-]+$/);
    const folder = makeFolder(t);
    await open(folder, store);
    store.isUnavailable = true;
    const { telephony } = await openAt(folder, store);
    assert.is(telephony.seats.at(-1)?.password, phone('8013')?.password);
    assert.is(telephony.trunks.at(-1)?.password, TRUNK.password);
  });

  it('are refused with the field that the user entered, and nothing is stored', async (t) => {
    const { config, store, change } = await open(makeFolder(t));
    const main = { ...TRUNK, kind: 'static', host: '10.77.0.20' } as const;
    const options = optionsOf(config.devices.accepted.config);
    const wrong: readonly (readonly [DeviceChange, RegExp])[] = [
      [
        { kind: 'addPhones', phones: [{ extension: '8013' }, { extension: '8001' }] },
        / 1\.extension: "8001" is already in use/,
      ],
      [
        { kind: 'addPhones', phones: [{ extension: '120' }] },
        /0\.extension: 120 is already used by the rule/,
      ],
      [
        { kind: 'addPhones', phones: [{ extension: '8013', mac: '80:5E:C0:00:80:12' }] },
        /0\.vendor[^]*0\.mac/,
      ],
      [{ kind: 'changePhone', id: 'seat-8001', phone: { extension: '8002' } }, / extension: "8002"/],
      [{ kind: 'changePhone', id: 'seat-8001', phone: { extension: '8001' }, seen: 'old' }, /another user/],
      [{ kind: 'removePhone', id: 'seat-9999' }, /does not exist/],
      [{ kind: 'addTrunks', trunks: [omit(main, 'user')] }, /0\.host: .* is already in use/],
      [
        { kind: 'addTrunks', trunks: [{ ...TRUNK, host: 'a..b', allowedSources: ['10.07.0.1'] }] },
        /zero[^]*0\.host/,
      ],
      [{ kind: 'changeTrunk', id: 'main', trunk: { ...main, usesSrv: true } }, / host: is an address/],
      [
        { kind: 'addTrunks', trunks: [{ ...TRUNK, domain: 'a>\r\nX: y', login: 'a"b' }] },
        /0\.domain[^]*0\.login/,
      ],
      [
        { kind: 'addTrunks', trunks: [{ ...TRUNK, forwardedCallerId: 'asserted', identityHeader: 'none' }] },
        /0\.identityHeader/,
      ],
      [{ kind: 'removeTrunk', id: 'main' }, /outbound rule[^]*emergency[^]*backup/],
      [
        {
          kind: 'changeOptions',
          options: { ...options, requireEncryption: { phones: true, trunks: false } },
        },
        /8001 \(media\): is not encrypted/,
      ],
    ];
    for (const [command, problem] of wrong) await assertRejects(change(command), problem);
    const seat = { id: 'seat-9999', departments: [], skills: [], takesEmergencies: false };
    await assertRejects(config.staff.change({ kind: 'putSeat', seat }, 'li'), /does not exist/);
    assert.is((await store.list('devices')).length, 1);
  });

  it('never give a replaced device or a restored version the current secrets back', async (t) => {
    const { change, phone } = await open(makeFolder(t));
    const secrets = (): readonly unknown[] => [phone('8012')?.password, phone('8012')?.provisioningKey];
    const edit = (mac: string, label: string): Promise<number> =>
      change({
        kind: 'changePhone',
        id: 'seat-8012',
        phone: { extension: '8012', vendor: 'poly', mac, label },
      });
    const first = secrets();
    await edit('805ec0008012', 'moved');
    assert.equal(secrets(), first);
    const version = await edit('0004f2000001', 'replaced');
    const second = secrets();
    assert.ok(second.every((secret) => !first.includes(secret)));
    await change({ kind: 'resetPhone', id: 'seat-8012', isDeviceRevoked: true });
    const third = secrets();
    assert.ok(third.every((secret) => !second.includes(secret)));
    await change({ kind: 'restore', version });
    assert.equal(secrets(), third);
  });

  it("get a trunk's settings and password back once, and keep what else was saved", async (t) => {
    const { config, change, phone } = await open(makeFolder(t));
    await change({ kind: 'addTrunks', trunks: [TRUNK] });
    const working = config.telephony.trunks;
    await change({ kind: 'changeTrunk', id: TRUNK.id, trunk: { ...TRUNK, domain: 'x', password: 'wrong' } });
    const tried = config.telephony.trunks;
    await change({ kind: 'addPhones', phones: [{ extension: '8013' }] });
    await config.devices.undoTrunks(tried, working.slice(-1));
    await config.devices.poll();
    assert.equal(config.telephony.trunks, working);
    assert.ok(phone('8013'));
    await assertRejects(config.devices.undoTrunks(tried, working.slice(-1)), /another user/);
  });

  it('do not give a new phone the duties of a deleted one', async (t) => {
    const { change, phone } = await open(makeFolder(t));
    await change({ kind: 'removePhone', id: 'seat-8001' });
    await change({ kind: 'addPhones', phones: [{ extension: '8001', departments: ['appointments'] }] });
    assert.equal([phone('8001')?.departments, phone('8001')?.takesEmergencies], [['appointments'], false]);
  });

  it('keep the default networks when a further one is admitted', async (t) => {
    const { config, change } = await open(makeFolder(t));
    await change({ kind: 'addTrunks', trunks: [TRUNK] });
    await change({
      kind: 'changeOptions',
      options: omit(optionsOf(config.devices.accepted.config), 'phoneNetworks'),
    });
    await change({
      kind: 'admitMedia',
      admissions: [
        { setting: 'phoneNetworks', network: '10.9.0.7', parties: ['8001'] },
        { setting: 'unpinnedNetworks', network: '10.77.0.105', parties: ['8005'] },
        { setting: 'mediaNetworks', network: '198.51.100.9', parties: [TRUNK.id] },
      ],
    });
    const { phoneNetworks, unpinnedNetworks, trunks } = config.telephony;
    assert.equal(phoneNetworks, ['10.77.0.0/24', '10.78.0.0/24', '10.9.0.7']);
    assert.equal(unpinnedNetworks, ['10.77.0.105']);
    assert.equal(
      trunks.map(({ mediaNetworks }) => mediaNetworks?.join()),
      ['10.77.0.20', '10.77.0.20', '203.0.113.0/28,198.51.100.9'],
    );
  });

  it("admit a deleted trunk's media only while an earlier call lasts", async (t) => {
    const { config, change } = await open(makeFolder(t));
    await change({ kind: 'addTrunks', trunks: [TRUNK] });
    await change({ kind: 'removeTrunk', id: TRUNK.id });
    const devices = config.devices.accepted.config;
    const removedMs = devices.retiredNetworks[0]?.wallMs ?? NaN;
    const isAdmitted = (oldestCallMs: number): boolean =>
      admittedNetworksOf(site, devices, oldestCallMs, removedMs + 3_600_000).includes('203.0.113.0/28');
    assert.equal([removedMs - 1, removedMs + 1_800_000, Infinity].map(isAdmitted), [true, false, false]);
  });

  it('refuse a number that provisioned phones would cut short, until the phones wait for more digits', async (t) => {
    const { config, change } = await open(makeFolder(t));
    const { routing, staff, settings, devices } = config;
    const addWard = () => change({ kind: 'addPhones', phones: [{ extension: '1201' }] });
    const { numbers } = routing.accepted.config;
    const withWard = {
      ...routing.accepted.config,
      numbers: [...numbers, { ...numbers[2]!, id: 'ward', number: '1192' }],
    };
    const { version } = await routing.propose(withWard, 'li');
    const imported = {
      routing: withWard,
      staff: staff.accepted.config,
      settings: settings.accepted.config,
      devices: devices.accepted.config,
    };
    await assertRejects(addWard(), /0\.extension: provisioned phones would call 120 /);
    await assertRejects(routing.activate(version, 'li'), /would call 119 /);
    await assertRejects(config.replaceAll(imported, 'li'), /would call 119 /);

    const options = optionsOf(devices.accepted.config);
    await change({ kind: 'changeOptions', options: { ...options, phonesWaitForDigits: true } });
    await addWard();
    await routing.activate(version, 'li');
    await change({ kind: 'changeOptions', options });
    const methods = deviceMethods({
      runtimeConfig: config,
      site,
      clock: new FakeClock(),
    } as unknown as DeviceParts);
    const { completeNumbers } = await methods.phoneSecrets({ id: 'seat-8012' });
    assert.equal(
      completeNumbers.filter((number) => number.length === 3),
      ['110', '122'],
    );
  });

  it('are replaced together with the routing that depends on them, or not at all', async (t) => {
    const { config } = await open(makeFolder(t));
    const renamed = (one: object): unknown => JSON.parse(JSON.stringify(one).replaceAll('"main"', '"first"'));
    const { routing, staff, settings, devices } = config;
    const configs = {
      routing: routing.accepted.config,
      staff: staff.accepted.config,
      settings: settings.accepted.config,
      devices: renamed(devices.accepted.config),
    };
    await assertRejects(config.replaceAll(configs, 'li'), /there is no trunk "main"/);
    assert.is((await devices.versions()).length, 1);
    await config.replaceAll({ ...configs, routing: renamed(configs.routing) }, 'li');
    assert.equal(
      [config.telephony.trunks[0]?.id, routing.accepted.config.outbound[0]?.trunkIds[0]],
      ['first', 'first'],
    );
  });
});

spec('the export of the configuration', (it) => {
  async function openSite(folder: string, hasPrompt = true) {
    const runtimeConfig = await openAt(folder, new FakeConfigVersions());
    await pollAll(runtimeConfig);
    await runtimeConfig.flows.poll();
    const parts = { runtimeConfig, site, prompts: { has: () => hasPrompt } };
    return { runtimeConfig, methods: deviceMethods(parts as unknown as DeviceParts) };
  }

  /** Exports a site in which every flow has been copied under a new ID. */
  async function exportEdited(folder: string) {
    const { runtimeConfig, methods } = await openSite(folder);
    const flows = runtimeConfig.flows.accepted.config.flows.flatMap((flow) => [
      flow,
      { ...flow, id: `${flow.id}-2` },
    ]);
    const { version } = await runtimeConfig.flows.propose({ version: 1, flows }, 'li');
    await runtimeConfig.flows.activate(version, 'li');
    return { flows, file: { ...(await methods.exportConfig({})), by: 'li' } };
  }

  it('refuses to activate or roll back to flows that lack one which a number uses', async (t) => {
    const { flows, routing } = (await openSite(makeFolder(t))).runtimeConfig;
    const before = flows.accepted.config;
    const first = flows.status().version;
    const more = { ...before, flows: [...before.flows, { ...before.flows[0]!, id: 'night' }] };
    await flows.activate((await flows.propose(more, 'li')).version, 'li');
    const rules = routing.accepted.config;
    const numbers = rules.numbers.map((rule) =>
      rule.flowId === undefined ? rule : { ...rule, flowId: 'night' },
    );
    await routing.activate((await routing.propose({ ...rules, numbers }, 'li')).version, 'li');
    await assertRejects(flows.rollBack('li'), /the flow "night" answers/);
    await assertRejects(flows.activate(first, 'li'), /the flow "night" answers/);
    await routing.rollBack('li');
    await flows.rollBack('li');
    assert.equal(flows.accepted.config, before);
  });

  it('carries the IVR flows to another site, and a file without flows keeps the current ones', async (t) => {
    const { flows, file } = await exportEdited(makeFolder(t));
    const { runtimeConfig, methods } = await openSite(makeFolder(t));
    await methods.importConfig(file);
    assert.equal(runtimeConfig.flows.accepted.config.flows, flows);
    await methods.importConfig(omit(file, 'flows'));
    assert.equal(runtimeConfig.flows.accepted.config.flows, flows);
  });

  it('is not imported at all if a flow is invalid, is missing for a number, or needs a prompt that the site lacks', async (t) => {
    const { file } = await exportEdited(makeFolder(t));
    const { runtimeConfig, methods } = await openSite(makeFolder(t), false);
    for (const flows of [file.flows, [{ id: 'broken' }]])
      await assertRejects(Promise.resolve(methods.importConfig({ ...file, flows })), /flows\[\d+\]/);
    const withoutFlows = Promise.resolve(methods.importConfig({ ...file, flows: [] }));
    await assertRejects(withoutFlows, /numbers\[\d+\]\.flowId.*no flow "hospital"/);
    assert.is((await runtimeConfig.devices.versions()).length, 1);
  });
});

spec('following the store', (it) => {
  it('activates a change whose only notification came while the store was unavailable', async (t) => {
    const [configVersions, clock] = [new FakeConfigVersions(), new FakeClock()];
    const runtimeConfig = await openAt(makeFolder(t), configVersions, clock);
    await pollAll(runtimeConfig);
    let notify = (): void => undefined;
    runtimeConfig.start({ subscribe: (_topics, listener) => void (notify = listener) });
    await runtimeConfig.flows.poll();
    await clock.advance(5000);
    await replaceDepartment(configVersions);
    configVersions.isUnavailable = true;
    notify();
    await clock.advance(5000);
    assert.not.ok(runtimeConfig.routing.status().isFollowing);
    configVersions.isUnavailable = false;
    await waitFor('the change is active', async () => {
      await clock.advance(500);
      return describeActiveConfig(runtimeConfig).join() === CHANGED.join();
    });
    runtimeConfig.stop();
    await pollAll(runtimeConfig);
  });
});

spec('a new shared secret', (it) => {
  it('is in use at once, and outlasts a change of the configuration', async (t) => {
    const versions = new FakeConfigVersions();
    const runtimeConfig = await openAt(makeFolder(t), versions);
    const { telephony } = runtimeConfig;
    await pollAll(runtimeConfig);
    runtimeConfig.useSharedSecret('f'.repeat(64));
    assert.is(telephony.sharedSecret, 'f'.repeat(64));
    await replaceDepartment(versions);
    await pollAll(runtimeConfig);
    assert.equal([describeActiveConfig(runtimeConfig), telephony.sharedSecret], [CHANGED, 'f'.repeat(64)]);
  });
});
