/** Words a check, for the page and the PDF alike. Pure. */
import { describeAlarm } from '../../../platform/alerts/model/alarm-text.js';
import type { Check } from '../checks.js';

export interface CheckText {
  readonly title: string;
  readonly state: string;
  readonly rule: string;
  /** The finding, followed by the alarms. */
  readonly findings: readonly string[];
  /** Empty if the check is met. */
  readonly fix: string;
}

/** @param texts The messages of one language. */
export function describeCheck(check: Check, texts: Readonly<Record<string, string>>): CheckText {
  const fill = (key: string): string =>
    (texts[key] ?? key).replaceAll(/\{(\w+)\}/g, (_, name: string) => check.params[name] ?? '');
  const key = `complianceCheck.${check.id}`;
  return {
    title: fill(key),
    state: fill(`complianceState.${check.state}`),
    rule: fill(`${key}.rule`),
    findings: [
      fill(`complianceFinding.${check.finding}`),
      ...check.alarms.map((alarm) => describeAlarm(alarm, texts, String).title),
    ],
    fix: check.state === 'met' ? '' : fill(`${key}.fix`),
  };
}
