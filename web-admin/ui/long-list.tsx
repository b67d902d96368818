/**
 * A list that is read page by page, the newest first, and says whether there is more: one that ended silently would say that
 * nothing older was there.
 */
import { App, Button } from 'antd';
import { useCallback, useState, type ReactNode } from 'react';
import { errorText } from './error-text.ts';
import { useTexts } from './i18n.tsx';
import { useAsked, type Asked } from './use-query.ts';

/** Entries of a page; whoever reads asks for as many. */
export const PAGE = 200;

export interface LongList<T> {
  /** Of the first page. */
  readonly asked: Asked<readonly T[]>;
  readonly again: () => void;
  readonly found: readonly T[];
  readonly isWhole: boolean;
  readonly readOlder: () => Promise<void>;
}

interface Older<T> {
  /** The first page that they belong to: when that is another one, they are no more. */
  readonly than: readonly T[] | undefined;
  readonly entries: readonly T[];
  readonly isWhole: boolean;
}

/**
 * @param read what is older than `last`, which may be among it; the same function as long as the question is the same
 * (useCallback)
 */
export function useLongList<T>(
  read: (last: T | undefined) => Promise<readonly T[]>,
  idOf: (one: T) => string,
): LongList<T> {
  const [asked, again] = useAsked(useCallback(() => read(undefined), [read]));
  const { value } = asked;
  const [more, setMore] = useState<Older<T>>();
  const older = more?.than === value ? more : undefined;
  const found = [...(value ?? []), ...(older?.entries ?? [])];
  const isWhole = older?.isWhole ?? (value?.length ?? PAGE) < PAGE;
  const readOlder = async (): Promise<void> => {
    const next = await read(found.at(-1));
    const known = new Set(found.map(idOf));
    const entries = [...(older?.entries ?? []), ...next.filter((one) => !known.has(idOf(one)))];
    setMore({ than: value, entries, isWhole: next.length < PAGE });
  };
  return { asked, again, found, isWhole, readOlder };
}

/** Stands below the list. */
export function OlderOnes({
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
      {t('records.more')}
    </Button>
  );
}
