/** The membership of a site made by `wardline init`, as each of its hosts keeps it on disk. Only root can read it. */
import { createPublicKey, X509Certificate } from 'node:crypto';
import { rm, stat } from 'node:fs/promises';
import { isCertificate } from '#cluster/base/ca-file.js';
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { RotationPhase } from '#cluster/contracts/membership.js';
import type { UpgradeAttempt } from '#cluster/contracts/upgrade.js';
import { fingerprintOf, type Members } from '#cluster/pki/credentials.js';
import { hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import { membershipFolder } from '#firmware-config/paths/host-files.js';
import { PKI_SERVICES, pkiFiles, type PkiService } from '#firmware-config/paths/recording-files.js';
import type { RenderedFile } from '#firmware-config/render/render-node.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { createKey } from '#firmware-config/secrets/cluster-ca.js';
import type { DerivedCertificate } from '#firmware-config/secrets/deterministic-certificate.js';
import { membershipErrors } from './errors.js';

/** One key in PEM for each service. A host generates them once, and renewals certify the same keys. */
export type HostKeys = Readonly<Record<PkiService, string>>;

export interface SiteSecrets {
  readonly ca: DerivedCertificate;
  /** During a rotation, first the new CA and then the old one. */
  readonly otherCa?: DerivedCertificate | undefined;
  /** The content of the site data key's file. */
  readonly dataKey: string;
  /** The source of the Raft CA and the store's passwords. It changes when a node or witness is replaced. */
  readonly storeKey: string;
  /** `sharedSecret` of the telephony config. It changes when a full node is replaced. */
  readonly sharedSecret: string;
  /** The first value of `sharedSecret`, once that has changed. */
  readonly localSecret?: string;
  /** See `CallConfigs`. A site that lacks it does not get it later, because browsers would reject the new certificate. */
  readonly panelSecret?: string;
  /** The public half of the join key (join-key.ts). */
  readonly joinVerifier: string;
}

/** A host's certificates and passwords, with paths relative to its pki folder. */
export interface IssuedFiles {
  /** Changes whenever the files must be replaced before they expire. */
  readonly stamp: string;
  readonly files: readonly RenderedFile[];
}

interface Rotation {
  readonly number: number;
  readonly phase: RotationPhase;
  /** The revision that entered the phase. */
  readonly revision: number;
  /** When the keys were created, and the length of `revoked` at that time. */
  readonly wallMs: number;
  readonly revokedCount: number;
}

/** What a machine had before a change of addresses. */
export interface FormerAddresses {
  readonly changeId: string;
  readonly hostId: string;
  /** Both are present if its address, its prefix length or its gateway has changed. */
  readonly address?: string;
  readonly gateway?: string;
  readonly serviceAddress?: string | undefined;
}

interface Revocation {
  readonly revision: number;
  /** The revoked machine's own address, and its service address if it had one. */
  readonly addresses: readonly string[];
}

export interface SiteState {
  /** A host takes any higher revision from a full node. A vault host takes only a part of it (vault-host.ts). */
  readonly revision: number;
  readonly site: Site;
  readonly timeServer?: string | undefined;
  /** Those of the setup. An appliance that joins without DNS servers starts with these. */
  readonly dnsServers?: readonly string[] | undefined;
  /** Keyed by host ID. */
  readonly publicKeys: Readonly<Record<string, HostKeys>>;
  readonly revoked: Members['revoked'];
  /** The latest replacement or removal, until another change of the site restarts the services. Only on full nodes. */
  readonly revocation?: Revocation | undefined;
  /** Oldest first. */
  readonly moved?: readonly FormerAddresses[] | undefined;
  /** The latest rotation of the site's keys. */
  readonly rotation?: Rotation | undefined;
  /** The addresses of the machines that were removed. Only on full nodes. */
  readonly removed?: readonly { readonly address: string; readonly serviceAddress?: string | undefined }[];
  /** Only on full nodes. */
  readonly secrets?: SiteSecrets;
  /** Only on witnesses and vault hosts, which cannot issue their own. */
  readonly issued?: IssuedFiles;
}

export type FullState = SiteState & { readonly secrets: SiteSecrets };

/** The result of the last `wardline apply`. */
export interface ApplyOutcome {
  readonly revision: number;
  readonly problem?: string;
}

const RENEWAL_DAYS = 270;

/** A JSON file in the membership folder. */
export class StateFile<T> {
  readonly #path: string;

  constructor(node: Pick<NodeConfig, 'paths'>, name: string) {
    this.#path = `${membershipFolder(node)}/${name}.json`;
  }

  async find(): Promise<T | undefined> {
    const text = await findFileText(this.#path);
    return text === undefined ? undefined : (JSON.parse(text) as T);
  }

  /** @throws SITE_NOT_MANAGED */
  async get(): Promise<T> {
    const value = await this.find();
    if (value === undefined) throw membershipErrors.SITE_NOT_MANAGED();
    return value;
  }

  write(value: T): Promise<void> {
    return replaceFile(this.#path, `${JSON.stringify(value, undefined, 2)}\n`);
  }

  async readWrittenWallMs(): Promise<number> {
    return (await stat(this.#path)).mtimeMs;
  }

  remove(): Promise<void> {
    return rm(this.#path, { force: true });
  }
}

export const stateFile = (node: Pick<NodeConfig, 'paths'>): StateFile<SiteState> =>
  new StateFile(node, 'state');
export const keysFile = (node: NodeConfig): StateFile<HostKeys> => new StateFile(node, 'keys');
export const outcomeFile = (node: NodeConfig): StateFile<ApplyOutcome> => new StateFile(node, 'applied');
/** It exists once a member has told this machine that it was replaced. */
export const revokedFile = (node: NodeConfig): StateFile<true> => new StateFile(node, 'revoked');

interface Proposal extends Pick<SiteState, 'revision' | 'site'> {
  /** `trial`: the new addresses were free and the gateway answered. `probe`: the other machines answered too. */
  readonly passed?: 'trial' | 'probe';
}

/** The site config that may follow `revision`. A machine that misses a change of addresses finds the others by it. */
export const proposalFile = (node: NodeConfig): StateFile<Proposal> => new StateFile(node, 'proposal');

export async function isApplied(node: NodeConfig, { revision }: SiteState): Promise<boolean> {
  const outcome = await outcomeFile(node).find();
  return outcome?.revision === revision && outcome.problem === undefined;
}

/** @throws SITE_NOT_MANAGED, also on a witness or vault host. */
export async function getFullState(node: NodeConfig): Promise<FullState> {
  const state = await stateFile(node).get();
  if (state.secrets === undefined) throw membershipErrors.SITE_NOT_MANAGED();
  return { ...state, secrets: state.secrets };
}

export function createPrivatePem(): string {
  return createKey().export({ format: 'pem', type: 'pkcs8' });
}

export function mapKeys(keyOf: (service: PkiService) => string): HostKeys {
  return Object.fromEntries(PKI_SERVICES.map((service) => [service, keyOf(service)])) as HostKeys;
}

export function toPublicPem(key: string): string {
  return createPublicKey(key).export({ format: 'pem', type: 'spki' });
}

export function fingerprintOfPem(key: string): string {
  return fingerprintOf(createPublicKey(key));
}

export function membersOf({ publicKeys, revoked }: SiteState): Members {
  const pins = Object.entries(publicKeys).flatMap(([hostId, keys]) =>
    PKI_SERVICES.map((service) => [`${service}.${hostId}`, fingerprintOfPem(keys[service])] as const),
  );
  return { pins: Object.fromEntries(pins), revoked };
}

/** @throws CONFIG_INVALID, SITE_NOT_MANAGED if the site has no such host. */
export function issueFiles(state: FullState, hostId: string, nowWallMs: number): IssuedFiles {
  const { site, secrets } = state;
  const publicKeys = state.publicKeys[hostId];
  if (publicKeys === undefined) throw membershipErrors.SITE_NOT_MANAGED();
  const files = renderPki({ ...secrets, site, hostId, publicKeys, folder: '', nowWallMs });
  const isVaultHost = findVault(site, hostId)?.isSeparateHost === true;
  // A release that changes the store's users thereby replaces the files too.
  const secretFiles = files.filter(({ isSecret }) => isSecret === true);
  const names = files.map(({ path }) => path);
  const cas = [secrets.ca.certificate, secrets.otherCa?.certificate];
  return {
    stamp: sha256Of(
      JSON.stringify([isVaultHost ? '' : secrets.storeKey, publicKeys, names, secretFiles, cas]),
    ),
    files,
  };
}

/** Returns the state that a host may have: a witness or vault host gets only its own certificates and passwords. */
export function stateFor(state: FullState, hostId: string, nowWallMs: number): SiteState {
  if (state.site.nodes.some(({ id, role }) => id === hostId && role === 'full')) return state;
  const { revision, site, timeServer, publicKeys, revoked, rotation, moved } = state;
  return {
    revision,
    site,
    timeServer,
    dnsServers: state.dnsServers,
    publicKeys,
    revoked,
    rotation,
    moved,
    issued: issueFiles(state, hostId, nowWallMs),
  };
}

/** Whether this host's certificates are missing or in their last months. Each host's turn comes on another day. */
export async function isRenewalDue(site: Site, node: NodeConfig, nowWallMs: number): Promise<boolean> {
  const pem = await findFileText(pkiFiles(node, 'host').cert);
  if (pem === undefined || !isCertificate(pem)) return true;
  const days = RENEWAL_DAYS - hostsOf(site).findIndex(({ id }) => id === node.nodeId);
  return Date.parse(new X509Certificate(pem).validTo) - nowWallMs < days * DAY_MS;
}

/** The progress of this machine's upgrade. Only the upgrade job writes it, and both releases read it. */
export const attemptFile = (node: NodeConfig): StateFile<UpgradeAttempt> => new StateFile(node, 'upgrade');
