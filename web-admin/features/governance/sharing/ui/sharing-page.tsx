/** The Data sharing page: agreements and partners. */
import { useQuery } from '@tanstack/react-query';
import { Button, Empty, Table, Tabs } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { AgreementView, PartnerView } from '../api.ts';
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
        <Table<AgreementView>
          size="small"
          rowKey="agreementId"
          dataSource={agreements}
          pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
          columns={[
            {
              title: t('sharing.title'),
              render: (_, one) => <a href={`#/sharing/${one.agreementId}`}>{one.title}</a>,
            },
            { title: t('sharing.partner'), dataIndex: 'partnerName' },
            { title: t('sharing.state'), render: (_, { state }) => <StateTag state={state} /> },
            {
              title: t('sharing.data'),
              render: (_, { terms }) => terms.data.map((kind) => t(`sharingData.${kind}`)).join(' · '),
            },
            {
              title: t('sharing.purposes'),
              render: (_, { terms }) => terms.purposes.map((code) => t(`purposeOfUse.${code}`)).join(' · '),
            },
            { title: t('sharing.lastDay'), width: 110, render: (_, { terms }) => terms.lastDay },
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
  const query = useQuery({ queryKey: ['sharing', id], queryFn: () => callApi('GET /api/sharing') });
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
    <>
      <h1>{t('nav.sharing')}</h1>
      <p className="hint">{t('sharing.help')}</p>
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
    </>
  );
}
