/**
 * A paginated list, newest first. It states whether older entries exist, so that a truncated list is not mistaken for a
 * complete one.
 */
import { useQuery, type QueryKey, type UseQueryResult } from '@tanstack/react-query';
import { App, Button } from 'antd';
import { useState, type ReactNode } from 'react';
import { errorText } from './error-text.ts';
import { useTexts } from './i18n.tsx';
import { QueryResult } from './notice.tsx';

/** The page size, which `read` must use as its limit. */
export const PAGE_SIZE = 200;

export interface LongList<T> {
  /** The query for the first page. */
  readonly query: UseQueryResult<readonly T[]>;
  readonly found: readonly T[];
  readonly isWhole: boolean;
  readonly readOlder: () => Promise<void>;
}

interface Older<T> {
  /** The first page that these entries follow. They are discarded when it is reloaded. */
  readonly than: readonly T[] | undefined;
  readonly entries: readonly T[];
  readonly isWhole: boolean;
}

/**
 * Loads a list page by page.
 * @param queryKey Identifies the list. When it changes, the list is loaded from the start.
 * @param read Returns the entries older than `last`, possibly including it.
 */
export function useLongList<T>(
  queryKey: QueryKey,
  read: (last: T | undefined) => Promise<readonly T[]>,
  idOf: (one: T) => string,
): LongList<T> {
  const query = useQuery({ queryKey, queryFn: () => read(undefined) });
  const { data: value } = query;
  const [more, setMore] = useState<Older<T>>();
  const older = more?.than === value ? more : undefined;
  const found = [...(value ?? []), ...(older?.entries ?? [])];
  const isWhole = older?.isWhole ?? (value?.length ?? PAGE_SIZE) < PAGE_SIZE;
  const readOlder = async (): Promise<void> => {
    const next = await read(found.at(-1));
    const known = new Set(found.map(idOf));
    const entries = [...(older?.entries ?? []), ...next.filter((one) => !known.has(idOf(one)))];
    setMore({ than: value, entries, isWhole: next.length < PAGE_SIZE });
  };
  return { query, found, isWhole, readOlder };
}

/** The footer of the list: a button that loads older entries, or a note that there are none. */
export function LoadOlder({
  isWhole,
  readOlder,
}: Pick<LongList<unknown>, 'isWhole' | 'readOlder'>): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  if (isWhole) return <p className="hint">{t('records.all')}</p>;
  return (
    <Button
      onClick={() => {
        readOlder().catch((error: unknown) => void message.error(errorText(t, error)));
      }}
    >
      {t('common.loadMore')}
    </Button>
  );
}

/** Shows the list's loading, error or empty state, or else the children and the footer. */
export function LongListResult<T>(props: {
  readonly list: LongList<T>;
  readonly emptyText: string;
  readonly children: ReactNode;
}): ReactNode {
  const { list, emptyText, children } = props;
  return (
    <QueryResult query={list.query} emptyText={emptyText}>
      {() => (
        <>
          {children}
          <LoadOlder {...list} />
        </>
      )}
    </QueryResult>
  );
}
