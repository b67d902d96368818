/** Opens the store for a process. Nothing is read or connected until the first request, so opening never fails. */
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import { formatServiceName, readCredentials, type Credentials } from '../pki/credentials.js';
import { pkiErrors } from '../pki/errors.js';
import type { StoreEndpoint } from './database-file.js';
import { FailoverStore } from './failover-store.js';
import { RqliteClient, type StoreCredentials } from './rqlite-client.js';

/** A node of the site config. */
interface StoreNode {
  readonly id: string;
  readonly address: string;
  readonly location: 'site' | 'dr' | 'witness';
}

/** A user name and the paths of its files, as returned by `storeLogin`. */
export interface StoreLogin extends Credentials {
  readonly user: string;
  readonly password: string;
}

export interface OpenStoreOptions {
  readonly site: {
    readonly nodes: readonly StoreNode[];
    readonly ports: { readonly rqliteHttp: number };
  };
  readonly login: StoreLogin;
  readonly clock: Clock;
}

/** @throws PKI_UNREADABLE */
export async function readLogin(login: StoreLogin): Promise<StoreCredentials> {
  const tls = await readCredentials(login);
  const text = await readFile(login.password, 'utf8').catch((error: unknown) => {
    throw pkiErrors.PKI_UNREADABLE({ path: login.password, problem: (error as Error).message }, error);
  });
  return { tls, username: login.user, password: text.trim() };
}

/**
 * Returns what database-file.ts needs to reach the rqlited of one node.
 * @throws PKI_UNREADABLE
 */
export async function readStoreEndpoint(
  { id, address }: Pick<StoreNode, 'id' | 'address'>,
  { site, login }: Omit<OpenStoreOptions, 'clock'>,
): Promise<StoreEndpoint> {
  return {
    host: address,
    port: site.ports.rqliteHttp,
    serverName: formatServiceName({ service: 'store', hostId: id }),
    credentials: await readLogin(login),
  };
}

/** Opens the rqlited of one node. */
export function openStoreNode(
  { id, address }: Pick<StoreNode, 'id' | 'address'>,
  { site, login, clock }: OpenStoreOptions,
): RqliteClient {
  return new RqliteClient({
    host: address,
    port: site.ports.rqliteHttp,
    access: {
      serverName: formatServiceName({ service: 'store', hostId: id }),
      readCredentials: () => readLogin(login),
    },
    clock,
  });
}

/** Synchronous, because the file is in memory, and reads that are made together must stay in one batch. */
function isLearner(memberFile: string): boolean {
  try {
    return readFileSync(memberFile, 'utf8').trimEnd().endsWith(' learner');
  } catch {
    return false;
  }
}

/**
 * Opens the store through this node's rqlited, with the other nodes as fallbacks, nearest first. A DR node never
 * falls back to the primary site, whose store may belong to an earlier epoch (continuity rule 22).
 * @param options.isClosed Whether writes are currently forbidden (cluster/site-role).
 * @param options.memberFile Where rqlited's launcher reports whether the local replica is a learner.
 */
export function openStore(
  own: StoreNode,
  options: OpenStoreOptions & { readonly isClosed: () => Promise<boolean>; readonly memberFile?: string },
): FailoverStore {
  const { site, clock, isClosed, memberFile } = options;
  const others = site.nodes
    .filter(({ id, location }) => id !== own.id && (own.location !== 'dr' || location === 'dr'))
    .toSorted((a, b) => Number(b.location === own.location) - Number(a.location === own.location));
  return new FailoverStore({
    stores: [openStoreNode(own, options), ...others.map((other) => openStoreNode(other, options))],
    isClosed,
    isLearner: () => memberFile !== undefined && isLearner(memberFile),
    clock,
  });
}
