/** Reads one version of a report from OBR, OBX and NTE (docs/integrator/hl7.md). Pure. */
import type { Mark } from '#cluster/contracts/patient.js';
import { Hl7Error, type Field, type Message, type Segment } from '../../../base/hl7/message.js';
import type { Observation, ResultVersion, StatedReport } from '../his-adapter.js';
import { isNumberedFrom, isVoid } from '../../patient-index/report-history.js';
import { present, REPORT_LENGTH_MAX, shorten } from '../records.js';
import { ATTACHMENT, findKind, readMark, worstOf } from '../report-marks.js';
import { findTime, getId, type Dialect } from './read-records.js';

type Status = ResultVersion['status'];

const OBSERVATIONS_MAX = 1000;

function byCode(codes: Readonly<Partial<Record<Status, string>>>): ReadonlyMap<string, Status> {
  return new Map(
    Object.entries(codes).flatMap(([status, list]) =>
      list.split(' ').map((code) => [code, status as Status]),
    ),
  );
}

/** HL7 table 0123. Y and Z say that there is no such order or patient. */
const REPORT_STATUSES = byCode({
  pending: 'O I S N',
  preliminary: 'A P R M',
  final: 'F',
  corrected: 'C',
  cancelled: 'X',
});
const NO_ORDER = ['Y', 'Z'];
/** HL7 table 0085. N (not asked) and O (order detail) are not results. */
const RESULT_STATUSES = byCode({
  pending: 'I',
  preliminary: 'P R S',
  final: 'F U V',
  corrected: 'C A B',
  withdrawn: 'W D',
  cancelled: 'X',
});
const NOT_RESULTS = ['N', 'O'];

function findStatus(
  segment: Segment,
  field: number,
  statuses: ReadonlyMap<string, Status>,
): Status | undefined {
  const code = segment.get(field).toUpperCase();
  if (code === '' || statuses.has(code)) return statuses.get(code);
  throw new Hl7Error(
    103,
    `${segment.name}-${String(field)}`,
    `unknown status; use one of ${[...statuses.keys()].join(' ')}`,
  );
}

/** Returns the status of several results together. */
function combine(statuses: readonly Status[]): Status {
  const valid = statuses.filter((status) => !isVoid(status));
  if (valid.length === 0) return statuses[0] ?? 'pending';
  if (valid.every((status) => status === 'pending')) return 'pending';
  if (valid.includes('pending') || valid.includes('preliminary')) return 'preliminary';
  return statuses.includes('corrected') || statuses.includes('withdrawn') ? 'corrected' : 'final';
}

/** A date alone cannot order the versions of one day. */
function findInstant({ timestamps }: Dialect, text: string): number | undefined {
  return /^\d{10}/.test(text) ? timestamps.find(text) : undefined;
}

function readValue(type: string, value: Field): string {
  if (type === 'ED' || type === 'RP') return ATTACHMENT;
  if (type === 'SN') return value.components().join('');
  return ['CE', 'CWE', 'CNE'].includes(type) ? value.get(2) || value.get(1) : value.text();
}

const codesOf = (segment: Segment, field: number): readonly string[] =>
  segment.repetitions(field).map((one) => one.get(1) || one.get(2));

const isNarrative = (obx: Segment): boolean => ['TX', 'FT'].includes(obx.get(2));

/** Returns the comments that precede the next OBX. */
function readComments(segments: readonly Segment[]): readonly string[] {
  const end = segments.findIndex(({ name }, index) => index > 0 && name === 'OBX');
  return segments
    .slice(0, end < 0 ? undefined : end)
    .flatMap((one) => (one.name === 'NTE' ? one.field(3).text() : []));
}

function readFinding(result: Message): string {
  const obx = result.get('OBX');
  const value = obx
    .repetitions(5)
    .map((one) => readValue(obx.get(2), one))
    .join(isNarrative(obx) ? '\n' : ', ');
  const range = obx.get(7) === '' ? '' : `(${obx.get(7)})`;
  const line = value === '' ? '' : [value, obx.get(6), range, obx.get(8)].filter(Boolean).join(' ');
  return [line, ...readComments(result.segments)].filter(Boolean).join('\n');
}

/** The lines of a narrative form one observation, because a new version may have fewer of them. */
function groupResults(
  order: Message,
  { tally }: Dialect,
): ReadonlyMap<string, readonly [Message, ...Message[]]> {
  const groups = new Map<string, [Message, ...Message[]]>();
  for (const result of order.groups('OBX')) {
    const obx = result.get('OBX');
    if (NOT_RESULTS.includes(obx.get(11).toUpperCase())) continue;
    if (obx.get(2) === 'ED') tally?.('attachment');
    // Senders are not consistent about numbering an observation that occurs once.
    const subId = obx.get(4) === '1' ? '' : obx.get(4);
    const id = shorten(
      [obx.get(3) || obx.get(3, 2), obx.get(3, 1, 2), isNarrative(obx) ? '' : subId].join('^'),
    );
    const group = groups.get(id);
    if (group === undefined) groups.set(id, [result]);
    else group.push(result);
  }
  if (groups.size > OBSERVATIONS_MAX)
    throw new Hl7Error(
      100,
      'OBX',
      `at most ${String(OBSERVATIONS_MAX)} observations are accepted in a report`,
    );
  return groups;
}

/** Decides how the status of the report affects that of an observation. */
function rankWithin(obr: Segment, status: Status): Pick<ResultVersion, 'status' | 'ranksAs'> {
  const code = obr.get(25).toUpperCase();
  // Many senders mark only the report as corrected.
  if (code === 'C' && !isVoid(status)) return { status, ranksAs: 'corrected' };
  // A correction that is not final replaces the version before it, and yields to the final one after it.
  const isInterim =
    code === 'M' ? ['preliminary', 'corrected'].includes(status) : code === 'P' && status === 'corrected';
  return isInterim ? { status: 'preliminary', ranksAs: 'final' } : { status };
}

function readObservations(order: Message, fallback: Status, dialect: Dialect): readonly Observation[] {
  const obr = order.get('OBR');
  const statusOf = (result: Message): Status =>
    findStatus(result.get('OBX'), 11, RESULT_STATUSES) ?? fallback;
  const issuedWallMs = findInstant(dialect, obr.get(22));
  let room = REPORT_LENGTH_MAX;
  const groups = [...groupResults(order, dialect)];
  const observations = groups.map(([id, results]) => {
    const obx = results[0].get('OBX');
    const status = combine(results.map(statusOf));
    const findings = results
      .filter((one) => !isVoid(statusOf(one)))
      .map(readFinding)
      .filter(Boolean);
    const text = shorten(findings.join('\n'), Math.max(0, room));
    room -= text.length;
    const isStatusOnly =
      status === 'final' &&
      !results.some((one) => one.get('OBX').has(5)) &&
      (text === '' || obx.get(11) === 'U');
    const isUnnumbered =
      !isNarrative(obx) && obx.get(4) === '' && !groups.some(([other]) => isNumberedFrom(other, id));
    return {
      id,
      ...(isUnnumbered && { unnumbered: { count: results.length, validCount: findings.length } }),
      label: shorten(obx.get(3, 2) || obx.get(3)),
      critical: worstOf(results.map((one) => readMark('interpretation', codesOf(one.get('OBX'), 8)))),
      ...rankWithin(obr, status),
      // A withdrawal may repeat the time of an earlier version than the one that it withdraws.
      ...present({
        issuedWallMs,
        observedWallMs: isVoid(status) ? undefined : findInstant(dialect, obx.get(14) || obr.get(7)),
      }),
      ...(isStatusOnly ? {} : { text }),
    };
  });
  if (room < 0) dialect.tally?.('longText');
  return observations;
}

/** Without OBR-25, void observations say nothing about those that the message leaves out. */
function deriveStatus(observations: readonly Observation[]): Status {
  const status = combine(observations.map((one) => one.status));
  return isVoid(status) ? 'pending' : status;
}

/**
 * Reads the confidentiality of one patient's results. Senders differ in which reports an ORC covers, so the strictest ORC-28
 * applies to all of them. So does an access restriction (ARV), and an OBX-26 other than "share immediately".
 */
export function readConfidentiality({ segments }: Message): Mark {
  const marks = segments.flatMap((one): Mark[] => {
    if (one.name === 'ORC') return [readMark('confidentiality', codesOf(one, 28))];
    return one.name === 'ARV' || (one.name === 'OBX' && !['', 'SIMM'].includes(one.get(26))) ? ['yes'] : [];
  });
  return worstOf(marks);
}

/**
 * Reads a group that starts with OBR. One order may cover several examinations, so the ID includes OBR-4.
 * @param confidentiality See `readConfidentiality`.
 * @returns Undefined if the sender says that it has no such order.
 */
export function readReport(
  order: Message,
  dialect: Dialect,
  messageWallMs: number,
  confidentiality: Mark,
): StatedReport | undefined {
  const obr = order.get('OBR');
  if (NO_ORDER.includes(obr.get(25).toUpperCase())) {
    dialect.tally?.('noOrder');
    return undefined;
  }
  const code = getId('OBR-4', obr.get(4), obr.get(4, 2));
  const stated = findStatus(obr, 25, REPORT_STATUSES);
  const observations = readObservations(order, stated ?? 'preliminary', dialect);
  return {
    id: `${getId('OBR-3', obr.get(3), obr.get(2))}^${code}`,
    title: shorten(obr.get(4, 2) || code),
    ...rankWithin(obr, stated ?? deriveStatus(observations)),
    wallMs: messageWallMs,
    ...findTime(dialect, [obr, 22], [obr, 7]),
    ...present({ issuedWallMs: findInstant(dialect, obr.get(22)) }),
    text: readComments(order.segments).join('\n'),
    observations,
    marks: {
      ...present({ kind: findKind([obr.get(24)]) }),
      // The flags are those of the observations, which may arrive in several messages.
      critical: 'empty',
      sensitive: confidentiality,
      content: 'whole',
    },
  };
}
