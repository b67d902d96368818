/** The console's entries that repair and enlarge the storage. No disk is erased until its serial number has been typed. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { DiskMachine } from '../disks/machine.js';
import {
  addToMirror,
  findMisfit,
  growMirror,
  listDisks,
  planMemberBytes,
  readMirrors,
  type Mirror,
} from '../disks/mirrors.js';
import {
  createPair,
  findMoveState,
  hasSwitched,
  isRecordingsMounted,
  MOVE_FILES,
  PAIR_KEY_FILE,
} from '../disks/recordings-pair.js';
import { describeDisk, formatSize, GB, nameDisk, type Disk } from '../installer/disks.js';
import type { ConsoleAccount } from './login.js';
import type { MenuEntry } from './session.js';
import type { Terminal } from './terminal.js';

interface DiskParts {
  readonly terminal: Pick<Terminal, 'ask' | 'print'>;
  readonly account: Pick<ConsoleAccount, 'isRecoveryKey' | 'record'>;
  readonly machine: DiskMachine;
}

function refuse(problem: string): never {
  throw new Error(`${problem} Nothing was changed.`);
}

const lineOf = (disk: Disk): string =>
  `  ${nameDisk(disk)} ${disk.problem ?? (disk.contents.length === 0 ? 'is empty' : 'HAS DATA')}`;

async function confirm({ terminal }: DiskParts, warning: string): Promise<void> {
  if (!/^y/i.test((await terminal.ask(`${warning} Continue? (yes/no): `)).trim())) refuse('Cancelled.');
}

async function askDisks(
  { terminal, account, machine }: DiskParts,
  labels: readonly string[],
  findProblem: (disk: Disk) => Promise<string | undefined> | string | undefined,
): Promise<readonly Disk[]> {
  const disks = await listDisks(machine);
  const chosen: Disk[] = [];
  terminal.print(...disks.map(lineOf));
  for (const label of labels) {
    const name = (await terminal.ask(`Name of the ${label} disk: `)).trim();
    const disk = disks.find((one) => one.name === name) ?? refuse(`There is no disk "${name}".`);
    const problem = chosen.includes(disk) ? 'was named twice' : (disk.problem ?? (await findProblem(disk)));
    if (problem !== undefined) refuse(`${nameDisk(disk)} ${problem}.`);
    terminal.print(`${describeDisk(disk)}.`, 'Everything on it will be lost.');
    // A virtual disk may have no serial number.
    const [what, word] =
      disk.serial === '' ? [`ERASE ${name}`, `ERASE ${name}`] : ['its serial number', disk.serial];
    const typed = await terminal.ask(`To erase it, type ${what}: `);
    if (typed.trim().toLowerCase() !== word.toLowerCase()) refuse(`That is not ${what}.`);
    chosen.push(disk);
  }
  await account.record(`console erases ${chosen.map(nameDisk).join(' and ')}`);
  return chosen;
}

function describeMirror(mirror: Mirror): string {
  const { name, array, members, top } = mirror;
  const state = array.state === 'rebuilding' ? `synchronising, ${array.rebuiltPercent ?? 0}%` : array.state;
  const mayGrow = array.state === 'good' && planMemberBytes(mirror) - top.size > GB;
  const room = mayGrow ? ` It can grow to ${formatSize(planMemberBytes(mirror))}.` : '';
  return `The ${name} mirror has ${formatSize(top.size)} on ${members.map(({ disk }) => disk.name).join(' and ')} (${state}).${room}`;
}

async function describeMove(machine: DiskMachine): Promise<string | undefined> {
  const state = await findMoveState(machine);
  const isSwitched = await hasSwitched(machine);
  if (state === undefined)
    return isSwitched && !(await isRecordingsMounted(machine))
      ? "The recordings' disks are missing, and this node does not record. Refit them and restart, or add a new pair."
      : undefined;
  if (state.problem !== undefined)
    return `Moving the recordings has failed, and is tried again: ${state.problem}`;
  if (isSwitched) return 'The recordings are on the new pair. Their old files are being deleted.';
  if (
    ((await machine.findText(MOVE_FILES.consent)) ?? (await machine.findText(MOVE_FILES.pause))) !== undefined
  )
    return 'The recorder is switching to the new pair.';
  return state.passMs === undefined
    ? 'The recordings are being copied to the new pair.'
    : 'The recordings have been copied. Choose "Switch to the new pair".';
}

async function show({ terminal, machine }: DiskParts): Promise<void> {
  terminal.print(
    ...(await listDisks(machine)).map(lineOf),
    ...(await readMirrors(machine)).map(describeMirror),
    (await describeMove(machine)) ?? '',
  );
}

async function addDisk(parts: DiskParts): Promise<void> {
  const { terminal, machine } = parts;
  const single = (await readMirrors(machine)).filter(({ members }) => members.length === 1);
  if (single.length === 0) refuse('Every mirror has two working disks.');
  const name =
    single.length === 1 ? single[0]?.name : (await terminal.ask('Mirror (system or recordings): ')).trim();
  const mirror = single.find((one) => one.name === name) ?? refuse('There is no such mirror.');
  terminal.print(describeMirror(mirror));
  for (const disk of await askDisks(parts, ['new'], (one) => findMisfit(machine, mirror, one)))
    await addToMirror(machine, mirror, disk);
  terminal.print(
    'The disk is being synchronised, and the machine stays in service. "Show the disks" has the progress.',
    'Once both disks are larger than the mirror, choose "Use larger disks".',
  );
}

async function grow(parts: DiskParts): Promise<void> {
  const { terminal, account, machine } = parts;
  const mirrors = await readMirrors(machine);
  terminal.print(...mirrors.map(describeMirror));
  // A mirror that grew on one disk would no longer fit on the other.
  if (mirrors.some(({ array }) => array.state !== 'good'))
    refuse('Every mirror must be complete and synchronised.');
  await confirm(parts, 'Each mirror grows to its smaller disk, and can never shrink.');
  const askKey = async (): Promise<string> => {
    for (;;) {
      const key = await terminal.ask('Recovery key of the disks: ', { isSecret: true });
      if (await account.isRecoveryKey(key)) return key;
      terminal.print('That is not the recovery key.');
    }
  };
  const readPairKey = async (): Promise<string> => (await machine.findText(PAIR_KEY_FILE)) ?? '';
  for (const mirror of mirrors)
    await growMirror(machine, mirror, mirror.name === 'system' ? askKey : readPairKey);
  terminal.print(...(await readMirrors(machine)).map(describeMirror));
}

async function addPair(parts: DiskParts): Promise<void> {
  const { terminal, machine } = parts;
  if (await isRecordingsMounted(machine))
    refuse('The recordings already have their own disks. Replace those with larger ones.');
  const earlier = await describeMove(machine);
  if (earlier !== undefined) await confirm(parts, `${earlier}\nThis gives up that pair.`);
  const [system] = await readMirrors(machine);
  if (system?.top.type !== 'crypt')
    terminal.print("The system disks hold the pair's key, and are NOT encrypted.");
  // The recordings leave the system disks, so a smaller pair would give them less room.
  const bytesMin = system?.arrayBytes ?? 0;
  const disks = await askDisks(parts, ['first', 'second'], ({ sizeBytes }) =>
    sizeBytes < bytesMin ? `is smaller than the system mirror (${formatSize(bytesMin)})` : undefined,
  );
  terminal.print('Creating the encrypted mirror...');
  await createPair(machine, disks);
  terminal.print('The recordings are being copied in the background. "Show the disks" tells when to switch.');
}

async function switchOver(parts: DiskParts): Promise<void> {
  const { terminal, machine } = parts;
  const passMs = (await findMoveState(machine))?.passMs;
  if (passMs === undefined || (await hasSwitched(machine)))
    refuse((await describeMove(machine)) ?? 'There is no new pair.');
  await confirm(
    parts,
    `The recorder stops for about ${Math.floor(passMs / MINUTE_MS) + 1} min, and calls on this node are not recorded meanwhile. If it has a partner, drain this node first.`,
  );
  await machine.write(MOVE_FILES.consent, '');
  terminal.print('The switch has begun. "Show the disks" tells when it has ended.');
}

export function listDiskEntries(parts: DiskParts): readonly MenuEntry[] {
  return [
    { title: 'Show the disks', run: () => show(parts) },
    { title: 'Add a disk to the mirror', run: () => addDisk(parts) },
    { title: 'Use larger disks', run: () => grow(parts) },
    { title: 'Add a pair for the recordings', run: () => addPair(parts) },
    { title: 'Switch to the new pair', run: () => switchOver(parts) },
  ];
}
