/** Page for the interfaces to hospital systems, their outbox and their message log. */
import { Badge, Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useRoute } from 'wouter';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { FILE_HANDLERS } from '../model/roles.ts';
import { BulkLoad } from './bulk-load.tsx';
import { InterfaceList } from './interface-list.tsx';
import { MessageLog } from './message-log.tsx';
import { Outbox } from './outbox.tsx';
import { REFRESH_MS } from './parts.tsx';
import { ReviewList } from './review-list.tsx';

export default function InterfacesPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const linked = useRoute('/interfaces/:tab')[1]?.tab;
  const list = useApi('GET /api/his/interfaces', { refetchInterval: REFRESH_MS });
  const { data: nodes = [] } = useApi('GET /api/his/status', { refetchInterval: REFRESH_MS });
  const reviews = useApi('GET /api/his/reviews', { refetchInterval: REFRESH_MS });
  const names = new Map(list.data?.interfaces.map(({ config }) => [config.id, config.name]));
  const site = nodes.find(({ result }) => result !== null)?.result;
  const deadLetters = site?.interfaces.reduce((sum, { backlog }) => sum + backlog.dead, 0);
  return (
    <Page title={t('nav.interfaces')}>
      <p className="hint">
        {t('interfaces.help')} {site && t('interfaces.patients', { count: site.patientCount })}
      </p>
      <Tabs
        defaultActiveKey={linked ?? 'list'}
        items={[
          {
            key: 'list',
            label: t('interfaces.list'),
            children: <InterfaceList query={list} nodes={nodes} />,
          },
          {
            key: 'review',
            label: (
              <>
                {t('hisReview.title')} <Badge count={reviews.data?.count ?? 0} />
              </>
            ),
            children: <ReviewList query={reviews} names={names} />,
          },
          {
            key: 'outbox',
            label: (
              <>
                {t('outbox.title')} <Badge count={deadLetters ?? 0} />
              </>
            ),
            children: <Outbox names={names} />,
          },
          { key: 'log', label: t('messageLog.title'), children: <MessageLog names={names} /> },
          ...(hasRole(account, ...FILE_HANDLERS)
            ? [
                {
                  key: 'bulk',
                  label: t('bulk.title'),
                  // A load continues while the operator looks at another tab.
                  destroyOnHidden: false,
                  children: <BulkLoad interfaces={list.data?.interfaces ?? []} />,
                },
              ]
            : []),
        ].map((tab) => ({ destroyOnHidden: true, ...tab }))}
      />
    </Page>
  );
}
