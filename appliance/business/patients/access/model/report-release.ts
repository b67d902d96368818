/** Decides whether a patient may read a report without a doctor (docs/administrator/patient-reports.md). Pure. */
import { plainText } from '#cluster/base/written-text.js';
import type { Report, ReportKind } from '#cluster/contracts/patient.js';
import type { ReleasePreview, ReportRelease } from '../schemas.js';

export const REPORT_KINDS = ['laboratory', 'imaging', 'functional', 'pathology'] as const;

type Verdict = ReleasePreview['verdict'];

/** A second line of defence, for a HIS that labels every report as ordinary. A hospital can only add to it. */
export const SENSITIVE_WORDS = [
  'HIV 艾滋 免疫缺陷 CD4 梅毒 TPPA TRUST RPR syphilis 淋球菌 淋病 gonorrh 沙眼衣原体 HPV 乳头瘤',
  '乙肝 乙型肝炎 丙肝 丙型肝炎 HBsAg HBV HCV hepatitis 传染病',
  'HCG 绒毛膜 妊娠 早孕 胎儿 pregnan 精液 基因 染色体 亲子 genetic',
  '精神 抑郁 毒品 吗啡 苯丙胺 癌 恶性 肿瘤 肉瘤 淋巴瘤 白血病 占位 malignan carcinoma cancer',
].flatMap((line) => line.split(' '));
const CRITICAL_WORDS = ['危急', 'critical', 'panic'];

const fold = (text: string): string => plainText(text).replaceAll(/\s/g, '').toLowerCase();

function mentions({ title, text = '' }: Report, words: readonly string[]): boolean {
  const folded = fold(`${title}|${text}`);
  return words.some((word) => folded.includes(fold(word)));
}

function findListedKind({ title }: Report, { kinds }: ReportRelease): ReportKind | undefined {
  const name = fold(title);
  return REPORT_KINDS.findLast((kind) => kinds[kind].examinations.some((one) => fold(one) === name));
}

export const isReady = ({ status }: Pick<Report, 'status'>): boolean =>
  status === 'final' || status === 'corrected';

export const releasesAny = ({ kinds }: ReportRelease): boolean =>
  REPORT_KINDS.some((kind) => kinds[kind].isReleased);

export function findKindOf(report: Report, rules: ReportRelease): ReportKind | undefined {
  return report.marks?.kind ?? findListedKind(report, rules);
}

export function isSensitive(report: Report, { sensitiveWords }: ReportRelease): boolean {
  return report.marks?.sensitive === 'yes' || mentions(report, [...SENSITIVE_WORDS, ...sensitiveWords]);
}

/** The hospital's statements apply only where the HIS is silent. They never override a code, even an unreadable one. */
export function decideRelease(report: Report, rules: ReportRelease): Verdict {
  const { critical, sensitive, content } = report.marks ?? {};
  const kind = findKindOf(report, rules);
  if (!isReady(report)) return 'notFinal';
  if (isSensitive(report, rules)) return 'sensitive';
  if (critical === 'yes' || mentions(report, CRITICAL_WORDS)) return 'critical';
  if (kind === undefined) return 'kindUnknown';
  const { isReleased, flagsAllCritical } = rules.kinds[kind];
  if (!isReleased) return 'kindWithheld';
  if (sensitive !== 'no' && !(sensitive === 'empty' && findListedKind(report, rules) === kind))
    return 'sensitivityUnknown';
  if (content === 'unread') return 'resultsUnread';
  if (critical !== 'no' && !(critical === 'empty' && flagsAllCritical)) return 'criticalUnknown';
  return isWhole(report) ? 'released' : 'incomplete';
}

/** The connectors end a text that they have cut with an ellipsis. */
function isWhole({ marks, text = '' }: Report): boolean {
  return marks?.content === 'whole' && text.trim() !== '' && !text.endsWith('…');
}
