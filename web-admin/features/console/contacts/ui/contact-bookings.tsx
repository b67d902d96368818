import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

export default function ContactBookings({ contact: { contactId } }: ContactProps): ReactNode {
  const { t, dateTime } = useTranslator();
  const query = useApi('GET /api/contacts/:contactId/bookings', { params: { contactId } });
  return (
    <QueryResult query={query}>
      {({ bookings }) => (
        <>
          {bookings.map(({ id, kind, state, visit }) => (
            <div key={id}>
              <b>{t(`contactBooking.${kind}`)}</b>{' '}
              {visit && `${dateTime(visit.startWallMs)} ${visit.department} ${visit.doctor} `}
              <Tag color={state === 'done' ? 'green' : 'red'}>{t(`contactBookingState.${state}`)}</Tag>
            </div>
          ))}
          {bookings[0]?.visit === null && <span className="hint">{t('contacts.visitsHidden')}</span>}
        </>
      )}
    </QueryResult>
  );
}
