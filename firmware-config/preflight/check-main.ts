/**
 * Preflight check: verifies that this host can run as a node and that its configs leave no caller unserved, and renders
 * the node's files.
 *
 *     node dist/firmware-config/preflight/check-main.js SITE.json NODE.json \
 *       [--telephony FILE --routing FILE] [--render DIR]
 *
 * Prints "ok" and exits with 0, or prints one problem per line with its fix and exits with 1. Invalid arguments exit
 * with 2. With --render, all files are written below DIR even if the host has problems, since the configs are valid by
 * then. The exception is rendering to "/" on a host that is not this node. A full node is rendered from four configs, a
 * witness or vault host from two.
 */
import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { dataPath } from '../paths/data-folders.js';
import { describeProblem } from '#cluster/schema/problems.js';
import { readCallConfigs, readHostConfigs, type CallConfigPaths } from '../load/read-config.js';
import { readNetwork } from '../load/read-network.js';
import { assertUpgradable } from '../load/upgrade-origin.js';
import { renderNode } from '../render/render-node.js';
import { renderSystem } from '../render/render-system.js';
import { writeRendered } from '../render/write-rendered.js';
import { findPartner, getHost, type Site, type SiteHost } from '../derive/site-nodes.js';
import { pkiFiles } from '../paths/recording-files.js';
import { checkPanelChangesSurvive } from './changed-in-panel.js';
import { decideDispatchProblems } from './decide-dispatch-problems.js';
import { decideMediaProblems } from './decide-media-problems.js';
import { decideNumberProblems } from './decide-number-problems.js';
import { decidePasswordProblems } from './decide-password-problems.js';
import { decideHostProblems } from './decide-host-problems.js';
import { refuseLeadingZeros } from '../schema/leading-zeros.js';
import { findClockOffsetMs, readPanelDate } from './partner-clock.js';
import { readHostFacts } from './read-host-facts.js';
import { findRtpengineWarning } from './rtpengine-version.js';
import type { HostFacts } from './host-facts.js';

const USAGE =
  'usage: check-main.js SITE.json NODE.json [--telephony FILE --routing FILE] [--render ' +
  'DIR]\nRendering a full node requires all four config files.\n';

interface CheckArguments {
  readonly site: string;
  readonly node: string;
  readonly calls?: CallConfigPaths;
  readonly renderFolder?: string;
}

/** @returns Undefined if the arguments are invalid. */
function findArguments(args: readonly string[]): CheckArguments | undefined {
  try {
    const text = { type: 'string' } as const;
    const options = { render: text, telephony: text, routing: text };
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const [site, node, ...rest] = positionals;
    const { render, telephony, routing } = values;
    if (site === undefined || node === undefined || rest.length > 0) return undefined;
    const folder = render === undefined ? {} : { renderFolder: render };
    if (telephony === undefined && routing === undefined) return { site, node, ...folder };
    if (telephony === undefined || routing === undefined) return undefined;
    return { site, node, calls: { telephony, routing }, ...folder };
  } catch {
    return undefined;
  }
}

/** Whether this host lacks the node's address. Installing there would start a duplicate of the running node. */
function isOtherMachine({ interfaces }: HostFacts, { address }: SiteHost): boolean {
  return ![...interfaces.values()].flat().includes(address);
}

async function compareClocks(site: Site, own: SiteHost): Promise<Pick<HostFacts, 'partnerClockOffsetMs'>> {
  const partner = own.role === 'full' ? findPartner(site, own.id) : undefined;
  if (partner === undefined) return {};
  const offsetMs = await findClockOffsetMs(
    () => readPanelDate(partner.address, site.ports.panel),
    new RealClock(),
  );
  if (offsetMs !== undefined) return { partnerClockOffsetMs: offsetMs };
  process.stderr.write(
    `warning: the panel of node ${partner.id} does not answer, so the clocks were not compared\n`,
  );
  return {};
}

async function main(): Promise<number> {
  const args = findArguments(process.argv.slice(2));
  if (args === undefined) {
    process.stderr.write(USAGE);
    return 2;
  }
  const { site, node } = await readHostConfigs(['--site', args.site, '--node', args.node]);
  const own = getHost(site, node.nodeId);
  const calls = args.calls === undefined ? undefined : await readCallConfigs(args.calls, site);
  refuseLeadingZeros('site', site);
  refuseLeadingZeros('telephony', calls?.telephony);
  if (args.renderFolder !== undefined && own.role === 'full' && calls === undefined) {
    process.stderr.write(USAGE);
    return 2;
  }
  if (calls !== undefined) await checkPanelChangesSurvive({ ...calls, site }, dataPath(node.paths, 'calls'));
  await assertUpgradable(`${node.paths.config}/node.json`);
  const { mtimeMs: builtAtMs } = await stat(fileURLToPath(import.meta.url));
  const facts = await readHostFacts({
    site,
    node,
    wallMs: new RealClock().wallMs(),
    builtAtMs,
    ...(await compareClocks(site, own)),
    ...(calls === undefined ? {} : { telephony: calls.telephony }),
  });
  if (args.renderFolder !== undefined) {
    if (resolve(args.renderFolder) === '/' && isOtherMachine(facts, own))
      process.stderr.write(`nothing was written: this machine does not have the address of node ${own.id}\n`);
    else
      await writeRendered(
        [
          ...renderNode(site, node, calls),
          ...renderSystem(site, node, calls?.telephony, await readNetwork(node.paths)),
        ],
        args.renderFolder,
      );
  }
  if (facts.isClockSynchronised === undefined)
    process.stderr.write(
      'warning: could not determine whether the clock is synchronised; check it with "chronyc tracking"\n',
    );
  const untested = own.role === 'full' ? await findRtpengineWarning(new RealClock()) : undefined;
  if (untested !== undefined) process.stderr.write(`warning: ${untested}\n`);
  const { cert } = pkiFiles(node, own.role === 'vault' ? 'vault' : 'store');
  if (!existsSync(cert))
    process.stderr.write(
      `warning: ${cert} does not exist, so the store and call recording cannot work; create it with "wardline ca issue ${own.id}"\n`,
    );
  // Only a warning: a config that worked before must not stop an upgrade halfway.
  const warnings =
    calls === undefined
      ? []
      : [
          ...decidePasswordProblems(calls.telephony),
          ...decideMediaProblems(site, calls.telephony),
          ...decideNumberProblems(calls.routing),
        ];
  for (const one of warnings) process.stderr.write(`warning: ${describeProblem(one)}\n`);
  const problems = [
    ...decideHostProblems(facts, site, node),
    ...(calls === undefined ? [] : decideDispatchProblems(site, calls)),
  ];
  process.stdout.write(`${problems.map(describeProblem).join('\n') || 'ok'}\n`);
  return problems.length === 0 ? 0 : 1;
}

// Root's umask could make the files unreadable for the services. Secrets are written with an explicit mode.
process.umask(0o022);
try {
  process.exitCode = await main();
} catch (error) {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exitCode = 1;
}
