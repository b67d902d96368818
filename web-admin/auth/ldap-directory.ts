/**
 * Authenticates users against the hospital's LDAP or Active Directory servers. This is the only file that imports
 * ldapts.
 *
 *     connect over TLS -> bind as the reader -> find the user -> check the groups -> bind as the user
 *
 * The user name is passed as a filter value and is never concatenated into filter text (RFC 4515).
 */
import { TLSSocket } from 'node:tls';
import {
  Client,
  EqualityFilter,
  ExtensibleFilter,
  OrFilter,
  InvalidCredentialsError,
  NoSuchObjectError,
  ResultCodeError,
} from 'ldapts';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { badField } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { Connector, Destination } from '#cluster/outbound/connector.js';
import { signInHints } from '#firmware-config/schema/sign-in-hints.js';
import type { AnyLdap } from '#firmware-config/schema/sign-in.js';
import { panelErrors } from '../errors.js';
import type { EnterpriseDirectoryPort, ExternalUser } from './enterprise-port.js';
import { readSecrets } from './sign-in-settings.js';

/** Timeout for the whole exchange with one server. It is short because the login may be urgent. */
const SERVER_TIMEOUT_MS = 3000;
const LDAPS_PORT = 636;
/** Active Directory follows nested groups for this rule (MS-ADTS section 3.1.1.3.4.4). */
const MATCHING_RULE_IN_CHAIN = '1.2.840.113556.1.4.1941';

interface Found {
  readonly dn: string;
  readonly name: string;
  readonly displayName: string;
  readonly isDisabled: boolean;
}

type Entry = Readonly<Record<string, unknown>>;

/** Returns the first value of an attribute. Servers vary in the letter case of attribute names. */
function valueOf(entry: Entry, attribute: string): string {
  const key = Object.keys(entry).find((one) => one.toLowerCase() === attribute.toLowerCase());
  const value = [key === undefined ? '' : entry[key]].flat()[0];
  return typeof value === 'string' ? value : '';
}

/** Active Directory counts time from 1601, in units of 100 ns. */
const FILETIME_EPOCH_MS = Date.UTC(1601, 0);

/**
 * The attributes with which directories disable a user. A lockout after wrong passwords does not count, because anyone
 * could then end a colleague's session.
 */
const DISABLED_BY: Readonly<Record<string, (value: string, nowWallMs: number) => boolean>> = {
  // Active Directory and Samba: the flag ACCOUNTDISABLE, and an expiry for which 0 means never.
  userAccountControl: (value) => (Number(value) & 2) !== 0,
  accountExpires: (value, nowWallMs) =>
    Number(value) > 0 && FILETIME_EPOCH_MS + Number(value) / 10_000 < nowWallMs,
  // 389 Directory Server and FreeIPA.
  nsAccountLock: (value) => value.toLowerCase() === 'true',
  // OpenLDAP: an administrator's permanent lock (slapo-ppolicy(5)).
  pwdAccountLockedTime: (value) => value.startsWith('00000101'),
};

export function isDisabledEntry(entry: Entry, nowWallMs: number): boolean {
  return Object.entries(DISABLED_BY).some(([name, disables]) => disables(valueOf(entry, name), nowWallMs));
}

export function ldapDestinationOf(server: string): Destination {
  const [host = '', port = LDAPS_PORT] = server.replace('ldaps://', '').split(':');
  return { host, port: Number(port) };
}

export interface LdapDirectoryOptions {
  readonly settings: AnyLdap;
  readonly connector: Connector;
  readonly clock: Clock;
  readonly log: Log;
}

export class LdapDirectory implements EnterpriseDirectoryPort {
  readonly #options: LdapDirectoryOptions;
  /** The servers in the order in which they are tried; the last one that responded comes first. */
  #servers: readonly string[];

  constructor(options: LdapDirectoryOptions) {
    this.#options = options;
    this.#servers = options.settings.servers;
  }

  async authenticateUser(name: string, password: string): Promise<ExternalUser | undefined> {
    // A bind with an empty password is an unauthenticated bind and succeeds (RFC 4513 section 5.1.2).
    if (password === '') return undefined;
    return this.#query((client) => this.#authenticate(client, name, password));
  }

  listActiveGroups(name: string): Promise<readonly string[]> {
    return this.#query(async (client) => {
      const found = await this.#find(client, name);
      return found === undefined || found.isDisabled ? [] : this.#findGroups(client, found.dn);
    });
  }

  /**
   * Tests the settings on every server, since a wrong spare would otherwise show only when it is needed.
   * @throws PANEL_BAD_REQUEST with the field to correct.
   */
  async check(testUser: string): Promise<void> {
    const { servers, userBaseDn, groups } = this.#options.settings;
    const entries = [
      { path: 'userBaseDn', dn: userBaseDn },
      ...groups.map(({ group }, index) => ({ path: `groups.${String(index)}.group`, dn: group })),
    ];
    const ask = async (client: Client): Promise<void> => {
      for (const { path, dn } of entries)
        await client.search(dn, { scope: 'base', attributes: ['1.1'] }).catch((error: unknown) => {
          if (!(error instanceof ResultCodeError)) throw error;
          throw badField(path, 'the directory has no such entry', signInHints.missingEntry.en);
        });
      const found = await this.#find(client, testUser);
      if (found === undefined || found.isDisabled || (await this.#findGroups(client, found.dn)).length === 0)
        throw badField('testUser', 'this user could not log in', signInHints.testUser.en);
    };
    const checkServer = (server: string): Promise<void> =>
      this.#queryServer(server, ask).catch((error: unknown) => {
        if (isOperatingError(error)) throw error;
        if (error instanceof InvalidCredentialsError)
          throw badField('secret', 'the directory refused the reader', signInHints.refused.en);
        const problem = describeErrorChain(error);
        throw badField('servers', problem, fillHint(signInHints.unreachable, { server, problem }));
      });
    await Promise.all(servers.map(checkServer));
  }

  async #query<T>(ask: (client: Client) => Promise<T>): Promise<T> {
    const { log } = this.#options;
    for (const server of this.#servers) {
      try {
        const answer = await this.#queryServer(server, ask);
        this.#servers = [server, ...this.#servers.filter((one) => one !== server)];
        return answer;
      } catch (error) {
        log.warn({ err: error, server }, 'a directory server request failed');
      }
    }
    throw panelErrors.PANEL_DIRECTORY_UNAVAILABLE();
  }

  async #queryServer<T>(server: string, ask: (client: Client) => Promise<T>): Promise<T> {
    const { settings, connector } = this.#options;
    const { ca, secret } = await readSecrets(settings);
    // A server that was entered in the panel is subject to the outbound address rule.
    const socket =
      'secret' in settings
        ? await connector.connect(
            { ...ldapDestinationOf(server), tls: { ca } },
            AbortSignal.timeout(SERVER_TIMEOUT_MS),
          )
        : undefined;
    const client = new Client({
      url: server,
      timeout: SERVER_TIMEOUT_MS,
      connectTimeout: SERVER_TIMEOUT_MS,
      tlsOptions: { minVersion: 'TLSv1.2', ...(ca === undefined ? {} : { ca }) },
      ...(socket instanceof TLSSocket && { createSecureConnection: () => socket }),
    });
    const over = new AbortController();
    const tooLate = async (): Promise<never> => {
      await this.#options.clock.sleep(SERVER_TIMEOUT_MS, over.signal);
      throw new Error(`no answer within ${String(SERVER_TIMEOUT_MS)} ms`);
    };
    const work = async (): Promise<T> => {
      await client.bind(settings.readerDn, secret);
      return ask(client);
    };
    try {
      return await Promise.race([work(), tooLate()]);
    } finally {
      over.abort();
      client.unbind().catch(() => undefined);
    }
  }

  async #authenticate(client: Client, name: string, password: string): Promise<ExternalUser | undefined> {
    const found = await this.#find(client, name);
    if (found === undefined || found.isDisabled) return undefined;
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

  /** Finds the user's entry. Returns undefined if there is none or the name is ambiguous. */
  async #find(client: Client, name: string): Promise<Found | undefined> {
    const { userBaseDn, nameAttribute, displayNameAttribute } = this.#options.settings;
    const { searchEntries } = await client.search(userBaseDn, {
      scope: 'sub',
      filter: new EqualityFilter({ attribute: nameAttribute, value: name }),
      attributes: [nameAttribute, displayNameAttribute, ...Object.keys(DISABLED_BY)],
      sizeLimit: 2,
    });
    const [entry] = searchEntries;
    if (entry === undefined || searchEntries.length > 1) return undefined;
    const known = valueOf(entry, nameAttribute).toLowerCase();
    if (known === '') return undefined;
    return {
      dn: entry.dn,
      name: known,
      displayName: valueOf(entry, displayNameAttribute) || known,
      isDisabled: isDisabledEntry(entry, this.#options.clock.wallMs()),
    };
  }

  /** Searches each configured group for the member, which leaves DN comparison to the server. */
  async #findGroups(client: Client, dn: string): Promise<readonly string[]> {
    const { groups, memberAttribute } = this.#options.settings;
    // Another server does not know the second rule, and so leaves that part undefined (RFC 4511 section 4.5.1.7).
    const filter = new OrFilter({
      filters: [
        new EqualityFilter({ attribute: memberAttribute, value: dn }),
        new ExtensibleFilter({ matchType: memberAttribute, rule: MATCHING_RULE_IN_CHAIN, value: dn }),
      ],
    });
    const isMember = async (group: string): Promise<boolean> => {
      try {
        const { searchEntries } = await client.search(group, { scope: 'base', filter, attributes: ['1.1'] });
        return searchEntries.length > 0;
      } catch (error) {
        // A group that does not exist in the directory yet has no members.
        if (error instanceof NoSuchObjectError) return false;
        throw error;
      }
    };
    const answers = await Promise.all(groups.map(({ group }) => isMember(group)));
    return groups.flatMap(({ group }, index) => (answers[index] === true ? [group] : []));
  }
}
