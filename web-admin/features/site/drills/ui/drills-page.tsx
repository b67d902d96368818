/** Page that starts and schedules drills, and lists all operations with their reports. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Col, Drawer, Flex, Row, Segmented, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Operation } from '#ops/runner/plan.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { ErrorNotice, QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { describeKind, secondsText } from '../../../platform/operations/model/describe-operation.ts';
import {
  OperationPreview,
  OperationProgress,
  OperationState,
} from '../../../platform/operations/ui/operation-progress.tsx';
import { ReportButtons } from '../../../platform/operations/ui/report-buttons.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import { TwoPeople } from '../../dr-status/ui/two-people.tsx';
import type { DrillView } from '../api.ts';
import { HistoryChart } from './history-chart.tsx';
import { ScheduleDialog, scheduleText } from './schedule-dialog.tsx';

const REFRESH_MS = 5000;
const CHART_BARS = 30;
/** The page size of `GET /api/operations`. */
const PAGE_SIZE = 100;
const DRAWER_WIDTH = 640;

type Shown = Pick<Operation, 'operationId' | 'kind' | 'params'>;

function StartDrawer(props: {
  readonly drill: DrillView;
  readonly onStarted: (operation: Shown) => void;
  readonly onClose: () => void;
}): ReactNode {
  const { drill, onStarted, onClose } = props;
  const { kind, choices } = drill;
  const t = useTexts();
  const [choice, setChoice] = useState(0);
  const params = choices[choice] ?? {};
  const start = useMutation({
    mutationFn: () => callApi('POST /api/drills/:kind', { params: { kind }, body: params }),
    onSuccess: ({ operationId }) => {
      onStarted({ operationId, kind, params });
    },
    networkMode: 'always',
  });
  const footer = drill.needsApproval ? (
    <TwoPeople action="fullSite" subject={params.node ?? ''} onDecided={onClose} />
  ) : (
    <Flex vertical gap="small" align="start">
      {start.error === null ? null : <ErrorNotice error={toApiError(start.error)} />}
      <Button
        type="primary"
        loading={start.isPending}
        onClick={() => {
          start.mutate();
        }}
      >
        {t('drills.start')}
      </Button>
    </Flex>
  );
  return (
    <Drawer open size={DRAWER_WIDTH} title={codeText(t, 'drill', kind)} footer={footer} onClose={onClose}>
      <p className="hint">{codeText(t, 'drill', `${kind}.help`)}</p>
      {choices.length < 2 ? null : (
        <Segmented
          className="gap-below"
          aria-label={t('drills.chooseNode')}
          value={choice}
          options={choices.map(({ node = '' }, value) => ({
            value,
            label: t('drills.node', { node: node.toUpperCase() }),
          }))}
          onChange={setChoice}
        />
      )}
      <OperationPreview kind={kind} params={params} />
    </Drawer>
  );
}

function DrillCard(props: {
  readonly drill: DrillView;
  readonly onOpen: () => void;
  readonly onScheduled: () => void;
}): ReactNode {
  const { drill, onOpen, onScheduled } = props;
  const { kind, schedule, nextWallMs, choices } = drill;
  const i18n = useI18n();
  const { t } = i18n;
  const { account, settings } = useSite();
  const [isEditing, setEditing] = useState(false);
  const { data = [] } = useQuery({
    queryKey: ['operations', kind],
    queryFn: () => callApi('GET /api/operations', { query: { kind } }),
    refetchInterval: REFRESH_MS,
  });
  const finished = data.filter(({ endedWallMs }) => endedWallMs !== undefined).slice(0, CHART_BARS);
  const [last] = finished;
  const mayStart = hasRole(account, ...OPERATOR_ROLES);
  const open = (
    <Button type="primary" disabled={choices.length === 0} onClick={onOpen}>
      {t('drills.run')}
    </Button>
  );
  return (
    <Card title={codeText(t, 'drill', kind)} extra={mayStart ? open : null} style={{ height: '100%' }}>
      <p className="hint">{codeText(t, 'drill', `${kind}.help`)}</p>
      <p>
        {schedule === null ? t('drills.scheduleUnknown') : scheduleText(i18n, schedule)}
        {nextWallMs === null
          ? null
          : ` · ${t('drills.next', { time: timeText(nextWallMs, settings.zone, true).slice(0, 16) })}`}{' '}
        {mayStart && schedule !== null ? (
          <Button
            size="small"
            onClick={() => {
              setEditing(true);
            }}
          >
            {t('drills.editSchedule')}
          </Button>
        ) : null}
      </p>
      {last === undefined ? (
        <p className="hint">{t('drills.neverRun')}</p>
      ) : (
        <>
          <p>
            {t('drills.last', { time: timeText(last.startedWallMs, settings.zone, true) })}{' '}
            <OperationState state={last.state} />
          </p>
          <HistoryChart operations={finished} />
        </>
      )}
      {isEditing && schedule !== null ? (
        <ScheduleDialog
          kind={kind}
          schedule={schedule}
          onClose={() => {
            setEditing(false);
            onScheduled();
          }}
        />
      ) : null}
    </Card>
  );
}

function History({ onShow }: { readonly onShow: (operation: Shown) => void }): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const [before, setBefore] = useState<string>();
  const query = useQuery({
    queryKey: ['operations', 'all', before],
    queryFn: () => callApi('GET /api/operations', { query: before === undefined ? {} : { before } }),
    refetchInterval: REFRESH_MS,
  });
  const show = (operation: Operation, label: string): ReactNode => (
    <Button
      type="link"
      size="small"
      onClick={() => {
        onShow(operation);
      }}
    >
      {label}
    </Button>
  );
  const turnTo = (next: string | undefined, label: string): ReactNode => (
    <Button
      size="small"
      onClick={() => {
        setBefore(next);
      }}
    >
      {label}
    </Button>
  );
  const running = query.data?.find(({ endedWallMs }) => endedWallMs === undefined);
  const pages = (
    <Flex gap="small">
      {before === undefined ? null : turnTo(undefined, t('drills.latest'))}
      {query.data?.length === PAGE_SIZE ? turnTo(query.data.at(-1)?.operationId, t('drills.older')) : null}
    </Flex>
  );
  return (
    <Card size="small" className="gap-above" title={t('drills.history')} extra={pages}>
      {running === undefined ? null : (
        <Alert
          type="info"
          showIcon
          className="gap-below"
          title={t('drills.running', { title: describeKind(running, texts) })}
          action={show(running, t('drills.showProgress'))}
        />
      )}
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('drills.noHistory')}>
        {(operations) => (
          <Table<Operation>
            size="small"
            rowKey="operationId"
            dataSource={operations}
            scroll={{ x: true }}
            pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
            columns={[
              {
                title: t('report.started'),
                render: (_, one) => timeText(one.startedWallMs, texts.zone, true),
              },
              { title: t('drills.operation'), render: (_, one) => show(one, describeKind(one, texts)) },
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
              { title: t('drills.report'), render: (_, one) => <ReportButtons operation={one} /> },
            ]}
          />
        )}
      </QueryResult>
    </Card>
  );
}

export default function DrillsPage(): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const [starting, setStarting] = useState<DrillView>();
  const [shown, setShown] = useState<Shown>();
  const query = useQuery({
    queryKey: ['drills'],
    queryFn: () => callApi('GET /api/drills'),
    refetchInterval: REFRESH_MS,
  });
  const close = (): void => {
    setStarting(undefined);
    setShown(undefined);
  };
  return (
    <>
      <h1>{t('nav.drills')}</h1>
      <QueryResult query={query}>
        {(drills) => (
          <Row gutter={[14, 14]}>
            {drills.map((drill) => (
              <Col key={drill.kind} xs={24} lg={12}>
                <DrillCard
                  drill={drill}
                  onOpen={() => {
                    setStarting(drill);
                  }}
                  onScheduled={() => void query.refetch()}
                />
              </Col>
            ))}
          </Row>
        )}
      </QueryResult>
      <History onShow={setShown} />
      {starting === undefined || shown !== undefined ? null : (
        <StartDrawer drill={starting} onStarted={setShown} onClose={close} />
      )}
      {shown === undefined ? null : (
        <Drawer open size={DRAWER_WIDTH} title={describeKind(shown, texts)} onClose={close}>
          <OperationProgress operationId={shown.operationId} />
        </Drawer>
      )}
    </>
  );
}
