/**
 * The detectors. Each reads records that other features already write. Live detection, shadow mode and the trial on
 * history all use `detect`, with different periods.
 */
import { MINUTE_MS } from '#cluster/base/durations.js';
import { normaliseNumber, type NumberPlan } from '#cluster/base/telephone-number.js';
import type { Store } from '#cluster/store/store.js';
import { DETECTORS, type Detector, type RiskRule } from '#cluster/schema/risk.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { isDestination, matchingKeys, selectEntries } from '#cluster/store/risk-numbers.js';

interface DetectionSource {
  readonly store: Store;
  readonly dataKey: DataKeyPort;
  readonly numberPlan: NumberPlan;
}

export interface Observation {
  readonly subject: string;
  /** An item counts once within the window, however often it is observed. */
  readonly item: string;
  readonly weight: number;
  readonly wallMs: number;
  /** The encrypted calling number or, for `tollFraud`, the dialled one. */
  readonly number: string | null;
}

export interface Hit extends Pick<Observation, 'subject' | 'wallMs' | 'number'> {
  readonly count: number;
}

export interface Period {
  /** Only an observation from this time on can trigger the rule. Earlier ones still count. */
  readonly fromWallMs: number;
  readonly nowWallMs: number;
  /** When the last event of the rule ends, by subject. */
  readonly quietUntil: ReadonlyMap<string, number>;
}

/** Bounds the memory and time of one query. The newest are kept. */
const OBSERVATIONS_MAX = 50_000;

/** A withheld number has no `party_hash`, so such calls never count. Neither do emergencies. */
const IS_CALLER = "direction = 'inbound' AND party_hash IS NOT NULL AND NOT is_emergency";
const IDENTITY_CHECKS = `his_identity_checks checks CROSS JOIN calls USING (call_id) WHERE checks.wall_ms > ?1 AND ${IS_CALLER}`;
const auditedAs = (outcome: string, actions: string): string =>
  `SELECT actor, COALESCE(NULLIF(json_extract(entry, '$.detail.patient'), ''), subject), 1, wall_ms, NULL
  FROM audit_entries WHERE action IN ('${actions.split(' ').join("', '")}') AND wall_ms > ?1
    AND outcome = '${outcome}' AND actor <> '' AND json_extract(entry, '$.detail.sharedWith') IS NULL`;

/** Each selects the fields of `Observation`, in order, after the time `?1`. */
const OBSERVATIONS: Readonly<Record<Detector, string>> = {
  callFlood: `SELECT party_hash, call_id, 1, opened_wall_ms, caller FROM calls INDEXED BY calls_opened
    WHERE opened_wall_ms > ?1 AND ${IS_CALLER}`,
  // Until its code is entered, a check counts by its number. The rule's action would otherwise show which details are right.
  manyPatients: `SELECT party_hash, COALESCE(patient_ref, iif(checks.outcome = 'needsCode', number_key, claimed_ref)) AS ref, 1, checks.wall_ms, caller
    FROM ${IDENTITY_CHECKS} AND ref IS NOT NULL
    UNION ALL SELECT party_hash, patient_ref, 1, chosen.wall_ms, caller
    FROM call_patients chosen CROSS JOIN calls USING (call_id) WHERE chosen.wall_ms > ?1 AND ${IS_CALLER}`,
  failedIdentity: `SELECT party_hash, checks.id, 1, checks.wall_ms, caller FROM ${IDENTITY_CHECKS} AND is_failure`,
  // An attempt that the dial plan refuses is recorded as an internal call. A callback has a department.
  tollFraud: `SELECT seat, call_id, 1, opened_wall_ms, dialled FROM calls INDEXED BY calls_opened
    WHERE opened_wall_ms > ?1 AND seat IS NOT NULL AND department IS NULL AND NOT is_emergency
      AND (direction = 'outbound' OR (direction = 'internal' AND end_reason = 'refused'))`,
  sipGuessing:
    'SELECT address, node || wall_ms, count, wall_ms, NULL FROM sip_login_failures WHERE wall_ms > ?1',
  // The screen pop (`patientViewed`) is left out, because the ACD chooses that patient, not the agent.
  recordAccess: auditedAs(
    'done',
    'patientSearched patientLookedUp patientReportOpened patientRecordOpened recordingAccessed recordingExported ' +
      'numberRevealed ticketNumberRevealed ticketFileDownloaded smsRead hisMessageRevealed ' +
      'consentViewed consentDownloaded consentEvidenceExported',
  ),
  refusedAccess: auditedAs(
    'refused',
    'patientDenied recordingDenied ticketDenied conversationDenied consentDenied',
  ),
};

/** The observations of one subject within a rule's window. */
class SlidingWindow {
  readonly #items = new Map<string, Observation>();
  #count = 0;

  /** @returns The count of the window that ends with this observation. */
  add(observation: Observation, windowMs: number): number {
    for (const old of this.#items.values()) {
      if (old.wallMs > observation.wallMs - windowMs) break;
      this.#remove(old.item);
    }
    this.#remove(observation.item);
    this.#items.set(observation.item, observation);
    return (this.#count += observation.weight);
  }

  #remove(item: string): void {
    this.#count -= this.#items.get(item)?.weight ?? 0;
    this.#items.delete(item);
  }
}

/**
 * Returns the observations at which a rule triggers. Pure.
 * @param observations Oldest first.
 */
export function findHits(
  rule: RiskRule,
  observations: readonly Observation[],
  period: Period,
): readonly Hit[] {
  const windows = new Map<string, SlidingWindow>();
  const quietUntil = new Map(period.quietUntil);
  return observations.flatMap((observation) => {
    const { subject, wallMs, number } = observation;
    const window = windows.get(subject) ?? new SlidingWindow();
    windows.set(subject, window);
    const count = window.add(observation, rule.windowMinutes * MINUTE_MS);
    if (count < rule.threshold || wallMs < Math.max(period.fromWallMs, quietUntil.get(subject) ?? 0))
      return [];
    quietUntil.set(subject, wallMs + rule.durationMinutes * MINUTE_MS);
    return { subject, wallMs, number, count };
  });
}

async function readObservations(
  source: DetectionSource,
  rule: RiskRule,
  period: Period,
): Promise<readonly Observation[]> {
  const { fromWallMs, nowWallMs, quietUntil } = period;
  const quiet = [...quietUntil].flatMap(([subject, untilWallMs]) => (untilWallMs > nowWallMs ? subject : []));
  const sql = `WITH seen (subject, item, weight, wallMs, number) AS (${OBSERVATIONS[rule.detector]})
    SELECT subject /* string */, item /* string */, weight /* number */, wallMs /* number */, number /* string | null */
    FROM seen WHERE subject IN (SELECT subject FROM seen WHERE subject NOT IN (SELECT value FROM json_each(?4))
      GROUP BY subject HAVING SUM(weight) >= ?3 AND MAX(wallMs) >= ?2)
    ORDER BY wallMs DESC, item LIMIT ${String(OBSERVATIONS_MAX)}` as const;
  const startWallMs = fromWallMs - rule.windowMinutes * MINUTE_MS;
  const values = [startWallMs, fromWallMs, rule.threshold, JSON.stringify(quiet)];
  return (await source.store.readReplica([sql, ...values])).toReversed();
}

/** Counts each whole number on its own, because several may share a subject. Leaves out allowed callers. */
async function findCallerHits(
  { store, dataKey, numberPlan }: DetectionSource,
  rule: RiskRule,
  observations: readonly Observation[],
  period: Period,
): Promise<readonly Hit[]> {
  const byNumber = Map.groupBy(observations, ({ number }) =>
    normaliseNumber(decryptForDisplay(dataKey, 'calls.caller', number ?? ''), numberPlan),
  );
  const callers = [...byNumber].flatMap(([number, own]) =>
    number === undefined
      ? []
      : findHits(rule, own, period).map((hit) => ({
          hit: { ...hit, number },
          keys: matchingKeys(dataKey, number),
        })),
  );
  if (callers.length === 0) return [];
  const wanted = [...new Set(callers.flatMap(({ keys }) => keys))];
  const entries = await store.readReplica(selectEntries(wanted, period.nowWallMs));
  const allowed = new Set(entries.flatMap(({ key, list }) => (list === 'allow' ? key : [])));
  return callers.flatMap(({ hit, keys }) => (keys.some((key) => allowed.has(key)) ? [] : hit));
}

/**
 * Applies a rule to the records of a period.
 * @returns The hits, whose `number` is the normalised calling number or null, and whether older records were left out.
 * @throws The errors of the store and the data key.
 */
export async function detect(
  source: DetectionSource,
  rule: RiskRule,
  period: Period,
): Promise<{ readonly hits: readonly Hit[]; readonly isPartial: boolean }> {
  const { dataKey, numberPlan } = source;
  const observations = await readObservations(source, rule, period);
  const isCounted = ({ number }: Observation): boolean => {
    if (rule.destinations === undefined) return true;
    const dialled = normaliseNumber(decryptForDisplay(dataKey, 'calls.dialled', number ?? ''), numberPlan);
    return dialled !== undefined && isDestination(rule.destinations, dialled, numberPlan);
  };
  const counted = observations.filter(isCounted);
  const hits =
    DETECTORS[rule.detector] === 'caller'
      ? await findCallerHits(source, rule, counted, period)
      : findHits(rule, counted, period).map((hit) => ({ ...hit, number: null }));
  return { hits, isPartial: observations.length === OBSERVATIONS_MAX };
}
