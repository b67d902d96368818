/** The script of the manual's pages (site.njk). It runs before they are drawn. */
import type { ManualSearch, ManualSection } from '../../manual/model/search.ts';
import { findTopicPath } from '../../manual/model/topics.ts';
import { loadManualSearch } from './load-search.ts';

const RESULTS_MAX = 30;

const root = new URL('.', (document.currentScript as HTMLScriptElement).src).href;
const language = document.documentElement.lang === 'en' ? 'en' : 'zh';

function renderResult({ path, guide, heading, text }: ManualSection): HTMLElement {
  const item = document.createElement('li');
  const title = guide === heading ? guide : `${guide} › ${heading}`;
  item.append(
    Object.assign(document.createElement('a'), { href: root + path, textContent: title }),
    Object.assign(document.createElement('p'), { textContent: text }),
  );
  return item;
}

function startSearch(): void {
  const field = document.querySelector('input');
  const status = document.getElementById('search-status');
  const list = document.getElementById('search-results');
  if (field === null || status === null || list === null) return;
  const { count = '', nothing = '', failed = '' } = status.dataset;
  let loading: Promise<ManualSearch> | undefined;
  const update = async (): Promise<void> => {
    document.body.classList.toggle('is-searching', field.value.trim() !== '');
    try {
      const search = await (loading ??= loadManualSearch(root, language));
      const found = search(field.value, RESULTS_MAX);
      list.replaceChildren(...found.map(renderResult));
      status.textContent = found.length === 0 ? nothing : `${count} ${found.length}`;
    } catch {
      loading = undefined;
      status.textContent = failed;
    }
  };
  field.addEventListener('input', () => {
    window.scrollTo(0, 0);
    void update();
  });
  field.addEventListener('keydown', ({ key, isComposing }) => {
    if (key === 'Enter' && !isComposing) void update().then(() => list.querySelector('a')?.click());
  });
  // A result may be a section of this page, which must be visible before the browser scrolls to it.
  list.addEventListener('click', ({ target, ctrlKey, metaKey }) => {
    if (target instanceof HTMLAnchorElement && !ctrlKey && !metaKey)
      document.body.classList.remove('is-searching');
  });
  document.addEventListener('keydown', (event) => {
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    field.focus();
    field.select();
  });
}

// The panel names only a topic, so that its own script need not contain the table of guides.
const path = findTopicPath(new URLSearchParams(location.search).get('topic') ?? '', language);
if (path !== undefined) location.replace(root + path);
document.documentElement.dataset['theme'] = localStorage.getItem('wardline.theme') ?? 'dark';
document.addEventListener('DOMContentLoaded', () => {
  startSearch();
  const current = document.querySelector<HTMLElement>('.contents [aria-current]');
  current?.closest('nav')?.scrollTo(0, current.offsetTop - window.innerHeight / 2);
});
