/**
 * Builds a frozen `EngineConfig` from the command line, file and secret, or throws one error that lists the problems.
 * File access and the environment are injected. WARDLINE_SIP_SECRET is the only environment variable read.
 */
import { describeErrorChain } from '#cluster/base/errors.js';
import { deepFreeze, isObject } from '#cluster/base/json.js';
import { ConfigProblems } from './config-problems.js';
import type { EngineConfig } from './engine-config.js';
import { parseCommandLine } from './parse-command-line.js';
import { resolveConfig, type ValidConfig } from './resolve-config.js';
import { showValue, validateConfig, type JsonObject } from './validate-config.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** @throws The system error if the file cannot be read. */
export type ReadFile = (path: string) => string;

/** Checks for `--help`. If it is present, the caller prints `engineHelp()` and exits with 0. */
export function wantsHelp(argv: readonly string[]): boolean {
  return argv.includes('--help');
}

/** @returns The contents, or undefined (with a problem recorded) if the file cannot be read. */
function readNamedFile(
  problems: ConfigProblems,
  field: string,
  path: unknown,
  read: ReadFile,
): string | undefined {
  try {
    if (typeof path === 'string') return read(path);
    problems.add(field, `${showValue(path)} is not valid`, 'Write the path of a file.');
  } catch (error) {
    const problem = `${showValue(path)} cannot be read: ${describeErrorChain(error)}`;
    problems.add(field, problem, 'Check the path and the permissions.');
  }
  return undefined;
}

/** Omits the JSON.parse error message: newer Node versions quote the input, which may contain the secret. */
function readConfigFile(problems: ConfigProblems, path: string, read: ReadFile): JsonObject | undefined {
  const text = readNamedFile(problems, '--config', path, read);
  if (text === undefined) return undefined;
  try {
    const parsed: unknown = JSON.parse(text);
    if (isObject(parsed)) return parsed;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  const fix = 'Correct the file; JSON allows neither comments nor trailing commas.';
  problems.add('--config', `${showValue(path)} does not contain a JSON object`, fix);
  return undefined;
}

interface SecretSource {
  readonly secret: unknown;
  readonly file?: unknown;
  /** Name of the option or field, for error messages. */
  readonly name: string;
}

/** Returns the secret from the first source that has one. */
function findSecret(problems: ConfigProblems, sources: readonly SecretSource[], read: ReadFile): unknown {
  const source = sources.find(({ secret, file }) => (secret ?? file ?? undefined) !== undefined);
  if (source?.file === undefined || source.file === null) return source?.secret;
  if (source.secret !== undefined && source.secret !== null)
    problems.add(source.name, 'a secret is also given directly', 'Use only one of the two.');
  // Editors add a trailing newline. The placeholder keeps an unreadable file from being reported twice.
  return readNamedFile(problems, source.name, source.file, read)?.trim() ?? 'unreadable';
}

/** Merges the command line over the file. Objects are merged recursively; lists are replaced. */
function merge(file: JsonObject, command: JsonObject): JsonObject {
  const merged = { ...file };
  for (const [name, value] of Object.entries(command)) {
    const before = merged[name];
    merged[name] = isObject(before) && isObject(value) ? merge(before, value) : value;
  }
  return merged;
}

/**
 * Parses and validates the engine's configuration. Conflicts between fields are checked once every field is valid.
 * @param argv Arguments without the Node executable and script name.
 * @throws SIP_CONFIG_INVALID with one line per problem.
 */
export function parseEngineArguments(
  argv: readonly string[],
  environment: Environment,
  readFile: ReadFile,
): EngineConfig {
  const problems = new ConfigProblems();
  const command = parseCommandLine(argv, problems);
  const file = command.configFile === undefined ? {} : readConfigFile(problems, command.configFile, readFile);
  // Stop here: fields that appear to be missing may be in the unreadable file.
  if (file === undefined) throw problems.toError();
  const { secretFile, ...fileFields } = file;
  const variable = environment['WARDLINE_SIP_SECRET'];
  const sources = [
    { secret: command.fields['secret'], file: command.secretFile, name: '--secret-file' },
    // A systemd unit file unsets the secret by leaving the variable empty.
    { secret: variable === '' ? undefined : variable, name: 'WARDLINE_SIP_SECRET' },
    { secret: file['secret'], file: secretFile, name: 'secretFile' },
  ];
  const secret = findSecret(problems, sources, readFile);
  const valid = validateConfig({ ...merge(fileFields, command.fields), secret }, problems);
  const config = problems.count === 0 ? resolveConfig(valid as ValidConfig, problems) : undefined;
  if (config === undefined || problems.count > 0) throw problems.toError();
  return deepFreeze(config);
}
