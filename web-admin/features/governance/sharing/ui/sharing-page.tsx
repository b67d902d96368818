/** The Data sharing page: agreements and partners. */
import { Button, Empty, Tabs } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import type { AgreementView, PartnerView } from '#appliance/business/governance/sharing/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { SHARING_MANAGERS } from '../model/roles.ts';
import { AgreementDetail, StateTag } from './agreement-detail.tsx';
import { AgreementForm } from './agreement-form.tsx';
import { PartnerList } from './partner-list.tsx';
import './sharing.css';

function AgreementList(props: {
  readonly agreements: readonly AgreementView[];
  readonly partners: readonly PartnerView[];
  readonly saved: (agreementId: string) => void;
}): ReactNode {
  const { agreements, partners, saved } = props;
  const t = useTexts();
  const { account } = useSite();
  const [isDrafting, setDrafting] = useState(false);
  return (
    <>
      {hasRole(account, ...SHARING_MANAGERS) && partners.length > 0 && (
        <Button type="primary" className="gap-below" onClick={() => setDrafting(true)}>
          {t('sharing.newAgreement')}
        </Button>
      )}
      {agreements.length === 0 ? (
        <Empty description={t(partners.length === 0 ? 'sharing.partnerFirst' : 'sharing.noAgreement')} />
      ) : (
        <DataTable<AgreementView>
          rowKey="agreementId"
          rows={agreements}
          pageSize={20}
          columns={[
            column(t('sharing.title'), (one) => <a href={`#/sharing/${one.agreementId}`}>{one.title}</a>),
            column(t('sharing.partner'), 'partnerName'),
            column(t('sharing.state'), ({ state }) => <StateTag state={state} />),
            column(t('sharing.data'), ({ terms }) =>
              terms.data.map((kind) => t(`sharingData.${kind}`)).join(' · '),
            ),
            column(t('sharing.purposes'), ({ terms }) =>
              terms.purposes.map((code) => t(`purposeOfUse.${code}`)).join(' · '),
            ),
            column(t('sharing.lastDay'), ({ terms }) => terms.lastDay, { width: 110 }),
          ]}
        />
      )}
      {isDrafting && <AgreementForm partners={partners} saved={saved} close={() => setDrafting(false)} />}
    </>
  );
}

export default function SharingPage(): ReactNode {
  const t = useTexts();
  const [location, navigate] = useLocation();
  const [, , id = ''] = location.split('/');
  const query = useApi('GET /api/sharing', { queryKey: ['sharing', id] });
  const reload = (): void => void query.refetch();
  if (id !== '')
    return (
      <>
        <a href="#/sharing">← {t('nav.sharing')}</a>
        <QueryResult query={query}>
          {({ agreements }) => {
            const agreement = agreements.find(({ agreementId }) => agreementId === id);
            return agreement ? (
              <AgreementDetail agreement={agreement} reload={reload} />
            ) : (
              <Empty description={t('common.nothing')} />
            );
          }}
        </QueryResult>
      </>
    );
  return (
    <Page title={t('nav.sharing')} help={t('sharing.help')}>
      <QueryResult query={query}>
        {({ agreements, partners }) => (
          <Tabs
            items={[
              {
                key: 'agreements',
                label: t('sharing.agreements'),
                children: (
                  <AgreementList
                    agreements={agreements}
                    partners={partners}
                    saved={(saved) => navigate(`/sharing/${saved}`)}
                  />
                ),
              },
              {
                key: 'partners',
                label: t('sharing.partners'),
                children: <PartnerList partners={partners} reload={reload} />,
              },
            ]}
          />
        )}
      </QueryResult>
    </Page>
  );
}
