/** Page for backups, restores and the recovery kit. */
import { useQuery } from '@tanstack/react-query';
import { Card, Col, Drawer, Row } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { Operation } from '#ops/runner/plan.ts';
import { APPROVAL_READERS } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { describeKind } from '../../../platform/operations/model/describe-operation.ts';
import { OperationProgress, OperationState } from '../../../platform/operations/ui/operation-progress.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import { LOST_NAMES } from '../../site-settings/model/names.ts';
import { LostSettings } from '../../site-settings/ui/lost-settings.tsx';
import { BackupList } from './backup-list.tsx';
import { KitCard, ScheduleCard } from './setup-cards.tsx';
import { TargetCard } from './target-card.tsx';
import { useRecentApprovals } from '../../../platform/accounts/ui/approval-gate.tsx';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const REFRESH_MS = 5000;
const DRAWER_WIDTH = 640;
const APPROVED_KINDS = [
  'restore',
  'rebuild',
  'downloadBackup',
  'saveKit',
  'backupTarget',
  'removeBackupTarget',
  'keepFewerBackups',
  'stopBackups',
];
const KINDS = ['backup', 'backupCheck', 'restore', 'targetCheck', 'rebuild'];

async function readHistory(): Promise<readonly Operation[]> {
  const lists = await Promise.all(KINDS.map((kind) => callApi('GET /api/operations', { query: { kind } })));
  return lists.flat().toSorted((a, b) => b.startedWallMs - a.startedWallMs);
}

function History(props: {
  readonly operations: readonly Operation[];
  readonly onShow: (operationId: string) => void;
}): ReactNode {
  const { t, elapsed } = useTranslator();
  const texts = useOperationTexts();
  const link = (operation: Operation): ReactNode => (
    <SmallButton type="link" onClick={() => props.onShow(operation.operationId)}>
      {describeKind(operation, texts)}
    </SmallButton>
  );
  return (
    <DataTable<Operation>
      rowKey="operationId"
      rows={props.operations}
      scroll={{ x: true }}
      pageSize={10}
      columns={[
        column(t('report.started'), (one) => timeText(one.startedWallMs, texts.zone, true)),
        column(t('drills.operation'), link),
        column(t('report.result'), (one) => <OperationState state={one.state} />),
        column(t('common.duration'), ({ startedWallMs, endedWallMs }) =>
          endedWallMs === undefined ? '' : elapsed(endedWallMs - startedWallMs),
        ),
        column(t('report.participants'), (one) => one.participants.join(', ') || t('operation.scheduled')),
      ]}
    />
  );
}

export default function BackupsPage(): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const { account } = useSite();
  const [shownId, setShownId] = useState<string>();
  const backups = useApi('GET /api/backups', { refetchInterval: REFRESH_MS });
  const history = useQuery({
    queryKey: ['backup-history'],
    queryFn: readHistory,
    refetchInterval: REFRESH_MS,
  });
  const approvals = useRecentApprovals(hasRole(account, ...APPROVAL_READERS));
  const refresh = (): void => {
    for (const query of [backups, history, approvals]) if (query.isEnabled) void query.refetch();
  };
  const showRunning = (): void => {
    refresh();
    void history.refetch().then(({ data }) => {
      setShownId(
        data?.find(({ kind, state }) => ['restore', 'rebuild'].includes(kind) && state === 'running')
          ?.operationId,
      );
    });
  };
  const show = (operationId: string): void => {
    setShownId(operationId);
    refresh();
  };
  const shown = history.data?.find(({ operationId }) => operationId === shownId);
  return (
    <Page title={t('nav.backups')}>
      {approvals.data
        ?.filter(({ kind, state }) => APPROVED_KINDS.includes(kind) && state === 'pending')
        .map((one) => (
          <Approval key={one.approvalId} one={one} done={showRunning} />
        ))}
      {hasRole(account, ...OPERATOR_ROLES) && <LostSettings names={LOST_NAMES} />}
      <QueryResult query={backups}>
        {(view) => (
          <>
            <Row gutter={[14, 14]}>
              <Col xs={24} lg={12}>
                <ScheduleCard view={view} onChanged={refresh} />
              </Col>
              <Col xs={24} lg={12}>
                <KitCard view={view} onChanged={refresh} />
              </Col>
            </Row>
            <TargetCard onShow={show} onRequested={refresh} />
            <BackupList backups={view.backups} onStarted={show} onRequested={refresh} />
          </>
        )}
      </QueryResult>
      <Card size="small" className="gap-above" title={t('backups.history')}>
        <QueryResult query={history} emptyText={t('backups.noHistory')}>
          {(operations) => <History operations={operations} onShow={setShownId} />}
        </QueryResult>
      </Card>
      {shownId === undefined ? null : (
        <Drawer
          open
          size={DRAWER_WIDTH}
          title={shown === undefined ? t('nav.backups') : describeKind(shown, texts)}
          onClose={() => {
            setShownId(undefined);
          }}
        >
          <OperationProgress operationId={shownId} onFinished={refresh} />
        </Drawer>
      )}
    </Page>
  );
}
