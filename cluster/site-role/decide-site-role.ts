/**
 * Whether a node may do all that a node does (continuity.md rules 6 and 7). Pure.
 *
 *     switched on ──► Island ──► Full ◄──► Fenced
 *                        └────────────────────▲
 *
 * - Island: nobody who has been there all the time says that the DR site has not taken over meanwhile. Emergencies, calls in the
 *   house and calls of carriers that need no registration are served; nothing is written into the store, and no carrier
 *   is told that its calls belong here.
 * - Full: the partner has gone on all the time, or the DR site itself says that it serves nobody, or two persons say so.
 * - Fenced: the DR site has said that it serves the hospital. An island that takes no new calls of carriers either, but for
 *   emergencies; whoever talks or waits goes on. Until the DR site says that it waits, or is silent and two persons say so.
 *
 * A process that is restarted on a node that runs goes on as it was.
 */
export type Standing = 'full' | 'island' | 'fenced';

/** What a DR site says of itself: it waits, or it has been promoted and serves the hospital. */
export type DrStanding = 'waiting' | 'serving';

export interface StandingView {
  /** Until now; an island when its power comes. */
  readonly before: Standing;
  /** Somebody could have taken over the whole site. */
  readonly hasDrSite: boolean;
  /** It is there, and full. */
  readonly isPartnerFull: boolean;
  /** Undefined: it does not answer. */
  readonly drSite: DrStanding | undefined;
  /** Two persons have just said so. */
  readonly isConfirmed: boolean;
}

export function decideStanding(view: StandingView): Standing {
  const { before, hasDrSite, isPartnerFull, drSite, isConfirmed } = view;
  // Its own word counts more than that of a partner or of persons, who may not have heard of it.
  if (drSite === 'serving') return 'fenced';
  if (drSite === 'waiting' || isConfirmed || !hasDrSite) return 'full';
  return before === 'island' && isPartnerFull ? 'full' : before;
}
