/** Keeps what the agent types between Alt+A and the desk's first field. It would otherwise go into the chat reply or the note. */
import { Input } from 'antd';
import { createContext, useContext, useEffect, useState, type ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';

const TypedAhead = createContext('');

/** The state of a field that may be the desk's first one. */
export function useFirstField(): readonly [string, (text: string) => void] {
  return useState(useContext(TypedAhead));
}

export function TypeAhead(props: { readonly isLoading: boolean; readonly children: ReactNode }): ReactNode {
  const t = useTexts();
  const [typed, setTyped] = useState('');
  // Replacing the field would discard the pinyin that an input method is composing.
  const [isComposing, setComposing] = useState(false);
  const isWaiting = props.isLoading || isComposing;
  useEffect(() => {
    if (!isWaiting) setTyped('');
  }, [isWaiting]);
  if (!isWaiting) return <TypedAhead value={typed}>{props.children}</TypedAhead>;
  return (
    <Input
      autoFocus
      aria-label={t('desk.opening')}
      placeholder={t('desk.opening')}
      maxLength={40}
      autoComplete="off"
      value={typed}
      onChange={({ target }) => setTyped(target.value)}
      onCompositionStart={() => setComposing(true)}
      onCompositionEnd={() => setComposing(false)}
    />
  );
}
