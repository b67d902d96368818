/** The Store integrity page: sealed rows that were changed outside the panel. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Popconfirm, Table } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { NodeSealsView } from '../api.ts';

const POLL_INTERVAL_MS = 5000;

function Findings({
  nodes,
  reload,
}: {
  readonly nodes: readonly NodeSealsView[];
  readonly reload: () => void;
}): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const rows = nodes
    .flatMap(({ node, findings }) =>
      findings.map((one, index) => ({ ...one, node, key: `${node} ${String(index)}` })),
    )
    .toSorted((a, b) => a.wallMs - b.wallMs);
  if (nodes.some(({ phase }) => phase === 'open'))
    return (
      <Alert type="warning" showIcon title={t('alarm.sealsOpen')} description={t('alarm.sealsOpen.next')} />
    );
  if (rows.length === 0) return <Alert type="success" showIcon title={t('seals.intact')} />;
  return (
    <Card size="small">
      <Alert
        className="gap-below"
        type="error"
        showIcon
        title={t('alarm.sealBroken')}
        description={t('seals.next')}
      />
      <Table
        size="small"
        className="gap-below"
        dataSource={rows}
        pagination={{ hideOnSinglePage: true }}
        scroll={{ x: true }}
        columns={[
          { title: t('seals.time'), render: (_, { wallMs }) => timeText(wallMs, settings.zone, true) },
          { title: t('seals.node'), render: (_, { node }) => node.toUpperCase() },
          { title: t('seals.table'), render: (_, { table }) => codeText(t, 'sealedTable', table) },
          { title: t('seals.id'), render: (_, { id }) => id.replaceAll(/["[\]]/g, '') },
          { title: t('seals.problem'), render: (_, { problem }) => t(`sealProblem.${problem}`) },
        ]}
      />
      {notice}
      {hasRole(account, 'securityAdministrator') && (
        <Popconfirm
          title={t('seals.clearSure')}
          onConfirm={() => send(() => callApi('POST /api/seals/clear'), reload)}
        >
          <Button type="primary" loading={isBusy}>
            {t('seals.clear')}
          </Button>
        </Popconfirm>
      )}
    </Card>
  );
}

export default function SealsPage(): ReactNode {
  const t = useTexts();
  const query = useQuery({
    queryKey: ['seals'],
    queryFn: () => callApi('GET /api/seals'),
    refetchInterval: POLL_INTERVAL_MS,
  });
  return (
    <>
      <h1>{t('nav.seals')}</h1>
      <p className="hint">{t('seals.help')}</p>
      <QueryResult query={query}>
        {({ nodes, silentNodes }) => (
          <>
            {silentNodes.map((node) => (
              <Alert
                key={node}
                className="gap-below"
                type="warning"
                showIcon
                title={t('seals.silent', { node: node.toUpperCase() })}
              />
            ))}
            <Findings nodes={nodes} reload={() => void query.refetch()} />
          </>
        )}
      </QueryResult>
    </>
  );
}
