/**
 * systemd units (Debian 12: 252) of a node's services. The same ServiceSpec runs under the supervisor of the box, so
 * wherever systemd leaves a choice, it is made as there. Pure.
 */
import type { NodeDocument } from '../schema/node.js';
import type { Command, DirectorySpec, ServiceSpec } from '../services/service-spec.js';
import { restartFolder } from '../paths/restart-commands.js';
import { RESTARTABLE } from '../schema/restartable.js';
import { nftablesPath } from './nftables.js';
import { sandboxLines } from './systemd-sandbox.js';

/**
 * A process that has not said READY=1 by then is ended. Far above what a busy machine needs: whoever is ended early begins all
 * over, and the others wait even longer for a core (seen: no process of three nodes became ready for minutes).
 */
const READY_DEADLINE_SECONDS = 60;

/** As long as the window in which a service may end some times. */
const REVIVAL_SECONDS = 30;

const PACKET_FILTER_UNIT = 'wardline-packet-filter.service';

export function unitName(serviceName: string): string {
  return `wardline-${serviceName}.service`;
}

/**
 * One word of a command line: systemd splits at spaces and replaces % and $ (systemd.service(5)).
 * @throws RangeError for a line break, which no quoting carries: the whole unit would not load
 */
function quoteWord(word: string): string {
  if (/[\r\n]/.test(word))
    throw new RangeError(`a line break in a word of a command: ${JSON.stringify(word)}`);
  const literal = word.replaceAll('%', '%%').replaceAll('$', '$$$$');
  if (/^[\w@:.,/+=%$-]+$/.test(literal)) return literal;
  return `"${literal.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;
}

function commandLine(command: readonly string[]): string {
  return command.map(quoteWord).join(' ');
}

/** With root's rights and outside of the sandbox ("+"): what is made here is what the sandbox then shows. */
function asRoot(directive: 'ExecStartPre' | 'ExecStopPost', command: Command): string {
  return `${directive}=+${commandLine(command)}`;
}

/** Not RuntimeDirectory=: systemd empties that at each stop, and live state outlives the process that wrote it. */
function makeDirectory({ path, mode, owner, group }: DirectorySpec): Command {
  return ['install', '-d', '-m', mode.toString(8).padStart(4, '0'), '-o', owner, '-g', group, path];
}

/** `sys-subsystem-net-devices-eth0.device`, escaped as systemd-escape(1) does it. */
function deviceUnit(interfaceName: string): string {
  const escaped = interfaceName.replace(/^\.|-/g, (one) => (one === '-' ? '\\x2d' : '\\x2e'));
  return `sys-subsystem-net-devices-${escaped}.device`;
}

function unitSection(spec: ServiceSpec, node: NodeDocument): string[] {
  const services = [...spec.after.map(unitName), PACKET_FILTER_UNIT];
  const needsInterface = spec.needs.includes('packets');
  const wanted = [...services, ...(needsInterface ? [deviceUnit(node.interface)] : [])].join(' ');
  return [
    '[Unit]',
    `Description=Wardline: ${spec.description}`,
    '# Not network-online: it waits for a link, and addresses are bound before they are there (ip_nonlocal_bind).',
    `After=network.target ${wanted}`,
    '# Not Requires: what one service lacks is its own affair, and a restart of one restarts no other.',
    `Wants=${wanted}`,
    '# The first start counts, too.',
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
    `ExecStart=${commandLine(spec.command)}`,
    ...spec.cleanUp.map((one) => asRoot('ExecStopPost', one)),
    'Restart=always',
    `RestartSec=${String(spec.restartDelayMs)}ms`,
    `TimeoutStartSec=${String(READY_DEADLINE_SECONDS)}`,
    `TimeoutStopSec=${String(spec.stopTimeoutSeconds)}`,
    '# The main process is asked to stop; what it leaves behind is ended.',
    'KillMode=mixed',
    `KillSignal=${spec.stopSignal}`,
    ...(watchdogSeconds === undefined ? [] : [`WatchdogSec=${String(watchdogSeconds)}`]),
    ...(openFilesMax === undefined ? [] : [`LimitNOFILE=${String(openFilesMax)}`]),
    `Nice=${String(spec.niceness)}`,
    `OOMScoreAdjust=${String(spec.outOfMemoryScore)}`,
  ];
}

/** @returns the file `unitName(spec.name)` */
export function renderSystemdUnit(spec: ServiceSpec, node: NodeDocument): string {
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
 * systemd leaves a service alone that has ended too often (StartLimitBurst). These start it anew once its window is over:
 * what made it end may be gone, and in the night nobody comes. Whatever has failed otherwise, at a person's `stop` for one,
 * stays as it is.
 */
export function renderRevivalUnits(services: readonly ServiceSpec[]): readonly NamedUnit[] {
  const starts = services.map(({ name, restartsMax }) => {
    const unit = unitName(name);
    // Its Result is that of the last end, and does not say that the limit was hit (measured, 252).
    const hasGivenUp = `test $(systemctl show --property=NRestarts --value ${unit}) -ge ${String(restartsMax)}`;
    const script = `systemctl --quiet is-failed ${unit} && ${hasGivenUp} && systemctl start --no-block ${unit}`;
    return `ExecStart=-${commandLine(['/bin/sh', '-c', script])}`;
  });
  const service = [
    '[Unit]',
    'Description=Wardline: starts services that have failed once more',
    '',
    '[Service]',
    'Type=oneshot',
    ...starts,
    ...sandboxLines({ user: 'root', capabilities: [], needs: [], writablePaths: [] }),
  ];
  const timer = [
    '[Unit]',
    'Description=Wardline: looks for services that have failed',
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

/** These carry out what people order at the panel (restart-commands.ts). */
export function renderRestartUnits(node: NodeDocument): readonly NamedUnit[] {
  const folder = restartFolder(node);
  // Whoever failed too often would be refused without reset-failed.
  const restart = 'systemctl reset-failed "$unit"; systemctl restart --no-block "$unit"';
  const script =
    'for file in "$0"/*; do name=${file##*/}; unit="wardline-$name.service"; rm -rf "$file"; ' +
    `case "$name" in ${RESTARTABLE.join('|')}) ${restart};; esac; done`;
  const service = [
    '[Unit]',
    'Description=Wardline: restarts what the panel has ordered',
    '',
    '[Service]',
    'Type=oneshot',
    `ExecStart=${commandLine(['/bin/sh', '-c', script, folder])}`,
    ...sandboxLines({ user: 'root', capabilities: [], needs: [], writablePaths: [folder] }),
  ];
  const path = [
    '[Unit]',
    'Description=Wardline: looks for orders to restart a service',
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

/** The unit that loads the packet filter before there is a network. */
export function renderPacketFilterUnit(node: NodeDocument): NamedUnit {
  const load = commandLine(['/usr/sbin/nft', '-f', nftablesPath(node)]);
  const lines = [
    '[Unit]',
    'Description=Wardline: packet filter',
    'DefaultDependencies=no',
    "# Debian's unit empties every table whenever it starts or reloads: ours is loaded again after it.",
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
