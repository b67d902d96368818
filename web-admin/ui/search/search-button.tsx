/** Ctrl-K. It follows the ARIA combobox pattern: the focus stays in the field while the arrow keys choose a result. */
import { QuestionCircleOutlined, SearchOutlined } from '@ant-design/icons';
import { Input } from 'antd';
import { useId, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { ENTRY_ICONS } from '../entries.ts';
import { useTexts } from '../i18n.tsx';
import { Dialog } from '../layout.tsx';
import { useShortcut } from '../shortcuts.tsx';
import { useDialogFocus } from '../use-dialog-focus.ts';
import { useResults, type Result } from './use-results.ts';
import './search.css';

const SHOWN_MAX = 100;
const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

function reveal(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: 'nearest' });
}

function ResultText({ result }: { readonly result: Result }): ReactNode {
  const t = useTexts();
  const Icon = result.entry === 'manual' ? QuestionCircleOutlined : ENTRY_ICONS[result.entry];
  return (
    <>
      <Icon aria-hidden />
      <span className="finder-title">{result.title}</span>
      <span className="finder-detail hint">{result.detail}</span>
      <span className="hint">{t(result.kind)}</span>
    </>
  );
}

function SearchDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const id = useId();
  const field = useDialogFocus();
  const [, navigate] = useLocation();
  const [typed, setTyped] = useState('');
  // A key rather than an index, so that results that arrive late do not move the choice.
  const [chosenKey, setChosenKey] = useState<string>();
  const { results, isLoading, failed } = useResults(typed);
  const shown = results.slice(0, SHOWN_MAX);
  const chosen = shown.find(({ key }) => key === chosenKey) ?? shown[0];
  const idOf = ({ key }: Result): string => id + encodeURIComponent(key);
  const open = ({ path, action, entry }: Result): void => {
    close();
    if (entry === 'manual') window.open(path, '_blank', 'noopener');
    else navigate(`/${path}`, { state: action ?? null });
  };
  const press = (event: KeyboardEvent): void => {
    // An input method uses the same keys to choose characters.
    if (event.nativeEvent.isComposing || chosen === undefined) return;
    const step = STEPS[event.key];
    if (step === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    if (step === undefined) open(chosen);
    else setChosenKey(shown.at((shown.indexOf(chosen) + step) % shown.length)?.key);
  };
  const summary = t(results.length > SHOWN_MAX ? 'finder.tooMany' : 'finder.count', { count: shown.length });
  return (
    <Dialog className="finder" width={620} title={t('finder.title')} transitionName="" close={close}>
      <Input
        ref={field}
        size="large"
        role="combobox"
        autoComplete="off"
        maxLength={60}
        prefix={<SearchOutlined aria-hidden />}
        placeholder={t('finder.help')}
        aria-label={t('finder.title')}
        aria-autocomplete="list"
        aria-controls={id}
        aria-expanded={chosen !== undefined}
        aria-activedescendant={chosen && idOf(chosen)}
        value={typed}
        onKeyDown={press}
        onChange={({ target }) => {
          setTyped(target.value);
          setChosenKey(undefined);
        }}
      />
      <ul
        id={id}
        role="listbox"
        aria-label={t('common.result')}
        aria-busy={isLoading}
        hidden={chosen === undefined}
      >
        {shown.map((result) => (
          <li
            key={result.key}
            id={idOf(result)}
            role="option"
            aria-selected={result === chosen}
            ref={result === chosen ? reveal : undefined}
            onClick={() => open(result)}
          >
            <ResultText result={result} />
          </li>
        ))}
      </ul>
      <div className="finder-foot hint">
        <span role="status">
          {isLoading && chosen === undefined ? t('finder.loading') : summary}
          {failed.length > 0 &&
            ` · ${t('finder.failed', { sources: failed.map((key) => t(key)).join(', ') })}`}
        </span>
        <span className="finder-keys">{t('finder.keys')}</span>
      </div>
    </Dialog>
  );
}

export function SearchButton(): ReactNode {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  const toggle = (): void => setOpen(!isOpen);
  useShortcut('Ctrl+K', t('finder.title'), toggle);
  useShortcut('Meta+K', '', toggle);
  return (
    <>
      <button
        type="button"
        className="finder-button"
        title={t('finder.title')}
        aria-keyshortcuts="Control+K Meta+K"
        onClick={toggle}
      >
        <SearchOutlined aria-hidden />
        <span className="finder-keys">{t('finder.title')}</span>
        <kbd aria-hidden className="finder-keys">
          Ctrl K
        </kbd>
      </button>
      {isOpen && <SearchDialog close={() => setOpen(false)} />}
    </>
  );
}
