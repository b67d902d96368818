/** Computes the revisions of the site state that replace the site's keys (docs/adr/0072). */
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { sha256Of } from '#cluster/base/sha256.js';
import {
  ROTATION_PHASES,
  type RotationPhase,
  type RotationRequest,
  type RotationStatus,
} from '#cluster/contracts/membership.js';
import { hostsOf } from '#firmware-config/derive/site-nodes.js';
import { createNextCa } from '#firmware-config/secrets/cluster-ca.js';
import { membershipErrors } from './errors.js';
import type { FullState, SiteSecrets, SiteState } from './state-files.js';

/** Only one node generates keys, so that two panels cannot start two different rotations. */
export function leaderOf({ site }: SiteState): string {
  return site.nodes.find(({ role }) => role === 'full')?.id ?? '';
}

export function describeRotation(state: SiteState | undefined): RotationStatus {
  const { number = 0, phase = 'done', wallMs = null, revokedCount = 0 } = state?.rotation ?? {};
  return {
    rotation: phase === 'done' ? number + 1 : number,
    isUnfinished: phase !== 'done',
    rotatedWallMs: wallMs,
    hasReplacedHost: (state?.revoked.length ?? 0) > revokedCount,
    hostIds:
      state === undefined ? [] : [...new Set([leaderOf(state), ...hostsOf(state.site).map(({ id }) => id)])],
  };
}

/** Equal on hosts that agree about the members and the rotation. */
export function digestOf({ revision, publicKeys, rotation }: SiteState): string {
  return sha256Of(JSON.stringify([revision, publicKeys, rotation]));
}

/** Each phase restarts a host's rqlited, so a host gets it only in its turn, and the store keeps its quorum. */
export function mustWaitForTurn({ revision, rotation }: SiteState, hostRevision: number): boolean {
  return rotation?.revision === revision && rotation.phase !== 'done' && hostRevision === revision - 1;
}

/**
 * @returns False if the site has already reached the requested phase.
 * @throws ROTATION_OUT_OF_ORDER if the request skips a phase.
 */
export function isNextPhase(state: SiteState, { rotation, phase }: RotationRequest): boolean {
  const { number = 0, phase: current = 'done' } = state.rotation ?? {};
  const phasesAhead =
    (rotation - number) * ROTATION_PHASES.length +
    ROTATION_PHASES.indexOf(phase) -
    ROTATION_PHASES.indexOf(current);
  if (phasesAhead > 1) throw membershipErrors.ROTATION_OUT_OF_ORDER({ rotation });
  return phasesAhead === 1;
}

function withNewKeyLast(keyFile: string): string {
  return `${keyFile.trim()}\n${createDataKeyFile()}`;
}

function withLastKeyFirst(keyFile: string): string {
  const lines = keyFile.trim().split(/\s+/);
  return `${[...lines.slice(-1), ...lines.slice(0, -1)].join('\n')}\n`;
}

/** An old data key stays for reading: it grants nothing, and backups and journals may still need it. */
function changeSecrets({ site, secrets }: FullState, phase: RotationPhase): Partial<SiteSecrets> {
  const { ca, otherCa = ca, dataKey } = secrets;
  switch (phase) {
    case 'trust':
      return { otherCa: createNextCa(site.siteId, ca), dataKey: withNewKeyLast(dataKey) };
    case 'use':
      return { ca: otherCa, otherCa: ca, dataKey: withLastKeyFirst(dataKey) };
    case 'retire':
      return { otherCa: undefined };
    case 'done':
      return {};
  }
}

/** Returns the next revision. The caller has checked `isNextPhase`. */
export function enterPhase(state: FullState, phase: RotationPhase, nowWallMs: number): FullState {
  const revision = state.revision + 1;
  const started =
    phase === 'trust' || state.rotation === undefined
      ? {
          number: describeRotation(state).rotation,
          wallMs: Math.floor(nowWallMs),
          revokedCount: state.revoked.length,
        }
      : state.rotation;
  return {
    ...state,
    revision,
    rotation: { ...started, phase, revision },
    secrets: { ...state.secrets, ...changeSecrets(state, phase) },
  };
}
