import { useMemo } from 'react';
import { useApi } from '#web-admin/ui/queries.tsx';
import { rank } from '#web-admin/ui/search/rank.ts';
import { usePinyin } from '#web-admin/ui/search/use-pinyin.ts';

/** An office may close while the list is shown. */
const REFRESH_MS = 60_000;

/** `found` has the entries whose names, pinyin or numbers match the typed text, best first. */
export function usePhoneBook(typed: string) {
  const query = useApi('GET /api/phone-book', { refetchInterval: REFRESH_MS });
  const pinyin = usePinyin().data?.match;
  const entries = query.data?.entries;
  const found = useMemo(() => {
    const searchable = (entries ?? []).map((entry) => ({
      ...entry,
      names: [entry.name, entry.number],
      context: [entry.otherNames ?? '', entry.outsideNumber ?? '', entry.remark ?? ''],
    }));
    return typed === '' ? searchable : rank(searchable, typed, pinyin);
  }, [entries, typed, pinyin]);
  return { query, found };
}
