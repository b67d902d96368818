/**
 * Builds a frozen `EngineConfig` from the command line, file and secret, or throws one error that lists every problem.
 * Pure: file access and the environment are injected. WARDLINE_SIP_SECRET is the only environment variable read.
 */
import { describeErrorChain } from '../../../cluster/base/errors.js';
import { mergeConfigs, type CommandDraft } from './command-draft.js';
import { ConfigProblems } from './config-problems.js';
import { isDocument, readSection, showValue, type ConfigDocument } from './config-section.js';
import type { EngineConfig } from './engine-config.js';
import { parseCommandLine } from './parse-command-line.js';
import { readEngineConfig } from './read-engine-config.js';

export { ENGINE_HELP } from './command-options.js';

const SECRET_VARIABLE = 'WARDLINE_SIP_SECRET';
/**
 * Same port as drachtio-server, but on loopback. drachtio-server accepts connections from the whole network by default.
 */
const CONTROL_DEFAULTS = { address: '127.0.0.1', port: 9022 } as const;

export type Environment = Readonly<Record<string, string | undefined>>;

/** @throws The system error if the file cannot be read. */
export type ReadFile = (path: string) => string;

/** Checks for `--help`. If it is present, the caller prints `ENGINE_HELP` and exits with 0. */
export function wantsHelp(argv: readonly string[]): boolean {
  return argv.includes('--help');
}

/** @returns The contents, or undefined (with a problem recorded) if the file cannot be read. */
function readNamedFile(
  problems: ConfigProblems,
  field: string,
  path: string,
  read: ReadFile,
): string | undefined {
  try {
    return read(path);
  } catch (error) {
    problems.add(
      field,
      `${showValue(path)} cannot be read: ${describeErrorChain(error)}`,
      'Name a file that is there.',
    );
    return undefined;
  }
}

/** Omits the JSON.parse error message: newer Node versions quote the input, which may contain the secret. */
function readConfigFile(problems: ConfigProblems, path: string, read: ReadFile): ConfigDocument | undefined {
  const text = readNamedFile(problems, '--config', path, read);
  if (text === undefined) return undefined;
  try {
    const document: unknown = JSON.parse(text);
    if (isDocument(document)) return document;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  problems.add(
    '--config',
    `${showValue(path)} is no JSON object`,
    'Correct the file; comments and commas at the end are not JSON.',
  );
  return undefined;
}

interface SecretSource {
  readonly secret?: unknown;
  readonly file?: unknown;
  /** Name of the option or field that holds the path, for error messages. */
  readonly name: string;
}

function secretSources(draft: CommandDraft, environment: Environment, file: ConfigDocument): SecretSource[] {
  return [
    { secret: draft.document['secret'], file: draft.secretFile, name: '--secret-file' },
    // A systemd unit file unsets the secret by leaving the variable empty.
    {
      secret: environment[SECRET_VARIABLE] === '' ? undefined : environment[SECRET_VARIABLE],
      name: SECRET_VARIABLE,
    },
    { secret: file['secret'], file: file['secretFile'], name: 'secretFile' },
  ];
}

/** Returns the secret from the first source that has one: command line, environment, then file. */
function findSecret(problems: ConfigProblems, sources: readonly SecretSource[], read: ReadFile): unknown {
  const source = sources.find(({ secret, file }) => (secret ?? file ?? undefined) !== undefined);
  if (source === undefined) return undefined;
  const { secret, file, name } = source;
  if (file === undefined || file === null) {
    // Unlike other values, this one is not printed: a number may still be the secret.
    if (typeof secret !== 'string') problems.add('secret', 'it is no text', 'Write it in quotes.');
    return typeof secret === 'string' ? secret : undefined;
  }
  if (secret !== undefined && secret !== null)
    problems.add(name, 'there is a secret besides', 'Give one of the two.');
  if (typeof file !== 'string') {
    problems.add(name, `${showValue(file)} is no path`, 'Write the path of the file with the secret.');
    return undefined;
  }
  // Strip the trailing newline that editors add.
  return readNamedFile(problems, name, file, read)?.trim();
}

function freezeDeep<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    for (const member of Object.values(value)) freezeDeep(member);
  }
  return value;
}

/**
 * Parses and validates the engine's configuration.
 * @param argv Arguments without the Node executable and script name.
 * @throws SIP_CONFIG_INVALID with one line per problem.
 */
export function parseEngineArguments(
  argv: readonly string[],
  environment: Environment,
  readFile: ReadFile,
): EngineConfig {
  const problems = new ConfigProblems();
  const draft = parseCommandLine(argv, problems);
  const command = draft.end(CONTROL_DEFAULTS);
  const file = draft.configFile === undefined ? {} : readConfigFile(problems, draft.configFile, readFile);
  // Stop here: fields that appear to be missing may be in the unreadable file.
  if (file === undefined) throw problems.toError();
  const before = problems.count;
  const secret = findSecret(problems, secretSources(draft, environment, file), readFile);
  const isSecretBroken = problems.count > before && secret === undefined;
  const document = { ...mergeConfigs(file, command), secret: isSecretBroken ? 'unread' : secret };
  problems.useOrigins(draft.origins);
  const config = readSection(problems, '', document, (section) => {
    // Already read above; this only marks the field as known.
    section.value('secretFile');
    return readEngineConfig(section);
  });
  if (config === undefined || problems.count > 0) throw problems.toError();
  return freezeDeep(config);
}
