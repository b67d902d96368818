/** What waits for an operator after a promotion: held messages and calls, and the expiry of recordings. */
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Popconfirm, Space, Table } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { HeldView } from '../api.ts';
import { TwoPeople } from '../../dr-status/ui/two-people.tsx';

type Held = HeldView['held'][number];

const POLL_INTERVAL_MS = 5000;

export function HeldWork(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const query = useQuery({
    queryKey: ['promotion-held'],
    queryFn: () => callApi('GET /api/promotion/held'),
    refetchInterval: POLL_INTERVAL_MS,
  });
  const reload = (): void => void query.refetch();
  const actionsOf = ({ kind, count }: Held): ReactNode => (
    <Space wrap>
      {(['release', 'dismiss'] as const).map((decision) => (
        <Popconfirm
          key={decision}
          title={t(`heldWork.${decision}Sure`, { count })}
          onConfirm={() =>
            send(() => callApi('POST /api/promotion/held', { body: { kind, decision } }), reload)
          }
        >
          <Button size="small" disabled={isBusy}>
            {t(`heldWork.${decision}`)}
          </Button>
        </Popconfirm>
      ))}
    </Space>
  );
  return (
    <QueryResult query={query}>
      {({ held, unmergedNodes }) => (
        <>
          {held.length > 0 && (
            <Card size="small" title={t('heldWork.title')} className="gap-below">
              <p>{t(unmergedNodes.length > 0 ? 'heldWork.beforeMerge' : 'heldWork.afterMerge')}</p>
              {notice}
              <Table<Held>
                size="small"
                rowKey="kind"
                pagination={false}
                dataSource={held}
                columns={[
                  { title: t('heldWork.kind'), render: (_, { kind }) => t(`heldKind.${kind}`) },
                  { title: t('heldWork.count'), dataIndex: 'count' },
                  {
                    title: t('heldWork.decision'),
                    hidden: !hasRole(account, ...OPERATOR_ROLES),
                    render: (_, one) => actionsOf(one),
                  },
                ]}
              />
            </Card>
          )}
          {unmergedNodes.length > 0 && (
            <Card size="small" title={t('heldWork.expiry')} className="gap-below">
              <p>{t('heldWork.expiryHelp')}</p>
              {unmergedNodes.map((node) => (
                <div key={node} className="gap-above">
                  {t('promotion.node', { node: node.toUpperCase() })}{' '}
                  <TwoPeople action="declareLost" subject={node} onDecided={reload} />
                </div>
              ))}
            </Card>
          )}
        </>
      )}
    </QueryResult>
  );
}
