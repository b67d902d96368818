/** Collects what Ctrl-K can find from the manifests of the user's pages. */
import { useQueries, useQuery } from '@tanstack/react-query';
import type { EntryName } from '../entries.ts';
import type { FoundRecord, Page } from '../feature.ts';
import { useTexts } from '../i18n.tsx';
import type { TextKey } from '../messages.ts';
import { LANGUAGES, listLoadedMessages, loadTexts } from '../page-texts.ts';
import { hasRole, useSite } from '../site-context.ts';
import { useListedPages } from '../use-pages.ts';
import { useTranslator } from '../use-translator.ts';
import { normalise, rank, type Searchable } from './rank.ts';

export interface Result extends FoundRecord, Searchable {
  readonly key: string;
  readonly entry: EntryName;
  /** Says whether it is a page, an action or a record of some page. */
  readonly kind: TextKey;
  readonly action?: TextKey;
}

interface Results {
  readonly results: readonly Result[];
  readonly isLoading: boolean;
  /** The titles of the sources that could not be read. */
  readonly failed: readonly TextKey[];
}

function inAllLanguages(key: TextKey): string[] {
  return listLoadedMessages().map((texts) => texts[key]);
}

function usePagesAndActions(): readonly Result[] {
  const t = useTexts();
  const { account } = useSite();
  const pages = useListedPages();
  const describe = (title: TextKey, parent: TextKey) => ({
    title: t(title),
    detail: t(parent) === t(title) ? '' : t(parent),
    names: inAllLanguages(title),
    context: inAllLanguages(parent),
  });
  return [
    ...pages.map(({ route, title, entry }): Result => ({
      ...describe(title, `menu.${entry}`),
      key: route,
      path: route,
      entry,
      kind: 'finder.page',
    })),
    ...pages.flatMap(({ route, title: parent, entry, actions = [] }) =>
      actions
        .filter(({ roles }) => roles === undefined || hasRole(account, ...roles))
        .map(({ title, path = route }): Result => ({
          ...describe(title, parent),
          key: `${route} ${title}`,
          path,
          entry,
          kind: 'finder.action',
          action: title,
        })),
    ),
  ];
}

function toResults({ entry, title: kind }: Page, records: readonly FoundRecord[] = []): Result[] {
  return records.map((one) => ({
    ...one,
    key: one.path,
    entry,
    kind,
    names: [one.title],
    context: [one.detail],
  }));
}

export function useResults(typed: string): Results {
  const site = useSite();
  const translator = useTranslator();
  const text = normalise(typed);
  // A page is also found by its name in the other language, which nothing else needs.
  const languages = useQuery({
    queryKey: ['finder', 'languages'],
    queryFn: () => Promise.all(LANGUAGES.map(loadTexts)),
  });
  const own = usePagesAndActions();
  const pages = useListedPages().filter(({ finder }) => finder !== undefined);
  const pinyin = useQuery({
    queryKey: ['finder', 'pinyin'],
    queryFn: async () => ({ match: (await import('./pinyin.ts')).matchPinyin }),
  });
  const lists = useQueries({
    queries: pages.map((page) => ({
      queryKey: ['finder', page.route],
      queryFn: async () => toResults(page, await page.finder?.list(translator, site)),
    })),
  });
  const lookUps = useQueries({
    queries: pages.map((page) => ({
      queryKey: ['finder', page.route, text],
      queryFn: async () => toResults(page, await page.finder?.lookUp?.(translator, text)),
    })),
  });
  const records = [...lookUps, ...lists].flatMap(({ data = [] }) => data);
  const distinct = new Map([...own, ...records].map((one) => [one.key, one]));
  const failed = pages
    .filter((_, at) => [lists[at], lookUps[at]].some((query) => query?.isError === true))
    .map(({ title }) => title);
  return {
    results: text === '' ? own : rank([...distinct.values()], text, pinyin.data?.match),
    isLoading: [languages, pinyin, ...lists, ...lookUps].some(({ isPending }) => isPending),
    failed: pinyin.isError ? [...failed, 'finder.pinyin'] : failed,
  };
}
