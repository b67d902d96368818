/** Page for backups, restores and the recovery kit. */
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Col, Drawer, Row, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Operation } from '#ops/runner/plan.ts';
import { APPROVAL_READERS } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { describeKind, secondsText } from '../../../platform/operations/model/describe-operation.ts';
import { OperationProgress, OperationState } from '../../../platform/operations/ui/operation-progress.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import { BackupList } from './backup-list.tsx';
import { KitCard, ScheduleCard } from './setup-cards.tsx';
import { RECENT_APPROVALS } from '../../../platform/accounts/ui/approval-gate.tsx';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

const REFRESH_MS = 5000;
const DRAWER_WIDTH = 640;
const APPROVED_KINDS = ['restore', 'downloadBackup', 'saveKit'];
const KINDS = ['backup', 'backupCheck', 'restore'];

async function readHistory(): Promise<readonly Operation[]> {
  const lists = await Promise.all(KINDS.map((kind) => callApi('GET /api/operations', { query: { kind } })));
  return lists.flat().toSorted((a, b) => b.startedWallMs - a.startedWallMs);
}

function History(props: {
  readonly operations: readonly Operation[];
  readonly onShow: (operationId: string) => void;
}): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const link = (operation: Operation): ReactNode => (
    <Button
      type="link"
      size="small"
      onClick={() => {
        props.onShow(operation.operationId);
      }}
    >
      {describeKind(operation, texts)}
    </Button>
  );
  return (
    <Table<Operation>
      size="small"
      rowKey="operationId"
      dataSource={props.operations}
      scroll={{ x: true }}
      pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
      columns={[
        { title: t('report.started'), render: (_, one) => timeText(one.startedWallMs, texts.zone, true) },
        { title: t('drills.operation'), render: (_, one) => link(one) },
        { title: t('report.result'), render: (_, one) => <OperationState state={one.state} /> },
        {
          title: t('drills.duration'),
          render: (_, { startedWallMs, endedWallMs }) =>
            endedWallMs === undefined ? '' : secondsText(endedWallMs - startedWallMs, texts),
        },
        {
          title: t('report.participants'),
          render: (_, one) => one.participants.join(', ') || t('operation.scheduled'),
        },
      ]}
    />
  );
}

export default function BackupsPage(): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const { account } = useSite();
  const [shownId, setShownId] = useState<string>();
  const backups = useQuery({
    queryKey: ['backups'],
    queryFn: () => callApi('GET /api/backups'),
    refetchInterval: REFRESH_MS,
  });
  const history = useQuery({
    queryKey: ['backup-history'],
    queryFn: readHistory,
    refetchInterval: REFRESH_MS,
  });
  const approvals = useQuery({
    ...RECENT_APPROVALS,
    enabled: hasRole(account, ...APPROVAL_READERS),
  });
  const refresh = (): void => {
    for (const query of [backups, history, approvals]) if (query.isEnabled) void query.refetch();
  };
  const showRunning = (): void => {
    refresh();
    void history.refetch().then(({ data }) => {
      setShownId(data?.find(({ kind, state }) => kind === 'restore' && state === 'running')?.operationId);
    });
  };
  const shown = history.data?.find(({ operationId }) => operationId === shownId);
  return (
    <>
      <h1>{t('nav.backups')}</h1>
      {approvals.data
        ?.filter(({ kind, state }) => APPROVED_KINDS.includes(kind) && state === 'pending')
        .map((one) => (
          <Approval key={one.approvalId} one={one} done={showRunning} />
        ))}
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
            <BackupList
              backups={view.backups}
              onStarted={(operationId) => {
                setShownId(operationId);
                refresh();
              }}
              onRequested={refresh}
            />
          </>
        )}
      </QueryResult>
      <Card size="small" className="gap-above" title={t('backups.history')}>
        <QueryResult query={history} isEmpty={(all) => all.length === 0} emptyText={t('backups.noHistory')}>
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
    </>
  );
}
