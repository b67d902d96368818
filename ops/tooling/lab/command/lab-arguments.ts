/** Defines the commands for a running lab site and parses them into requests to its owner process. Pure. */
import type { RpcParams } from '#cluster/base/local-rpc.js';
import { HIS_MODES } from '../his/his-contract.js';
import { SMS_CENTRE_MODES } from '../sms/sms-centre-contract.js';
import type { Cut } from '../network-commands.js';
import {
  badArgument,
  boxOption,
  choiceOption,
  numberOption,
  parseCommandLine,
  textOption,
  type OptionTypes,
  type OptionValues,
} from './parse-command-line.js';

export interface LabRequest {
  readonly command: CommandName;
  readonly params: RpcParams;
  readonly box?: string;
  readonly isJson: boolean;
  /** For `wardline`: the arguments that are passed on. */
  readonly passedOn?: readonly string[];
  readonly deadlineMs: number;
}

interface CommandShape {
  /** Positional arguments in order. All are required. */
  readonly operands: readonly string[];
  readonly options: OptionTypes;
  /** The options as shown in the usage text. */
  readonly optionsShown: string;
  readonly help: readonly string[];
  readonly parse?: (values: OptionValues) => RpcParams;
  readonly deadlineMs?: (params: RpcParams) => number;
}

/** A longer freeze is no longer a stall but a node failure. */
const FREEZE_MS_MAX = 60_000;
const FREEZE_MS = 2000;
const DEADLINE_MS = 15_000;
/** Covers the node's boot plus up to ten seconds for each of two addresses to settle. */
const POWER_ON_DEADLINE_MS = 60_000;

export const CUT_KINDS = ['vrrp', 'redis', 'raft', 'sip', 'rtp'] as const satisfies readonly Cut['only'][];

function parseFreeze(values: OptionValues): RpcParams {
  const forMs = numberOption(values, 'for', { min: 1, max: FREEZE_MS_MAX, unit: 'milliseconds' });
  return { service: textOption(values, 'service'), forMs: forMs ?? FREEZE_MS };
}

function parseWan(values: OptionValues): RpcParams {
  const milliseconds = { min: 0, max: 5000, unit: 'milliseconds' };
  const change = {
    delayMs: numberOption(values, 'delay', milliseconds),
    jitterMs: numberOption(values, 'jitter', milliseconds),
    lossPercent: numberOption(values, 'loss', { min: 0, max: 100, unit: 'percent' }),
  };
  const isCut = values['cut'] === true;
  if (!isCut && Object.values(change).every((value) => value === undefined))
    throw badArgument('wan', 'nothing to change', 'Specify --delay, --jitter, --loss or --cut.');
  return { location: textOption(values, 'place') ?? 'dr', change: { ...change, cut: isCut } };
}

const COMMANDS = {
  status: {
    operands: [],
    options: { json: 'boolean' },
    optionsShown: '[--json]',
    help: ["shows each node's daemons, addresses, Raft, live state and disk, and the injected faults"],
  },
  kill: {
    operands: ['NODE'],
    options: {},
    optionsShown: '',
    help: ['power cut: link down, SIGKILL of all its processes, in one step'],
  },
  'power-on': {
    operands: ['NODE'],
    options: {},
    optionsShown: '',
    help: ['boots a killed node from its existing disk and fails its address back'],
    deadlineMs: () => POWER_ON_DEADLINE_MS,
  },
  freeze: {
    operands: ['NODE'],
    options: { service: 'string', for: 'string' },
    optionsShown: '[--service NAME] [--for MS]',
    help: [`suspends the node or one of its services; default ${String(FREEZE_MS)} ms`],
    parse: parseFreeze,
    deadlineMs: ({ forMs }) => Number(forMs) + DEADLINE_MS,
  },
  'kill-service': {
    operands: ['NODE', 'SERVICE'],
    options: {},
    optionsShown: '',
    help: ['a daemon crashes (SIGKILL); its supervisor restarts it'],
  },
  unplug: {
    operands: ['NODE'],
    options: {},
    optionsShown: '',
    help: ['pulls the network cable; the node keeps running'],
  },
  plug: { operands: ['NODE'], options: {}, optionsShown: '', help: ['plugs the network cable back in'] },
  partition: {
    operands: ['A', 'B'],
    options: { only: 'string', 'one-way': 'boolean' },
    optionsShown: '[--only KIND] [--one-way]',
    help: [
      `nothing passes between two nodes; KIND: ${CUT_KINDS.join(', ')}`,
      '--one-way: nothing from A to B, and everything from B to A',
    ],
    parse: (values: OptionValues) => ({
      only: choiceOption(values, 'only', CUT_KINDS),
      isOneWay: values['one-way'] === true,
    }),
  },
  wan: {
    operands: [],
    options: { place: 'string', delay: 'string', jitter: 'string', loss: 'string', cut: 'boolean' },
    optionsShown: '[--place dr|witness] [--delay MS] [--jitter MS] [--loss PERCENT] [--cut]',
    help: [
      'impairs the link to the DR site (or the witness) in both directions; --delay is one way, so a',
      'round trip takes twice that; omitted settings are kept, but omitting --cut restores the link',
    ],
    parse: parseWan,
  },
  heal: {
    operands: [],
    options: {},
    optionsShown: '',
    help: ['undoes all partitions, pulled cables and WAN impairments'],
  },
  'fill-disk': {
    operands: ['NODE'],
    options: {},
    optionsShown: '',
    help: ["fills the node's data disk completely"],
  },
  'free-disk': { operands: ['NODE'], options: {}, optionsShown: '', help: ['frees the data disk again'] },
  his: {
    operands: ['MODE'],
    options: {},
    optionsShown: '',
    help: [
      `changes how the demo HIS answers; MODE: ${HIS_MODES.join(', ')}`,
      'MODE "received" changes nothing, and prints the last requests that it received',
    ],
  },
  sms: {
    operands: ['MODE'],
    options: {},
    optionsShown: '',
    help: [
      `changes how the demo SMS centre answers; MODE: ${SMS_CENTRE_MODES.join(', ')}`,
      'MODE "received" prints the last messages',
      'MODE NUMBER:TEXT sends a reply, such as 13800138000:TD',
    ],
  },
  wardline: {
    operands: ['HOST'],
    options: {},
    optionsShown: 'ARGUMENT...',
    help: ['runs the wardline command on a node or the vault host, for example: wardline v vault status'],
  },
  stop: { operands: [], options: {}, optionsShown: '', help: ['takes the box down, as Ctrl-C does'] },
} as const satisfies Readonly<Record<string, CommandShape>>;

export type CommandName = keyof typeof COMMANDS;
export const COMMAND_NAMES = Object.keys(COMMANDS) as CommandName[];

function usageOf(name: CommandName): string {
  const { operands: words, optionsShown } = COMMANDS[name];
  return [name, ...words, optionsShown].filter(Boolean).join(' ');
}

/** Returns the `--help` text. */
export function labHelp(): string {
  const lines = COMMAND_NAMES.flatMap((name) => [
    `  ${usageOf(name)}`,
    ...COMMANDS[name].help.map((line) => `      ${line}`),
  ]);
  return [
    'Commands to a site in a box that is running (npm start):',
    '',
    '  npm run lab -- COMMAND [--box ID]',
    '',
    ...lines,
    '',
    'Without --box: the only box that is running.',
    '',
  ].join('\n');
}

function isCommandName(name: string): name is CommandName {
  return Object.hasOwn(COMMANDS, name);
}

function namePositionals(name: CommandName, positionals: readonly string[], usage: string): RpcParams {
  const { operands: words } = COMMANDS[name];
  const missing = words[positionals.length];
  if (missing !== undefined) throw badArgument(missing, 'it is missing', `Usage: ${usage}`);
  const surplus = positionals[words.length];
  if (surplus !== undefined) throw badArgument(surplus, 'unexpected argument', `Usage: ${usage}`);
  return Object.fromEntries(words.map((word, index) => [word.toLowerCase(), positionals[index]]));
}

/** Splits `HOST ARGUMENT...` into the lab's own arguments, which are the host and `--box ID`, and all others. */
function splitPassedOn(argv: readonly string[]): { own: readonly string[]; passedOn: readonly string[] } {
  const others = [...argv];
  const box = others.includes('--box') ? others.splice(others.indexOf('--box'), 2) : [];
  return { own: [...others.slice(0, 1), ...box], passedOn: others.slice(1) };
}

/**
 * Parses the command line of `npm run lab`.
 * @throws LAB_BAD_ARGUMENT
 */
export function parseLabArguments(argv: readonly string[]): LabRequest {
  const [name = '', ...rest] = argv;
  if (!isCommandName(name)) {
    const problem = name === '' ? 'it is missing' : `there is no command "${name}"`;
    throw badArgument('command', problem, `Use one of: ${COMMAND_NAMES.join(', ')}; or --help.`);
  }
  const shape: CommandShape = COMMANDS[name];
  const usage = `npm run lab -- ${usageOf(name)} [--box ID]`;
  const split = name === 'wardline' ? splitPassedOn(rest) : undefined;
  const { positionals, values } = parseCommandLine(
    split?.own ?? rest,
    { ...shape.options, box: 'string' },
    usage,
  );
  const params = { ...namePositionals(name, positionals, usage), ...shape.parse?.(values) };
  const box = boxOption(values);
  return {
    command: name,
    params,
    ...(box === undefined ? {} : { box }),
    ...(split === undefined ? {} : { passedOn: split.passedOn }),
    isJson: values['json'] === true,
    deadlineMs: shape.deadlineMs?.(params) ?? DEADLINE_MS,
  };
}
