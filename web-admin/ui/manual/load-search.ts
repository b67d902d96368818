import { createManualSearch, type ManualSearch, type ManualSection } from '../../manual/model/search.ts';

const TIMEOUT_MS = 15_000;

/** @param root The URL of the manual, with a final slash. */
export async function loadManualSearch(root: string, language: 'en' | 'zh'): Promise<ManualSearch> {
  const response = await fetch(`${root}search-${language}.json`, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!response.ok) throw new Error(`the manual's search index returned status ${response.status}`);
  return createManualSearch((await response.json()) as ManualSection[]);
}
