/**
 * The type of a query's rows, which the compiler reads from the text of its outermost SELECT (docs/adr/0109).
 * It does not check the other clauses: test/unit/cluster/store/fixed-statements.test.ts does.
 */
import type { Before, OneLine, Split, TopLevel, Trim } from './sql-text.js';
import type { ReadLevel, Row, Statement, StorePort } from './store-port.js';
import type { ColumnValues, TableName, TableRow } from './table-rows.js';

/**
 * - A column of a table has the type of its migration. After a LEFT JOIN it may also be null.
 * - A literal has its own type, and `COUNT`, `TOTAL` and `EXISTS` are numbers.
 * - Any other expression, and a column of a subquery, is `unknown`.
 * - A block comment after a result column states its type instead: a union of `string`, `number`, `null`, quoted words
 *   and keys of `ColumnValues`.
 * - A UNION has the types of its first SELECT.
 * - If the list of columns is not known at compile time, the result is an untyped `Row`. A constant that interpolates
 *   anything but literal constants needs `as const` to keep its text.
 */
export type ResultRow<Sql extends string> = Sql extends unknown
  ? `${OneLine<TopLevel<Sql>>} FROM ` extends `${string}SELECT ${infer List} FROM ${infer From}`
    ? RowOf<ResultColumn<Trim<Split<WithoutDistinct<List>, ','>>, SourcesOf<From>>>
    : Row
  : never;

export type ResultRows<Sql extends string> = readonly ResultRow<Sql>[];

/** A read method of `Store`, for code that leaves the choice to its caller. */
export type ReadRows = <Sql extends string>(statement: Statement<Sql>) => Promise<ResultRows<Sql>>;

/** Like `StorePort.query`, with typed rows. It is for code that has no `Store`. */
export function queryRows<Sql extends string>(
  store: Pick<StorePort, 'query'>,
  statement: Statement<Sql>,
  level: ReadLevel,
  deadlineMs: number,
): Promise<ResultRows<Sql>> {
  return store.query(statement, level, deadlineMs) as Promise<ResultRows<Sql>>;
}

/** Takes the place of the row, so that the compiler's message names the column. */
interface NoSuchColumn<Name> {
  readonly noSuchColumn: Name;
}

interface Primitives {
  string: string;
  number: number;
  null: null;
}

type Stated<Word> = Word extends keyof Primitives
  ? Primitives[Word]
  : Word extends `'${infer Literal}'`
    ? Literal
    : Word extends keyof ColumnValues
      ? ColumnValues[Word]
      : unknown;

interface Column<Name = string, Value = unknown> {
  name: Name;
  value: Value;
}

/** A table or subquery in the FROM clause. `names` are its name and its alias. */
interface Source<Names = string, Columns = Row, Null = null> {
  names: Names;
  columns: Columns;
  null: Null;
}

type RowOf<Columns> = [Columns] extends [Column]
  ? { readonly [One in Columns as One['name']]: One['value'] }
  : Exclude<Columns, Column>;

type WithoutDistinct<List> = List extends `DISTINCT ${infer Rest}` ? Rest : List;

type SourcesOf<From> = Joined<
  Split<Before<Before<Before<Before<From, ' WHERE '>, ' GROUP BY '>, ' ORDER BY '>, ' UNION '>, ','>
>;

type Joined<Text, Null = never> = Text extends `${infer First} JOIN ${infer Rest}`
  ? SourceOf<Trim<First>, Null> | Joined<Rest, First extends `${string} LEFT` ? null : never>
  : SourceOf<Trim<Text>, Null>;

/** Without an alias, the second word is a keyword, which no column refers to. */
type SourceOf<Text, Null> = `${Text & string}  ` extends `${infer Table} ${infer Alias} ${infer Rest}`
  ? Source<
      Table | (Alias extends 'AS' ? Before<Rest, ' '> : Alias),
      Table extends TableName ? TableRow<Table> : Row,
      Null
    >
  : never;

type ResultColumn<Text, Sources> = Text extends `${infer Rest} /* ${infer Words} */`
  ? WithValue<ResultColumn<Rest, Sources>, Stated<Split<Words, ' | '>>>
  : Text extends `${infer Expression} AS ${infer Name}`
    ? WithName<Evaluate<Trim<Expression>, Sources>, Name>
    : Evaluate<Text, Sources>;

type WithValue<One, Value> = One extends Column<infer Name> ? Column<Name, Value> : One;
type WithName<One, Name> = One extends Column<string, infer Value> ? Column<Name, Value> : One;

type Evaluate<Text, Sources> = string extends Text
  ? Column
  : Text extends 'COUNT()' | 'TOTAL()' | 'EXISTS ()' | `${number}`
    ? Column<Text, number>
    : Text extends `${string}${' ' | '(' | '?'}${string}` | 'NULL'
      ? Column<Text>
      : Text extends `'${infer Literal}'`
        ? Column<Text, Literal>
        : Text extends `${infer Table}.${infer Name}`
          ? OrMissing<Find<Name, Named<Sources, Table>>, Text>
          : OrMissing<Find<Text, Sources>, Text>;

type Named<Sources, Name> =
  Sources extends Source<infer Names, unknown> ? (Name extends Names ? Sources : never) : never;

/** A subquery may have any column, so it counts only if no table has the column. */
type Find<Name, Sources> = Name extends '*'
  ? Lookup<Name, Sources>
  : [Lookup<Name, Tables<Sources>>] extends [never]
    ? Lookup<Name, Sources>
    : Lookup<Name, Tables<Sources>>;

type Tables<Sources> =
  Sources extends Source<string, infer Columns> ? (string extends keyof Columns ? never : Sources) : never;

type Lookup<Name, Sources> =
  Sources extends Source<string, infer Columns, infer Null>
    ? ColumnsOf<Columns, Name extends '*' ? keyof Columns : Name, Null>
    : never;

type ColumnsOf<Columns, Name, Null> = Name extends keyof Columns
  ? Column<Name, Columns[Name] | Null>
  : Name extends 'rowid'
    ? Column<Name, number | Null>
    : never;

type OrMissing<Found, Name> = [Found] extends [never] ? NoSuchColumn<Name> : Found;
