/** Turns keys, IDs and times into text, in the page's language and with this site's names and time zone. */
import { timeText } from './clock.ts';
import { useI18n, codeText, type Language } from './i18n.tsx';
import { agentName, departmentName, useSite } from './site-context.ts';
import type { Translator } from './messages.ts';

interface PageTranslator extends Translator {
  readonly language: Language;
  readonly department: (id: string | null) => string;
  readonly agent: (id: string | null) => string;
  /** Formats as `2027-02-06 08:30:00`. */
  readonly dateTime: (wallMs: number) => string;
}

export function useTranslator(): PageTranslator {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  return {
    t,
    language,
    dateTime: (wallMs) => timeText(wallMs, settings.zone, true),
    word: (family, word) => codeText(t, family, word),
    department: (id) => departmentName(directory, id, language),
    seat: (id) => directory.seats.find((one) => one.id === id)?.extension ?? id,
    agent: (id) => agentName(directory, id),
  };
}
