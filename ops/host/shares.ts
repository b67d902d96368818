/** Starts the process that mounts a backup share (ops/backup/share/share-main.ts). */
import { createHmac, randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { runCommand } from '#cluster/base/run-command.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { ShareMount } from '#cluster/contracts/share.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { ADMIN_USER } from '#firmware-config/services/service-defaults.js';
import type { HostContext, HostHandlers } from './host-context.js';

const START_TIMEOUT_MS = 30_000;
const POLL_INTERVAL_MS = 50;

const SANDBOX = [
  // systemd visits every mount of the machine to start a sandboxed service, and would wait for one that hangs.
  'PrivateMounts=yes',
  // NFS servers expect a port below 1024. The process drops all of these once it has mounted.
  'CapabilityBoundingSet=CAP_SYS_ADMIN CAP_NET_BIND_SERVICE CAP_SETUID CAP_SETGID',
  'NoNewPrivileges=yes',
  'ProtectSystem=strict',
  'ProtectHome=yes',
  'PrivateDevices=yes',
  'LimitCORE=0',
  'OOMScoreAdjust=500',
  'Nice=5',
  // The share is unmounted while the network is up, and a dead server does not hold up a restart.
  'After=network.target',
  'TimeoutStopSec=5',
];

/** @param mountFile Holds the `ShareMount`. It may be deleted once the command has ended. */
export function planShareUnit(
  id: string,
  paths: Readonly<Record<'node' | 'wardline', string>>,
  mountFile: string,
): { readonly socket: string; readonly command: readonly [string, ...string[]] } {
  const unit = `wardline-share-${id}`;
  const socket = `/run/${unit}/files.sock`;
  const properties = [
    ...SANDBOX,
    'Type=exec',
    `StandardInput=file:${mountFile}`,
    `Group=${ADMIN_USER}`,
    'UMask=0007',
    `RuntimeDirectory=${unit}`,
    'RuntimeDirectoryMode=0750',
  ].map((property) => `--property=${property}`);
  const program = [paths.node, `${paths.wardline}/artefacts/programs/share.js`, socket];
  return {
    socket,
    command: ['systemd-run', '--quiet', '--collect', `--unit=${unit}`, ...properties, ...program],
  };
}

export function shares({ node, clock }: HostContext, isLab: boolean): HostHandlers<'openShare'> {
  // Any user can list the units, so a name must not help to guess a password.
  const key = randomBytes(32);
  const inTurn = createSerialQueue();
  const open = async (mount: ShareMount): Promise<{ readonly socket: string }> => {
    if (isLab) throw new Error('a lab machine cannot mount a share (ENODEV)');
    const text = JSON.stringify(mount);
    const id = createHmac('sha256', key).update(text).digest('hex').slice(0, 16);
    const file = `${hostFiles(node).runFolder}/share.json`;
    const { socket, command } = planShareUnit(id, node.paths, file);
    if (existsSync(socket)) return { socket };
    await writeFile(file, text, { mode: 0o600 });
    await runCommand(command, { clock, deadlineMs: START_TIMEOUT_MS }).finally(() => rm(file));
    for (let waitedMs = 0; !existsSync(socket); waitedMs += POLL_INTERVAL_MS) {
      if (waitedMs > START_TIMEOUT_MS) throw new Error(`wardline-share-${id} has not started`);
      await clock.sleep(POLL_INTERVAL_MS);
    }
    return { socket };
  };
  return { openShare: ({ location, address }) => inTurn(() => open({ location, address })) };
}
