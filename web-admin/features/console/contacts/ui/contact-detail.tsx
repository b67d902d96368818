/** One contact: its facts, the parts that other features contribute, and the same person's other contacts. */
import { Card, Empty } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { findRecordedNumber } from '#web-admin/auth/model/mask-numbers.ts';
import type { ContactPart, ContactProps } from '#web-admin/ui/feature.ts';
import { toApiError } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import { FactList, PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { PageGuard } from '#web-admin/ui/page-guard.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { RevealNumber } from '../../../telephony/calls/ui/reveal-number.tsx';
import { ContactTable, useContactFacts } from './contact-table.tsx';
import { ShortId } from '#web-admin/ui/short-id.tsx';

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <Card size="small" className="gap-below contact-part" role="region" aria-label={title} title={title}>
      <PageGuard>{children}</PageGuard>
    </Card>
  );
}

function Facts({ contact }: ContactProps): ReactNode {
  const { t, dateTime, disposition } = useTranslator();
  const { contactId, channel, openedWallMs } = contact;
  const items = [
    { label: t('records.opened'), children: dateTime(openedWallMs) },
    ...useContactFacts().map(([label, render]) => ({ label, children: render(contact) })),
    { label: t('contacts.disposition'), children: disposition(contact.disposition ?? '') },
    { label: t('contacts.id'), children: <ShortId id={contactId} /> },
  ];
  return (
    <Card size="small" className="gap-below">
      <FactList
        column={{ xs: 1, sm: 1, md: 2, lg: 3, xl: 4, xxl: 4 }}
        items={items.filter(({ children }) => children !== '')}
      />
      {channel === 'call' && (
        <RevealNumber callId={contactId} number={findRecordedNumber(contact)} isLive={false} />
      )}
    </Card>
  );
}

function Parts({ contact, area }: ContactProps & Pick<ContactPart, 'area'>): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const parts = getInstalled().contactParts.filter(
    (part) =>
      part.area === area &&
      (contact.endReason !== 'noCdr' || part.outlastsCdr === true) &&
      hasRole(account, ...part.roles) &&
      part.appliesTo?.(contact) !== false,
  );
  return (
    <div>
      {parts.map(({ title, component: Part }) => (
        <Section key={title} title={t(title)}>
          <Part contact={contact} />
        </Section>
      ))}
    </div>
  );
}

function Related({ contact: { contactId } }: ContactProps): ReactNode {
  const query = useApi('GET /api/contacts/:contactId/related', { params: { contactId } });
  return (
    <QueryResult query={query}>
      {({ contacts }) => contacts.length > 0 && <ContactTable contacts={contacts} />}
    </QueryResult>
  );
}

export function ContactDetail({ contactId }: { readonly contactId: string }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/contacts/:contactId', { params: { contactId } });
  const isMissing = query.error !== null && toApiError(query.error).status === 404;
  useEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  return (
    <>
      <PageHead title={t('calls.openContact')}>
        <a href="#/contacts">{t('contacts.back')}</a>
      </PageHead>
      {isMissing ? (
        <Empty description={t('contacts.missing')} />
      ) : (
        <QueryResult query={query}>
          {(contact) => (
            <>
              <Facts contact={contact} />
              <Parts contact={contact} area="top" />
              <div className="contact-columns">
                <Parts contact={contact} area="main" />
                <Parts contact={contact} area="side" />
              </div>
              <Parts contact={contact} area="bottom" />
              {contact.endReason !== 'noCdr' && (
                <Section title={t('contacts.related')}>
                  <Related contact={contact} />
                </Section>
              )}
            </>
          )}
        </QueryResult>
      )}
    </>
  );
}
