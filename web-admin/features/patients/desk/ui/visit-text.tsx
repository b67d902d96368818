import type { ReactNode } from 'react';
import type { Visit } from '#appliance/business/patients/appointments/schemas.ts';
import { localeTimeText } from '#cluster/base/calendar.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

/** Returns a formatter for times such as `03-12 Fri 08:30`. Callers think in days of the week. */
export function useVisitTime(): (wallMs: number) => string {
  const { minute, language } = useTranslator();
  const { zone } = useSite().settings;
  return (wallMs) =>
    minute(wallMs)
      .slice(5)
      .replace(' ', ` ${localeTimeText(wallMs, zone, language, { weekday: 'short' })} `);
}

export function VisitText({ visit }: { readonly visit: Visit }): ReactNode {
  const timeOf = useVisitTime();
  return (
    <>
      <time>{timeOf(visit.startWallMs)}</time>
      <span className="desk-clinic">{[visit.department, visit.doctor].filter(Boolean).join(' · ')}</span>
    </>
  );
}
