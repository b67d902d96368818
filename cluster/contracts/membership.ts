/** The host service's methods for adding, replacing and removing the machines and keys of a site. They are part of host.ts. */
import { method, type ParamsOf } from '../base/contract.js';
import { boolean, integer, oneOf, optional, text } from '../base/params.js';

export const INVITATION_KINDS = ['node', 'dr', 'witness', 'vault', 'drVault', 'replacement'] as const;

export interface HostSummary {
  readonly id: string;
  readonly location: string;
  readonly role: 'full' | 'witness' | 'vault';
  readonly address: string;
}

export interface InvitationStatus {
  readonly invitationId: string;
  readonly kind: (typeof INVITATION_KINDS)[number];
  readonly host: HostSummary;
  /**
   * - issued: no machine has used the token.
   * - waiting: a machine has passed its checks and shows `words`.
   * - admitted: it is in the site config, and the other hosts are being updated.
   * - released: it may fetch its configuration and secrets.
   */
  readonly state: 'issued' | 'waiting' | 'admitted' | 'released';
  readonly expiresWallMs: number;
  /** Empty until a machine is waiting. */
  readonly words: string;
  readonly takesKeys?: boolean;
}

export interface MembershipStatus {
  /** False if the site's configs were written by hand, as in the lab. No machine can join then. */
  readonly isManaged: boolean;
  readonly hosts: readonly HostSummary[];
  /** The node without a partner that still needs a service address of its own to become half of a pair. */
  readonly needsServiceAddress: readonly HostSummary[];
  /** Only those that were created on this node. */
  readonly invitations: readonly InvitationStatus[];
}

export interface SyncStatus {
  /** The host runs the same revision of the site config as this node. */
  readonly isCurrent: boolean;
  readonly problem?: string;
}

/**
 * Hosts in neighbouring phases work together (docs/adr/0072).
 * - trust: the new keys are accepted, and the old ones are used.
 * - use: the new keys are used, and the old ones are accepted.
 * - retire: the old keys give no access.
 * - done: every host has retired them, and the store is re-encrypted.
 */
export const ROTATION_PHASES = ['trust', 'use', 'retire', 'done'] as const;
export type RotationPhase = (typeof ROTATION_PHASES)[number];

export interface RotationStatus {
  /** The number of the unfinished rotation, or else of the next one. The first has 1. */
  readonly rotation: number;
  readonly isUnfinished: boolean;
  /** When the latest rotation created its keys. */
  readonly rotatedWallMs: number | null;
  /** A machine was replaced after the newest keys were created, so its disk may hold them. */
  readonly hasReplacedHost: boolean;
  /** In the order in which they enter each phase. Empty if the site is not managed. */
  readonly hostIds: readonly string[];
}

const address = optional(text(15));
const invitationId = text(64);

export const MEMBERSHIP_CONTRACT = {
  membership: method({}).returns<MembershipStatus>(),
  /** Creates a join token. A replacement takes the addresses of the host that it replaces. */
  invite: method({
    kind: oneOf(...INVITATION_KINDS),
    hostId: text(8),
    address,
    serviceAddress: address,
    partnerServiceAddress: address,
    /** For the first host of a location. */
    subnet: optional(text(18)),
    gateway: address,
    /** A vault host takes over the keys of its location's vault, and so its ID. */
    takesKeys: optional(boolean),
  }).returns<{ readonly invitationId: string; readonly token: string; readonly expiresWallMs: number }>(),
  removeInvitation: method({ invitationId }).returns<null>(),
  /** Checks that the machine can be admitted now, and changes nothing. */
  checkAdmission: method({ invitationId }).returns<{ readonly release: string }>(),
  /** Writes the next revision of the site config. It is safe to repeat, and cannot be undone. */
  admit: method({ invitationId, words: text(100) }).returns<null>(),
  /** Lets an admitted machine fetch its configuration. */
  releaseInvitation: method({ invitationId }).returns<null>(),
  /** Checks that a machine can be removed now, and changes nothing. */
  checkRemoval: method({ hostId: text(8) }).returns<null>(),
  /** Writes the next revision of the site config, without the machine. It is safe to repeat, and cannot be undone. */
  removeHost: method({ hostId: text(8), keepsServiceAddress: optional(boolean) }).returns<null>(),
  /** Has a host, which may be this one, apply this node's revision. It returns at once; repeat it to see the result. */
  syncHost: method({ hostId: text(8) }).returns<SyncStatus>(),
  rotationStatus: method({}).returns<RotationStatus>(),
  /** Checks that every host responds and has a release that can rotate. */
  checkRotation: method({}).returns<null>(),
  /**
   * Like `syncHost`, but first moves the site into a phase, if every host has applied the one before. It neither takes nor
   * returns a key: root generates them.
   */
  advanceRotation: method({
    rotation: integer(1),
    phase: oneOf(...ROTATION_PHASES),
    hostId: text(8),
  }).returns<SyncStatus>(),
};

export type MembershipContract = typeof MEMBERSHIP_CONTRACT;
export type RotationRequest = ParamsOf<MembershipContract['advanceRotation']>;
export type InvitationRequest = ParamsOf<MembershipContract['invite']>;
