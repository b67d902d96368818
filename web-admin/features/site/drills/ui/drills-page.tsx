/** Page that starts and schedules drills, and lists all operations with their reports. */
import { Button, Card, Col, Drawer, Flex, Row, Segmented } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { Operation } from '#ops/runner/plan.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { minuteText } from '#cluster/base/formats.ts';
import { usePageAction } from '#web-admin/ui/page-action.tsx';
import { describeKind } from '../../../platform/operations/model/describe-operation.ts';
import {
  OperationPreview,
  OperationProgress,
  OperationState,
} from '../../../platform/operations/ui/operation-progress.tsx';
import { ReportButtons } from '../../../platform/operations/ui/report-buttons.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import { TwoPeople } from './two-people.tsx';
import type { DrillView } from '../schemas.ts';
import { HistoryChart } from './history-chart.tsx';
import { ScheduleDialog, scheduleText } from './schedule-dialog.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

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
  const { isBusy, notice, send } = useSubmission();
  const start = (): void =>
    send(
      () => callApi('POST /api/drills/:kind', { params: { kind }, body: params }),
      ({ operationId }) => onStarted({ operationId, kind, params }),
    );
  const footer = drill.needsApproval ? (
    <TwoPeople action="fullSite" subject={params.node ?? ''} onDecided={onClose} />
  ) : (
    <Flex vertical gap="small" align="start">
      {notice}
      <Button type="primary" loading={isBusy} onClick={start}>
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
            label: t('common.nodeTitle', { node: node.toUpperCase() }),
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
  const { kind, schedule, nextWallMs, isPostponed, choices } = drill;
  const i18n = useI18n();
  const { t } = i18n;
  const { settings } = useSite();
  const [isEditing, setEditing] = useState(false);
  const { data = [] } = useApi('GET /api/operations', { query: { kind }, refetchInterval: REFRESH_MS });
  const finished = data.filter(({ endedWallMs }) => endedWallMs !== undefined).slice(0, CHART_BARS);
  const [last] = finished;
  const mayStart = useHasRole(...OPERATOR_ROLES);
  usePageAction(`drill.${kind}`, onOpen, mayStart && choices.length > 0);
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
          : ` · ${t(isPostponed ? 'drills.first' : 'drills.next', { time: minuteText(nextWallMs, settings.zone) })}`}{' '}
        {mayStart && schedule !== null ? (
          <SmallButton onClick={() => setEditing(true)}>{t('drills.editSchedule')}</SmallButton>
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
          revision={drill.revision}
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
  const { t, elapsed } = useTranslator();
  const texts = useOperationTexts();
  const [before, setBefore] = useState<string>();
  const query = useApi('GET /api/operations', {
    query: before === undefined ? {} : { before },
    refetchInterval: REFRESH_MS,
  });
  const show = (operation: Operation, label: string): ReactNode => (
    <SmallButton type="link" onClick={() => onShow(operation)}>
      {label}
    </SmallButton>
  );
  const turnTo = (next: string | undefined, label: string): ReactNode => (
    <SmallButton onClick={() => setBefore(next)}>{label}</SmallButton>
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
        <Notice
          type="info"
          title={t('drills.running', { title: describeKind(running, texts) })}
          action={show(running, t('drills.showProgress'))}
        />
      )}
      <QueryTable<Operation>
        query={query}
        emptyText={t('drills.noHistory')}
        rowKey="operationId"
        scroll={{ x: true }}
        pageSize={10}
        columns={[
          column(t('report.started'), (one) => timeText(one.startedWallMs, texts.zone, true)),
          column(t('drills.operation'), (one) => show(one, describeKind(one, texts))),
          column(t('report.result'), (one) => <OperationState state={one.state} />),
          column(t('common.duration'), ({ startedWallMs, endedWallMs }) =>
            endedWallMs === undefined ? '' : elapsed(endedWallMs - startedWallMs),
          ),
          column(t('report.participants'), (one) => one.participants.join(', ') || t('operation.scheduled')),
          column(t('drills.report'), (one) => <ReportButtons operation={one} />),
        ]}
      />
    </Card>
  );
}

export default function DrillsPage(): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const [starting, setStarting] = useState<DrillView>();
  const [shown, setShown] = useState<Shown>();
  const query = useApi('GET /api/drills', { refetchInterval: REFRESH_MS });
  const close = (): void => {
    setStarting(undefined);
    setShown(undefined);
  };
  return (
    <Page title={t('nav.drills')}>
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
    </Page>
  );
}
