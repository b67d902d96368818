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
      if (before instanceof HTMLElement) before.focus();
    };
  }, []);
  return field;
}
