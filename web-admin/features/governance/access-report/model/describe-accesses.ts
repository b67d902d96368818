/** Words the patient access report, for the page and its exports alike. Pure. */
import type { AccessReportView } from '#appliance/business/governance/access-report/schemas.js';

type Entry = AccessReportView['entries'][number];
/** The messages of one language. */
type Texts = Readonly<Record<string, string>>;

export interface Reader {
  readonly actor: string;
  readonly name: string;
  readonly isPartner: boolean;
  readonly count: number;
  readonly lastWallMs: number;
}

/** Returns each person and partner once, the most recent first. */
export function readersOf(entries: readonly Entry[]): readonly Reader[] {
  const readers = new Map<string, Reader>();
  for (const { actor, actorName: name, isPartner, wallMs } of entries) {
    const known = readers.get(actor) ?? { actor, name, isPartner, count: 0, lastWallMs: wallMs };
    readers.set(actor, { ...known, count: known.count + 1 });
  }
  return [...readers.values()];
}

export function describeAccess({ action, detail }: Entry, texts: Texts): string {
  const details = Object.entries(detail).map(
    ([name, value]) =>
      texts[`${name}.${value}`] ??
      (texts[`auditDetail.${name}`] ?? '{value}').replace('{value}', () => value),
  );
  return [texts[`audit.${action}`] ?? action, ...details].join(' · ');
}

export function warningsOf(
  { isTruncated, isLogDamaged, entries }: AccessReportView,
  texts: Texts,
): readonly string[] {
  return [
    ...(isTruncated ? ['accessReport.truncated'] : []),
    ...(isLogDamaged || entries.some(({ isSigned }) => !isSigned) ? ['accessReport.damaged'] : []),
  ].map((key) => texts[key] ?? key);
}
