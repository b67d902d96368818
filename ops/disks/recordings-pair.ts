/** A further mirrored and encrypted pair of disks, and the move of the recordings to it (ADR 115). */
import { randomBytes, randomUUID } from 'node:crypto';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { createArray, partitionOf } from '../installer/arrays.js';
import { GB, type Disk } from '../installer/disks.js';
import type { DiskMachine } from './machine.js';
import { checkUnchanged, eraseDisk } from './mirrors.js';

export const RECORDINGS = dataPath(DEFAULTS.paths, 'recordings');
/** It is on the encrypted system, so whatever unlocks that also unlocks the pair. */
export const PAIR_KEY_FILE = '/etc/cryptsetup-keys.d/recordings.key';
export const PAIR_VOLUME = '/dev/mapper/recordings';
export const PAIR_UNIT = 'systemd-cryptsetup@recordings.service';

const folder = '/var/lib/wardline-move';
export const MOVE_FILES = {
  /** Exists until the move has ended. */
  folder,
  /** A `MoveState`. */
  state: `${folder}/state.json`,
  /** The administrator has allowed the recorder to stop, once. It does not survive a restart. */
  consent: '/run/wardline-move.consent',
  /** Keeps anything from starting the recorder. */
  pause: '/run/wardline-move.pause',
};

export interface MoveState {
  /** How long it took to bring a complete copy up to date. */
  readonly passMs?: number;
  readonly problem?: string;
}

const ARRAY = '/dev/md/recordings';
const UNITS = '/etc/systemd/system';
const MOVE_UNIT = 'wardline-move-recordings.service';
const RECORDER = 'wardline-recorder.service';
/** The machine starts and takes calls without the pair. mdadm waits 30 s for a missing disk. */
const OPTIONAL = 'nofail,x-systemd.device-timeout=300';
const MOUNT_LINE = `${PAIR_VOLUME} ${RECORDINGS} ext4 nodev,nosuid,${OPTIONAL} 0 2`;

const MOVE_UNIT_TEXT = `[Unit]
Description=Wardline: move the recordings to their own disks
ConditionPathExists=${MOVE_FILES.state}

[Service]
ExecStart=unshare --mount ${DEFAULTS.paths.wardline}/bin/node ${DEFAULTS.paths.wardline}/artefacts/programs/move-recordings.js
ExecStopPost=-sh -c "rm ${MOVE_FILES.pause} 2>/dev/null && systemctl daemon-reload && systemctl start --no-block ${RECORDER}"
Restart=on-failure
RestartSec=60
Nice=10
IOSchedulingPriority=7
MemoryHigh=512M

[Install]
WantedBy=multi-user.target
`;

/** Without its disks the recorder must not start, because it would copy every recording to the system disks. */
const RECORDER_DROP_IN = `[Unit]
RequiresMountsFor=${RECORDINGS}
ConditionPathExists=!${MOVE_FILES.pause}
`;

/** Replaces the lines of a system table that begin with `start`. */
async function setLine(machine: DiskMachine, path: string, start: string, line = ''): Promise<void> {
  const others = ((await machine.findText(path)) ?? '')
    .split('\n')
    .filter((one) => !one.startsWith(`${start} `));
  await machine.write(path, `${[...others, line].filter((one) => one !== '').join('\n')}\n`);
}

export function isRecordingsMounted({ run }: DiskMachine): Promise<boolean> {
  return run(['mountpoint', '--quiet', RECORDINGS]).then(
    () => true,
    () => false,
  );
}

/** Whether the pair has the valid recordings. Its line in fstab decides that, also after a power cut. */
export async function hasSwitched({ findText }: DiskMachine): Promise<boolean> {
  return ((await findText('/etc/fstab')) ?? '').includes(MOUNT_LINE);
}

export async function findMoveState({ findText }: DiskMachine): Promise<MoveState | undefined> {
  const text = await findText(MOVE_FILES.state);
  return text === undefined ? undefined : (JSON.parse(text) as MoveState);
}

/** Erases two disks, and starts to copy the recordings. It gives up any earlier pair, which must not be mounted. */
export async function createPair(machine: DiskMachine, disks: readonly Disk[]): Promise<void> {
  const { run, write } = machine;
  await checkUnchanged(machine, disks);
  if (await isRecordingsMounted(machine)) throw new Error('The recordings already have their own disks.');
  // A unit that does not exist yet cannot be stopped.
  for (const unit of [MOVE_UNIT, PAIR_UNIT]) await run(['systemctl', 'stop', unit]).catch(() => undefined);
  for (const path of [folder, MOVE_FILES.consent]) await machine.remove(path);
  await setLine(machine, '/etc/fstab', PAIR_VOLUME);
  if ((await machine.findArray('recordings')) !== undefined) await run(['mdadm', '--stop', ARRAY]);

  const sizeMiB = Math.floor((Math.min(...disks.map(({ sizeBytes }) => sizeBytes)) - GB) / 2 ** 20);
  for (const disk of disks)
    await eraseDisk(machine, disk, `label: gpt\nsize=${sizeMiB}MiB, type=raid, name=wardline-recordings\n`);
  const arrayId = await createArray(
    run,
    ARRAY,
    disks.map((disk) => partitionOf(disk, 1)),
  );
  await setLine(machine, '/etc/mdadm/mdadm.conf', `ARRAY ${ARRAY}`, `ARRAY ${ARRAY} UUID=${arrayId}`);

  // The key stays, so that an earlier pair can still be opened.
  if ((await machine.findText(PAIR_KEY_FILE)) === undefined)
    await write(PAIR_KEY_FILE, randomBytes(32).toString('hex'), 0o600);
  const uuid = randomUUID();
  // A random key needs no slow derivation, which would take a gigabyte from a serving node.
  const format = ['--batch-mode', '--type=luks2', '--pbkdf=pbkdf2', '--pbkdf-force-iterations=1000'];
  await run(['cryptsetup', 'luksFormat', ...format, `--uuid=${uuid}`, ARRAY, PAIR_KEY_FILE]);
  await run(['udevadm', 'trigger', '--settle', ARRAY]);
  const line = `recordings UUID=${uuid} ${PAIR_KEY_FILE} luks,discard,headless=true,${OPTIONAL}`;
  await setLine(machine, '/etc/crypttab', 'recordings', line);
  // In /etc, `wardline apply` would remove a unit that it has not planned.
  await write(`/usr/local/lib/systemd/system/${MOVE_UNIT}`, MOVE_UNIT_TEXT);
  await write(`${UNITS}/${RECORDER}.d/disks.conf`, RECORDER_DROP_IN);
  await run(['systemctl', 'daemon-reload']);
  // Unlocking through systemd now proves that the next start will work.
  await run(['systemctl', 'start', PAIR_UNIT]);
  await run(['mkfs.ext4', '-q', '-m', '0', '-E', 'nodiscard', PAIR_VOLUME]);
  await run(['systemctl', 'enable', MOVE_UNIT]);
  await write(MOVE_FILES.state, '{}');
  await run(['systemctl', 'start', MOVE_UNIT]);
}

async function mountPair({ run }: DiskMachine): Promise<void> {
  const unit = await run(['systemd-escape', '--path', '--suffix=mount', RECORDINGS]);
  await run(['systemctl', 'daemon-reload']);
  await run(['systemctl', 'start', unit.trim()]);
}

/**
 * Stops the recorder, and starts it on the pair. After a failure it starts on the old folder.
 * @param finishCopy Makes the copy complete and durable.
 */
export async function switchToPair(machine: DiskMachine, finishCopy: () => Promise<void>): Promise<void> {
  const { run } = machine;
  // A machine that has not been set up has no recorder.
  const hasRecorder = (await machine.findText(`${UNITS}/${RECORDER}`)) !== undefined;
  await machine.remove(MOVE_FILES.consent);
  await machine.write(MOVE_FILES.pause, '');
  try {
    if (hasRecorder) await run(['systemctl', 'stop', RECORDER]);
    await finishCopy();
    await setLine(machine, '/etc/fstab', PAIR_VOLUME, MOUNT_LINE);
    await mountPair(machine);
  } catch (error) {
    await setLine(machine, '/etc/fstab', PAIR_VOLUME);
    throw error;
  } finally {
    await run(['systemctl', 'daemon-reload']);
    await machine.remove(MOVE_FILES.pause);
    if (hasRecorder) await run(['systemctl', 'start', '--no-block', RECORDER]);
  }
}

interface MoveSteps {
  readonly copyAndSwitch: () => Promise<void>;
  readonly isOldFolderVisible: () => boolean;
  readonly deleteOld: () => void;
}

/** Starts or resumes the move, in a private mount namespace. The old files go only once the pair is mounted in their place. */
export async function moveRecordings(machine: DiskMachine, steps: MoveSteps): Promise<void> {
  await machine.remove(MOVE_FILES.consent);
  await machine.write(MOVE_FILES.state, '{}');
  if (await isRecordingsMounted(machine)) {
    if (!(await hasSwitched(machine))) throw new Error(`another volume is mounted at ${RECORDINGS}`);
    await machine.run(['umount', RECORDINGS]);
  }
  await ((await hasSwitched(machine)) ? mountPair(machine) : steps.copyAndSwitch());
  if (!steps.isOldFolderVisible()) throw new Error('the old folder is hidden');
  steps.deleteOld();
  await machine.remove(MOVE_FILES.folder);
}
