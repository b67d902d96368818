/** Adds its Observations to a DiagnosticReport, for the patient's own view of it. */
import type { Report } from '#cluster/contracts/patient.js';
import { REPORT_LENGTH_MAX, shorten } from '../records.js';
import { readMark, worstOf } from '../report-marks.js';
import type { Answer } from './answer.js';
import { nameOf, readReport, readSensitivity } from './read-resources.js';
import type { Reference, Resource } from './resources.js';

type Result = Resource<'Observation'>;
type Value = NonNullable<Result['component']>[number];

const FINAL = ['final', 'amended', 'corrected'];
/** A report has results, and a panel has members. The limit also ends a cycle of references. */
const DEPTH_MAX = 2;

const numberText = (value: unknown): string => (typeof value === 'number' ? String(value) : '');

/** Returns an empty string for a type that cannot be shown. */
function readValue({ valueQuantity = {}, valueString, valueCodeableConcept, valueInteger }: Value): string {
  const { comparator = '', value, unit, code } = valueQuantity;
  if (typeof value === 'number') return `${comparator}${String(value)} ${unit ?? code ?? ''}`.trim();
  return valueString ?? nameOf(valueCodeableConcept) ?? numberText(valueInteger);
}

/** Several ranges apply to different ages or phases, and the wrong one would mislead. */
function readRange({ referenceRange: [range, ...others] = [] }: Value): string {
  if (range === undefined || others.length > 0) return '';
  const [low, high] = [numberText(range.low?.value), numberText(range.high?.value)];
  const text = range.text ?? (low && high ? `${low}~${high}` : (low && `≥${low}`) || (high && `≤${high}`));
  return text && `(${text})`;
}

function flagsOf({ interpretation = [] }: Value): readonly string[] {
  return interpretation.flatMap(({ text = '?', coding = [] }) =>
    coding.length === 0 ? text : coding.map(({ code = '?' }) => code),
  );
}

function formatValue(value: Value): string {
  const parts = [`${nameOf(value.code) ?? ''}:`, readValue(value), readRange(value), ...flagsOf(value)];
  return parts.filter(Boolean).join(' ');
}

const isHeading = (one: Result): boolean =>
  readValue(one) === '' && [...(one.hasMember ?? []), ...(one.component ?? [])].length > 0;

export async function readWholeReport(
  resource: Resource<'DiagnosticReport'>,
  answer: Answer,
  isOwn: (subject: Reference) => boolean,
  nowWallMs: number,
): Promise<Report> {
  const collect = async (
    references: readonly Reference[],
    depth: number,
  ): Promise<(Result | undefined)[]> => {
    const groups = references.map(async (reference) => {
      const one = depth > DEPTH_MAX ? undefined : await answer.find('Observation', reference, resource);
      return [one, ...(await collect(one?.hasMember ?? [], depth + 1))];
    });
    return (await Promise.all(groups)).flat();
  };
  const found = await collect(resource.result ?? [], 1);
  const results = found
    .filter((one) => one !== undefined)
    .filter(({ status, subject }) => FINAL.includes(status) && (subject === undefined || isOwn(subject)));
  const values = results.flatMap((one): Value[] => [
    ...(isHeading(one) ? [] : [one]),
    ...(one.component ?? []),
  ]);
  const flagged = [...values, ...results.filter((one) => flagsOf(one).length > 0)];
  const lines = results.flatMap((one) => [
    ...[one, ...(one.component ?? [])].map(formatValue),
    ...(one.note ?? []).map(({ text }) => text),
  ]);
  const report = readReport(resource, nowWallMs);
  const labels = results.map(readSensitivity).filter((mark) => mark !== 'empty');
  const isComplete = results.length === found.length && values.every((one) => readValue(one) !== '');
  return {
    ...report,
    text: shorten([...lines, report.text].filter(Boolean).join('\n'), REPORT_LENGTH_MAX),
    marks: {
      ...report.marks,
      critical: worstOf(flagged.map((one) => readMark('interpretation', flagsOf(one)))),
      sensitive: worstOf([readSensitivity(resource), ...labels]),
      content: isComplete ? 'whole' : 'partial',
    },
  };
}
