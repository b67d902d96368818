/** Converts the command line into an object shaped like the configuration file. The schema validates it later. */
import { Command, CommanderError } from 'commander';
import { findListen } from './address-texts.js';
import { COMMAND_OPTIONS } from './command-options.js';
import type { ConfigProblems } from './config-problems.js';
import { findContactListens } from './contact-option.js';
import type { JsonObject } from './validate-config.js';

/** The options that have no field of their own, as commander names them. */
interface OtherOptions {
  readonly config?: string;
  readonly secretFile?: string;
  readonly httpHandler?: string;
  readonly httpMethod?: string;
  readonly address?: string;
  readonly port?: string;
  readonly tlsPort?: string;
}

export interface CommandLine {
  readonly fields: JsonObject;
  readonly configFile: string | undefined;
  readonly secretFile: string | undefined;
}

function createCommand(): Command {
  const command = new Command('sip-engine')
    .usage('--listen udp:ADDRESS:PORT --secret-file FILE [options]')
    .description("A SIP engine for applications that use drachtio's control protocol.")
    .helpOption(false)
    .configureHelp({ helpWidth: 130 })
    .configureOutput({ outputError: () => undefined })
    .exitOverride();
  for (const [flags, help] of COMMAND_OPTIONS) command.option(flags, help);
  return command;
}

export function engineHelp(): string {
  return createCommand().helpInformation();
}

/** Collects fields, and records which option set each. */
class Fields {
  readonly values: JsonObject = {};
  readonly #problems: ConfigProblems;
  /** Sockets added by the last `--listen` or `--contact`, keyed by path. The options that follow apply to them. */
  #lastSockets: Map<string, { externalAddress?: string; localNets: string[] }> | undefined;

  constructor(problems: ConfigProblems) {
    this.#problems = problems;
  }

  /** Sets `tls.keyFile`, or appends to `control[]`. Returns the path of the value. */
  set(field: string, value: unknown, option: string): string {
    const names = field.replace('[]', '').split('.');
    const name = names.pop() ?? '';
    const parent = names.reduce((object, next) => (object[next] ??= {}) as JsonObject, this.values);
    let path = field;
    if (field.endsWith('[]')) {
      const length = ((parent[name] ??= []) as unknown[]).push(value);
      path = field.replace('[]', `[${String(length - 1)}]`);
    } else {
      if (name in parent) this.#problems.add(option, 'is given more than once', 'Give it only once.');
      parent[name] = value;
    }
    this.#problems.origins.set(path, option);
    return path;
  }

  /** Handles the options whose meaning depends on their order. */
  applySocketOption(option: string, text: string): void {
    if (option === '--listen' || option === '--contact') this.#addSockets(option, text);
    if (option === '--external-ip' || option === '--local-net') this.#setNat(option, text);
  }

  #addSockets(option: string, text: string): void {
    const sockets = option === '--listen' ? [findListen(text)] : (findContactListens(text) ?? [undefined]);
    this.#lastSockets = new Map();
    for (const parsed of sockets) {
      const socket = parsed && { ...parsed, localNets: [] };
      // Unparsable text is kept as a string, which the schema rejects.
      const path = this.set('listen[]', socket ?? text, option);
      if (socket) this.#lastSockets.set(path, socket);
    }
  }

  #setNat(option: string, text: string): void {
    if (this.#lastSockets === undefined)
      this.#problems.add(option, 'does not follow a socket', 'Put it after its --listen or --contact.');
    for (const [path, socket] of this.#lastSockets ?? []) {
      let field = 'externalAddress';
      if (option === '--external-ip') socket.externalAddress = text;
      else field = `localNets[${String(socket.localNets.push(text) - 1)}]`;
      this.#problems.origins.set(`${path}.${field}`, option);
    }
  }

  /** Handles the drachtio-server options that combine into one request handler or control socket. */
  applyCombinedOptions({ httpHandler, httpMethod, address, port, tlsPort }: OtherOptions): void {
    if (httpHandler !== undefined || httpMethod !== undefined) {
      const path = this.set('requestHandlers[]', { url: httpHandler, httpMethod }, '--http-handler');
      this.#problems.origins.set(`${path}.httpMethod`, '--http-method');
    }
    const host = address?.includes(':') ? `[${address}]` : (address ?? '127.0.0.1');
    if (port !== undefined || (address !== undefined && tlsPort === undefined))
      this.set('control[]', `${host}:${port ?? '9022'}`, '--port');
    if (tlsPort !== undefined) this.set('control[]', `tls:${host}:${tlsPort}`, '--tls-port');
  }
}

/** Returns commander's "Did you mean ...?" for an unknown option, if it has one. */
function findSuggestion(option: string): string | undefined {
  try {
    createCommand().parse([option], { from: 'user' });
    return undefined;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return /Did you mean .*\?/.exec(error.message)?.[0];
  }
}

/** Reports only option names and argument positions, because any other text may be part of a mistyped secret. */
function reportLeftovers(words: readonly string[], argv: readonly string[], problems: ConfigProblems): void {
  for (const word of words) {
    const index = argv.lastIndexOf(word);
    const [option = ''] = word.split('=');
    if (COMMAND_OPTIONS.some(([flags]) => flags === option)) {
      problems.add(option, 'takes no value', `Write only ${option}.`);
    } else if (word.startsWith('--')) {
      problems.add(option, 'unknown option', findSuggestion(option) ?? 'Remove it.');
    } else if (!words.some((other) => other.startsWith('--') && other === argv[index - 1])) {
      problems.add(
        `argument ${String(index + 1)}`,
        'unexpected argument',
        'Write --option VALUE; see --help.',
      );
    }
  }
}

export function parseCommandLine(argv: readonly string[], problems: ConfigProblems): CommandLine {
  const command = createCommand();
  const fields = new Fields(problems);
  for (const [flags, , field, convert] of COMMAND_OPTIONS) {
    const [option = ''] = flags.split(' ');
    command.on(`option:${option.slice(2)}`, (text: string | undefined) => {
      // commander takes the next argument as the value even if it is another option.
      if (text === '' || (text?.startsWith('--') && !argv.includes(`${option}=${text}`))) {
        problems.add(option, 'requires a value', `Write ${flags}.`);
        // Discard what commander stored, which may be `--secret=...`.
        command.setOptionValue(command.createOption(flags).attributeName(), undefined);
      } else if (field === undefined) fields.applySocketOption(option, text ?? '');
      else fields.set(field, convert ? convert(text ?? '') : text, option);
    });
  }
  // With the terminator, a last option without a value is reported above instead of making commander throw.
  const { operands, unknown } = command.parseOptions([...argv, '--']);
  reportLeftovers(
    [...operands, ...unknown].filter((word) => word !== '--'),
    argv,
    problems,
  );
  const others = command.opts<OtherOptions>();
  fields.applyCombinedOptions(others);
  return { fields: fields.values, configFile: others.config, secretFile: others.secretFile };
}
