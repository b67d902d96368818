/** The contracts of the host service's network port. */
import { method } from '#cluster/base/contract.js';
import type { MachineAddressContract } from '#cluster/contracts/addresses.js';
import type { HardwarePeerContract } from '#cluster/contracts/hardware.js';
import type { HostInspection } from '#cluster/contracts/host.js';
import { MEMBERSHIP_CONTRACT, type SyncStatus } from '#cluster/contracts/membership.js';
import type { NetworkContract } from '#cluster/contracts/network.js';
import { boolean, integer, object, text } from '#cluster/base/params.js';
import type { FILE_SETTINGS_CONTRACT, SettingsPeerContract } from '#cluster/contracts/site-settings.js';
import { UPGRADE_CONTRACT } from '#cluster/contracts/upgrade.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import type { SiteState } from './state-files.js';
import type { SponsorIdentity } from './token.js';

/** The software that must be equal on all hosts. */
export interface Versions {
  readonly wardline: string;
  readonly redis: string;
  readonly rtpengine: string;
}

export interface Admission {
  readonly state: SiteState;
  /** The contents of a full node's initial call configs, keyed by file name. */
  readonly seeds: Readonly<Record<string, string>>;
  /** The machine takes over an existing vault, so its setup must not generate new keys. */
  readonly inheritsVault?: boolean;
}

/** The signed package of the site's release. */
export interface ReleaseOffer {
  readonly version: string;
  readonly bytes: number;
  readonly sha256: string;
  /** See join-key.ts. */
  readonly siteProof: string;
}

const key = text(500);
const applicant = {
  secret: text(32),
  /** See join-key.ts. */
  proof: text(100),
  versions: object({ wardline: text(100), redis: text(100), rtpengine: text(100) }),
  wallMs: integer(0),
  publicKeys: object({
    admin: key,
    calls: key,
    host: key,
    node: key,
    operator: key,
    raft: key,
    recorder: key,
    store: key,
    vault: key,
  }),
};

/**
 * For a machine that has no certificate yet. A spare calls the first three methods with the release of its image, which
 * may be years older or newer than the site's, so they must never change (ADR 62).
 */
export const JOIN_CONTRACT = {
  identity: method({}).returns<SponsorIdentity>(),
  /** Returns null if the machine has the site's release already. */
  offerRelease: method(applicant).returns<ReleaseOffer | null>(),
  /** Returns an empty chunk at the end. */
  readRelease: method({ ...applicant, offset: integer(0) }).returns<{ readonly base64: string }>(),
  /** Returns what the machine would become, so that it can check itself. The token is not used up. */
  preview: method(applicant).returns<{ readonly hostId: string; readonly site: Site }>(),
  /** Binds the token to the machine's keys. Returns null until the machine is admitted. */
  join: method(applicant).returns<Admission | null>(),
};

/** For the host services of the site. */
export const PEER_CONTRACT = {
  ping: method({}).returns<null>(),
  /**
   * Returns the state for the caller if it is newer than `revision`.
   * @param isRequested The caller was asked to fetch. Otherwise nothing is returned while hosts are updated in turn.
   */
  fetchState: method({ revision: integer(0), isRequested: boolean }).returns<SiteState | null>(),
  /** Has the host fetch a revision from the caller, and apply it. */
  sync: method({ revision: integer(0) }).returns<SyncStatus>(),
  /** Returns the `digestOf` the host's state, or null until that is applied. */
  appliedDigest: method({}).returns<string | null>(),
  /** From another full node to the one that leads rotations. */
  advanceRotation: MEMBERSHIP_CONTRACT.advanceRotation,
};

export type JoinContract = typeof JOIN_CONTRACT;
export type PeerContract = typeof PEER_CONTRACT;

/** For the host services of the site. The requests are for the host that receives them. */
export const UPGRADE_PEER_CONTRACT = {
  upgradeStatus: UPGRADE_CONTRACT.upgradeStatus,
  advanceUpgrade: UPGRADE_CONTRACT.advanceUpgrade,
  /** Returns an empty chunk at the end. */
  readPackage: method({ offset: integer(0) }).returns<{ readonly base64: string }>(),
};

export type UpgradePeerContract = typeof UPGRADE_PEER_CONTRACT;

/** For the host services of the full nodes. */
export const INSPECTION_PEER_CONTRACT = { inspect: method({}).returns<HostInspection>() };

/** Everything that one host service can ask of another. */
export type HostPeerContract = PeerContract &
  NetworkContract &
  MachineAddressContract &
  HardwarePeerContract &
  UpgradePeerContract &
  SettingsPeerContract &
  typeof FILE_SETTINGS_CONTRACT &
  typeof INSPECTION_PEER_CONTRACT;
