/**
 * The contracts of the setup service, which the wizard, the `wardline` command and the console screen use. These stay
 * open while a joining machine changes its release, so a later release may only add to the contracts (ADR 62).
 */
import { method } from '#cluster/base/contract.js';
import { anyValue, boolean, integer, text } from '#cluster/base/params.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import type { CeremonyRecord } from '#cluster/contracts/vault-console.js';
import type { Problem } from '#cluster/schema/problems.js';

export type StepId =
  | 'admission'
  | 'configuration'
  | 'services'
  | 'keys'
  | 'administrator'
  | 'testCall'
  | 'trunkCall';

/** An error, in the form in which the panel's pages show one. */
export interface SetupProblem {
  readonly code: string;
  readonly message: string;
  readonly action: string;
  readonly retryable: boolean;
  readonly fields?: Problem[];
}

export interface SetupStep {
  readonly id: StepId;
  readonly state: 'pending' | 'running' | 'done' | 'failed';
  readonly problem?: SetupProblem;
}

/** The settings of a site that do not depend on its machines. */
export type KeptSettings = Pick<
  Site,
  | 'timeZone'
  | 'hostName'
  | 'outboundExceptions'
  | 'records'
  | 'media'
  | 'rtp'
  | 'vrrp'
  | 'callLink'
  | 'raft'
  | 'ports'
>;

/** What the wizard suggests, and what it warns of. */
export interface SetupDefaults {
  readonly address?: string | undefined;
  readonly subnet?: string | undefined;
  readonly gateway?: string | undefined;
  /** The address is a DHCP lease. */
  readonly isDynamic: boolean;
  /** The new site will have the CA and the data key of an earlier one. */
  readonly isRebuild: boolean;
  /** The names that the earlier site's recordings and key backups depend on, and its settings, if the console has read its kit. */
  readonly earlier?:
    | (Readonly<Record<'siteId' | 'nodeId' | 'vaultId', string>> & { readonly settings?: KeptSettings })
    | undefined;
  readonly labOnlyReasons: readonly string[];
  readonly wallMs: number;
}

/** What the owner must take from the setup. Nothing can show it again afterwards. */
export interface SetupResult {
  readonly panelUrl?: string;
  /** Needed on every machine that joins. */
  readonly joinKey?: string;
  /** The record of the key ceremony, as text. */
  readonly ceremony?: string;
  /** The same record, which the wizard shows in its language. */
  readonly ceremonyRecord?: CeremonyRecord;
  /** Decrypts the vault's keys on the backup target. */
  readonly recoveryCode?: string;
  /** The one-time code for the first account, unless that was created. */
  readonly firstCode?: string | undefined;
  /** The codes of the second and third founder, if the first account was created. */
  readonly founderCodes?: readonly string[];
}

/** A joining machine is getting the site's release. */
export interface ReleaseProgress {
  readonly version: string;
  /** How much is downloaded. At 100, the package is verified and installed, and the service then restarts. */
  readonly percent: number;
}

export interface SetupView {
  /** `waiting` is for an operator's admission. In `done`, no step is running, but some may have failed. */
  readonly phase: 'new' | 'waiting' | 'installing' | 'done';
  /** Why the answers file or the latest attempt to join was refused. */
  readonly problem?: SetupProblem | undefined;
  /** The name that the site gives this machine, and the words to compare, while it is waiting. */
  readonly waiting?: { readonly hostId: string; readonly words: string } | undefined;
  /** A token has just been entered, and the site has not accepted it yet. */
  readonly isApplying: boolean;
  readonly release?: ReleaseProgress | undefined;
  readonly steps: readonly SetupStep[];
  /** The machine has joined with a vault, and its key ceremony has not been started. */
  readonly offersCeremony: boolean;
  /** The machine has joined as a separate vault host. */
  readonly isVaultHost?: boolean | undefined;
  /** The machine is a node, and no step is running. */
  readonly mayFinish: boolean;
  readonly result: SetupResult;
}

/** For the console screen. It has none of the site's secrets, but its code opens the wizard. */
export interface SetupNotice {
  readonly url: string;
  readonly code: string;
  /** The SHA-256 fingerprint of the wizard's certificate. */
  readonly fingerprint: string;
  readonly phase: SetupView['phase'];
  readonly release?: ReleaseProgress | undefined;
  readonly words?: string | undefined;
  readonly problem?: string | undefined;
}

/** For a browser that knows the code, and for root. */
export const WIZARD_CONTRACT = {
  view: method({}).returns<SetupView>(),
  defaults: method({}).returns<SetupDefaults>(),
  /**
   * Checks the answers for a first node, and changes nothing.
   * @param includesMachine Also runs the preflight check, which takes seconds.
   */
  check: method({ answers: anyValue, includesMachine: boolean }).returns<null>(),
  /** Sets the clock, before any certificate is issued or checked by it. */
  setClock: method({ wallMs: integer(0) }).returns<null>(),
  /**
   * Starts the setup, and returns once the answers have been accepted. If it was started before, only the credentials
   * in the answers are used, as by `retry`.
   */
  install: method({ answers: anyValue }).returns<null>(),
  /** Repeats the steps that have failed. With `keys`, it also holds a ceremony that was not planned. */
  retry: method({ credentials: anyValue }).returns<null>(),
  /** Deletes the result, and ends the service. */
  finish: method({}).returns<null>(),
};

/** Only for root, on the local socket. */
export const SETUP_CONTRACT = {
  ...WIZARD_CONTRACT,
  notice: method({}).returns<SetupNotice>(),
  /** Has the new site reuse the CA and the data key in a folder from a recovery kit, and the names in its `earlier-site.json`. */
  reuseCa: method({ folder: text(4096) }).returns<null>(),
};

export type WizardContract = typeof WIZARD_CONTRACT;
export type SetupContract = typeof SETUP_CONTRACT;
