/**
 * Collects command-line options into an object shaped like the configuration file, and records which option set each
 * field.
 */
import { findNumber } from '../message/sip-characters.js';
import { findListen } from './address-texts.js';
import { isDocument, type ConfigDocument } from './config-section.js';
import { findContactListens } from './contact-option.js';
import type { ConfigProblems } from './config-problems.js';

type MutableConfig = Record<string, unknown>;

/**
 * A listening socket in the format of the file. Unparsable text is kept as a string, so that validation rejects it
 * later.
 */
type DraftListen = MutableConfig | string;

/** An option is a single string, so a problem in any of these fields is reported against the whole option. */
const LISTEN_PARTS = ['', '.protocol', '.address', '.port'];

export class CommandDraft {
  readonly problems: ConfigProblems;
  readonly document: MutableConfig = {};
  readonly origins = new Map<string, string>();
  configFile: string | undefined;
  secretFile: string | undefined;
  readonly #listens: DraftListen[] = [];
  /** Sockets added by the last `--listen` or `--contact`. The options that follow apply to them. */
  #lastListens: { readonly index: number; readonly listen: MutableConfig }[] = [];
  readonly #controlPort: { address?: string; tcp?: string; tls?: string } = {};

  constructor(problems: ConfigProblems) {
    this.problems = problems;
  }

  /** @param path Dotted field path, such as `tls.keyFile`. */
  set(path: string, value: unknown, option: string): void {
    if (this.origins.has(path)) this.problems.add(option, 'it is given twice', 'Give it once.');
    this.origins.set(path, option);
    const names = path.split('.');
    const last = names.pop() ?? path;
    let target = this.document;
    for (const name of names) target = (target[name] ??= {}) as MutableConfig;
    target[last] = value;
  }

  /** Sets a numeric field. Non-numeric text is kept as a string, so that validation rejects it later. */
  setNumber(path: string, text: string, option: string): void {
    this.set(path, findNumber(text, Number.MAX_SAFE_INTEGER) ?? text, option);
  }

  append(path: string, value: unknown, option: string): void {
    const list = (this.document[path] ??= []) as unknown[];
    this.origins.set(`${path}[${String(list.length)}]`, option);
    list.push(value);
  }

  addListen(text: string, option: string): void {
    const listen = findListen(text);
    this.#addListens([listen === undefined ? text : { ...listen }], option);
  }

  addContact(text: string, option: string): void {
    const listens = findContactListens(text)?.map((listen) => ({ ...listen }));
    this.#addListens(listens ?? [text], option);
  }

  setExternalAddress(text: string, option: string): void {
    this.#describeListens('externalAddress', text, option);
  }

  addLocalNet(text: string, option: string): void {
    this.#describeListens('localNets', [text], option);
  }

  /** drachtio-server has separate options for the control address and its TCP and TLS ports. */
  setControlPart(part: 'address' | 'tcp' | 'tls', text: string): void {
    this.#controlPort[part] = text;
  }

  addTrustedSource(text: string, option: string): void {
    const limits = (this.document['limits'] ??= { trustedSources: [] }) as { trustedSources: string[] };
    this.origins.set(`limits.trustedSources[${String(limits.trustedSources.length)}]`, option);
    limits.trustedSources.push(text);
  }

  /** The command line configures a single request handler for all SIP methods. */
  setHandlerPart(name: 'url' | 'httpMethod', text: string, option: string): void {
    const handlers = (this.document['requestHandlers'] ??= [{ method: '*' }]) as [MutableConfig];
    handlers[0][name] = text;
    this.origins.set(`requestHandlers[0].${name}`, option);
    // If the HTTP method is given without a URL, report the problem against the missing option.
    if (!this.origins.has('requestHandlers[0].url'))
      this.origins.set('requestHandlers[0].url', '--http-handler');
  }

  end(defaults: { readonly address: string; readonly port: number }): ConfigDocument {
    const { address = defaults.address, tls } = this.#controlPort;
    const host = address.includes(':') ? `[${address}]` : address;
    const tcp = this.#controlPort.tcp ?? (tls === undefined ? String(defaults.port) : undefined);
    if (Object.keys(this.#controlPort).length > 0) {
      if (tcp !== undefined) this.append('control', `${host}:${tcp}`, '--port');
      if (tls !== undefined) this.append('control', `tls:${host}:${tls}`, '--tls-port');
    }
    return this.document;
  }

  #addListens(listens: readonly DraftListen[], option: string): void {
    this.document['listen'] = this.#listens;
    this.#lastListens = [];
    for (const listen of listens) {
      const index = this.#listens.push(listen) - 1;
      for (const part of LISTEN_PARTS) this.origins.set(`listen[${String(index)}]${part}`, option);
      if (typeof listen !== 'string') this.#lastListens.push({ index, listen });
    }
  }

  #describeListens(name: string, value: string | readonly string[], option: string): void {
    if (this.#listens.length === 0)
      this.problems.add(
        option,
        'it has nothing to be about',
        'Give it after the --listen or --contact it is about.',
      );
    for (const { index, listen } of this.#lastListens) {
      this.origins.set(`listen[${String(index)}].${name}`, option);
      const before = listen[name];
      listen[name] = Array.isArray(before) && Array.isArray(value) ? before.concat(value) : value;
    }
  }
}

/** Merges the command line over the file. Objects are merged recursively; lists are replaced. */
export function mergeConfigs(file: ConfigDocument, command: ConfigDocument): ConfigDocument {
  const merged: MutableConfig = { ...file };
  for (const [name, value] of Object.entries(command)) {
    const before = merged[name];
    merged[name] = isDocument(before) && isDocument(value) ? mergeConfigs(before, value) : value;
  }
  return merged;
}
