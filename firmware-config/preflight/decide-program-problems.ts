/** Checks that the programs started by a node's services exist and are usable. Pure. */
import type { Problem } from '#cluster/schema/problems.js';
import type { NodeConfig } from '../schema/node.js';
import { REPORT_FONT } from '#cluster/base/report-font.js';
import { planServices } from '../services/plan-services.js';
import type { Site } from '../derive/site-nodes.js';
import { findVault } from '../derive/vaults.js';
import { HIDDEN } from './hidden-folders.js';
import type { HostFacts } from './host-facts.js';

/** As in `engines` of package.json. */
const OLDEST_NODE = 26;
const INSTALL_NODE = `Install Node ${String(OLDEST_NODE)} or later, or correct the path.`;

const SOFTHSM_MODULE = '/usr/lib/softhsm/libsofthsm2.so';

/** The Debian package that provides each required program. */
const PACKAGES: Readonly<Record<string, string>> = {
  '/usr/bin/redis-server': 'redis-server',
  '/usr/bin/rtpengine': 'rtpengine-daemon',
  '/usr/sbin/keepalived': 'keepalived',
  '/usr/sbin/nft': 'nftables',
  '/usr/bin/openssl': 'openssl',
  '/usr/bin/socat': 'socat',
  [SOFTHSM_MODULE]: 'softhsm2',
  [REPORT_FONT.path]: 'fonts-wqy-microhei',
};

/** Returns the absolute paths of everything that must exist before the node's services can start. */
export function neededFiles(site: Site, node: NodeConfig): readonly string[] {
  const services = planServices(site, node);
  const handlesCalls = services.some(({ name }) => name === 'calls');
  const started = services.flatMap(({ name, command: [program, ...args], needs }) => {
    // The command of rqlited is its launcher.
    if (name === 'rqlited') return [node.paths.rqlited];
    return needs.includes('nodejs') ? [program, ...args.filter((word) => word.endsWith('.js'))] : [program];
  });
  const { wardline } = node.paths;
  // The services spawn these two programs themselves. The two directories hold the prompts and the panel's pages.
  const ours = [
    '/usr/bin/openssl',
    '/usr/bin/socat',
    `${wardline}/artefacts/prompts`,
    `${wardline}/artefacts/panel`,
  ];
  const vault = findVault(site, node.nodeId);
  const token = vault === undefined ? [] : [vault.module ?? SOFTHSM_MODULE];
  const font = services.some(({ name }) => name === 'admin') ? [REPORT_FONT.path] : [];
  return [...new Set([...started, '/usr/sbin/nft', ...(handlesCalls ? ours : []), ...token, ...font])];
}

function fixForProgram(program: string, { paths }: NodeConfig): Pick<Problem, 'path' | 'fix'> {
  const name = PACKAGES[program];
  if (name !== undefined) return { path: 'machine.packages', fix: `Run "apt-get install ${name}".` };
  if (program === paths.rqlited)
    return { path: 'node.paths.rqlited', fix: 'Install rqlited there, or correct the path.' };
  if (program.endsWith('.so'))
    return { path: 'site.vaults', fix: "Install the token's PKCS#11 module there, or correct the path." };
  if (program === paths.node) return { path: 'node.paths.node', fix: INSTALL_NODE };
  return {
    path: 'node.paths.wardline',
    fix: 'Install the built release there (docs/administrator/installation.md), or correct the path.',
  };
}

/** Describes an unreadable program, typically installed by root with a strict umask. */
function unreadableProblem(program: string, path: string, { paths }: NodeConfig): Problem {
  const folder = `${paths.wardline}/`;
  const opened = program.startsWith(folder) ? folder : program;
  const fix = `Run "chmod -R go+rX ${opened}", and make its parent folders accessible to other users.`;
  return { path, problem: `${program} is not accessible to the service users`, fix };
}

/** Keeps one problem per fix, because an unbuilt release is missing all of its files. */
function oncePerFix(problems: readonly Problem[]): Problem[] {
  return [...new Map(problems.toReversed().map((one) => [one.path + one.fix, one])).values()].toReversed();
}

function isUnsupported(version: string): boolean {
  return (Number.parseInt(version.replace(/^v/, ''), 10) || 0) < OLDEST_NODE;
}

export function decideProgramProblems(facts: HostFacts, site: Site, node: NodeConfig): Problem[] {
  const found = neededFiles(site, node).flatMap((program): Problem[] => {
    const file = facts.programs.get(program);
    const { path, fix } = fixForProgram(program, node);
    if (file === undefined) return [{ path, problem: `${program} does not exist`, fix }];
    if (HIDDEN.test(file))
      return [
        {
          path,
          problem: `${file} is not visible inside the service sandbox`,
          fix: 'Move it under /opt or /usr/local.',
        },
      ];
    return facts.unreadablePrograms.has(program) ? [unreadableProblem(program, path, node)] : [];
  });
  const problems = oncePerFix(found);
  const { nodeVersion } = facts;
  if (nodeVersion === undefined || !isUnsupported(nodeVersion)) return problems;
  const problem = `${node.paths.node} is Node ${nodeVersion}`;
  return [...problems, { path: 'node.paths.node', problem, fix: INSTALL_NODE }];
}
