/** The type of each table's rows, which the compiler reads from its SQL (docs/adr/0109). Types only. */
import type { Split, Trim } from './sql-text.js';
import type { Row } from './store-port.js';
import type { FEATURE_TABLES } from './tables/index.js';

/**
 * Narrows columns to the values that the product writes, keyed by `table.column`. Whether a column may be null still
 * follows from its definition. A feature adds its entries beside its SQL:
 *
 *     declare module '#cluster/store/table-rows.js' {
 *       interface ColumnValues {
 *         'tickets.status': TicketStatus;
 *       }
 *     }
 */
export interface ColumnValues {}

/** For each list of statements, the table and the text of every column definition or constraint in it. */
type DefinitionsIn<List> = List extends readonly string[]
  ? { [At in keyof List]: DefinitionOf<List[At]> }[number]
  : never;

type DefinitionOf<Sql> = Sql extends
  | `CREATE TABLE ${infer Table} (${infer Columns}`
  | `ALTER TABLE ${infer Table} ADD COLUMN ${infer Columns}`
  ? { table: Table; columns: Columns }
  : never;

type ValuesOf<Migrations> = Migrations extends unknown ? Migrations[keyof Migrations] : never;
type Feature = (typeof FEATURE_TABLES)[number];
type Definition = DefinitionsIn<Feature['baseline'] | ValuesOf<Feature['migrations']>>;
type ColumnsByTable = { [One in Definition as One['table']]: One['columns'] };

export type TableName = keyof ColumnsByTable;

/** A constraint such as `PRIMARY KEY (a, b)` has no column type, and so no name. */
type NameOf<Column> = Column extends `${infer Name} ${'TEXT' | 'INTEGER' | 'REAL' | 'BLOB'}${string}`
  ? Name
  : never;

type ValueOf<Table extends string, Column> = `${Table}.${NameOf<Column>}` extends infer Key extends
  keyof ColumnValues
  ? ColumnValues[Key]
  : Column extends `${string} TEXT${string}`
    ? string
    : Column extends `${string} BLOB${string}`
      ? unknown
      : number;

type NullOf<Column> = Column extends `${string} ${'NOT NULL' | 'INTEGER PRIMARY KEY'}${string}`
  ? never
  : null;

type RowOf<Table extends string, Columns extends string> = string extends Columns
  ? Row
  : {
      readonly [Column in Columns as NameOf<Column>]: ValueOf<Table, Column> | NullOf<Column>;
    };

/** A row with all columns of a table, as `SELECT *` returns it. It is untyped if code generates the list of columns. */
export type TableRow<Table extends TableName> = RowOf<
  Table,
  Trim<Split<ColumnsByTable[Table], ','>> & string
>;
