/**
 * Returns the translation functions that the description helpers in rules/ need: the page's language and this site's
 * names.
 */
import { useI18n, codeText } from './i18n.tsx';
import { agentName, departmentName, useSite } from './site-context.ts';
import type { Translator } from './messages.ts';

export function useTranslator(): Translator {
  const { t, language } = useI18n();
  const { directory } = useSite();
  return {
    t,
    word: (family, word) => codeText(t, family, word),
    department: (id) => departmentName(directory, id, language),
    seat: (id) => directory.seats.find((one) => one.id === id)?.extension ?? id,
    agent: (id) => agentName(directory, id),
  };
}
