/** The open playbacks of this node. Each belongs to one login, and ends with that login or with its grant. */
import type { Session } from '#web-admin/auth/identity.js';
import { panelErrors } from '#web-admin/errors.js';
import { enforce, findRequest, getVisible, recentRequests } from '../access-rules.js';
import type { Parts } from '../feature.js';
import { requestsFor, stateOf } from '../model/access-request.js';
import { loadPolicy } from '../policy.js';
import { Playback } from './playback.js';
import { readParts, SegmentSource } from './stored-recording.js';
import { VaultAccess, type AccessTerms } from './vault-access.js';
import type { Audio } from './wav-stream.js';

/** Opening one more closes the account's oldest. */
const PER_ACCOUNT_MAX = 8;
const IDLE_MS = 30 * 60_000;

export interface PlaybackRequest {
  readonly callId: string;
  readonly action: 'play' | 'export';
  readonly requestId?: string;
  readonly recipient?: { readonly key: string; readonly fingerprint: string };
}

export interface PlaybackSession {
  readonly playbackId: string;
  readonly terms: AccessTerms;
  readonly recipient: PlaybackRequest['recipient'];
  readonly playback: Playback;
  readonly vault: VaultAccess;
  /** The playback, checked against the grant and the login before each read. */
  readonly audio: Audio;
}

interface Entry extends PlaybackSession {
  readonly claims: Session['claims'];
  readonly departments: readonly string[];
  usedMs: number;
}

export class PlaybackSessions {
  readonly #parts: Parts;
  readonly #entries = new Map<string, Entry>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** @throws PANEL_NO_GRANT, PANEL_POLICY_DENIED, PANEL_RECORDING_..., PANEL_VAULT_..., AUDIT_... */
  async open({ account, claims }: Session, asked: PlaybackRequest): Promise<PlaybackSession> {
    const parts = this.#parts;
    const { identity, archives, credentials, clock } = parts;
    const { callId, action, requestId, recipient } = asked;
    const recording = await getVisible(parts, account, callId);
    const { departments } = recording;
    const nowWallMs = clock.wallMs();
    const request = requestsFor(recentRequests(parts), account.accountId, recording, nowWallMs).find(
      (one) => one.grant.actions.includes(action) && (requestId ?? one.grant.grantId) === one.grant.grantId,
    );
    const state = request && stateOf(request, nowWallMs);
    if (request?.approval === undefined || state !== 'approved') {
      const error =
        state === 'unsigned' ? panelErrors.PANEL_REQUEST_UNSIGNED() : panelErrors.PANEL_NO_GRANT({ action });
      identity.audit(account.accountId, 'recordingDenied', callId, 'refused', {
        action,
        problem: error.message,
      });
      throw error;
    }
    await enforce(parts, account, callId, { action, departments, request, nowWallMs });
    const { grant, approval } = request;
    const terms = { grant, approval, callId, action };
    const vault = new VaultAccess(parts, terms);
    const playback = new Playback({
      recording,
      parts: await readParts(archives, (await credentials()).ca, recording),
      grant,
      source: new SegmentSource(archives),
      vault,
    });
    await playback.open();
    const playbackId = identity.options.nextId();
    const read: Audio['read'] = async (offsetMs, wantedMs) => {
      await this.get(claims, playbackId);
      return playback.read(offsetMs, wantedMs);
    };
    const own = [...this.#entries.values()].filter((one) => one.claims.accountId === account.accountId);
    for (const old of own.slice(0, 1 - PER_ACCOUNT_MAX)) this.#entries.delete(old.playbackId);
    const entry: Entry = {
      playbackId,
      terms,
      recipient,
      playback,
      vault,
      audio: { durationMs: playback.durationMs, read },
      claims,
      departments,
      usedMs: clock.monotonicMs(),
    };
    this.#entries.set(playbackId, entry);
    return entry;
  }

  /** @throws PANEL_PLAYBACK_ENDED */
  async get({ sessionId }: Session['claims'], playbackId: string): Promise<PlaybackSession> {
    const entry = this.#entries.get(playbackId);
    if (entry?.claims.sessionId !== sessionId || !(await this.#keepIfValid(entry)))
      throw panelErrors.PANEL_PLAYBACK_ENDED();
    entry.usedMs = this.#parts.clock.monotonicMs();
    return entry;
  }

  close({ sessionId }: Session['claims'], playbackId: string): void {
    if (this.#entries.get(playbackId)?.claims.sessionId === sessionId) this.#entries.delete(playbackId);
  }

  /** Discards the keys of the playbacks that have ended. */
  async sweep(): Promise<void> {
    for (const entry of [...this.#entries.values()]) await this.#keepIfValid(entry);
  }

  async #keepIfValid({ playbackId, terms, claims, departments, usedMs }: Entry): Promise<boolean> {
    const { identity, clock } = this.#parts;
    const decide = await loadPolicy();
    const account = identity.options.cache.findAccount(claims.accountId);
    const request = findRequest(this.#parts, terms.grant.grantId);
    const isValid =
      account !== undefined &&
      request !== undefined &&
      !identity.isEnded(claims) &&
      clock.monotonicMs() - usedMs < IDLE_MS &&
      decide(account, { action: terms.action, departments, request, nowWallMs: clock.wallMs() }).isAllowed;
    if (!isValid) this.#entries.delete(playbackId);
    return isValid;
  }
}
