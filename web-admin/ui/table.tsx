/** The panel's tables. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Table, type TableColumnType, type TableProps } from 'antd';
import type { ReactNode } from 'react';
import { numberText } from '#cluster/base/formats.ts';
import { QueryResult } from './notice.tsx';

export type Column<Row> = TableColumnType<Row>;

/**
 * Defines a column.
 * @param cell The name of the property to show, or a function that renders the cell. A number is shown as a quantity, so
 *   convert a port or a serial number to a string.
 * @param options Further settings, such as `width`, `hidden` and `sorter`.
 */
export function column<Row>(
  title: ReactNode,
  cell: NoInfer<keyof Row> | ((row: Row, index: number) => ReactNode),
  options?: Column<Row>,
): Column<Row> {
  return {
    title,
    // Cells keep their state, such as an open dialog, when another column appears.
    ...(typeof title === 'string' && { key: title }),
    render: (_, row, index) => {
      const value = typeof cell === 'function' ? cell(row, index) : (row[cell] as ReactNode);
      return typeof value === 'number' ? numberText(value) : value;
    },
    ...options,
  };
}

interface DataTableProps<Row> extends Omit<TableProps<Row>, 'dataSource'> {
  readonly rows: readonly Row[];
  /** Without it, all rows are on one page. */
  readonly pageSize?: number;
  /** Shown below the headings if there are no rows. */
  readonly emptyText?: ReactNode;
}

export function DataTable<Row extends object>(props: DataTableProps<Row>): ReactNode {
  const { rows, pageSize, emptyText, ...table } = props;
  return (
    <Table<Row>
      size="small"
      dataSource={rows}
      pagination={pageSize !== undefined && { pageSize, hideOnSinglePage: true, showSizeChanger: false }}
      {...(emptyText !== undefined && { locale: { emptyText } })}
      {...table}
    />
  );
}

interface QueryTableProps<Row> extends Omit<DataTableProps<Row>, 'rows'> {
  readonly query: UseQueryResult<readonly Row[]>;
  /** Shown instead of the table if there are no rows. */
  readonly emptyText?: string;
}

/** A table of the rows that a query returns, with its loading, error and empty states. */
export function QueryTable<Row extends object>(props: QueryTableProps<Row>): ReactNode {
  const { query, emptyText, ...table } = props;
  return (
    <QueryResult query={query} emptyText={emptyText}>
      {(rows) => <DataTable<Row> rows={rows} {...table} />}
    </QueryResult>
  );
}
