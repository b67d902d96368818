import type { InputRef } from 'antd';
import { useEffect, useRef, type RefObject } from 'react';

/** Focuses a field as soon as its dialog is visible, which `autoFocus` is too early for, and gives the focus back later. */
export function useDialogFocus(): RefObject<InputRef | null> {
  const field = useRef<InputRef>(null);
  useEffect(() => {
    const before = document.activeElement;
    const input = field.current?.input;
    const observer = new ResizeObserver(() => input?.focus());
    if (input) observer.observe(input);
    return () => {
      observer.disconnect();
      // What the dialog has opened may have taken the focus already.
      const isTaken = document.activeElement !== document.body && document.activeElement !== input;
      if (before instanceof HTMLElement && !isTaken) before.focus();
    };
  }, []);
  return field;
}
