/** Lists the sealed rows that were changed outside the panel. */
import { Alert, Card } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { NodeSealsView } from '../schemas.ts';

const POLL_INTERVAL_MS = 5000;

function Findings({
  nodes,
  reload,
}: {
  readonly nodes: readonly NodeSealsView[];
  readonly reload: () => void;
}): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const rows = nodes
    .flatMap(({ node, findings }) =>
      findings.map((one, index) => ({ ...one, node, key: `${node} ${String(index)}` })),
    )
    .toSorted((a, b) => a.wallMs - b.wallMs);
  if (rows.length === 0) return <Alert type="success" showIcon title={t('seals.intact')} />;
  return (
    <Card size="small">
      <Notice type="error" title={t('alarm.sealBroken')} description={t('seals.next')} />
      <DataTable<(typeof rows)[number]>
        className="gap-below"
        rows={rows}
        pagination={{ hideOnSinglePage: true }}
        scroll={{ x: true }}
        columns={[
          column(t('seals.time'), ({ wallMs }) => dateTime(wallMs)),
          column(t('common.node'), ({ node }) => node.toUpperCase()),
          column(t('seals.table'), ({ table }) => codeText(t, 'sealedTable', table)),
          column(t('seals.id'), ({ id }) => id.replaceAll(/["[\]]/g, '')),
          column(t('seals.problem'), ({ problem }) => t(`sealProblem.${problem}`)),
        ]}
      />
      {notice}
      {hasRole(account, 'securityAdministrator') && (
        <ConfirmButton
          type="primary"
          loading={isBusy}
          label={t('seals.clear')}
          question={t('seals.clearSure')}
          onConfirm={() => send(() => callApi('POST /api/seals/clear'), reload)}
        />
      )}
    </Card>
  );
}

export function StoreIntegrity(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/seals', { refetchInterval: POLL_INTERVAL_MS });
  return (
    <>
      <p className="hint">{t('seals.help')}</p>
      <QueryResult query={query}>
        {({ nodes, silentNodes }) => (
          <>
            {silentNodes.map((node) => (
              <Notice key={node} type="warning" title={t('seals.silent', { node: node.toUpperCase() })} />
            ))}
            <Findings nodes={nodes} reload={() => void query.refetch()} />
          </>
        )}
      </QueryResult>
    </>
  );
}
