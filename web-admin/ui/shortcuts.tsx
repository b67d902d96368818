/** Keyboard shortcuts, and the list of them that `?` opens. */
import { Button, Modal } from 'antd';
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { useTexts } from './i18n.tsx';

/** Labels of the mounted shortcuts, by their keys. */
const labels = new Map<string, string>();

/** Names a key press as `Alt+K` or `F2`. It uses the physical key, because Chinese input methods hide `key`. */
function keysOf({ altKey, ctrlKey, metaKey, shiftKey, code }: KeyboardEvent): string {
  const modifiers = [ctrlKey && 'Ctrl', metaKey && 'Meta', altKey && 'Alt', shiftKey && 'Shift'];
  return [...modifiers.filter(Boolean), code.replace(/^(Key|Digit)/, '')].join('+');
}

function isTyping({ target }: KeyboardEvent): boolean {
  return target instanceof HTMLElement && (target.isContentEditable || target.matches('input, textarea'));
}

/**
 * Runs an action on a key press while the component is mounted, even if the user is typing.
 * @param keys Such as `Alt+K` or `F2`; undefined for no shortcut.
 * @param label Shown in the list of shortcuts; an empty label is not listed.
 * @param isEnabled If false, the keys do nothing, but are still listed and kept from the browser.
 */
export function useShortcut(
  keys: string | undefined,
  label: string,
  action: () => void,
  isEnabled = true,
): void {
  const latest = useRef<() => void>(undefined);
  // A busy browser handles a key press before passive effects, so the key of a button that is already shown would be lost.
  useLayoutEffect(() => {
    latest.current = isEnabled ? action : undefined;
  });
  useLayoutEffect(() => {
    if (keys === undefined) return undefined;
    const press = (event: KeyboardEvent): void => {
      if (keysOf(event) !== keys) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) latest.current?.();
    };
    if (label !== '') labels.set(keys, label);
    window.addEventListener('keydown', press, { capture: true });
    return () => {
      labels.delete(keys);
      window.removeEventListener('keydown', press, { capture: true });
    };
  }, [keys, label]);
}

/** Marks the document while Alt is held, which shows each control's shortcut. */
function useKeyTips(): void {
  useEffect(() => {
    const mark = (event?: Event): void => {
      document.body.classList.toggle('key-tips', event instanceof KeyboardEvent && event.altKey);
    };
    // After Alt+Tab, another window gets the key's release.
    const names = ['keydown', 'keyup', 'blur'];
    for (const name of names) window.addEventListener(name, mark);
    return () => {
      mark();
      for (const name of names) window.removeEventListener(name, mark);
    };
  }, []);
}

/** A button that lists the shortcuts. `?` opens the list too, and F1 does so while the user is typing. */
export function ShortcutHelp(): ReactNode {
  const t = useTexts();
  const [listed, setListed] = useState<readonly (readonly [string, string])[]>();
  const open = (): void => {
    setListed([...labels].sort(([one], [other]) => one.localeCompare(other)));
  };
  useKeyTips();
  useShortcut('F1', t('shortcuts.title'), open);
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (keysOf(event) === 'Shift+Slash' && !isTyping(event)) open();
    };
    window.addEventListener('keydown', press);
    return () => {
      window.removeEventListener('keydown', press);
    };
  }, []);
  return (
    <>
      <Button type="text" className="shortcut-help" onClick={open}>
        <span>{t('shortcuts.title')}</span>
        <kbd>?</kbd>
      </Button>
      <Modal
        title={t('shortcuts.title')}
        open={listed !== undefined}
        width={720}
        footer={null}
        onCancel={() => {
          setListed(undefined);
        }}
      >
        <p className="hint">{t('shortcuts.holdAlt')}</p>
        <dl className="shortcut-list">
          {listed?.map(([keys, label]) => (
            <div key={keys}>
              <dt>{label}</dt>
              <dd>
                <kbd>{keys}</kbd>
              </dd>
            </div>
          ))}
        </dl>
      </Modal>
    </>
  );
}
