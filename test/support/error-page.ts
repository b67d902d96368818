/** Renders docs/errors.md from the definitions of the errors. */
import type { ErrorDefinition } from '#cluster/base/errors.js';
import { withoutHintKeys } from '#cluster/base/text-table.js';

export type DefinedError = readonly [code: string, definition: ErrorDefinition];

const INTRODUCTION = `# Error codes

<!-- Generated from the error catalogues by \`npm test -- error-catalogues\`. Change the catalogues, not this page. -->

An operational error can occur in a correctly working system: a disk fills up, the partner node is unavailable, or a user
enters an invalid value. Each one has a code that is stable across releases, a message with the details, and a suggested
action. The log shows them as \`err.code\`, \`err.message\` and \`err.action\`, with the underlying errors in \`err.causes\`. An
error without a documented code is a bug: keep the log and report it.

A name in braces, such as \`{node}\`, stands for a detail of the case. "Retryable" means that the same request may succeed later
without intervention. If the panel's API returns an error whose row has no HTTP status, the status is 503 for a retryable
error and 400 for any other.

The [partner API](integrator/partner-api.md) returns the \`PARTNER_\` codes, and \`wardline witness\` prints the \`WITNESS_\` codes.
Each \`GO_LIVE_\` code is one problem of a line of the [go-live check](administrator/go-live.md).
`;

const HEADER = '| Code | Message | What to do | Notes |\n| --- | --- | --- | --- |\n';

function cellOf(text: string): string {
  return text
    .replaceAll(/[\\|*_<[`]/g, '\\$&')
    .replaceAll('\n', ' ')
    .replaceAll(/\{\w+\}/g, '`$&`');
}

function rowOf([code, { message, action, retryable, status, note }]: DefinedError): string {
  const notes = [note, retryable && 'Retryable.', status !== undefined && `HTTP ${String(status)}.`];
  return `| \`${code}\` | ${cellOf(message)} | ${cellOf(withoutHintKeys(action))} | ${notes.filter(Boolean).join(' ')} |\n`;
}

/** The codes are in alphabetical order, so the page does not change when a catalogue moves. */
export function renderErrorPage(errors: readonly DefinedError[]): string {
  const sections = new Map<string, string>();
  for (const error of errors.toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    const letter = error[0].charAt(0);
    sections.set(letter, (sections.get(letter) ?? HEADER) + rowOf(error));
  }
  return [INTRODUCTION, ...[...sections].map(([letter, table]) => `## ${letter}\n\n${table}`)].join('\n');
}
