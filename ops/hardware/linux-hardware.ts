/**
 * The hardware of a real machine. The host service's sandbox has no devices, so smartctl, NUT and rtcwake run in transient
 * systemd units. Their commands are fixed here; only the content of NUT's files comes from the settings.
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import type { Log } from '#cluster/base/log.js';
import { runCommand } from '#cluster/base/run-command.js';
import { REBOOT_REQUIRED_FILE } from '../upgrade/debian-updates.js';
import type { Hardware } from './hardware-port.js';
import { readUps } from './nut-client.js';
import { OWN_NUT, type NutConfig } from './nut-config.js';
import { parseMdstat } from './parse-mdstat.js';
import { parseSmart } from './parse-smart.js';
import { findStartReport } from './start-report.js';

const WATCHDOG = '/sys/class/watchdog/watchdog0';
const DRIVER_UNIT = 'wardline-ups-driver';
const SERVER_UNIT = 'wardline-ups-server';
const COMMAND_SECONDS_MAX = 120;

/** A line of the scan is `DEVICE -d TYPE # comment`. smartctl's exit status is a mask of findings, not an error. */
const READ_DISKS = `smartctl --scan-open | grep -v '^#' | while read -r device _ type _; do
  smartctl --json=c --info --health --attributes --log=error --log=devstat --device="$type" "$device" || true
  echo
done`;

function nutProperties(unit: string, folder: string, { files }: NutConfig): readonly string[] {
  return [
    // Debian's udev rules give this user the UPS's USB device.
    'User=nut',
    'Restart=always',
    'RestartSec=10',
    'StartLimitIntervalSec=0',
    'NoNewPrivileges=yes',
    'ProtectSystem=strict',
    'ProtectHome=yes',
    'PrivateTmp=yes',
    // The driver's socket, through which the server reads it.
    'RuntimeDirectory=wardline-ups',
    'RuntimeDirectoryMode=0700',
    'RuntimeDirectoryPreserve=yes',
    'Environment=NUT_STATEPATH=/run/wardline-ups NUT_ALTPIDPATH=/run/wardline-ups',
    `Environment=NUT_CONFPATH=/run/credentials/${unit}.service`,
    ...Object.keys(files).map((name) => `LoadCredential=${name}:${folder}/${name}`),
  ];
}

/** @param nutFolder Where NUT's files are kept. Only root may be able to read it. */
export function linuxHardware(nutFolder: string, clock: Clock, log: Log): Hardware {
  const run = (...command: [string, ...string[]]): Promise<string> =>
    runCommand(command, { clock, deadlineMs: (COMMAND_SECONDS_MAX + 10) * 1000 });
  const startUnit = (unit: string, properties: readonly string[], ...command: string[]): Promise<string> =>
    run(
      'systemd-run',
      '--quiet',
      '--collect',
      `--unit=${unit}`,
      ...properties.map((property) => `--property=${property}`),
      ...command,
    );
  // The unit of an earlier process, or one that hangs on a disk, may still have its name.
  const runUnit = (unit: string, ...command: string[]): Promise<string> =>
    startUnit(
      `${unit}-${String(Math.floor(clock.wallMs()))}`,
      [`RuntimeMaxSec=${String(COMMAND_SECONDS_MAX)}`],
      '--wait',
      '--pipe',
      ...command,
    );
  return {
    readDisks: async () =>
      existsSync('/usr/sbin/smartctl')
        ? parseSmart(await runUnit('wardline-disks', '/bin/sh', '-c', READ_DISKS))
        : [],
    async readKernel() {
      const name = await findFileText(`${WATCHDOG}/identity`);
      const state = await findFileText(`${WATCHDOG}/state`);
      const start = await findStartReport(clock.wallMs());
      return {
        arrays: parseMdstat((await findFileText('/proc/mdstat')) ?? ''),
        watchdog: name === undefined ? null : { name: name.trim(), isArmed: state?.trim() === 'active' },
        needsReboot: existsSync(REBOOT_REQUIRED_FILE),
        ...(start && { start }),
      };
    },
    async runNut(config) {
      // Unlike a name, a pattern may match nothing.
      await run('systemctl', 'stop', 'wardline-ups-*');
      await rm(nutFolder, { recursive: true, force: true });
      if (config === undefined) return;
      for (const [name, content] of Object.entries(config.files))
        await replaceFile(`${nutFolder}/${name}`, content);
      const driver = [`/lib/nut/${config.driver}`, '-F', '-a', OWN_NUT.name];
      await startUnit(DRIVER_UNIT, nutProperties(DRIVER_UNIT, nutFolder, config), ...driver);
      const mayListen = 'AmbientCapabilities=CAP_NET_BIND_SERVICE';
      await startUnit(
        SERVER_UNIT,
        [...nutProperties(SERVER_UNIT, nutFolder, config), mayListen],
        '/lib/nut/upsd',
        '-F',
      );
    },
    readOwnUps: (isAuthenticated) => readUps(OWN_NUT, isAuthenticated, clock),
    async shutDown(wakeAfterMinutes) {
      const seconds = `--seconds=${String(wakeAfterMinutes * 60)}`;
      await runUnit('wardline-wake', '/usr/sbin/rtcwake', '--mode=no', seconds).catch((error: unknown) => {
        log.warn({ err: error }, 'cannot set the wake alarm; the machine stays off until it is switched on');
      });
      await run('systemctl', 'start', '--no-block', '--job-mode=replace-irreversibly', 'poweroff.target');
    },
  };
}
