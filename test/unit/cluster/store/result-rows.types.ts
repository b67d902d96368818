/** Tests of the row types. The compiler runs them: the build fails unless the two types of each case are the same. */
import type { DeclaredTable } from '#cluster/store/catalogue.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Row } from '#cluster/store/store-port.js';
import type { TableName, TableRow } from '#cluster/store/table-rows.js';

type Same<A, B> = [A, B, keyof A, keyof B] extends [B, A, keyof B, keyof A] ? true : false;
type Holds<Cases extends Record<keyof Cases, true>> = Cases;

export type Cases = Holds<{
  'the definition of every table is found, except that of the table which records the migrations': Same<
    Exclude<DeclaredTable['name'], TableName>,
    'schema_version'
  >;
  'a column may be null unless its definition says otherwise': Same<
    TableRow<'failback_setting'>,
    { id: number; after_minutes: number | null }
  >;
  'a constraint is not a column': Same<TableRow<'his_lookup'>, { key: string; ref: string }>;
  'a column may be the last of its definition': Same<TableRow<'calls'>['party_hash'], string | null>;
  'a feature narrows the values of a column': Same<TableRow<'surges'>['notified'], 'none' | 'start' | 'end'>;
  'a wrong column leaves no usable row': Same<
    ResultRow<'SELECT key, reff AS ref FROM his_lookup'>,
    { noSuchColumn: 'reff' }
  >;
  'a column must be in the table that qualifies it': Same<
    ResultRow<'SELECT l.person FROM his_lookup l JOIN his_removals USING (ref)'>,
    { noSuchColumn: 'l.person' }
  >;
  'the right side of a LEFT JOIN may be null': Same<
    ResultRow<`SELECT l.*, r.wall_ms AS wallMs
      FROM his_lookup l INDEXED BY one LEFT JOIN his_removals AS r ON r.ref = l.ref WHERE ${string}`>,
    { key: string; ref: string; wallMs: number | null }
  >;
  'only the outermost SELECT counts': Same<
    ResultRow<'WITH a AS (SELECT b FROM c) SELECT DISTINCT (SELECT f(d, g(e)) FROM h) AS x, key, b FROM his_lookup, a'>,
    { x: unknown; key: string; b: unknown }
  >;
  'an expression is unknown unless its type is evident or stated': Same<
    ResultRow<"SELECT COUNT(*) AS a, 'x' AS b, MIN(ref) AS c, MAX(ref) AS d /* 'y' | null */, 1 AS e /* typo */ FROM his_lookup">,
    { a: number; b: 'x'; c: unknown; d: 'y' | null; e: unknown }
  >;
  'a statement that is put together at run time has untyped rows': Same<ResultRow<string>, Row>;
}>;
