/** Turns keys, IDs and times into text, in the page's language and with this site's names and time zone. */
import { dayOf } from '#cluster/base/calendar.ts';
import { elapsedText, minuteText, phoneText, spanText } from '#cluster/base/formats.ts';
import { trunkName } from '#cluster/base/trunk-name.ts';
import { timeText } from './clock.ts';
import { useI18n, codeText, hasCodeText, type Language } from './i18n.tsx';
import { agentName, departmentName, useSite } from './site-context.ts';
import type { Translator } from './messages.ts';

interface PageTranslator extends Translator {
  readonly language: Language;
  readonly department: (id: string | null) => string;
  readonly agent: (id: string | null) => string;
  /** Formats as `2027-02-06 08:30:00`. */
  readonly dateTime: (wallMs: number) => string;
  /** Formats as `2027-02-06 08:30`. */
  readonly minute: (wallMs: number) => string;
  readonly date: (wallMs: number) => string;
  /** Formats a configured length of time in its largest whole unit: `90 min`, `24 h` or `7 days`. */
  readonly period: (minutes: number) => string;
  /** Formats a measured time: `0.1 s` or `1 min 5 s`. */
  readonly elapsed: (ms: number) => string;
  /** Formats a lag or an age: `22 min 51 s`. */
  readonly span: (ms: number) => string;
  readonly skill: (id: string) => string;
  readonly disposition: (code: string) => string;
}

export function useTranslator(): PageTranslator {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  return {
    t,
    language,
    dateTime: (wallMs) => timeText(wallMs, settings.zone, true),
    minute: (wallMs) => minuteText(wallMs, settings.zone),
    date: (wallMs) => dayOf(wallMs, settings.zone),
    period: (minutes) => {
      const hours = minutes / 60;
      if (hours > 24 && hours % 24 === 0) return t('common.days', { count: hours / 24 });
      return hours > 0 && Number.isInteger(hours)
        ? t('common.hours', { count: hours })
        : t('common.minutes', { count: minutes });
    },
    elapsed: (ms) => elapsedText(ms, (unit, count) => t(`common.${unit}`, { count })),
    span: (ms) => spanText(ms, (unit, count) => t(`common.${unit}`, { count })),
    phone: (number) =>
      directory.seats.find(({ id }) => id === number)?.extension ?? phoneText(number, directory.numberPlan),
    // The configuration has no names for skills, so an ID without a translation is written as words.
    skill: (id) =>
      hasCodeText('skill', id)
        ? codeText(t, 'skill', id)
        : id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' '),
    disposition: (code) => directory.dispositions.find((one) => one.code === code)?.names[language] ?? code,
    word: (family, word) => codeText(t, family, word),
    // A feature may file its tickets under a department that is not in the directory.
    department: (id) => codeText(t, 'builtInDepartment', departmentName(directory, id, language)),
    seat: (id) => directory.seats.find((one) => one.id === id)?.extension ?? id,
    trunk: (id) => trunkName(directory, id),
    agent: (id) => agentName(directory, id),
  };
}
