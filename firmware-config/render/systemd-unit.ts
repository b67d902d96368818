/**
 * Renders the systemd units of a node's services, for systemd 252 (Debian 12). The lab supervisor runs the same
 * `ServiceSpec`, so the units match its behaviour wherever systemd offers a choice. Pure.
 */
import type { NodeConfig } from '../schema/node.js';
import { NODE_USER } from '../services/service-defaults.js';
import type { Command, DirectorySpec, ServiceSpec } from '../services/service-spec.js';
import { restartFolder } from '../paths/restart-commands.js';
import { RESTARTABLE } from '../schema/restartable.js';
import { nftablesPath } from './nftables.js';
import { sandboxLines } from './systemd-sandbox.js';

/**
 * A process that has not sent READY=1 by then is killed. Our own services extend the deadline while they make progress
 * (cluster/base/start-progress.ts).
 */
export const READY_DEADLINE_SECONDS = 60;

/** Equal to the window of the restart limit. */
const REVIVAL_SECONDS = 30;

const PACKET_FILTER_UNIT = 'wardline-packet-filter.service';

export function unitName(serviceName: string): string {
  return `wardline-${serviceName}.service`;
}

/** These must stop before Redis and rtpengine, or a call that ends in between is restored afterwards. */
export const SIGNALLING_UNITS: readonly string[] = ['calls', 'sip-engine'].map(unitName);

/** Orders units for stopping. systemctl queues them one by one, and `After=` orders only the jobs already queued. */
export function signallingFirst(units: readonly string[]): string[] {
  return [...new Set([...SIGNALLING_UNITS.filter((unit) => units.includes(unit)), ...units])];
}

/**
 * Quotes one command-line argument. systemd splits at spaces and expands % and $ (systemd.service(5)).
 * @throws RangeError for a line break, which cannot be quoted and would stop the unit from loading.
 */
function quoteWord(word: string): string {
  if (/[\r\n]/.test(word))
    throw new RangeError(`a command argument contains a line break: ${JSON.stringify(word)}`);
  const literal = word.replaceAll('%', '%%').replaceAll('$', '$$$$');
  if (/^[\w@:.,/+=%$-]+$/.test(literal)) return literal;
  return `"${literal.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;
}

export function commandLine(command: readonly string[]): string {
  return command.map(quoteWord).join(' ');
}

/** Runs a command as root outside the sandbox ("+"), to prepare the files that the sandbox then exposes. */
function asRoot(directive: 'ExecStartPre' | 'ExecStopPost', command: Command): string {
  return `${directive}=+${commandLine(command)}`;
}

/** RuntimeDirectory= is not used, because systemd empties it at every stop and live state must outlive its process. */
function makeDirectory({ path, mode, owner, group }: DirectorySpec): Command {
  return ['install', '-d', '-m', mode.toString(8).padStart(4, '0'), '-o', owner, '-g', group, path];
}

/** Returns a unit name such as `sys-subsystem-net-devices-eth0.device`, escaped as by systemd-escape(1). */
function deviceUnit(interfaceName: string): string {
  const escaped = interfaceName.replace(/^\.|-/g, (one) => (one === '-' ? '\\x2d' : '\\x2e'));
  return `sys-subsystem-net-devices-${escaped}.device`;
}

function unitSection(spec: ServiceSpec, node: NodeConfig): string[] {
  const services = [...spec.after.map(unitName), PACKET_FILTER_UNIT];
  const needsInterface = spec.needs.includes('packets');
  const wanted = [...services, ...(needsInterface ? [deviceUnit(node.interface)] : [])].join(' ');
  return [
    '[Unit]',
    `Description=Wardline: ${spec.description}`,
    '# Not network-online, which waits for a link: sockets can bind before their address exists (ip_nonlocal_bind).',
    `After=network.target ${wanted}`,
    '# Not Requires: each service handles missing dependencies itself, and restarting one must not restart another.',
    `Wants=${wanted}`,
    ...(spec.enabledBy === undefined ? [] : [`ConditionPathExists=${spec.enabledBy.replaceAll('%', '%%')}`]),
    '# The limit includes the first start.',
    `StartLimitIntervalSec=${String(spec.restartsWindowSeconds)}`,
    `StartLimitBurst=${String(spec.restartsMax + 1)}`,
  ];
}

function readinessLines({ readiness, needs }: ServiceSpec): string[] {
  if (readiness === 'started') return ['Type=exec'];
  if (!needs.includes('nodejs')) return ['Type=notify'];
  return [
    'Type=notify',
    '# The message comes from systemd-notify, a child of the service (cluster/base/service-notify.ts).',
    'NotifyAccess=all',
  ];
}

function processLines(spec: ServiceSpec): string[] {
  const { watchdogSeconds, openFilesMax, moreGroups } = spec;
  const user = spec.user === 'root' ? [] : [`User=${spec.user}`, `Group=${spec.group}`];
  const groups = moreGroups.length === 0 ? [] : [`SupplementaryGroups=${moreGroups.join(' ')}`];
  const environment = Object.entries(spec.environment).map(
    ([name, value]) => `Environment="${name}=${value.replaceAll('%', '%%').replaceAll(/["\\]/g, '\\$&')}"`,
  );
  return [
    ...readinessLines(spec),
    ...user,
    ...groups,
    ...environment,
    ...[...spec.directories.map(makeDirectory), ...spec.prepare].map((one) => asRoot('ExecStartPre', one)),
    ...spec.prepareAsService.map((one) => `ExecStartPre=${commandLine(one)}`),
    `ExecStart=${commandLine(spec.command)}`,
    ...spec.cleanUp.map((one) => asRoot('ExecStopPost', one)),
    'Restart=always',
    `RestartSec=${String(spec.restartDelayMs)}ms`,
    `TimeoutStartSec=${String(READY_DEADLINE_SECONDS)}`,
    `TimeoutStopSec=${String(spec.stopTimeoutSeconds)}`,
    '# Only the main process receives the stop signal; any remaining processes are then killed.',
    'KillMode=mixed',
    `KillSignal=${spec.stopSignal}`,
    ...(watchdogSeconds === undefined ? [] : [`WatchdogSec=${String(watchdogSeconds)}`]),
    ...(openFilesMax === undefined ? [] : [`LimitNOFILE=${String(openFilesMax)}`]),
    `Nice=${String(spec.niceness)}`,
    `OOMScoreAdjust=${String(spec.outOfMemoryScore)}`,
  ];
}

/** Renders the contents of the unit file named `unitName(spec.name)`. */
export function renderSystemdUnit(spec: ServiceSpec, node: NodeConfig): string {
  const lines = [
    ...unitSection(spec, node),
    '',
    '[Service]',
    ...processLines(spec),
    ...sandboxLines(spec),
    '',
    '[Install]',
    'WantedBy=multi-user.target',
  ];
  return `${lines.join('\n')}\n`;
}

export interface NamedUnit {
  readonly name: string;
  readonly content: string;
}

/**
 * systemd stops restarting a service that has exited too often (StartLimitBurst). These units start it again once the
 * window has passed, because the cause may be gone and no operator is present at night. A service that failed for
 * another reason, such as during a manual `stop`, is left alone.
 */
export function renderRevivalUnits(services: readonly ServiceSpec[]): readonly NamedUnit[] {
  const starts = services.map(({ name, restartsMax }) => {
    const unit = unitName(name);
    // Check NRestarts, because Result describes only the last exit and does not show that the limit was hit (measured
    // with systemd 252).
    const hasGivenUp = `test $(systemctl show --property=NRestarts --value ${unit}) -ge ${String(restartsMax)}`;
    return `systemctl --quiet is-failed ${unit} && ${hasGivenUp} && systemctl start --no-block ${unit}`;
  });
  // systemd builds the sandbox again for each ExecStart. With one for each service, a run took 1.3 s of CPU.
  const units = services.map(({ name }) => unitName(name)).join(' ');
  const script = [`systemctl --quiet is-failed ${units} || exit 0`, ...starts].join('; ');
  const service = [
    '[Unit]',
    'Description=Wardline: restart failed services',
    '',
    '[Service]',
    'Type=oneshot',
    `ExecStart=-${commandLine(['/bin/sh', '-c', script])}`,
    ...sandboxLines({ user: 'root', capabilities: [], needs: [], writablePaths: [] }),
  ];
  const timer = [
    '[Unit]',
    'Description=Wardline: check for failed services periodically',
    '',
    '[Timer]',
    'OnBootSec=60',
    `OnUnitActiveSec=${String(REVIVAL_SECONDS)}`,
    'AccuracySec=1',
    '',
    '[Install]',
    'WantedBy=timers.target',
  ];
  return [
    { name: 'wardline-revival.service', content: `${service.join('\n')}\n` },
    { name: 'wardline-revival.timer', content: `${timer.join('\n')}\n` },
  ];
}

/** Renders the units that execute restart requests from the panel (restart-commands.ts). */
export function renderRestartUnits(node: NodeConfig): readonly NamedUnit[] {
  const folder = restartFolder(node);
  const asNode = ['setpriv', `--reuid=${NODE_USER}`, `--regid=${NODE_USER}`, '--clear-groups'];
  const take = [...asNode, 'find', folder, '-mindepth', '1', '-delete', '-printf', '%P\\n'];
  // Without reset-failed, systemd would refuse to restart a service that has hit its start limit.
  const restart = 'systemctl reset-failed "$unit"; systemctl restart --no-block "$unit"';
  const script =
    '"$@" | while read -r name; do unit="wardline-$name.service"; ' +
    `case "$name" in ${RESTARTABLE.join('|')}) ${restart};; esac; done`;
  const service = [
    '[Unit]',
    'Description=Wardline: restart services on request from the panel',
    '',
    '[Service]',
    'Type=oneshot',
    `ExecStart=${commandLine(['/bin/sh', '-c', script, 'sh', ...take])}`,
    ...sandboxLines({
      user: 'root',
      capabilities: ['setuid', 'setgid'],
      needs: ['changeUser'],
      writablePaths: [folder],
    }),
  ];
  const path = [
    '[Unit]',
    'Description=Wardline: watch for service restart requests',
    '',
    '[Path]',
    `DirectoryNotEmpty=${folder.replaceAll('%', '%%')}`,
    '',
    '[Install]',
    'WantedBy=multi-user.target',
  ];
  return [
    { name: 'wardline-restart.service', content: `${service.join('\n')}\n` },
    { name: 'wardline-restart.path', content: `${path.join('\n')}\n` },
  ];
}

/** Renders the unit that loads the packet filter before the network comes up. */
export function renderPacketFilterUnit(node: NodeConfig): NamedUnit {
  const load = commandLine(['/usr/sbin/nft', '-f', nftablesPath(node)]);
  const lines = [
    '[Unit]',
    'Description=Wardline: packet filter',
    'DefaultDependencies=no',
    "# Debian's nftables unit flushes all tables when it starts or reloads, so this table is reloaded after it.",
    'After=nftables.service',
    'PartOf=nftables.service',
    'ReloadPropagatedFrom=nftables.service',
    'Wants=network-pre.target',
    'Before=network-pre.target shutdown.target',
    'Conflicts=shutdown.target',
    '',
    '[Service]',
    'Type=oneshot',
    'RemainAfterExit=yes',
    `ExecStart=${load}`,
    `ExecReload=${load}`,
    ...sandboxLines({ user: 'root', capabilities: ['net_admin'], needs: ['interfaces'], writablePaths: [] }),
    '',
    '[Install]',
    'WantedBy=multi-user.target',
  ];
  return { name: PACKET_FILTER_UNIT, content: `${lines.join('\n')}\n` };
}
