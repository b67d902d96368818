/**
 * Keeps the daemons of newly installed packages from running. Debian starts a daemon on installation and at every boot,
 * but trying Wardline must not leave Redis or a VRRP daemon running on the host.
 *
 * - During installation, /usr/sbin/policy-rc.d forbids starts (exit 101, invoke-rc.d(8)). An existing policy from
 *   another source is left unchanged.
 * - Afterwards the new daemons are disabled, so that the next boot does not start them either. Previously installed
 *   packages are never touched, because they may be in use.
 */
import * as fs from 'node:fs';

const POLICY_PATH = '/usr/sbin/policy-rc.d';
/** Identifies a policy that a killed installation left behind. */
const MARKER = '# Made by the set-up of Wardline for the time of one installation.';
const PACKAGES_LINE = '# It installs: ';

/** Suppresses prompts and keeps needrestart from restarting host services. */
export const DPKG_ENVIRONMENT = { DEBIAN_FRONTEND: 'noninteractive', NEEDRESTART_SUSPEND: '1' };

/** The units and init scripts of the packages that include daemons. */
const DAEMONS = {
  'rtpengine-daemon': ['rtpengine-daemon'],
  'redis-server': ['redis-server'],
  keepalived: ['keepalived'],
  slapd: ['slapd'],
  postgresql: ['postgresql'],
  samba: ['smbd', 'nmbd', 'samba-ad-dc'],
  'nfs-ganesha': ['nfs-ganesha'],
  rpcbind: ['rpcbind'],
};

/** @typedef {import('./runner.mjs').Run} Run */

/**
 * Access to the host, injected for tests.
 * @typedef {object} ServiceHost
 * @property {boolean} hasSystemd whether systemd is the running init, not merely installed
 * @property {() => string | undefined} readPolicy
 * @property {(text: string) => void} writePolicy
 * @property {() => void} removePolicy
 */

/**
 * @param {string | undefined} existing text of the current policy
 * @returns {'ours' | 'foreign' | 'none'}
 */
export function classifyPolicy(existing) {
  if (existing === undefined) return 'none';
  return existing.includes(MARKER) ? 'ours' : 'foreign';
}

/**
 * @param {object} situation
 * @param {readonly string[]} situation.packages the newly installed packages
 * @param {boolean} situation.hasSystemd
 * @param {boolean} situation.isPolicyForeign a foreign policy may have allowed daemons to start
 * @returns {string[][]} commands that stop the new daemons and disable them for the next boot
 */
export function planQuietCommands({ packages, hasSystemd, isPolicyForeign }) {
  const daemons = Object.entries(DAEMONS).flatMap(([name, units]) => (packages.includes(name) ? units : []));
  return daemons.flatMap((name) => {
    if (hasSystemd) return [['systemctl', 'disable', '--now', `${name}.service`]];
    const disable = ['update-rc.d', name, 'disable'];
    return isPolicyForeign ? [['service', name, 'stop'], disable] : [disable];
  });
}

/**
 * @param {readonly string[]} packages recorded in the policy, so that the next set-up can finish a killed installation
 * @returns {string}
 */
export function policyText(packages) {
  return `#!/bin/sh\n${MARKER}\n${PACKAGES_LINE}${packages.join(' ')}\nexit 101\n`;
}

/**
 * @param {string} policy
 * @returns {string[]}
 */
export function packagesOfPolicy(policy) {
  const line = policy.split('\n').find((text) => text.startsWith(PACKAGES_LINE));
  return line?.slice(PACKAGES_LINE.length).split(' ') ?? [];
}

/**
 * Completes an installation that was killed, possibly by a power cut.
 * @param {{ readonly run: Run, readonly services: ServiceHost, readonly logPath: string }} situation
 */
export async function finishKilledInstall({ run, services, logPath }) {
  const policy = services.readPolicy();
  if (policy === undefined || classifyPolicy(policy) !== 'ours') return;
  await run('dpkg', ['--configure', '-a'], { env: DPKG_ENVIRONMENT, logPath, finishFirst: true });
  await leaveQuiet(run, {
    packages: packagesOfPolicy(policy),
    hasSystemd: services.hasSystemd,
    isPolicyForeign: false,
  });
  services.removePolicy();
}

/**
 * @param {Run} run
 * @param {Parameters<typeof planQuietCommands>[0]} situation
 */
async function leaveQuiet(run, situation) {
  // The command fails if the package's unit was never installed; there is nothing to disable in that case.
  for (const [command = '', ...args] of planQuietCommands(situation)) {
    await run(command, args, { finishFirst: true, alsoWhenStopped: true });
  }
}

/**
 * Runs `install` with daemon starts forbidden, then disables the new daemons, even if it failed halfway.
 * @param {{ readonly run: Run, readonly services: ServiceHost, readonly packages: readonly string[] }} situation
 * @param {() => Promise<void>} install
 */
export async function withoutServiceStarts({ run, services, packages }, install) {
  const isPolicyForeign = classifyPolicy(services.readPolicy()) === 'foreign';
  if (!isPolicyForeign) services.writePolicy(policyText(packages));
  try {
    await install();
  } finally {
    await leaveQuiet(run, { packages, hasSystemd: services.hasSystemd, isPolicyForeign });
    if (!isPolicyForeign) services.removePolicy();
  }
}

/** @returns {ServiceHost} */
export function openServiceHost() {
  return {
    hasSystemd: fs.existsSync('/run/systemd/system'),
    readPolicy: () => (fs.existsSync(POLICY_PATH) ? fs.readFileSync(POLICY_PATH, 'utf8') : undefined),
    writePolicy: (text) => {
      fs.writeFileSync(POLICY_PATH, text, { mode: 0o755 });
    },
    removePolicy: () => {
      fs.rmSync(POLICY_PATH, { force: true });
    },
  };
}
