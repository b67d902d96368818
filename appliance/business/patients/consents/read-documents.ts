/** Reads the signed documents of a consent form from the store and the archive. */
import { inflateSync } from 'node:zlib';
import type { SignedPdf } from '#cluster/contracts/consents.js';
import { addArchived } from '#cluster/store/archive/history.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DocumentKind } from '#cluster/schema/consent-types.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { DataContext } from '../../base/context.js';
import { consentErrors } from './errors.js';
import type { ConsentDocument } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'consent_documents.kind': DocumentKind;
  }
}

export interface DocumentKey {
  readonly id: string;
  readonly kind: DocumentKind;
}

export const FIELD = 'consent_documents.sealed';
export const THIS_ONE = 'consent_id = ? AND kind = ?';

export const keyOf = (row: Pick<TableRow<'consent_documents'>, 'consent_id' | 'kind'>): DocumentKey => ({
  id: row.consent_id,
  kind: row.kind,
});

export async function listDocuments(context: DataContext, id: string): Promise<readonly ConsentDocument[]> {
  const { store } = context;
  const statement = [
    `SELECT kind, signed_wall_ms AS signedWallMs, sha256, problem, write_id AS writeId
        FROM consent_documents WHERE consent_id = ?`,
    id,
  ] as const;
  const rows = await addArchived(store.port, await store.readLatest(statement), statement, {
    series: 'documents',
    lookups: [id],
    idOf: ({ kind }) => kind,
  });
  const writes = await store.readLatest([
    `SELECT id, state FROM his_outbox WHERE id IN ${LISTED}`,
    JSON.stringify(rows.map(({ writeId }) => writeId)),
  ]);
  const emrOf = (writeId: string | null): string =>
    writeId === null ? 'notQueued' : (writes.find((write) => write.id === writeId)?.state ?? 'finished');
  return rows
    .map(({ writeId, ...document }) => ({ ...document, emr: emrOf(writeId) }))
    .toSorted((a, b) => a.kind.localeCompare(b.kind));
}

/** @throws CONSENT_NOT_FOUND unless the document has been signed and time-stamped. */
export async function readSignedPdf(context: DataContext, { id, kind }: DocumentKey): Promise<SignedPdf> {
  const { dataKey } = context;
  const row = await findRow(
    context,
    [`SELECT sealed FROM consent_documents WHERE ${THIS_ONE}`, id, kind],
    id,
  );
  if (typeof row?.sealed !== 'string') throw consentErrors.CONSENT_NOT_FOUND();
  const compressed = Buffer.from(dataKey.decrypt(FIELD, row.sealed), 'base64');
  return JSON.parse(inflateSync(compressed).toString()) as SignedPdf;
}

export async function findByHash(context: DataContext, sha256: string): Promise<DocumentKey | undefined> {
  const sql = 'SELECT consent_id, kind FROM consent_documents WHERE sha256 = ?';
  const row = await findRow(context, [sql, sha256], sha256);
  return row && keyOf(row);
}

/** @param lookup The form's ID or the document's hash, by which the archive finds its file. */
async function findRow<Sql extends string>(
  context: DataContext,
  statement: Statement<Sql>,
  lookup: string,
): Promise<ResultRow<Sql> | undefined> {
  const { store } = context;
  const query = { series: 'documents', lookups: [lookup], idOf: () => '' } as const;
  const [row] = await addArchived(store.port, await store.readLatest(statement), statement, query);
  return row;
}
