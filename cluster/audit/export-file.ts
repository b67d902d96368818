/** Writes and reads the export format (docs/integrator/audit-export.md). */
import { createReadStream } from 'node:fs';
import { canonicalize } from 'json-canonicalize';
import { describeErrorChain } from '../base/errors.js';
import { findJson } from '../base/json.js';
import {
  anyValue,
  array,
  findInvalidParam,
  integer,
  number,
  object,
  oneOf,
  optional,
  string,
  text,
  type Schema,
} from '../base/params.js';
import { allCasOf } from '../base/ca-file.js';
import type { Credentials } from '../pki/credentials.js';
import { signValue, type Signature } from '../pki/signature.js';
import type { AuditStore } from './audit-store.js';
import type { Evidence, StoredEntry } from '../contracts/audit.js';
import type { CollectedEvidence } from './collect-evidence.js';
import { auditErrors } from './errors.js';
import { signatureSchema, signedHeadSchema } from './verify-proof.js';
import { splitLines } from './split-lines.js';

export const MANIFEST_PURPOSE = 'audit export';

const FORMAT = 'wardline-audit-1';
/** The first line grows by about 1 MB for each million entries. */
const LINE_LENGTH_MAX = 256 * 1024 * 1024;

export interface ExportHeader {
  readonly format: typeof FORMAT;
  /** The cluster CA's certificate, as PEM. */
  readonly ca: string;
  readonly manifest: Evidence & {
    readonly siteId: string;
    /** The site's other CAs, as PEM, if its CA has been rotated. The signature vouches for them. */
    readonly otherCas?: readonly string[] | undefined;
  };
  /** By the panel that made the export. */
  readonly signature: Signature;
}

const headerSchema: Schema<ExportHeader> = object({
  format: oneOf(FORMAT),
  ca: text(),
  manifest: object({
    siteId: text(),
    otherCas: optional(array(text())),
    wallMs: number(0, 8.64e15),
    unreachable: array(text()),
    logs: array(
      object({
        logId: string,
        storedSize: integer(0),
        heads: array(signedHeadSchema),
        earlierRoots: array(object({ cosigner: text(), size: integer(0), rootHash: text() })),
      }),
    ),
  }),
  signature: signatureSchema,
});
const entryLineSchema = object({
  logId: string,
  index: number(-Infinity, Infinity),
  entry: anyValue,
  seal: string,
});

function formatEntry({ logId, index, text: leaf, seal }: StoredEntry): string {
  const value = findJson(leaf);
  // A row that is not canonical has been tampered with. It is exported as a string, so that it stays as it was found.
  const entry = typeof value === 'object' && canonicalize(value) === leaf ? value : leaf;
  return `${JSON.stringify({ logId, index, entry, seal })}\n`;
}

export async function* writeExport(
  siteId: string,
  evidence: CollectedEvidence,
  store: AuditStore,
  credentials: Credentials,
): AsyncGenerator<string> {
  const logs = evidence.logs.map(({ logId, heads, earlierRoots, storedSize, end }) => ({
    logId,
    heads,
    earlierRoots,
    storedSize: Math.max(storedSize, end),
  }));
  const [ca = '', ...otherCas] = allCasOf(credentials.ca);
  const manifest = {
    siteId,
    ...(otherCas.length > 0 && { otherCas }),
    wallMs: evidence.wallMs,
    unreachable: evidence.unreachable,
    logs,
  };
  const signature = signValue(credentials, MANIFEST_PURPOSE, manifest);
  yield `${JSON.stringify({ format: FORMAT, ca, manifest, signature } satisfies ExportHeader)}\n`;
  for (const { logId, end } of evidence.logs)
    for await (const page of store.readEntries(logId, 0, end)) yield page.map(formatEntry).join('');
}

function parseLine<T>(path: string, lineNumber: number, line: string, schema: Schema<T>): T {
  const value = findJson(line);
  const invalid = findInvalidParam(schema, value);
  if (invalid === undefined) return value as T;
  const what =
    invalid.field === ''
      ? 'is not a JSON object, so the file is damaged or is not an audit export'
      : `needs the field "${invalid.field}" as ${invalid.expected}`;
  throw auditErrors.AUDIT_BAD_EXPORT({ path, problem: `line ${String(lineNumber)} ${what}` });
}

async function* readLines(path: string): AsyncGenerator<string> {
  try {
    yield* splitLines(createReadStream(path, 'utf8'), LINE_LENGTH_MAX);
  } catch (error) {
    throw auditErrors.AUDIT_BAD_EXPORT({ path, problem: describeErrorChain(error) });
  }
}

/** @throws AUDIT_BAD_EXPORT */
export async function readExportHeader(path: string): Promise<ExportHeader> {
  for await (const line of readLines(path)) return parseLine(path, 1, line, headerSchema);
  throw auditErrors.AUDIT_BAD_EXPORT({ path, problem: 'the file is empty' });
}

/** @throws AUDIT_BAD_EXPORT */
export async function* readExportEntries(path: string): AsyncGenerator<StoredEntry> {
  let lineNumber = 0;
  for await (const line of readLines(path)) {
    lineNumber += 1;
    if (lineNumber === 1 || line.trim() === '') continue;
    const { logId, index, entry, seal } = parseLine(path, lineNumber, line, entryLineSchema);
    yield { logId, index, text: typeof entry === 'string' ? entry : canonicalize(entry), seal };
  }
}
