/**
 * Decides what a report says, from the versions that have arrived. `joinHistories` is commutative, associative and
 * idempotent, so the order of arrival and repeats make no difference. Pure.
 */
import type { Report, ReportMarks } from '#cluster/contracts/patient.js';
import type { Observation, ResultVersion, StatedReport } from '../connectors/his-adapter.js';
import { present, REPORT_LENGTH_MAX, shorten } from '../connectors/records.js';
import { ATTACHMENT, worstOf } from '../connectors/report-marks.js';

type Status = Report['status'];
type Sent<Version extends ResultVersion = ResultVersion> = Version & { readonly sentWallMs: number };
type Versions<Version extends ResultVersion> = readonly Sent<Version>[];

type Line = Sent<Observation> & { readonly isInDoubt?: boolean };

/** Holds only the versions that can still be shown. */
export interface ReportHistory {
  /** The marks that any version has had. A later message often leaves them out, which must not release the report. */
  readonly raised?: readonly (typeof LASTING_MARKS)[number][];
  /** `isWhole`: the text has all findings, because the source does not send them one by one. */
  readonly heads: Versions<Report & ResultVersion & { readonly isWhole: boolean }>;
  readonly lines: readonly {
    readonly id: string;
    readonly position: number;
    readonly versions: Versions<Observation>;
  }[];
}

const LASTING_MARKS = ['critical', 'sensitive'] as const;
const RANKS: Readonly<Record<Status, number>> = {
  pending: 0,
  preliminary: 1,
  final: 2,
  corrected: 3,
  cancelled: 4,
  withdrawn: 5,
};
/** The text is stored once, for readers of either language. */
const MARKS: Readonly<Record<Status, string>> = {
  pending: '[未出 pending]',
  preliminary: '[初步 preliminary]',
  final: '',
  corrected: '[已更正 corrected]',
  cancelled: '[无结果 no result]',
  withdrawn: '[已撤回 withdrawn]',
};
const DOUBT_MARK = '[可能已被更正 possibly superseded]';

export const isVoid = (status: Status): boolean => status === 'withdrawn' || status === 'cancelled';
/** Whether an observation's ID is `baseId` with an OBX-4. */
export const isNumberedFrom = (id: string, baseId: string): boolean => id !== baseId && id.startsWith(baseId);
/** A withdrawal without OBX-4 may mean any value of its code, so none of them can be trusted. */
const voidsAll = (version: ResultVersion): boolean => isVoid(version.status) && 'unnumbered' in version;
const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** In order of precedence. The time of sending comes late, because a repeat of an old version may have a new one. */
function criteriaOf(version: Sent): readonly (number | undefined)[] {
  const rank = RANKS[version.ranksAs ?? version.status];
  return [
    Math.min(rank, RANKS.final),
    version.issuedWallMs,
    Math.min(rank, RANKS.corrected),
    version.observedWallMs,
    version.sentWallMs,
    RANKS[version.status],
  ];
}

/** A time counts only if both versions have it. */
function later<Version extends Sent>(a: Version, b: Version): Version {
  const others = criteriaOf(b);
  const difference = criteriaOf(a)
    .map((own, index) => (own === undefined ? 0 : own - (others[index] ?? own)))
    .find((one) => one !== 0);
  return (difference ?? compareText(JSON.stringify(a), JSON.stringify(b))) >= 0 ? a : b;
}

/** `later` is a total order only among versions that have the same times, so the latest of each such group is kept. */
function keepLatest<Version extends Sent>(versions: readonly Version[]): readonly Version[] {
  const groups = new Map<string, Version>();
  for (const version of versions) {
    const key = [version.issuedWallMs, version.observedWallMs, version.text]
      .map((one) => one === undefined)
      .concat(voidsAll(version))
      .join();
    groups.set(key, later(version, groups.get(key) ?? version));
  }
  return [...groups].toSorted(([a], [b]) => compareText(a, b)).map(([, version]) => version);
}

/** How many values of a series a version replaces. A correction without OBX-4 does not say which ones. */
function reachOf({ unnumbered, status, ranksAs }: Observation): number {
  return unnumbered !== undefined && (status === 'corrected' || ranksAs !== undefined)
    ? unnumbered.count
    : Infinity;
}

/** Like `keepLatest`, but also keeps each version that the later ones may have replaced only in part. */
function keepUnreplaced(versions: Versions<Observation>): Versions<Observation> {
  const reaches = [...new Set(versions.map(reachOf))];
  return [
    ...new Set(reaches.flatMap((reach) => keepLatest(versions.filter((one) => reachOf(one) >= reach)))),
  ];
}

/** A version that changes only the status takes the latest text, but never revives a withdrawn one. */
function currentOf(versions: Versions<Observation>): Sent<Observation> {
  const latest = versions.reduce(later);
  const worded = versions.filter(({ text }) => text !== undefined);
  if (latest.text !== undefined || worded.length === 0) return latest;
  const source = worded.reduce(later);
  const critical = latest.critical === 'unknown' ? 'unknown' : (source.critical ?? 'unknown');
  return RANKS[source.status] > RANKS.final ? source : { ...latest, text: source.text ?? '', critical };
}

export function historyOf({ observations, ...head }: StatedReport, sentWallMs: number): ReportHistory {
  const critical = observations?.find((one) => one.critical === 'yes')?.critical ?? head.marks?.critical;
  const marks = { ...head.marks, critical };
  return {
    raised: LASTING_MARKS.filter((name) => marks[name] === 'yes'),
    heads: [
      {
        ...head,
        text: shorten(head.text ?? '', REPORT_LENGTH_MAX),
        isWhole: observations === undefined,
        sentWallMs,
      },
    ],
    lines: (observations ?? []).map((one, position) => ({
      id: one.id,
      position,
      versions: [{ ...one, sentWallMs }],
    })),
  };
}

/** An answer to a query is the report's present state: it may revoke a final report, unless its time shows it to be older. */
export function historyOfAnswer(report: StatedReport, nowWallMs: number): ReportHistory {
  const { status, wallMs } = report;
  const ranksAs = RANKS[status] < RANKS.final ? 'final' : status;
  const issuedWallMs = isVoid(status) ? nowWallMs : Math.min(wallMs, nowWallMs);
  return historyOf({ ...report, ranksAs, issuedWallMs }, nowWallMs);
}

export function joinHistories(a: ReportHistory, b: ReportHistory): ReportHistory {
  const lines = new Map(a.lines.map((line) => [line.id, line]));
  for (const line of b.lines) {
    const { id, position, versions } = lines.get(line.id) ?? line;
    // A message that has only the changed observations lists them earlier than the whole report does.
    lines.set(id, {
      id,
      position: Math.max(position, line.position),
      versions: keepUnreplaced([...versions, ...line.versions]),
    });
  }
  return {
    raised: LASTING_MARKS.filter((name) => [a, b].some(({ raised = [] }) => raised.includes(name))),
    heads: keepLatest([...a.heads, ...b.heads]),
    lines: [...lines.values()].toSorted((x, y) => x.position - y.position || compareText(x.id, y.id)),
  };
}

/** If a correction without OBX-4 meets a longer or a numbered series, the earlier values stay and are marked. */
function currentLines({ lines }: ReportHistory): readonly Line[] {
  const withdrawals = lines.flatMap(({ versions }) => keepLatest(versions.filter(voidsAll)));
  const hasNumbered = (id: string): boolean => lines.some((one) => isNumberedFrom(one.id, id));
  const shown = lines
    .filter(({ id, versions }) => !(versions.every(voidsAll) && hasNumbered(id)))
    .map(({ id, versions }) => ({
      id,
      versions,
      current: currentOf([
        ...keepLatest(versions),
        ...withdrawals.filter((one) => isNumberedFrom(id, one.id)),
      ]),
    }));
  const corrections = shown.map(({ current }) => current).filter((one) => reachOf(one) < Infinity);
  return shown.flatMap(({ id, versions, current }): readonly Line[] => {
    if (isVoid(current.status)) return [current];
    if (corrections.some((one) => isNumberedFrom(id, one.id) && later(one, current) === one))
      return [{ ...current, isInDoubt: true }];
    const wider = keepLatest(versions.filter((one) => reachOf(one) > reachOf(current)));
    if (wider.length === 0) return [current];
    const earlier = currentOf(wider);
    const isSeries =
      earlier.unnumbered === undefined ? hasNumbered(id) : earlier.unnumbered.validCount > reachOf(current);
    return isSeries && !isVoid(earlier.status) ? [current, { ...earlier, isInDoubt: true }] : [current];
  });
}

function decideStatus(stated: Status, lines: readonly Status[]): Status {
  const valid = lines.filter((status) => !isVoid(status));
  const isChanged = lines.includes('withdrawn') || lines.includes('corrected');
  if (isVoid(stated) || lines.length === 0) return stated;
  if (valid.length === 0) return isChanged ? 'withdrawn' : 'cancelled';
  if (!isChanged) return stated;
  const isReady = RANKS[stated] >= RANKS.final && valid.some((status) => RANKS[status] >= RANKS.final);
  return isReady ? 'corrected' : 'preliminary';
}

function formatLine({ label, text = '', status, isInDoubt = false }: Line): string {
  return [label === '' ? '' : `${label}:`, text, MARKS[status], isInDoubt ? DOUBT_MARK : '']
    .filter(Boolean)
    .join(' ');
}

function marksOf(stated: ReportMarks, lines: readonly Line[], { raised = [] }: ReportHistory): ReportMarks {
  const results = lines.filter(({ status }) => status !== 'cancelled');
  const critical =
    results.length === 0 ? stated.critical : worstOf(results.map((one) => one.critical ?? 'unknown'));
  const isPartial = results.some(
    ({ status, text, isInDoubt = false }) =>
      !['final', 'corrected'].includes(status) ||
      isInDoubt ||
      text === undefined ||
      text.includes(ATTACHMENT),
  );
  return {
    ...stated,
    critical: raised.includes('critical') ? 'yes' : critical,
    sensitive: raised.includes('sensitive') ? 'yes' : stated.sensitive,
    content: isPartial ? 'partial' : stated.content,
  };
}

export function reportOf(history: ReportHistory): Report {
  const { id, title, wallMs, date, ...head } = history.heads.reduce(later);
  const all = currentLines(history);
  // A whole text or a comment may quote a value that has since been withdrawn or corrected.
  const isOutdated = all.some(
    (line) => RANKS[line.status] > RANKS.final && (head.isWhole || line.sentWallMs > head.sentWallMs),
  );
  const lines = head.isWhole && !isOutdated ? [] : all;
  const status = decideStatus(
    head.status,
    lines.map((line) => line.status),
  );
  const parts = isVoid(status)
    ? lines.filter((line) => line.status === 'withdrawn').map(formatLine)
    : [isOutdated ? '' : head.text, ...lines.map(formatLine)];
  const text = shorten(parts.filter(Boolean).join('\n'), REPORT_LENGTH_MAX);
  const marks = head.marks && marksOf(head.marks, lines, history);
  return { id, title, status, wallMs, ...present({ date, text, marks }) };
}
