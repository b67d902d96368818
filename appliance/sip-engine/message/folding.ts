/** Header line folding (RFC 3261 7.3.1). */
import { trimBlanks } from './sip-characters.js';

function trimLine(line: string): string {
  return trimBlanks(line.endsWith('\r') ? line.slice(0, -1) : line);
}

/** Replaces each line break and the white space around it with one space. */
export function unfold(text: string): string {
  if (!text.includes('\n')) return text;
  return text.split('\n').map(trimLine).join(' ');
}

/** Normalises folds to CRLF, because parsers disagree about messages with mixed line endings. */
export function foldedWithCrLf(raw: string): string {
  return !raw.includes('\n') || raw.includes('\r') ? raw : raw.replaceAll('\n', '\r\n');
}
