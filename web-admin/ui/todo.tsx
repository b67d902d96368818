/** The user's to-do list. Each page adds its rows through `todo` in its manifest. */
import { RightOutlined } from '@ant-design/icons';
import type { UseQueryResult } from '@tanstack/react-query';
import { Card } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useTexts } from './i18n.tsx';
import { useQueryError } from './queries.tsx';
import { useListedPages } from './use-pages.ts';

export const TODO_REFRESH_MS = 60_000;

interface TodoProps {
  readonly text: string;
  /** The URL after `#/`. */
  readonly path: string;
  /** See `usePageAction`. */
  readonly action?: string;
  /** Zero hides the row. */
  readonly count?: number;
  readonly tone?: 'bad' | 'warn' | 'unknown';
}

export function Todo({ text, path, action, count, tone = 'warn' }: TodoProps): ReactNode {
  if (count === 0) return null;
  return (
    <li>
      <Link href={`/${path}`} state={action}>
        <span className={`dot dot-${tone}`} aria-hidden="true" />
        <span className="todo-text">{text}</span>
        <b>{count}</b>
        <RightOutlined aria-hidden />
      </Link>
    </li>
  );
}

/** A row whose count comes from a query. Until that succeeds, the list does not claim that there is nothing to do. */
export function QueryTodo({
  query,
  ...todo
}: TodoProps & { readonly query: UseQueryResult<number> }): ReactNode {
  const t = useTexts();
  const error = useQueryError(query);
  if (error !== undefined)
    return <Todo {...todo} tone="unknown" text={t('todo.unknown', { text: todo.text })} />;
  return query.data === undefined ? <li hidden /> : <Todo {...todo} count={query.data} />;
}

export function TodoList(): ReactNode {
  const t = useTexts();
  // The end of the menu has what cannot wait: approvals, alarms and drills.
  const pages = useListedPages().toReversed();
  return (
    <Card size="small" className="todo" role="region" aria-label={t('todo.title')} title={t('todo.title')}>
      <ul className="plain">{pages.map(({ route, todo: Rows }) => Rows && <Rows key={route} />)}</ul>
      <p>{t('todo.none')}</p>
    </Card>
  );
}
