/**
 * Decides the site role of a node, which determines what it may do (continuity rules 6 and 7). Pure.
 *
 *     switched on ──► Island ──► Full ◄──► Fenced
 *                        └────────────────────▲
 *
 * - Island (isolated): no source that stayed up has confirmed that the DR site did not take over meanwhile. The node
 *   serves emergency calls, internal calls and calls from carriers that need no registration. It neither writes to the
 *   store nor registers with carriers. A running node is also isolated while the DR site is being promoted, or may be
 *   (rule 24).
 * - Full: the partner kept running, the DR site reports that it is not serving, or two operators have confirmed that it
 *   is not. The primary node of a single site has no partner to vouch for it, so it waits only briefly (docs/adr/0079).
 * - Fenced: the DR site has reported that it serves the hospital. As when isolated, but new calls from carriers are
 *   also rejected, except emergencies. Connected and waiting calls continue. This lasts until the DR site reports that
 *   it is waiting, or it is unreachable and two operators confirm that it is not serving.
 *
 * A process that restarts on a running node keeps its previous role.
 */
export type SiteRole = 'full' | 'isolated' | 'fenced';

/** The role of a DR site: on standby, being promoted but not yet accepting calls, or serving the hospital. */
export type DrRole = 'waiting' | 'promoting' | 'serving';

export interface SiteRoleView {
  /** The current role. A node is isolated when it boots. */
  readonly before: SiteRole;
  /** Whether there is a DR site that could have taken over. */
  readonly hasDrSite: boolean;
  /** Whether the partner is alive and has the role `full`. */
  readonly isPartnerFull: boolean;
  /** Undefined if the DR site does not respond. */
  readonly drSite: DrRole | undefined;
  /** Two operators have just confirmed that the DR site is not serving. */
  readonly isConfirmed: boolean;
  /** The node of a single site knows of no promotion, and has waited long enough for its DR node. */
  readonly hasWaitedEnough?: boolean;
}

export function decideSiteRole(view: SiteRoleView): SiteRole {
  const { before, hasDrSite, isPartnerFull, drSite, isConfirmed, hasWaitedEnough = false } = view;
  // The DR site's own report overrides the partner and the operators, who may not know of the promotion.
  if (drSite === 'serving') return 'fenced';
  if (drSite === 'promoting') return before === 'fenced' ? 'fenced' : 'isolated';
  if (drSite === 'waiting' || isConfirmed || !hasDrSite) return 'full';
  return before === 'isolated' && (isPartnerFull || hasWaitedEnough) ? 'full' : before;
}
