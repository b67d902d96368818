/**
 * The open emergencies as this panel sees them. The store says only whether an entry is open. Whether its patient is waiting,
 * talking or gone is read from the live calls and conversations, so a node that dies cannot leave an entry marked as attended.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { identityOfNumber } from '#appliance/business/base/model/directory-lookups.js';
import {
  readEmergencies,
  readRejectedUntil,
  type EmergencyRow,
  type StoredEmergencies,
} from '#appliance/business/channels/emergencies/index.js';
import type { EmergencyGroup, OpenEmergency } from '#appliance/business/channels/emergencies/schemas.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { EmergencyReport } from '#cluster/schema/emergencies.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { servingNodesOf } from '#web-admin/site-state/model/serving-site.js';
import type {
  SiteSnapshot,
  SnapshotCall,
  UnattendedEmergencies,
} from '#web-admin/site-state/site-snapshot.js';

export interface Entry extends EmergencyRow, Pick<OpenEmergency, 'state'> {
  readonly number: string;
  /** The entry's live call or callback request. */
  readonly call: SnapshotCall | undefined;
  /** The agent who has the call or conversation. */
  readonly agentId: string | null;
  /** The agent who is in another call with the entry's number. */
  readonly laterAgentId?: string | null;
}

/** During a takeover, a call is at neither node for a moment. */
const GONE_GRACE_MS = 3000;
/** The status light shows a ringing call at once. The banner moves the page, so it waits for the service level target. */
const RINGING_GRACE_MS = 10_000;
/** Taking an entry silences its alarm for this long. */
const TAKEN_MS = 15 * MINUTE_MS;
/** Callbacks and further calls from the number hold the alarm back for no longer than this. */
const PENDING_MS = 5 * MINUTE_MS;
/** An entry from a later period is alerted although the last alert was acknowledged. A flood causes one alert in each. */
const ALERT_PERIOD_MS = 5 * MINUTE_MS;

const entryIdOf = ({ ofCallId, callId }: SnapshotCall): string => ofCallId ?? callId;
const urgentCallsOf = ({ calls }: SiteSnapshot): readonly SnapshotCall[] =>
  calls.filter(({ emergency }) => emergency !== null);

function findAgentId({ other, caller }: SnapshotCall, { seats }: SiteSnapshot): string | null {
  const seatId = [other, caller].find((party) => party?.kind === 'seat')?.seatId;
  return seats.find((one) => one.seatId === seatId)?.agentId ?? null;
}

function stateOf({
  state,
  callback,
  ofCallId,
  waitingSinceWallMs,
  consultationCallId,
}: SnapshotCall): Entry['state'] {
  if (callback !== undefined) return callback === 'givenUp' ? 'gone' : 'callback';
  if (waitingSinceWallMs !== null) return 'waiting';
  if (state === 'talking' || consultationCallId !== undefined) return 'talking';
  return ofCallId === undefined ? 'waiting' : 'callback';
}

/** Adds the entries that the store lacks, and removes those that it does not know to be closed. */
function withReports(
  rows: readonly EmergencyRow[],
  reports: readonly EmergencyReport[],
): readonly EmergencyRow[] {
  const byId = new Map(rows.map((row) => [row.id, row]));
  for (const { entry } of reports) {
    const { id, channel, reason, department, phone = null, wallMs: createdWallMs } = entry;
    const untouched = {
      count: 1,
      hasTalked: 0,
      owner: null,
      outcome: null,
      text: null,
      takenWallMs: null,
      closedWallMs: null,
    };
    if (!byId.has(id) || Math.floor(createdWallMs) > (byId.get(id)?.closedWallMs ?? Infinity))
      byId.set(id, { ...untouched, id, contactId: id, channel, reason, department, phone, createdWallMs });
  }
  for (const { entry, closing } of reports)
    if (closing !== undefined && closing.wallMs >= (byId.get(entry.id)?.createdWallMs ?? 0))
      byId.delete(entry.id);
  return [...byId.values()].filter(({ outcome }) => outcome === null);
}

/** A patient who is still waiting has the alarms of the queue and of the inbox. */
function needsUser({ state, createdWallMs, takenWallMs }: Entry, nowWallMs: number): boolean {
  const isTaken = Math.abs(nowWallMs - (takenWallMs ?? -Infinity)) < TAKEN_MS;
  if (state === 'talking' || state === 'waiting' || isTaken) return false;
  return state === 'gone' || nowWallMs - createdWallMs >= PENDING_MS;
}

function alarmCodeOf({ reason, hasTalked }: Entry): string {
  if (reason === 'possibleCopy') return 'emergencyPossibleCopy';
  return hasTalked === 1 ? 'emergencyOutcomeDue' : 'emergencyOpen';
}

/** @param times When the entries were opened. */
function alarmsOf(
  code: string,
  severity: FeatureAlarm['severity'],
  times: readonly number[],
): readonly FeatureAlarm[] {
  if (times.length === 0) return [];
  const params = { period: String(Math.floor(Math.max(...times) / ALERT_PERIOD_MS)) };
  return [{ code, severity, params, sinceWallMs: Math.min(...times) }];
}

export class OpenEmergencies {
  readonly #parts: Pick<RouteParts, 'context' | 'live'>;
  #stored: StoredEmergencies = { rows: [], groups: [], conversations: [] };
  #rejectedUntilWallMs = 0;
  /** Since when each entry has needed a user, keyed by ID. */
  #dueSinceMs: ReadonlyMap<string, number> = new Map();
  /** Keyed by ciphertext, because the entries are derived several times a second. */
  readonly #numbers = new Map<string, string>();

  constructor(parts: Pick<RouteParts, 'context' | 'live'>) {
    this.#parts = parts;
  }

  /** Reads the replica. If that fails, the last rows keep their alarm. */
  async refresh(): Promise<number> {
    const { context } = this.#parts;
    this.#numbers.clear();
    [this.#stored, this.#rejectedUntilWallMs] = await Promise.all([
      readEmergencies(context.store.toleratingLag(), this.listLiveIds()),
      readRejectedUntil(context),
    ]);
    // Conversations and calls change without a change of the table.
    return this.#stored.rows.some(({ outcome }) => outcome === null) ? AGAIN : IDLE;
  }

  /** @param ids Entries that are wanted whichever page they are on. */
  async read(
    page: number,
    ids: readonly string[] = [],
  ): Promise<{ entries: readonly Entry[]; groups: readonly EmergencyGroup[]; isStale: boolean }> {
    const { context, live } = this.#parts;
    const fresh = await readEmergencies(context.store, [...this.listLiveIds(), ...ids], page).catch(
      (error: unknown) => {
        context.log.debug({ err: error }, 'failed to read the emergencies; showing the last known ones');
      },
    );
    const stored = fresh ?? this.#stored;
    return {
      entries: this.#derive(stored, live.siteSnapshot()),
      groups: stored.groups,
      isStale: fresh === undefined,
    };
  }

  /** Lists the entries that call control is working on or has just reported. They are never grouped. */
  listLiveIds(): readonly string[] {
    const reported = this.listReports().map(({ entry }) => entry.id);
    return [...urgentCallsOf(this.#parts.live.siteSnapshot()).map(entryIdOf), ...reported];
  }

  listReports({ nodes } = this.#parts.live.siteSnapshot()): readonly EmergencyReport[] {
    return nodes.flatMap(({ nodeId }) => this.#parts.live.findControlStatus(nodeId)?.emergencies ?? []);
  }

  /** Counts the entries whose patient is not with a person, for the banner. */
  countUnattended(snapshot: SiteSnapshot): UnattendedEmergencies {
    const entries = this.#derive(this.#stored, snapshot)
      .filter(({ state, call, createdWallMs }) =>
        state === 'waiting' && call !== undefined
          ? snapshot.atWallMs - createdWallMs >= RINGING_GRACE_MS
          : state !== 'talking',
      )
      .map(({ department, count, createdWallMs }) => ({ department, count, oldestWallMs: createdWallMs }));
    return [...Map.groupBy([...entries, ...this.#stored.groups], ({ department }) => department)].map(
      ([departmentId, own]) => ({
        departmentId,
        count: sum(own.map(({ count }) => count)),
        oldestWallMs: Math.min(...own.map(({ oldestWallMs }) => oldestWallMs)),
      }),
    );
  }

  listAlarms(): readonly FeatureAlarm[] {
    const { live, context } = this.#parts;
    const wasRejected = context.clock.wallMs() < this.#rejectedUntilWallMs;
    const snapshot = live.siteSnapshot();
    const serving = servingNodesOf(snapshot.nodes);
    // The replica of a fenced or standby node may lack what the serving site has closed.
    if (
      serving.every(({ nodeId }) => nodeId !== snapshot.node) &&
      serving.some((one) => one.isControlReachable)
    )
      return [];
    const entries = this.#derive(this.#stored, snapshot);
    const open = entries.filter(({ reason }) => reason === 'rejected');
    const rejected: FeatureAlarm = {
      code: 'emergencyRejected',
      severity: open.some(({ hasTalked }) => hasTalked === 0) ? 'critical' : 'warning',
    };
    return [...this.#openAlarms(entries), ...(open.length > 0 || wasRejected ? [rejected] : [])];
  }

  #openAlarms(entries: readonly Entry[]): readonly FeatureAlarm[] {
    const { clock } = this.#parts.context;
    const [nowMs, nowWallMs] = [clock.monotonicMs(), clock.wallMs()];
    const due = entries.filter((entry) => needsUser(entry, nowWallMs));
    this.#dueSinceMs = new Map(due.map(({ id }) => [id, this.#dueSinceMs.get(id) ?? nowMs]));
    const overdue = due.filter(
      ({ id, channel }) => channel !== 'call' || nowMs - (this.#dueSinceMs.get(id) ?? 0) >= GONE_GRACE_MS,
    );
    const { groups } = this.#stored;
    const timesOf = (code: string): number[] =>
      overdue.filter((one) => alarmCodeOf(one) === code).map((one) => one.createdWallMs);
    const groupTimes = groups.map((one) => one.newestWallMs);
    return [
      ...alarmsOf('emergencyOpen', 'critical', [...timesOf('emergencyOpen'), ...groupTimes]),
      ...alarmsOf('emergencyOutcomeDue', 'warning', timesOf('emergencyOutcomeDue')),
      ...alarmsOf('emergencyPossibleCopy', 'warning', timesOf('emergencyPossibleCopy')),
    ];
  }

  #derive(stored: StoredEmergencies, snapshot: SiteSnapshot): readonly Entry[] {
    const rows = withReports(stored.rows, this.listReports(snapshot));
    if (rows.length === 0) return [];
    const calls = urgentCallsOf(snapshot).filter(({ state }) => state !== 'ended');
    const callsById = new Map(calls.map((call) => [entryIdOf(call), call]));
    const conversations = new Map(stored.conversations.map((one) => [one.id, one]));
    const byNumber = this.#statesByNumber(calls);
    const talks = this.#talksByNumber(snapshot);
    // An agent must not get to see another department's entry by dialling its number.
    const connected = snapshot.calls.filter(
      ({ state, direction, emergency }) =>
        state === 'talking' && (direction === 'inbound' || emergency !== null),
    );
    const connectedByNumber = new Map(connected.map((one) => [this.#numberOf(one), one]));
    return rows.flatMap((row): Entry[] => {
      const [call, conversation] = [callsById.get(row.id), conversations.get(row.contactId ?? '')];
      const known = { ...row, call, number: this.#decrypt(row.phone), agentId: null };
      const state = call && stateOf(call);
      if (call !== undefined && state === 'talking') {
        // The node at which the agent has answered has an entry of its own.
        if (call.other?.nodeId !== undefined) return [];
        return [{ ...known, state, agentId: findAgentId(call, snapshot) }];
      }
      if (conversation !== undefined)
        return [
          {
            ...known,
            state: conversation.isAttended === 1 ? 'talking' : 'waiting',
            agentId: conversation.agent,
          },
        ];
      const other =
        known.number === '' || state === 'waiting' ? undefined : connectedByNumber.get(known.number);
      // A call that began first was on another line, so its agent's outcome does not cover this entry.
      const later = other !== undefined && other.openedWallMs < row.createdWallMs ? undefined : other;
      const hasTalked =
        (later !== undefined && later.emergency !== null) ||
        (talks.get(known.number) ?? 0) > row.createdWallMs;
      return [
        {
          ...known,
          state: state ?? byNumber.get(known.number) ?? 'gone',
          hasTalked: hasTalked ? 1 : row.hasTalked,
          laterAgentId: later === undefined ? null : findAgentId(later, snapshot),
        },
      ];
    });
  }

  /** The queue keeps one callback for a number, and cancels it if the number calls again. */
  #statesByNumber(calls: readonly SnapshotCall[]): ReadonlyMap<string, Entry['state']> {
    return new Map(
      calls.flatMap((call): [string, Entry['state']][] => {
        const [number, state] = [this.#numberOf(call), stateOf(call)];
        return number === '' || state === 'gone'
          ? []
          : [[number, state === 'callback' ? state : 'calledAgain']];
      }),
    );
  }

  /** Returns the start of each number's latest conversation, which the store may not have yet. */
  #talksByNumber(snapshot: SiteSnapshot): ReadonlyMap<string, number> {
    const talks = this.listReports(snapshot).flatMap(({ entry: { phone }, talkWallMs }): [string, number][] =>
      phone === undefined || talkWallMs === undefined ? [] : [[this.#decrypt(phone), Math.floor(talkWallMs)]],
    );
    return new Map(talks.filter(([number]) => number !== '').toSorted(([, a], [, b]) => a - b));
  }

  #numberOf(call: SnapshotCall): string {
    const number = findExternalNumber(call) ?? '';
    return number === '' ? '' : identityOfNumber(this.#parts.live.directory, number);
  }

  #decrypt(phone: string | null): string {
    if (phone === null) return '';
    const number =
      this.#numbers.get(phone) ?? decryptForDisplay(this.#parts.context.dataKey, 'emergencies.phone', phone);
    this.#numbers.set(phone, number);
    return number;
  }
}
