/** Formats a thrown value for the test report. */
import { inspect } from 'node:util';

function inspected(value: unknown): string {
  try {
    return inspect(value, { depth: 6 });
  } catch (error) {
    return `a value that cannot be shown (${String(error)})`;
  }
}

/** Removes the stack frames of Node and of the test wrapper, which say nothing about the test. */
function withoutForeignFrames(text: string): string {
  return text
    .split('\n')
    .filter((line) => !/^\s+at .*(node:internal|node_modules\/uvu|test\/support\/(spec|assert))/.test(line))
    .join('\n');
}

const ACTUAL_SHOWN = 4000;

/**
 * Returns the diff that uvu/assert attaches to an error. A failed text match has no diff, so the end of the actual text
 * is returned instead.
 */
function detailsOf(error: Error): string {
  const details = 'details' in error && typeof error.details === 'string' ? error.details : '';
  if (details !== '') return `\n${details}`;
  const actual = 'actual' in error && typeof error.actual === 'string' ? error.actual : '';
  return actual === '' ? '' : `\nActual:\n${actual.slice(-ACTUAL_SHOWN)}`;
}

export function failureText(thrown: unknown): string {
  if (!(thrown instanceof Error)) return `a value that is not an Error was thrown: ${inspected(thrown)}`;
  if (!('code' in thrown) || thrown.code !== 'ERR_ASSERTION') return withoutForeignFrames(inspected(thrown));
  return withoutForeignFrames(`${thrown.message}${detailsOf(thrown)}${framesOf(thrown)}`);
}

function framesOf(error: Error): string {
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line));
  return frames.length === 0 ? '' : `\n${frames.join('\n')}`;
}
