/** The agent's own published shifts for two weeks. */
import { Card, Empty } from 'antd';
import type { ReactNode } from 'react';
import type { OwnShiftsView } from '#appliance/business/workforce/staffing/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { addDays } from '#cluster/base/calendar.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { hoursOf, isOnLeave } from '#appliance/business/workforce/staffing/model/shifts.ts';
import { datesOf } from '#appliance/business/workforce/staffing/model/week.ts';
import { DayMark } from '../../../telephony/calendar/ui/day-mark.tsx';
import { dayText, hoursText, shareText, shiftClass, useToday, useWeek, WeekPicker } from './parts.tsx';

function Days({ week, own }: { readonly week: string; readonly own: OwnShiftsView }): ReactNode {
  const { isAgent, publishedWallMs, shifts, adherence } = own;
  const { t, minute } = useTranslator();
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
              <DayMark date={date} />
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
        {t('roster.publishedAt', { time: minute(publishedWallMs) })}
      </p>
    </>
  );
}

function OwnWeek({ week }: { readonly week: string }): ReactNode {
  const query = useApi('GET /api/rosters/:week/own', { params: { week } });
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
      <PageHead title={t('nav.ownShifts')}>
        <WeekPicker week={week} onChange={setWeek} />
      </PageHead>
      <OwnWeek week={week} />
      <OwnWeek week={addDays(week, 7)} />
    </>
  );
}
