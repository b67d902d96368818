/**
 * An alert is one occurrence of an alarm, from raised to cleared. Its fields only ever advance, so the copies of all
 * panels can be merged in any order. Pure.
 */
import type { Alarm, SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import type { Alert, ChannelSummary, Delivery } from '../schemas.js';

/** How long an alarm must be active before it is raised, and absent before it is cleared. */
const DEBOUNCE_MS = { critical: 10_000, warning: 30_000, notice: 10_000, cleared: 30_000 } as const;
/** Messages about a cleared alert are retried for this long. */
const RETRY_MS_MAX = 24 * 3_600_000;

/** A notice to approvers is delivered like an alert. Nothing is wrong, so it is neither an alarm nor in the history. */
export const APPROVAL_NOTICE = 'approvalWaiting';

/** Tells a department of a ticket, in the same way. */
export const TICKET_NOTICE = 'ticketsArrived';
/** All that a department's channel is sent. */
const DEPARTMENT_CODES: readonly string[] = [TICKET_NOTICE, 'ticketsEscalated'];

export const isNotice = ({ code }: Pick<Alarm, 'code'>): boolean =>
  code === APPROVAL_NOTICE || code === TICKET_NOTICE;

/** A department's channel does not count as a way to reach the operators. */
export const sendsAlarms = ({
  isEnabled,
  department,
}: Pick<ChannelSummary, 'isEnabled' | 'department'>): boolean => isEnabled && department === undefined;

/** A channel without the setting does so if it sends all alarms. */
export function tellsApprovers({ sendsApprovals, severity }: ChannelSummary): boolean {
  return sendsApprovals ?? severity === 'warning';
}

/** Parameters that change while the condition stays the same. */
const VOLATILE = new Set([
  'detail',
  'percent',
  'days',
  'seconds',
  'phones',
  'all',
  'nodes',
  'status',
  'source',
  'expected',
]);

/** Identifies an alarm's condition, in the same way on every node. */
export function conditionOf({ code, params }: Pick<Alarm, 'code' | 'params'>): string {
  // A clock difference names the observing node, which changes with the sender.
  if (code === 'clockSkew') return code;
  const names = Object.keys(params).filter((name) => !VOLATILE.has(name));
  return [code, ...names.toSorted().map((name) => params[name])].join(' ');
}

/** What one panel has observed of a condition, in monotonic time. */
export interface Sighting {
  readonly alarm: Alarm;
  readonly firstMs: number;
  readonly lastMs: number;
}

export interface AlertSituation {
  readonly open: readonly Alert[];
  /** Keyed by condition. */
  readonly sightings: ReadonlyMap<string, Sighting>;
  /** Since when this panel has had an uninterrupted view of each node that it sees now, keyed by node ID. */
  readonly visibleSinceMs: ReadonlyMap<string, number>;
  readonly snapshot: Pick<SiteSnapshot, 'node' | 'nodes'>;
  readonly nowMs: number;
  readonly nowWallMs: number;
}

/** Adds the active alarms to the sightings. An alarm that flaps counts as active throughout. */
export function observeAlarms(
  before: ReadonlyMap<string, Sighting>,
  alarms: readonly Alarm[],
  nowMs: number,
): ReadonlyMap<string, Sighting> {
  const sightings = new Map([...before].filter(([, { lastMs }]) => nowMs - lastMs < DEBOUNCE_MS.cleared));
  // The most severe alarm of a condition is listed first, and must win.
  for (const alarm of alarms.toReversed()) {
    const condition = conditionOf(alarm);
    sightings.set(condition, { alarm, firstMs: sightings.get(condition)?.firstMs ?? nowMs, lastMs: nowMs });
  }
  return sightings;
}

/** An alarm also disappears when its source cannot be seen. That must not be reported as a recovery. */
function isObservable({ code, params, raisedBy }: Alert, situation: AlertSituation): boolean {
  const { snapshot, visibleSinceMs, nowMs } = situation;
  const isVisible = (id: string): boolean => nowMs - (visibleSinceMs.get(id) ?? nowMs) >= DEBOUNCE_MS.cleared;
  const panels = snapshot.nodes.filter(({ role }) => role === 'full');
  const source = panels.find(({ nodeId }) => nodeId === params['node']);
  if (source !== undefined) return isVisible(source.nodeId);
  // A promotion ends the alarm about the primary site, but does not bring that site back.
  const location =
    code === 'primarySiteDown' ? 'site' : panels.find(({ nodeId }) => nodeId === raisedBy)?.location;
  return panels.some(
    (node) => isVisible(node.nodeId) && (node.location === location || node.location === 'site'),
  );
}

/** Returns the alerts that are raised, escalated or cleared now. */
export function decideAlerts(situation: AlertSituation): readonly Alert[] {
  const { open, sightings, snapshot, nowMs, nowWallMs } = situation;
  const known = new Set(open.map(conditionOf));
  const raised = [...sightings]
    .filter(([condition, { lastMs }]) => !known.has(condition) && lastMs === nowMs)
    .filter(
      ([, { alarm, firstMs }]) => nowMs - firstMs >= DEBOUNCE_MS[isNotice(alarm) ? 'notice' : alarm.severity],
    )
    .map(([, { alarm, firstMs }], index): Alert => {
      // The detail is free text from another process, so it never leaves the site.
      const params = Object.entries(alarm.params).filter(([name]) => name !== 'detail');
      return {
        alertId: `${snapshot.node}-${nowWallMs.toString(36)}-${String(index)}`,
        code: alarm.code,
        severity: alarm.severity,
        params: Object.fromEntries(params),
        raisedBy: snapshot.node,
        raisedWallMs: Math.round(nowWallMs - (nowMs - firstMs)),
        clearedWallMs: null,
        acknowledgement: null,
        deliveries: [],
      };
    });
  const changed = open.flatMap((alert): readonly Alert[] => {
    const severity = sightings.get(conditionOf(alert))?.alarm.severity;
    if (severity === 'critical' && alert.severity === 'warning') return [{ ...alert, severity }];
    if (severity !== undefined || !isObservable(alert, situation)) return [];
    return [{ ...alert, clearedWallMs: Math.max(alert.raisedWallMs, nowWallMs - DEBOUNCE_MS.cleared) }];
  });
  return [...raised, ...changed];
}

/** A message that reached some recipients is not retried, because they would receive it again and again. */
export function isSent({ problem }: Delivery): boolean {
  return problem === null || problem.kind === 'partial';
}

const deliveryKey = ({ channelId, event }: Delivery): string => `${channelId} ${event}`;

export function mergeAlerts(one: Alert, other: Alert): Alert {
  const both = [one, other];
  const cleared = both.flatMap(({ clearedWallMs }) => clearedWallMs ?? []);
  const [acknowledgement = null] = both
    .flatMap((alert) => alert.acknowledgement ?? [])
    .toSorted((a, b) => a.wallMs - b.wallMs || a.by.localeCompare(b.by));
  // The last entry of each key wins: a success, or else the latest attempt.
  const deliveries = both
    .flatMap((alert) => alert.deliveries)
    .toSorted(
      (a, b) => Number(isSent(a)) - Number(isSent(b)) || a.attempts - b.attempts || a.wallMs - b.wallMs,
    );
  return {
    ...one,
    severity: one.severity === 'critical' ? one.severity : other.severity,
    clearedWallMs: cleared.length === 0 ? null : Math.min(...cleared),
    acknowledgement,
    deliveries: [...new Map(deliveries.map((entry) => [deliveryKey(entry), entry])).values()].toSorted(
      (a, b) => deliveryKey(a).localeCompare(deliveryKey(b)),
    ),
  };
}

export interface PendingMessage {
  readonly alert: Alert;
  readonly event: Delivery['event'];
  /** The last failed attempt. */
  readonly failure: Delivery | undefined;
}

function isWanted({ code, params, severity, clearedWallMs }: Alert, channel: ChannelSummary): boolean {
  if (channel.department !== undefined)
    return (
      DEPARTMENT_CODES.includes(code) && params['department'] === channel.department && clearedWallMs === null
    );
  if (isNotice({ code }))
    return code === APPROVAL_NOTICE && clearedWallMs === null && tellsApprovers(channel);
  return channel.severity === 'warning' || severity === 'critical';
}

function findPending(alert: Alert, channel: ChannelSummary, nowWallMs: number): PendingMessage | undefined {
  const { severity, clearedWallMs } = alert;
  if (clearedWallMs !== null && nowWallMs - clearedWallMs > RETRY_MS_MAX) return undefined;
  if (!isWanted(alert, channel)) return undefined;
  const own = alert.deliveries.filter(({ channelId }) => channelId === channel.channelId);
  // A new channel learns of the open alerts, but not of past ones.
  if (own.length === 0 && channel.updatedWallMs > (clearedWallMs ?? Infinity)) return undefined;
  const events = clearedWallMs === null ? [severity] : ([severity, 'cleared'] as const);
  const event = events.find((due) => !own.some((entry) => entry.event === due && isSent(entry)));
  return event === undefined ? undefined : { alert, event, failure: own.find((one) => one.event === event) };
}

/** Lists a channel's unsent messages in sending order. One that keeps failing does not hold up the others. */
export function listPending(
  alerts: readonly Alert[],
  channel: ChannelSummary,
  nowWallMs: number,
): readonly PendingMessage[] {
  if (!channel.isEnabled) return [];
  return alerts
    .flatMap((alert) => findPending(alert, channel, nowWallMs) ?? [])
    .toSorted(
      (a, b) =>
        (a.failure?.attempts ?? 0) - (b.failure?.attempts ?? 0) ||
        Number(b.event === 'critical') - Number(a.event === 'critical') ||
        a.alert.raisedWallMs - b.alert.raisedWallMs,
    );
}
