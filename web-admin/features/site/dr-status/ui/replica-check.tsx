/** Shows the last comparison of the replicas, and starts a new one. */
import { Alert, Card } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { DrStatus, ReplicaCheck } from '../schemas.ts';

function Verdict({ check }: { readonly check: ReplicaCheck }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { tables, differences, skippedNodeIds, problem, endedWallMs } = check;
  const time = dateTime(endedWallMs);
  const findings = [
    ...differences.map(({ nodeId, table }) =>
      t('replicaCheck.difference', { node: nodeId.toUpperCase(), table }),
    ),
    ...skippedNodeIds.map((id) => t('replicaCheck.skipped', { node: id.toUpperCase() })),
    ...(problem === null ? [] : [problem]),
  ];
  if (findings.length + tables.length === 0)
    return <Alert type="info" showIcon title={t('replicaCheck.alone', { time })} />;
  if (findings.length === 0)
    return <Alert type="success" showIcon title={t('replicaCheck.equal', { time, count: tables.length })} />;
  return (
    <Alert
      showIcon
      type={differences.length > 0 ? 'error' : 'warning'}
      title={t(differences.length > 0 ? 'replicaCheck.differs' : 'replicaCheck.incomplete', { time })}
      description={findings.map((finding) => (
        <div key={finding}>{finding}</div>
      ))}
    />
  );
}

export function ReplicaCheckCard(props: {
  readonly status: DrStatus;
  readonly reload: () => void;
}): ReactNode {
  const { check, checkingTable } = props.status;
  const t = useTexts();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const button = (
    <SmallButton
      loading={isBusy || checkingTable !== null}
      onClick={() => send(() => callApi('POST /api/dr-status/replica-check'), props.reload)}
    >
      {checkingTable === null ? t('replicaCheck.run') : t('replicaCheck.running', { table: checkingTable })}
    </SmallButton>
  );
  return (
    <Card
      size="small"
      title={t('replicaCheck.title')}
      extra={hasRole(account, ...OPERATOR_ROLES) ? button : null}
    >
      <p className="hint">{t('replicaCheck.help')}</p>
      {notice}
      {check === null ? <p>{t('replicaCheck.never')}</p> : <Verdict check={check} />}
    </Card>
  );
}
