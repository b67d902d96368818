/**
 * Describes an operation for the panel, the report and the command line. Pure. A plan's feature defines these texts:
 *
 *     operationKind.<kind>    the title, with the operation's parameters
 *     operationStep.<id>      a step; for the ID `restart:a:calls`, {node} is A and {name} is calls
 *     finding.<name>          a finding, with {value}; finding.<name>.<id> overrides it for one step
 *     findingValue.<value>    optional, for a finding whose value is a code
 *     error.<code>            a failure, with {message}, {action} and the error's details; {reason} is the text
 *                             that the detail `reasonKey` names
 *     testOutcome.<outcome>   optional, for the detail `outcome` of a failed test call
 *     fault.<name>            an item of the details `parts` and `state`, with hyphens for spaces
 *
 * A finding named `...WallMs` is shown as a time, and any other `...Ms` as a duration. `rtoMs` and `rpoMs` are the
 * measured RTO and RPO in the report, and are shown in seconds with the unit.
 */
import { dateTimeText } from '#cluster/base/calendar.js';
import type { StepText } from '#ops/runner/contract.js';
import type { Failure, Findings, Operation, StepRecord } from '#ops/runner/plan.js';
import { elapsedText, numberText } from '#cluster/base/formats.js';
import { findChanges } from './list-changes.js';

const RESTORING_STEPS = ['restoreAccess', 'restoreConfiguration', 'restoreSiteSettings', 'restoreRecords'];

export interface OperationTexts {
  /** Returns the filled text, or undefined if the key has none. */
  readonly find: (key: string, params?: Readonly<Record<string, string>>) => string | undefined;
  readonly zone: string;
  /** Without it, trunks are shown by ID. */
  readonly nameTrunks?: (ids: string) => string;
}

export function describeKind(
  { kind, params }: Pick<Operation, 'kind' | 'params'>,
  texts: OperationTexts,
): string {
  return (
    texts.find(`operationKind.${kind}`, { ...params, node: params['node']?.toUpperCase() ?? '' }) ?? kind
  );
}

/** Formats a measurement with its unit: `1.25 s`. */
export function describeSeconds(ms: number, texts: OperationTexts): string {
  const count = numberText(Math.max(0, ms) / 1000, 2);
  return texts.find('common.seconds', { count }) ?? count;
}

export type Measure = 'rtoMs' | 'rpoMs';

export function findMeasured({ steps }: Pick<Operation, 'steps'>, measure: Measure): number | undefined {
  return steps.map(({ findings }) => findings?.[measure]).findLast((value) => typeof value === 'number');
}

/** Returns `RTO 36 s · RPO 0.4 s`, or as much of it as the operation has measured. */
export function describeMeasured(operation: Pick<Operation, 'steps'>, texts: OperationTexts): string {
  const describe = (name: string, ms: number | undefined) =>
    ms === undefined ? [] : [`${name} ${describeSeconds(ms, texts)}`];
  return [
    ...describe('RTO', findMeasured(operation, 'rtoMs')),
    ...describe('RPO', findMeasured(operation, 'rpoMs')),
  ].join(' · ');
}

export function describeElapsed(ms: number, texts: OperationTexts): string {
  return elapsedText(ms, (unit, count) => texts.find(`common.${unit}`, { count }) ?? count);
}

function describeFinding(stepId: string, name: string, raw: Findings[string], texts: OperationTexts): string {
  let value = texts.find(`findingValue.${String(raw)}`) ?? String(raw);
  const changes = findChanges(name, String(raw), texts.find);
  if (changes !== undefined) value = changes.map(({ text }) => text).join(' / ');
  else if (typeof raw === 'number' && name.endsWith('WallMs')) value = dateTimeText(raw, texts.zone);
  else if (typeof raw === 'number' && ['rpoMs', 'rtoMs'].includes(name)) value = describeSeconds(raw, texts);
  else if (typeof raw === 'number' && name.endsWith('Ms')) value = describeElapsed(raw, texts);
  else if (typeof raw === 'string' && /trunks/i.test(name)) value = texts.nameTrunks?.(raw) ?? value;
  else if (name === 'waitingFaults')
    value = String(raw)
      .split(', ')
      .map((fault) => describeFault(fault, texts))
      .join(', ');
  else if (name.endsWith('SiteSettings'))
    value = value
      .split(',')
      .map((one) => texts.find(`siteSetting.${one}`) ?? one)
      .join(' / ');
  const text = texts.find(`finding.${name}.${stepId}`, { value }) ?? texts.find(`finding.${name}`, { value });
  return text ?? `${name}: ${value}`;
}

/** Puts a node's fault into words. A service keeps its own name too, which its logs and restart button use. */
export function describeFault(name: string, texts: OperationTexts): string {
  const role = texts.find(`daemonRole.${name}`);
  if (role !== undefined) return texts.find('fault.service', { role, name }) ?? name;
  return texts.find(`fault.${name.replaceAll(' ', '-')}`) ?? name;
}

/** Says what is wrong and what to do. */
export function describeFailure({ code, message, action, details }: Failure, texts: OperationTexts): string {
  const reasonKey = details?.['reasonKey'];
  const reason = reasonKey === undefined ? {} : { reason: texts.find(reasonKey, details) ?? reasonKey };
  const params: Record<string, string> = { ...details, ...reason, message, action };
  const trunk = details?.['trunk'];
  if (trunk !== undefined) params['trunk'] = texts.nameTrunks?.(trunk) ?? trunk;
  const outcome = details?.['outcome'];
  if (outcome !== undefined) params['outcome'] = texts.find(`testOutcome.${outcome}`) ?? outcome;
  for (const name of ['parts', 'state']) {
    const faults = details?.[name]?.split(', ');
    if (faults !== undefined) params[name] = faults.map((fault) => describeFault(fault, texts)).join(', ');
  }
  return texts.find(`error.${code}`, params) ?? `${message}. ${action}`;
}

export function listFailures({ failure }: StepRecord): readonly Failure[] {
  return failure === undefined ? [] : [failure, ...(failure.others ?? [])];
}

/** Whether a step of a restore has finished without restoring anything. */
export function hasRestoredNothing({ id, state }: StepRecord, steps: readonly StepRecord[]): boolean {
  // This step only applies what the one before it has restored.
  const sourceId = id === 'applySiteSettings' ? 'restoreSiteSettings' : id;
  if (state !== 'done' || !RESTORING_STEPS.includes(sourceId)) return false;
  const findings = Object.entries(steps.find((step) => step.id === sourceId)?.findings ?? {});
  return !findings.some(([name, value]) => name.startsWith('restored') && Boolean(value));
}

export function describeStep(step: StepRecord, texts: OperationTexts): StepText {
  const { id, state, durationMs, findings = {} } = step;
  const [word = '', node = '', name = ''] = id.split(':');
  return {
    id,
    state,
    title: texts.find(`operationStep.${word}`, { node: node.toUpperCase(), name }) ?? id,
    duration: durationMs === undefined ? '' : describeElapsed(durationMs, texts),
    findings: Object.entries(findings).map(([key, value]) => describeFinding(word, key, value, texts)),
    failure: listFailures(step)
      .map((failure) => `${describeFailure(failure, texts)} (${failure.code})`)
      .join('\n'),
  };
}
