/** Runs the panel, the business features and call control's configuration on a store that holds the 1.3 data set. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { openConfig, type RuntimeConfig } from '#appliance/call-control/config/open-config.js';
import { AuditLog } from '#cluster/audit/audit-log.js';
import { LocalLog } from '#cluster/audit/local-log.js';
import { FakeClock } from '#cluster/base/clock.js';
import { dataKeyId } from '#cluster/base/data-key-file.js';
import { openLog } from '#cluster/base/log.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { checkConfigChange } from '#firmware-config/changes/check-change.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { argon2Passwords } from '#web-admin/auth/passwords.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { EMPTY_CONTROL, openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { callOf, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import type { TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { createSeals, identityOver } from '#test/support/store/test-seals.js';

/** Every clock starts here, a few minutes after the last row was written. */
export const NOW_WALL_MS = Date.parse('2026-12-28T09:50:00+08:00');
export const DEADLINE_MS = 30_000;

function deriveKeyFile(text: string): string {
  const secret = createHash('sha256').update(text).digest();
  return `${dataKeyId(secret)}:${secret.toString('hex')}\n`;
}

/** The contents of the site's key files. */
export const KEY_FILES = {
  data: deriveKeyFile('Wardline 1.0 data set'),
  seal: deriveKeyFile('Wardline 1.1 data set'),
};
export const dataKey = DataKey.parse(KEY_FILES.data);
// The data set has the certificate of its CA, which is enough to verify, but not the key.
const credentials = { ...createTestCa()('admin.a'), ca: readFixture('cluster-ca.pem') };
const log = openLog({ name: 'test', level: 'silent' });

export function readFixture(name: string): string {
  return readFileSync(`${projectRoot}/test/contract/release-1.3/${name}`, 'utf8');
}

/** Fills an empty store with a dump, without migrating it. */
export function loadDump(store: StorePort, dump = readFixture('store.sql')): Promise<void> {
  const statements = dump.split('\n').filter((line) => line.endsWith(';'));
  return store.execute(
    statements.map((sql) => [sql]),
    DEADLINE_MS,
  );
}

async function openStoredConfig(
  t: TestContext,
  store: StorePort,
  dataKey: DataKey,
  clock: FakeClock,
): Promise<RuntimeConfig> {
  const site = parseSite(exampleSite('single'));
  const config = await openConfig({
    given: parseExampleCalls(site),
    site,
    folder: makeFolder(t),
    configVersions: new RqliteConfigVersions({ store, clock, deadlineMs: DEADLINE_MS }),
    dataKey,
    past: new RqliteCdrs({ store, dataKey, deadlineMs: DEADLINE_MS }),
    check: async (question) => checkConfigChange(question),
    onChange: () => undefined,
    clock,
    log,
  });
  const all = [config.devices, config.staff, config.settings, config.routing, config.flows];
  // A version that depends on the others is accepted in the second round.
  for (const { accepted } of [...all, ...all]) await accepted.poll();
  return config;
}

/** The log is not started, so it adds nothing to the store. */
async function openAudit(t: TestContext, store: StorePort, clock: FakeClock): Promise<AuditLog> {
  const local = await LocalLog.open({ folder: makeFolder(t), node: 'a', clock, rng: t.rng, log });
  t.defer(() => local.close());
  return new AuditLog({
    siteId: 'box',
    node: 'a',
    local,
    folder: makeFolder(t),
    peers: [],
    vaults: [],
    store,
    getCredentials: async () => credentials,
    clock,
    log,
  });
}

/** The answers of a call control in which agent 1001 is talking to 13800138000, in the call `live`. */
function callControlAnswers({ routing, settings, flows, telephony }: RuntimeConfig) {
  return {
    calls: [
      callOf('live', {
        ...talkingAt('8001'),
        caller: { kind: 'trunk', trunkId: 'main', number: '+8613800138000' },
      }),
    ],
    seats: [seatOf('8001')],
    directory: {
      ...(EMPTY_CONTROL['directory'] as object),
      departments: routing.status().config.departments,
      agents: telephony.agents,
      numberPlan: routing.status().config.numberPlan,
    },
    routing: () => routing.status(),
    routingVersions: () => routing.versions(),
    settings: () => settings.status(),
    settingsVersions: () => settings.versions(),
    flows: () => flows.status(),
    flowsVersions: () => flows.versions(),
  };
}

/** @param rotatedKeys Replace the data set's keys. */
export async function openSite(
  t: TestContext,
  store: StorePort,
  rotatedKeys?: typeof KEY_FILES,
): Promise<{ panel: OpenedPanel; config: RuntimeConfig; node: BusinessNode }> {
  const clock = new FakeClock({ wallMs: NOW_WALL_MS });
  const keys = rotatedKeys ?? KEY_FILES;
  const dataKey = DataKey.parse(keys.data);
  const seals = createSeals(store, { key: new SealKey(keys.seal), dataKey, clock });
  // The HIS is down, so every patient that is found comes from the data set.
  const node = new BusinessNode(t, store, () => Promise.reject(new Error('the HIS is down')), dataKey);
  node.clock.shiftMs = NOW_WALL_MS - Date.now();
  // A node that is not serving loads its settings, but neither connects to a gateway nor changes a row.
  node.isServing = false;
  await node.tick();
  const config = await openStoredConfig(t, store, dataKey, clock);
  const panel = await openPanel({
    seals,
    clock,
    database: store,
    credentials,
    dataKey,
    accounts: {
      store: identityOver(seals),
      dataKey,
      passwords: argon2Passwords,
    },
    cdrs: new RqliteCdrs({ store, dataKey, deadlineMs: DEADLINE_MS }),
    audit: await openAudit(t, store, clock),
    dataFolder: makeFolder(t),
    serve: async (service, method, params): Promise<unknown> => {
      if (service === 'business') return node.business.panelMethods[method]?.(params);
      const answer = panel.answers.get(method);
      return typeof answer === 'function' ? (answer as () => unknown)() : answer;
    },
  });
  t.defer(() => panel.server.close());
  for (const [method, answer] of Object.entries(callControlAnswers(config)))
    panel.answers.set(method, answer);
  await panel.server.ready();
  // One poll is enough.
  panel.live.start();
  panel.live.stop();
  await clock.advance(1);
  await panel.live.refreshDirectory();
  return { panel, config, node };
}
