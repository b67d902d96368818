/** The agent's own published shifts for two weeks. */
import { useQuery } from '@tanstack/react-query';
import { Card, Empty } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { addDays } from '#cluster/base/calendar.ts';
import type { OwnShiftsView } from '../api.ts';
import { hoursOf, isOnLeave } from '../model/shifts.ts';
import { datesOf } from '../model/week.ts';
import {
  dayText,
  hoursText,
  retryTimeout,
  shareText,
  shiftClass,
  useToday,
  useWeek,
  WeekPicker,
} from './parts.tsx';

function Days({ week, own }: { readonly week: string; readonly own: OwnShiftsView }): ReactNode {
  const { isAgent, publishedWallMs, shifts, adherence } = own;
  const t = useTexts();
  const { settings } = useSite();
  const today = useToday();
  if (!isAgent) return <Empty description={t('ownShifts.noAgent')} />;
  if (publishedWallMs === null) return <Empty description={t('ownShifts.unpublished')} />;
  return (
    <>
      <ol className="own-days">
        {datesOf(week).map((date) => {
          const ofDay = shifts.filter((shift) => shift.date === date);
          return (
            <li key={date} aria-current={date === today ? 'date' : undefined}>
              <b>{dayText(t, date)}</b>
              {ofDay.map((shift) => (
                <span key={shift.from} className={shiftClass(shift.from)}>
                  {hoursText(shift)}
                </span>
              ))}
              {ofDay.length > 0 ? null : (
                <span className="shift">{t(isOnLeave(own, date) ? 'roster.leave' : 'roster.dayOff')}</span>
              )}
            </li>
          );
        })}
      </ol>
      <p className="hint">
        {t('ownShifts.hours', { hours: hoursOf(shifts) })}{' '}
        {adherence === null || adherence.scheduledMs === 0
          ? null
          : t('ownShifts.adherence', { share: shareText(adherence.adherentMs, adherence.scheduledMs) })}{' '}
        {t('roster.publishedAt', { time: timeText(publishedWallMs, settings.zone, true).slice(0, -3) })}
      </p>
    </>
  );
}

function OwnWeek({ week }: { readonly week: string }): ReactNode {
  const query = useQuery({
    queryKey: ['ownShifts', week],
    retry: retryTimeout,
    queryFn: () => callApi('GET /api/rosters/:week/own', { params: { week } }),
  });
  return (
    <Card size="small" title={`${week} – ${addDays(week, 6).slice(5)}`} className="gap-below">
      <QueryResult query={query}>{(own) => <Days week={week} own={own} />}</QueryResult>
    </Card>
  );
}

export default function OwnShiftsPage(): ReactNode {
  const t = useTexts();
  const [week, setWeek] = useWeek(0);
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.ownShifts')}</h1>
        <WeekPicker week={week} onChange={setWeek} />
      </div>
      <OwnWeek week={week} />
      <OwnWeek week={addDays(week, 7)} />
    </>
  );
}
