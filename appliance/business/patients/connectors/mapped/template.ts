/** Fills in templates. Every value is escaped, so that it cannot change the structure of a message. */
import { PLACEHOLDER } from '#cluster/schema/his-keys.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';

/** A number is a wall time in milliseconds. */
export type Values = Readonly<Record<string, string | number | undefined>>;

const DEFAULT_TIME_FORMAT = 'yyyyMMddHHmmss';
/** The characters that XML 1.0 cannot represent, even as references. */
const ILLEGAL = /[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;
const ENTITIES: Readonly<Record<string, string>> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '"': '&quot;' };

/** The result is valid in text and in an attribute, and cannot end a CDATA section. */
export function escapeXml(text: string): string {
  return text
    .replaceAll(ILLEGAL, ' ')
    .replaceAll(
      /[<>&"'\n\r]/g,
      (character) => ENTITIES[character] ?? `&#${String(character.charCodeAt(0))};`,
    );
}

/** The result is valid inside a JSON string. */
export const escapeJson = (text: string): string => JSON.stringify(text).slice(1, -1);

/** @param format Applies to a time, which is written in the hospital's time zone. */
export function writeValue(value: Values[string], format: string, timestamps: Timestamps): string {
  if (typeof value !== 'number') return value ?? '';
  const timestamp = timestamps.format(value);
  return format.replaceAll(/yyyy|MM|dd|HH|mm|ss/g, (part) => {
    const start = DEFAULT_TIME_FORMAT.indexOf(part);
    return timestamp.slice(start, start + part.length);
  });
}

export function fillTemplate(
  template: string,
  values: Values,
  timestamps: Timestamps,
  escape: (text: string, name: string) => string,
): string {
  return template.replaceAll(PLACEHOLDER, (_, name: string, format: string | undefined) =>
    escape(writeValue(values[name], format ?? DEFAULT_TIME_FORMAT, timestamps), name),
  );
}

/** Fills in an XML message and puts it into the envelope. Only the filled-in message is ever inserted unescaped. */
export function renderRequest(
  envelope: string,
  template: string,
  values: Values,
  timestamps: Timestamps,
): string {
  const message = fillTemplate(template, values, timestamps, escapeXml).trim();
  // A declaration is allowed only at the start of a document.
  const escape = (text: string, name: string): string =>
    name === 'messageXml' ? message.replace(/^<\?xml[^>]*>/, '') : escapeXml(text);
  return fillTemplate(envelope, { ...values, message }, timestamps, escape).trim();
}
