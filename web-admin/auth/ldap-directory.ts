/**
 * The directory of the hospital: LDAP, Active Directory. The only file that knows the package ldapts.
 *
 *     a server -> TLS -> bind as the reader -> the person -> which of the groups -> bind as the person
 *
 * What somebody types as a name goes into a filter as a value, never as text of a filter (RFC 4515).
 */
import { readFile } from 'node:fs/promises';
import { Client, EqualityFilter, InvalidCredentialsError, NoSuchObjectError } from 'ldapts';
import type { Clock } from '../../cluster/base/clock.js';
import type { Log } from '../../cluster/base/log.js';
import type { LdapSettings } from '../../firmware-config/schema/sign-in.js';
import { panelErrors } from '../errors.js';
import type { HouseDirectoryPort, HousePerson } from './enterprise-port.js';

/** For all that one server is asked; whoever waits may be in a hurry. */
const SERVER_MS_MAX = 3000;

interface Found {
  readonly dn: string;
  readonly name: string;
  readonly displayName: string;
}

type Entry = Readonly<Record<string, unknown>>;

/** The first value of an attribute, whose name servers write as they like. */
function valueOf(entry: Entry, attribute: string): string {
  const key = Object.keys(entry).find((one) => one.toLowerCase() === attribute.toLowerCase());
  const value = [key === undefined ? '' : entry[key]].flat()[0];
  return typeof value === 'string' ? value : '';
}

export interface LdapDirectoryOptions {
  readonly settings: LdapSettings;
  readonly clock: Clock;
  readonly log: Log;
}

export class LdapDirectory implements HouseDirectoryPort {
  readonly #options: LdapDirectoryOptions;
  /** Whoever answered last is asked first. */
  #servers: readonly string[];

  constructor(options: LdapDirectoryOptions) {
    this.#options = options;
    this.#servers = options.settings.servers;
  }

  async findPerson(name: string, password: string): Promise<HousePerson | undefined> {
    // Without a password a bind is one of nobody, and succeeds (RFC 4513 section 5.1.2).
    if (password === '') return undefined;
    const { log } = this.#options;
    for (const server of this.#servers) {
      try {
        const person = await this.#ask(server, name, password);
        this.#servers = [server, ...this.#servers.filter((one) => one !== server)];
        return person;
      } catch (error) {
        log.warn({ err: error, server }, 'a server of the directory does not answer as it should');
      }
    }
    throw panelErrors.PANEL_DIRECTORY_AWAY();
  }

  async #ask(server: string, name: string, password: string): Promise<HousePerson | undefined> {
    const { caFile, readerDn, readerPasswordFile } = this.#options.settings;
    // Read each time: a password that was changed needs no restart.
    const [ca, readerPassword] = await Promise.all([
      caFile === undefined ? undefined : readFile(caFile, 'utf8'),
      readFile(readerPasswordFile, 'utf8'),
    ]);
    const client = new Client({
      url: server,
      timeout: SERVER_MS_MAX,
      connectTimeout: SERVER_MS_MAX,
      tlsOptions: { minVersion: 'TLSv1.2', ...(ca === undefined ? {} : { ca }) },
    });
    const over = new AbortController();
    const tooLate = async (): Promise<never> => {
      await this.#options.clock.sleep(SERVER_MS_MAX, over.signal);
      throw new Error(`no answer within ${String(SERVER_MS_MAX)} ms`);
    };
    const work = async (): Promise<HousePerson | undefined> => {
      await client.bind(readerDn, readerPassword.trim());
      return this.#prove(client, name, password);
    };
    try {
      return await Promise.race([work(), tooLate()]);
    } finally {
      over.abort();
      client.unbind().catch(() => undefined);
    }
  }

  async #prove(client: Client, name: string, password: string): Promise<HousePerson | undefined> {
    const found = await this.#find(client, name);
    if (found === undefined) return undefined;
    const groups = await this.#findGroups(client, found.dn);
    try {
      await client.bind(found.dn, password);
    } catch (error) {
      if (error instanceof InvalidCredentialsError) return undefined;
      throw error;
    }
    const { name: subject, displayName } = found;
    return { from: 'ldap', subject, name: subject, displayName, groups, hasSecondFactor: false };
  }

  /** Undefined for nobody, and for two: which of them it is nobody can say. */
  async #find(client: Client, name: string): Promise<Found | undefined> {
    const { peopleDn, nameAttribute, displayNameAttribute } = this.#options.settings;
    const { searchEntries } = await client.search(peopleDn, {
      scope: 'sub',
      filter: new EqualityFilter({ attribute: nameAttribute, value: name }),
      attributes: [nameAttribute, displayNameAttribute],
      sizeLimit: 2,
    });
    const [entry] = searchEntries;
    if (entry === undefined || searchEntries.length > 1) return undefined;
    const known = valueOf(entry, nameAttribute).toLowerCase();
    if (known === '') return undefined;
    return { dn: entry.dn, name: known, displayName: valueOf(entry, displayNameAttribute) || known };
  }

  /** Each group is asked whether it has the person: how a DN is written is the server's matter. */
  async #findGroups(client: Client, dn: string): Promise<readonly string[]> {
    const { groups, memberAttribute } = this.#options.settings;
    const filter = new EqualityFilter({ attribute: memberAttribute, value: dn });
    const isMember = async (group: string): Promise<boolean> => {
      try {
        const { searchEntries } = await client.search(group, { scope: 'base', filter, attributes: ['1.1'] });
        return searchEntries.length > 0;
      } catch (error) {
        // A group that the directory does not have yet has no member.
        if (error instanceof NoSuchObjectError) return false;
        throw error;
      }
    };
    const answers = await Promise.all(groups.map(({ group }) => isMember(group)));
    return groups.flatMap(({ group }, index) => (answers[index] === true ? [group] : []));
  }
}
