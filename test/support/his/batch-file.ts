/** HL7 batch files of the demo's patients. */
import { registration } from '#ops/tooling/lab/his/demo-messages.js';
import { demoPatient, type DemoPatient } from '#ops/tooling/lab/his/demo-patients.js';

/** Later than the default time of a message. */
export const EXPORTED_WALL_MS = Date.parse('2025-03-02T00:00:00+08:00');

/** Returns a message of four lines. */
export function adtMessage(patient: DemoPatient, time = '20250301080000', event = 'A28'): string {
  const header = `MSH|^~\\&|DEMO-HIS||WARDLINE||${time}||ADT^${event}|${patient.id}|P|2.5.1\r`;
  return header + registration(patient, time).body;
}

export function adtMessages(from: number, count: number): string[] {
  return Array.from({ length: count }, (_, at) => adtMessage(demoPatient(from + at)));
}

/** The first message starts on line 3. */
export function batchOf(messages: readonly string[]): string {
  return `FHS|^~\\&\rBHS|^~\\&\r${messages.join('')}BTS|${String(messages.length)}\rFTS|1\r`;
}
