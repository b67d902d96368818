/** What the pages of the departments and the calendar share. */
import type { ReactNode } from 'react';
import { findDailyHours } from '#cluster/base/written-time.ts';
import type { Routing } from '#cluster/schema/routing.ts';
import { TextField } from '#web-admin/ui/fields.tsx';
import { codeText, useTexts, type I18n, type Texts } from '#web-admin/ui/i18n.tsx';

export function dayOptions(t: Texts): { value: number; label: string }[] {
  return [1, 2, 3, 4, 5, 6, 7].map((value) => ({ value, label: codeText(t, 'day', String(value)) }));
}

/** Takes the names from the routing, because the site's directory learns of a new department a moment later. */
export function departmentNames(
  { t, language }: Pick<I18n, 't' | 'language'>,
  { departments }: Routing,
  ids: readonly (string | undefined)[],
): string {
  return departments
    .flatMap(({ id, names }) => (ids.includes(id) ? names[language] : []))
    .join(t('rule.keywordJoin'));
}

/** A day's hours as one text, such as `08:00-12:00, 14:00-17:00`, which is faster to type than to pick. */
export function TimesField(props: {
  readonly name: string | [number, string];
  readonly label?: string;
  readonly isNeeded?: boolean;
}): ReactNode {
  const { name, label, isNeeded = false } = props;
  const t = useTexts();
  const validator = (_: unknown, text = ''): Promise<void> => {
    const times = findDailyHours(text);
    const isWrong = times === undefined || (isNeeded && times.length === 0);
    return isWrong ? Promise.reject(new Error(t('rule.timesHelp'))) : Promise.resolve();
  };
  return (
    <TextField
      name={name}
      label={label}
      rules={[{ validator }]}
      aria-label={label ?? t('rule.hours')}
      placeholder={t('rule.timesExample')}
    />
  );
}
