/**
 * Reads the configs with which a node's processes start. A config that was validated when it was rendered is not
 * validated again: loading the validator costs half a second of CPU, which would delay the restart of a crashed
 * call-handling process by as much.
 */
import { readFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { deepFreeze } from '#cluster/base/json.js';
import { checkTelephony, type TelephonyContext } from '../validate/check-telephony.js';
import { configErrors } from '#cluster/schema/errors.js';
import { getNode, type Site } from '../derive/site-nodes.js';
import { invalidConfig, type ConfigKind } from '#cluster/schema/problems.js';
import { openChecksummed } from './config-checksum.js';
import type { NodeConfig } from '../schema/node.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { SiteNode } from '../schema/site.js';
import type { Telephony } from '#cluster/schema/telephony.js';

export interface Configs {
  readonly site: Site;
  readonly node: NodeConfig;
  /** This node's entry in the site config. */
  readonly own: SiteNode;
}

/** The configs with which call control starts. */
export interface ApplianceConfigs extends Configs {
  readonly telephony: Telephony;
  readonly routing: Routing;
}

function reason(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** @returns The path of each config, keyed by kind. */
function parseArguments<Kind extends ConfigKind>(
  args: readonly string[],
  kinds: readonly Kind[],
): Readonly<Record<Kind, string>> {
  let values: Readonly<Record<string, unknown>>;
  try {
    const options = Object.fromEntries(kinds.map((kind) => [kind, { type: 'string' } as const]));
    ({ values } = parseArgs({ args: [...args], options }));
  } catch (error) {
    throw configErrors.CONFIG_BAD_ARGUMENT({ problem: reason(error) });
  }
  for (const kind of kinds)
    if (values[kind] === undefined)
      throw configErrors.CONFIG_BAD_ARGUMENT({ problem: `--${kind} is missing` });
  return values as Readonly<Record<Kind, string>>;
}

async function readJson(kind: ConfigKind, path: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(path, 'utf8')) as unknown;
  } catch (error) {
    throw configErrors.CONFIG_UNREADABLE({ config: kind, path, problem: reason(error) }, error);
  }
}

/** @param loadParser Called only if the config's checksum is missing or invalid. */
async function readConfig<T>(
  kind: ConfigKind,
  path: string,
  loadParser: () => Promise<(input: unknown) => T>,
): Promise<T> {
  const opened = openChecksummed(kind, await readJson(kind, path));
  if (opened.isValidated) return deepFreeze(opened.config as T);
  const parse = await loadParser();
  return parse(opened.config);
}

/** @throws CONFIG_UNREADABLE, CONFIG_INVALID */
export function readSite(path: string): Promise<Site> {
  return readConfig('site', path, async () => (await import('./parse-site.js')).parseSite);
}

async function readHost(
  paths: Readonly<Record<'site' | 'node', string>>,
): Promise<Pick<Configs, 'site' | 'node'>> {
  const site = await readSite(paths.site);
  const node = await readConfig('node', paths.node, async () => {
    await (await import('./upgrade-origin.js')).assertUpgradable(paths.node);
    return (await import('./parse-node.js')).parseNode;
  });
  return { site, node };
}

async function readSiteAndNode(paths: Readonly<Record<'site' | 'node', string>>): Promise<Configs> {
  const { site, node } = await readHost(paths);
  return { site, node, own: getNode(site, node.nodeId) };
}

/**
 * Reads the site and node configs.
 * @param args The command-line arguments: `--site FILE --node FILE`.
 * @throws CONFIG_BAD_ARGUMENT, CONFIG_UNREADABLE, CONFIG_INVALID, UPGRADE_RELEASE_TOO_OLD
 */
export async function readConfigs(args: readonly string[]): Promise<Configs> {
  return readSiteAndNode(parseArguments(args, ['site', 'node']));
}

/**
 * Like `readConfigs`, for a host that may be a separate vault host and so is not one of the site's nodes.
 * @throws The same errors as `readConfigs`.
 */
export async function readHostConfigs(args: readonly string[]): Promise<Pick<Configs, 'site' | 'node'>> {
  return readHost(parseArguments(args, ['site', 'node']));
}

/**
 * The checksum shows that the config was validated, but not against which routing and site configs, so check that again.
 */
function checkConsistency(telephony: Telephony, context: TelephonyContext): void {
  const problems = checkTelephony(telephony, context);
  if (problems.length > 0) throw invalidConfig('telephony', problems);
}

/** For a running service, whose site config may be older than the file. @throws CONFIG_UNREADABLE */
export async function readSharedSecret({ paths }: NodeConfig): Promise<string> {
  const read = await readJson('telephony', `${paths.config}/telephony.json`);
  return (openChecksummed('telephony', read).config as Telephony).sharedSecret;
}

export interface CallConfigPaths {
  readonly telephony: string;
  readonly routing: string;
}

/** @throws CONFIG_UNREADABLE, CONFIG_INVALID */
export async function readCallConfigs(
  paths: CallConfigPaths,
  site: Site,
): Promise<Pick<ApplianceConfigs, 'telephony' | 'routing'>> {
  const routing = await readConfig(
    'routing',
    paths.routing,
    async () => (await import('./parse-routing.js')).parseRouting,
  );
  const context = { routing, site };
  const telephony = await readConfig('telephony', paths.telephony, async () => {
    const { parseTelephony } = await import('./parse-telephony.js');
    return (input) => parseTelephony(input, context);
  });
  checkConsistency(telephony, context);
  return { telephony, routing };
}

/**
 * Reads all four configs for call control.
 * @param args The command-line arguments: `--site FILE --node FILE --telephony FILE --routing FILE`.
 * @throws The same errors as `readConfigs`.
 */
export async function readApplianceConfigs(args: readonly string[]): Promise<ApplianceConfigs> {
  const paths = parseArguments(args, ['site', 'node', 'telephony', 'routing']);
  const configs = await readSiteAndNode(paths);
  return { ...configs, ...(await readCallConfigs(paths, configs.site)) };
}
