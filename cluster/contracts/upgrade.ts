/**
 * The host service's methods for rolling upgrades. They are part of host.ts. The old and the new release call each
 * other with them, so they must stay compatible.
 */
import { method, type ParamsOf } from '../base/contract.js';
import { integer, oneOf, text } from '../base/params.js';

/**
 * - installed: the release is next to the active one, and accepts this machine's configuration.
 * - trial: it is active. The machine rolls back by itself unless it is confirmed in time.
 * - failed: it could not be installed. The active release was not touched.
 * - finished: the package is deleted, and the attempt can no longer be rolled back.
 */
export type UpgradePhase =
  | 'installed'
  | 'switching'
  | 'trial'
  | 'confirmed'
  | 'rollingBack'
  | 'rolledBack'
  | 'failed'
  | 'finished';

export interface UpgradeAttempt {
  readonly attemptId: string;
  readonly version: string;
  /** The release that was active before. */
  readonly previous: string;
  readonly phase: UpgradePhase;
  /** Why the installation failed, or why the machine rolled back by itself. */
  readonly problem?: string | undefined;
}

export interface UpgradeStatus {
  /** The version of the active release. */
  readonly release: string;
  /** The version of the verified package that the machine holds. */
  readonly uploaded: string | null;
  /** The latest one. */
  readonly attempt: UpgradeAttempt | null;
  readonly stoppedServices: readonly string[];
}

export const PACKAGE_CHUNK_LENGTH_MAX = 1024 * 1024;

const hostId = text(8);

export const UPGRADE_CONTRACT = {
  /** Stores the next chunk of a package. Offset 0 starts again. */
  uploadPackage: method({ offset: integer(0), base64: text(PACKAGE_CHUNK_LENGTH_MAX) }).returns<null>(),
  /** Verifies the uploaded package, and keeps it instead of an earlier one. It installs nothing. */
  finishPackage: method({}).returns<{ readonly version: string }>(),
  upgradeStatus: method({ hostId }).returns<UpgradeStatus>(),
  /** Gives a host, which may be this one, its next goal. It returns at once; repeat it to see the result. */
  advanceUpgrade: method({
    hostId,
    attemptId: text(64),
    version: text(64),
    /** The host that holds the package. */
    source: hostId,
    goal: oneOf('install', 'activate', 'confirm', 'rollBack', 'finish'),
  }).returns<UpgradeStatus>(),
};

export type UpgradeContract = typeof UPGRADE_CONTRACT;
export type UpgradeRequest = ParamsOf<UpgradeContract['advanceUpgrade']>;

/** Whether the machine is between two releases. The job runs during the whole of these phases. */
export function isUnsettled({ phase }: UpgradeAttempt): boolean {
  return phase === 'switching' || phase === 'trial' || phase === 'rollingBack';
}

//use
