/** UI translations: Chinese by default, and English. */
import { createContext, useContext, useMemo, type ReactNode } from 'react';
import { fillText } from '#cluster/base/formats.ts';
import type { TextKey, Translator } from './messages.ts';
import { getTexts, listLoadedMessages, type Language } from './page-texts.ts';
import { withoutHintKeys, type Fix } from '#cluster/base/text-table.ts';
import { translateHint } from '../http/model/translate-hint.ts';

export type { Language };
export type Texts = Translator['t'];

/** A key from a newer release is shown as it is instead of breaking the page. */
function textOf(language: Language, key: string): string {
  const texts: Readonly<Record<string, string>> = getTexts(language).messages;
  return texts[key] ?? key;
}

export interface I18n {
  readonly language: Language;
  readonly t: Texts;
  /** Rejects, and keeps the present language, if the other one cannot be fetched. */
  readonly setLanguage: (language: Language) => Promise<void>;
}

const Context = createContext<I18n | undefined>(undefined);

export function LanguageProvider(props: {
  readonly language: Language;
  readonly setLanguage: I18n['setLanguage'];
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

/** Words the fix of a problem, which may come from the server or from a check in the page. */
export function fixText(language: Language, problem: Fix): string {
  return translateHint(getTexts(language).hints, problem) ?? withoutHintKeys(problem.fix);
}

/** Returns true if there is a text for this code. A node of a newer release may send unknown codes. */
export function hasCodeText(prefix: string, word: string): boolean {
  return listLoadedMessages().some((messages) => Object.hasOwn(messages, `${prefix}.${word}`));
}

/** Translates a machine-readable code, or returns it unchanged if it is unknown. */
export function codeText(t: Texts, prefix: string, word: string, params?: Parameters<Texts>[1]): string {
  return hasCodeText(prefix, word) ? t(`${prefix}.${word}` as TextKey, params) : word;
}
