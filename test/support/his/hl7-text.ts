/** Builds HL7 messages as text. */

/** Builds a segment without escaping, so that a field can have components. */
export function line(name: string, fields: Readonly<Record<number, string>>): string {
  const length = Math.max(...Object.keys(fields).map(Number));
  return [name, ...Array.from({ length }, (_, index) => fields[index + 1] ?? '')].join('|');
}

export const pid = (id: string, name = '', fields = {}): string => line('PID', { 3: id, 5: name, ...fields });
export const obr = (status: string, fields = {}): string =>
  line('OBR', { 3: 'L1', 4: 'LYTE^电解质', 25: status, ...fields });
export const obx = (code: string, value: string, status: string, fields = {}): string =>
  line('OBX', { 2: 'NM', 3: code, 5: value, 11: status, ...fields });

/** @param minute Gives MSH-7 and MSH-10. */
export function hl7(minute: number, type: string, ...segments: readonly string[]): string {
  const time = new Date(Date.UTC(2025, 2, 1, 12, minute)).toISOString().slice(0, 19).replaceAll(/\D/g, '');
  return [`MSH|^~\\&|HIS|TEST|||${time}||${type}|M${String(minute)}|P|2.5`, ...segments].join('\r');
}
