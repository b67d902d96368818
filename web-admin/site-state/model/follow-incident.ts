/** Follows an outage of a node or of the primary site from its start to its end (docs/adr/0190). Pure. */
import type { Alarm, SiteSnapshot, SnapshotIncident } from '../site-snapshot.js';

const SITE_LOST = ['primarySiteDown', 'drServingAlone', 'drServing', 'fenced'];
/** These start no incident, but one has not ended while they last. */
const RECOVERING = [
  ...SITE_LOST,
  'nodeOffline',
  'addressFailedOver',
  'addressUnassigned',
  'panelUnreachable',
  'callsDown',
  'noRedundancy',
  'isolated',
  'noQuorum',
];

/** A shorter outage without a takeover was a missed poll, and its end is not announced. */
const OUTAGE_MS_MIN = 10_000;
/** How long the end is shown, so that an operator who arrives later still sees it. */
const END_MS_SHOWN = 15 * 60_000;
/** A takeover is dated by another node's clock. */
const CLOCK_MARGIN_MS = 5000;

type Facts = Pick<SiteSnapshot, 'alarms' | 'takeovers' | 'atWallMs'>;

/** Returns when the outage that these facts show has begun, or undefined if they show none. */
function findStart({ alarms, takeovers, atWallMs }: Facts): number | undefined {
  const startOf = ({ code, params, sinceWallMs }: Alarm): number | undefined => {
    // A node that this panel has never seen has no time: the site is only starting.
    if (code === 'nodeOffline' || code === 'primarySiteDown') return sinceWallMs;
    if (SITE_LOST.includes(code)) return sinceWallMs ?? atWallMs;
    if (code !== 'addressFailedOver') return undefined;
    const latest = takeovers.find(({ address }) => address === params['address']);
    return latest?.isPlanned === false ? latest.atWallMs : undefined;
  };
  const starts = alarms.flatMap((alarm) => startOf(alarm) ?? []);
  return starts.length === 0 ? undefined : Math.min(...starts);
}

function countCalls({ takeovers }: Facts, sinceWallMs: number): SnapshotIncident['calls'] {
  const own = takeovers.filter((one) => !one.isPlanned && one.atWallMs >= sinceWallMs - CLOCK_MARGIN_MS);
  const total = (name: 'kept' | 'lost'): number => own.reduce((sum, one) => sum + one[name], 0);
  return own.length === 0 ? null : { kept: total('kept'), lost: total('lost') };
}

/**
 * Returns the open incident, or the one that has just ended.
 * @param before The result for the previous snapshot.
 */
export function followIncident(before: SnapshotIncident | null, facts: Facts): SnapshotIncident | null {
  const { alarms, atWallMs } = facts;
  const has = (codes: readonly string[]): boolean => alarms.some(({ code }) => codes.includes(code));
  const open = before?.endedWallMs === null ? before : undefined;
  const sinceWallMs = open?.sinceWallMs ?? findStart(facts);
  if (sinceWallMs === undefined)
    return Math.abs(atWallMs - (before?.endedWallMs ?? -Infinity)) < END_MS_SHOWN ? before : null;
  const scope = open?.scope === 'site' || has(SITE_LOST) ? 'site' : 'node';
  // The calls that a takeover had kept say nothing once the node that took them is lost too.
  const calls = scope === 'site' ? null : (countCalls(facts, sinceWallMs) ?? open?.calls ?? null);
  if (has(RECOVERING)) return { scope, sinceWallMs, endedWallMs: null, calls };
  const wasBrief = calls === null && atWallMs - sinceWallMs < OUTAGE_MS_MIN;
  return wasBrief ? null : { scope, sinceWallMs, endedWallMs: atWallMs, calls };
}
