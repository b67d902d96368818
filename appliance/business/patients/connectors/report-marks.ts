/** Reads the codes that decide whether a patient may see a report (docs/integrator/report-marks.md). Pure. */
import { plainText } from '#cluster/base/written-text.js';
import type { Mark, ReportKind } from '#cluster/contracts/patient.js';

/** HL7 table 0074, which FHIR uses too, and the usual words. A pathology report is often also filed under LAB, so it comes first. */
const KINDS: readonly (readonly [ReportKind, RegExp])[] = [
  ['pathology', /^(SP|CP|PAT|LP7839-6|pathology|病理)$/i],
  ['imaging', /^(RAD|RX|CT|NMR|NMS|XRC|[CORV]US|LP29684-5|imaging|影像|放射|超声)$/i],
  ['functional', /^(EC|EN|PF|AU|functional|功能检查|心电)$/i],
  ['laboratory', /^(LAB|CH|HM|BG|BLB|IMM|MB|MCB|MYC|SR|TX|VR|laboratory|检验|化验)$/i],
];

/** The codes for yes and for no. */
const CODES = {
  /** HL7 table 0078 and FHIR's ObservationInterpretation. */
  interpretation: [
    /^(HH|LL|AA|HU|LU|[<>]|↑↑|↓↓|危急值?)$/i,
    /^([NHLASRI↑↓]|NEG|POS|ND|DET|NR|正常|偏?[高低]|[阴阳]性)$/i,
  ],
  /** HL7 table 0177, and FHIR's confidentiality and sensitivity labels. */
  confidentiality: [/^([RV]|AID|HIV|PSY|ETH|STD|SDV|SEX|GDIS|EMP|UWM|VIP|NOPAT|PHY|TBOO)$/i, /^[UNLM]$/i],
  /** Digits need a translation, because 1 means "normal" in some systems. */
  flag: [/^(是|Y|yes|true)$/i, /^(否|N|no|false)$/i],
} as const;

const WORST_FIRST = ['yes', 'unknown', 'empty', 'no'] as const;

export function findKind(codes: readonly string[]): ReportKind | undefined {
  return KINDS.find(([, pattern]) => codes.some((code) => pattern.test(code.trim())))?.[0];
}

/** Returns the mark of several parts together, which is `no` only if each part says so. */
export function worstOf(marks: readonly Mark[]): Mark {
  return WORST_FIRST.find((mark) => marks.includes(mark)) ?? 'empty';
}

export function readMark(table: keyof typeof CODES, codes: readonly string[]): Mark {
  const [yes, no] = CODES[table];
  const stated = codes.map((code) => plainText(code).trim()).filter(Boolean);
  if (stated.length === 0) return 'empty';
  if (stated.some((code) => yes.test(code))) return 'yes';
  return stated.every((code) => no.test(code)) ? 'no' : 'unknown';
}

/** Stands in a report's text for a file, which Wardline does not keep. */
export const ATTACHMENT = '[attachment]';
