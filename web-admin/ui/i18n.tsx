/** Texts in Chinese first, and in English. */
import { createContext, useContext, useMemo, type ReactNode } from 'react';
import { fixInChinese } from '../http/model/fixes-zh.ts';
import { en, zh, type TextKey } from './messages.ts';

export type Language = 'zh' | 'en';
export type Texts = (key: TextKey, params?: Readonly<Record<string, string | number>>) => string;

/** By any word, also one that a node of a newer release has made: it is shown as it is, and no page fails. */
const TEXTS: Readonly<Record<Language, Readonly<Record<string, string>>>> = { zh, en };

function fill(text: string, params: Readonly<Record<string, string | number>>): string {
  return text.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(params[name] ?? ''));
}

export interface Spoken {
  readonly language: Language;
  readonly t: Texts;
  readonly setLanguage: (language: Language) => void;
}

const Context = createContext<Spoken | undefined>(undefined);

export function LanguageProvider(props: {
  readonly language: Language;
  readonly setLanguage: (language: Language) => void;
  readonly children: ReactNode;
}): ReactNode {
  const { language, setLanguage, children } = props;
  const spoken = useMemo<Spoken>(
    () => ({ language, setLanguage, t: (key, params = {}) => fill(TEXTS[language][key] ?? key, params) }),
    [language, setLanguage],
  );
  return <Context value={spoken}>{children}</Context>;
}

export function useSpoken(): Spoken {
  const spoken = useContext(Context);
  if (spoken === undefined) throw new Error('texts are asked for outside of their provider');
  return spoken;
}

export function useTexts(): Texts {
  return useSpoken().t;
}

/** What the server says is to be written instead. */
export function fixText(language: Language, fix: string): string {
  return language === 'zh' ? (fixInChinese(fix) ?? fix) : fix;
}

/** Whether this page has a text for a word of the machine: a node of a newer release has words of its own. */
export function hasWord(prefix: string, word: string): boolean {
  return Object.hasOwn(zh, `${prefix}.${word}`);
}

/** A word that the machine uses, in the language of people when it is known. */
export function wordOf(t: Texts, prefix: string, word: string, params?: Parameters<Texts>[1]): string {
  return hasWord(prefix, word) ? t(`${prefix}.${word}` as TextKey, params) : word;
}
