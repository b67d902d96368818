/**
 * Creates a temporary copy of the installed drachtio-srf's tests, linked to the same library. It differs in three ways:
 * scenarios are escaped so that sipp 3.6 can read them, the configuration points at the testbed's engines, and the
 * modules `tape`, `config` and `./sipp` are placeholders for stand-ins-main.ts.
 */
import { cp, mkdir, mkdtemp, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { projectRoot } from '../project-files.js';
import { parseComposeFile, type SuiteHost } from './compose-file.js';

/** Hosts on which the tests start sipp themselves. Docker would assign them arbitrary addresses. */
const HOSTS_OF_TESTS: readonly SuiteHost[] = [
  { name: 'sipp-uas-b-teardown', address: '172.29.0.50', scenario: 'uas.xml' },
  { name: 'sipp-uas-608', address: '172.29.0.51', scenario: 'uas-608.xml' },
];
export const CONTROL_PORT = 9022;
export const CONTROL_SECRET = 'cymru';
const STAND_INS = ['tape', 'config'] as const;

/**
 * Settings shared by the testbed's processes. They are stored in a file, because some processes run in other
 * namespaces.
 */
export interface TestbedSettings {
  /** Started before the tests. */
  readonly hosts: readonly SuiteHost[];
  readonly hostsOfTests: readonly SuiteHost[];
  /** The values that `config.get(name)` returns. */
  readonly config: Readonly<Record<string, unknown>>;
}

export function settingsPathIn(folder: string): string {
  return join(folder, 'testbed.json');
}

export async function readSettings(folder: string): Promise<TestbedSettings> {
  return JSON.parse(await readFile(settingsPathIn(folder), 'utf8')) as TestbedSettings;
}

/**
 * Escapes "<" and ">" in regexp attributes. XML forbids "<" in an attribute value, and the parser of sipp 3.6 takes ">"
 * for the end of the tag.
 */
export function escapeScenario(text: string): string {
  const spell = (attribute: string): string => attribute.replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return text.replaceAll(/regexp="[^"]*"/g, spell);
}

/** Points each server in the suite's configuration at the testbed host of the same name. */
export function pointAtHosts(
  config: Readonly<Record<string, unknown>>,
  hosts: readonly SuiteHost[],
): Readonly<Record<string, unknown>> {
  const entries = Object.entries(config).map(([name, value]): [string, unknown] => {
    const host = hosts.find((one) => one.name === name);
    if (host === undefined || typeof value !== 'object') return [name, value];
    return [name, { ...value, host: host.address, port: CONTROL_PORT, secret: CONTROL_SECRET }];
  });
  return Object.fromEntries(entries);
}

async function escapeScenarios(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith('.xml')) continue;
    const path = join(folder, name);
    await writeFile(path, escapeScenario(await readFile(path, 'utf8')));
  }
}

async function readSettingsOfSuite(suite: string): Promise<TestbedSettings> {
  const compose = await readFile(join(suite, 'test/docker-compose-testbed.yaml'), 'utf8');
  const config = JSON.parse(await readFile(join(suite, 'config/test.json'), 'utf8')) as Record<
    string,
    unknown
  >;
  const hosts = parseComposeFile(compose);
  return { hosts, hostsOfTests: HOSTS_OF_TESTS, config: pointAtHosts(config, hosts) };
}

/** Creates the packages that the suite requires: the placeholders, and `debug`, which it shares with the library. */
async function makePackages(suite: string, folder: string): Promise<void> {
  for (const name of STAND_INS) {
    await mkdir(join(folder, name), { recursive: true });
    await writeFile(join(folder, name, 'index.js'), '');
  }
  const debug = createRequire(join(suite, 'package.json')).resolve('debug/package.json');
  await symlink(dirname(debug), join(folder, 'debug'));
}

/** Creates the suite folder and returns its path. The caller must remove it. */
export async function makeSuiteFolder(): Promise<string> {
  const suite = join(projectRoot, 'node_modules/drachtio-srf');
  const folder = await mkdtemp(join(tmpdir(), 'wardline-srf-suite-'));
  for (const name of ['test', 'package.json']) {
    await cp(join(suite, name), join(folder, name), { recursive: true });
  }
  // A symlink, so that the library resolves its dependencies from their original location.
  await symlink(join(suite, 'lib'), join(folder, 'lib'));
  await escapeScenarios(join(folder, 'test/scenarios'));
  await makePackages(suite, join(folder, 'node_modules'));
  await mkdir(join(folder, 'logs'));
  await writeFile(settingsPathIn(folder), JSON.stringify(await readSettingsOfSuite(suite)));
  return folder;
}
