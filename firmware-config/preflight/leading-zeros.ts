/**
 * Addresses such as 10.077.0.0: the system reads 077 as 63 (octal, inet_aton), others as 77. Refused here, where documents
 * come in, and not by their schemas: a node that was set up with one goes on reading its own. Pure.
 */
import { invalidDocument, type DocumentKind, type Problem } from '../validate/problems.js';

const ADDRESS = /^\d+(?:\.\d+){3}(?:\/\d+)?$/;
const ZEROS = /(?<=^|\.)0+(?=\d)/g;

/** @param path of the value, such as `trunks[0].host`; empty for the whole document */
function findLeadingZeros(value: unknown, path: string): Problem[] {
  if (typeof value === 'string') {
    const plain = value.replaceAll(ZEROS, '');
    if (plain === value || !ADDRESS.test(value)) return [];
    const problem = `in ${value} a number begins with 0, and programs read that differently`;
    return [{ path, problem, fix: `Write ${plain}.` }];
  }
  if (typeof value !== 'object' || value === null) return [];
  const pathOf = (key: string): string => {
    if (Array.isArray(value)) return `${path}[${key}]`;
    return path === '' ? key : `${path}.${key}`;
  };
  return Object.entries(value).flatMap(([key, member]) => findLeadingZeros(member, pathOf(key)));
}

/** @throws CONFIG_INVALID */
export function refuseLeadingZeros(kind: DocumentKind, document: unknown): void {
  const problems = findLeadingZeros(document, '');
  if (problems.length > 0) throw invalidDocument(kind, problems);
}
