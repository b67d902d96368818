/** UI translations: Chinese by default, and English. */
import { createContext, useContext, useMemo, type ReactNode } from 'react';
import { fillText } from '#cluster/base/formats.ts';
import type { TextKey } from './messages.ts';
import { getInstalled } from './installed-features.ts';

export type Language = 'zh' | 'en';
export type Texts = (key: TextKey, params?: Readonly<Record<string, string | number>>) => string;

/** A key from a newer release is shown as it is instead of breaking the page. */
function textOf(language: Language, key: string): string {
  const texts: Readonly<Record<string, string>> = getInstalled().messages[language];
  return texts[key] ?? key;
}

export interface I18n {
  readonly language: Language;
  readonly t: Texts;
  readonly setLanguage: (language: Language) => void;
}

const Context = createContext<I18n | undefined>(undefined);

export function LanguageProvider(props: {
  readonly language: Language;
  readonly setLanguage: (language: Language) => void;
  readonly children: ReactNode;
}): ReactNode {
  const { language, setLanguage, children } = props;
  const i18n = useMemo<I18n>(
    () => ({ language, setLanguage, t: (key, params = {}) => fillText(textOf(language, key), params) }),
    [language, setLanguage],
  );
  return <Context value={i18n}>{children}</Context>;
}

export function useI18n(): I18n {
  const i18n = useContext(Context);
  if (i18n === undefined) throw new Error('the i18n context was used outside its provider');
  return i18n;
}

export function useTexts(): Texts {
  return useI18n().t;
}

/** Translates a validation hint from the server. */
export function fixText(language: Language, fix: string): string {
  return language === 'zh' ? (getInstalled().fixInChinese(fix) ?? fix) : fix;
}

/** Returns true if there is a text for this code. A node of a newer release may send unknown codes. */
export function hasCodeText(prefix: string, word: string): boolean {
  return Object.hasOwn(getInstalled().messages.zh, `${prefix}.${word}`);
}

/** Translates a machine-readable code, or returns it unchanged if it is unknown. */
export function codeText(t: Texts, prefix: string, word: string, params?: Parameters<Texts>[1]): string {
  return hasCodeText(prefix, word) ? t(`${prefix}.${word}` as TextKey, params) : word;
}
