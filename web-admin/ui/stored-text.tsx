import type { ReactNode } from 'react';
import { useI18n } from './i18n.tsx';
import { getInstalled } from './installed-features.ts';

/** Shows the features' own texts within a stored text in the reader's language. What a user has written stays as it is. */
export function StoredText({ text }: { readonly text: string }): ReactNode {
  const { language } = useI18n();
  let shown = text;
  for (const stored of getInstalled().storedTexts) {
    const [, zh = '', en = ''] = /^(.*[\p{Script=Han}。]) ?(.*)$/u.exec(stored) ?? [];
    shown = shown.replaceAll(stored, { zh, en }[language]);
  }
  return shown;
}
