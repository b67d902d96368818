/** Fills in XML templates. Every value is escaped, so that it cannot change the structure of a message. */
import type { Timestamps } from '../../../base/hl7/timestamp.js';

/** A number is a wall time in milliseconds. */
export type Values = Readonly<Record<string, string | number | undefined>>;

/** `{{name}}`, or `{{name:yyyy-MM-dd HH:mm}}` for a time. */
const PLACEHOLDER = /\{\{([^{}:]*)(?::([^{}]*))?\}\}/g;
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

function formatTime(timestamp: string, format: string): string {
  return format.replaceAll(/yyyy|MM|dd|HH|mm|ss/g, (part) => {
    const start = DEFAULT_TIME_FORMAT.indexOf(part);
    return timestamp.slice(start, start + part.length);
  });
}

export function listPlaceholders(template: string): readonly string[] {
  return [...template.matchAll(PLACEHOLDER)].map(([, name = '']) => name);
}

/** Fills in a message and puts it into the envelope. Only the filled-in message is ever inserted unescaped. */
export function renderRequest(
  envelope: string,
  template: string,
  values: Values,
  timestamps: Timestamps,
): string {
  const fill = (text: string, message: string): string =>
    text.replaceAll(PLACEHOLDER, (_, name: string, format: string | undefined) => {
      // A declaration is allowed only at the start of a document.
      if (name === 'messageXml') return message.replace(/^<\?xml[^>]*>/, '');
      const value = name === 'message' ? message : (values[name] ?? '');
      return escapeXml(
        typeof value === 'number'
          ? formatTime(timestamps.format(value), format ?? DEFAULT_TIME_FORMAT)
          : value,
      );
    });
  return fill(envelope, fill(template, '').trim()).trim();
}
