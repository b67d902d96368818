/** Puts a call's report into plain words. Pure. */
import type { CallReport, Finding, ReportParty } from '#cluster/schema/call-report.js';
import { isFault } from '#cluster/schema/diagnosis.js';
import type { Translator } from '#web-admin/ui/messages.js';

const NOT_CONNECTED = ['refused', 'busy', 'noAnswer'];
/** A party may have caused these ends, so without a record they cannot be put down to Wardline. */
const BY_ANYONE = ['completed', 'selfService', 'abandoned', 'notRecorded'];
const UNHEARD = ['noAudio', 'audioRejected', 'audioStopped'];

export function describeParty({ isCaller, trunk, seat, node }: ReportParty, translator: Translator): string {
  const { t } = translator;
  const side = t(isCaller ? 'callReport.caller' : 'callReport.callee');
  const at = (device: string): string => t('callReport.party', { side, device });
  if (seat !== undefined) return at(t('detail.seat', { seat: translator.seat(seat) }));
  if (node !== undefined) return at(t('detail.node', { node: node.toUpperCase() }));
  return trunk === undefined ? side : at(t('detail.trunk', { trunk }));
}

interface CallEnd {
  readonly endReason: string | null;
  readonly diagnosis?: string | undefined;
}

/** Names the one result of a call that has ended. */
export function describeResult({ endReason, diagnosis }: CallEnd, { word }: Translator): string {
  return diagnosis !== undefined && isFault(diagnosis)
    ? word('diagnosis', diagnosis)
    : word('end', diagnosis ?? endReason ?? '');
}

/** @param report Pass undefined if it has no `endedBy` and may have missed the hang-up. */
export function describeEnd(end: CallEnd, report: CallReport | undefined, translator: Translator): string {
  const { t } = translator;
  const endReason = end.endReason ?? '';
  if (report?.endedBy !== undefined) {
    const party = describeParty(report.endedBy, translator);
    if (report.endedBy.isDropped) return t('callReport.dropped', { party });
    return t(endReason === 'abandoned' ? 'callReport.gaveUp' : 'callReport.hungUp', { party });
  }
  const reason = describeResult(end, translator);
  if (NOT_CONNECTED.includes(endReason)) return t('callReport.notConnected', { reason });
  return report === undefined && BY_ANYONE.includes(endReason)
    ? t('callReport.unknown')
    : t('callReport.bySystem', { reason });
}

export function describeEvidence(
  finding: Finding,
  { findings, legs }: CallReport,
  translator: Translator,
): string {
  const { status, cause } = finding;
  const unheard = findings.filter(({ diagnosis }) => UNHEARD.includes(diagnosis));
  return [
    describeParty(finding, translator),
    status === undefined ? [] : `SIP ${String(status)}`,
    cause === undefined ? [] : `Q.850 ${String(cause)}`,
    unheard.includes(finding) && unheard.length < legs.length ? translator.t('callReport.oneWay') : [],
  ]
    .flat()
    .join(' · ');
}
