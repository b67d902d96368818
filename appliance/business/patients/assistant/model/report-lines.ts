/** Words a patient's reports: their names and whether they are ready, but no finding. Pure. */
import type { Line } from '#cluster/rules/speech/model/assistant-templates.js';
import type { Result } from './dialogue-types.js';
import { line, textValue } from './lines.js';

type Found = Extract<Result, { kind: 'reports' }>;

/** Like the names that the HIS sends, these are Chinese in either language. */
const KIND_NAMES = { laboratory: '检验', imaging: '影像', functional: '功能检查', pathology: '病理' };

function describe({ date: day, title, kind, isReady, isOnline }: Found['reports'][number]): Line {
  const date = [{ kind: 'date', date: day }] as const;
  const name = textValue(title?.replace(/报告单?$/, '') || (kind && KIND_NAMES[kind]));
  if (name.length === 0) return line(isReady ? 'reportReady' : 'reportPending', { date });
  if (isOnline) return line('namedReportOnline', { date, name });
  return line(isReady ? 'namedReportReady' : 'namedReportPending', { date, name });
}

export function reportLines({
  reports,
  link,
  isLinkSent = false,
  isPartial = false,
  releasesNone = false,
}: Found): readonly Line[] {
  // Where no report is ever online, a referral to the doctor would sound like bad news to every patient.
  const offline = line(releasesNone ? 'reportToCollect' : 'reportAtHospital');
  return [
    ...reports.map(describe),
    ...(link === undefined ? [] : [line('reportLink', { link: textValue(link) })]),
    ...(isLinkSent ? [line('reportLinkSent')] : []),
    ...(reports.some(({ isReady, isOnline }) => isReady && !isOnline) ? [offline] : []),
    ...(isPartial ? [line('reportsIncomplete')] : []),
  ];
}
