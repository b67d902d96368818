/** The drills with their schedules, and the history of all operations with their reports. */
import { Button, Card, Drawer, Flex, Segmented } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { Operation } from '#ops/runner/plan.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Fold } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { usePageAction } from '#web-admin/ui/page-action.tsx';
import { describeKind, describeMeasured } from '../../../platform/operations/model/describe-operation.ts';
import {
  OperationPreview,
  OperationProgress,
  OperationState,
} from '../../../platform/operations/ui/operation-progress.tsx';
import { ReportButtons } from '../../../platform/operations/ui/report-buttons.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import { TwoPeople } from './two-people.tsx';
import type { DrillView } from '../schemas.ts';
import { ScheduleDialog, scheduleText } from './schedule-dialog.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const REFRESH_MS = 5000;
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
      <p>{codeText(t, 'drill', `${kind}.help`)}</p>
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
      <Fold title={t('operation.steps')}>
        <OperationPreview kind={kind} params={params} />
      </Fold>
    </Drawer>
  );
}

function DrillRow(props: {
  readonly drill: DrillView;
  readonly onOpen: () => void;
  readonly onShow: (operation: Shown) => void;
  readonly onScheduled: () => void;
}): ReactNode {
  const { drill, onOpen, onShow, onScheduled } = props;
  const { kind, schedule, nextWallMs, isPostponed, choices, last } = drill;
  const i18n = useI18n();
  const { t, minute } = useTranslator();
  const mayStart = useHasRole(...OPERATOR_ROLES);
  usePageAction(`drill.${kind}`, onOpen, mayStart && choices.length > 0);
  return (
    <li>
      <b>{codeText(t, 'drill', kind)}</b>
      <span>
        {last === null ? (
          schedule !== null && t('drills.neverRun')
        ) : (
          <SmallButton type="link" onClick={() => onShow(last)}>
            <OperationState state={last.state} /> {minute(last.startedWallMs)}
          </SmallButton>
        )}
      </span>
      <span>
        {schedule === null ? t('drills.scheduleUnknown') : scheduleText(i18n, schedule)}
        {nextWallMs !== null &&
          ` · ${t(isPostponed ? 'drills.first' : 'drills.next', { time: minute(nextWallMs) })}`}
      </span>
      {mayStart && schedule !== null && (
        <DialogButton size="small" label={t('drills.editSchedule')} onClosed={onScheduled}>
          {(close) => (
            <ScheduleDialog kind={kind} schedule={schedule} revision={drill.revision} onClose={close} />
          )}
        </DialogButton>
      )}
      {mayStart && (
        <SmallButton disabled={choices.length === 0} onClick={onOpen}>
          {t('drills.run')}
        </SmallButton>
      )}
    </li>
  );
}

function ProgressDrawer({ shown, close }: { readonly shown: Shown; readonly close: () => void }): ReactNode {
  return (
    <Drawer open size={DRAWER_WIDTH} title={describeKind(shown, useOperationTexts())} onClose={close}>
      <OperationProgress isFolded operationId={shown.operationId} />
    </Drawer>
  );
}

export function History(): ReactNode {
  const [shown, setShown] = useState<Shown>();
  const { t, elapsed } = useTranslator();
  const texts = useOperationTexts();
  const [before, setBefore] = useState<string>();
  const query = useApi('GET /api/operations', {
    query: before === undefined ? {} : { before },
    refetchInterval: REFRESH_MS,
  });
  const show = (operation: Operation, label: string): ReactNode => (
    <SmallButton type="link" onClick={() => setShown(operation)}>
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
    <Card size="small" title={t('drills.history')} extra={pages}>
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
          column(t('drills.measured'), (one) => describeMeasured(one, texts)),
          column(t('common.duration'), ({ startedWallMs, endedWallMs }) =>
            endedWallMs === undefined ? '' : elapsed(endedWallMs - startedWallMs),
          ),
          column(t('report.participants'), (one) => one.participants.join(', ') || t('operation.scheduled')),
          column(t('drills.report'), (one) => <ReportButtons operation={one} />),
        ]}
      />
      {shown !== undefined && <ProgressDrawer shown={shown} close={() => setShown(undefined)} />}
    </Card>
  );
}

/** @param props.children Renders what comes above the list, which may open a drill too. */
export function Drills(props: {
  readonly children: (
    drills: readonly DrillView[] | undefined,
    open: (drill: DrillView) => void,
  ) => ReactNode;
}): ReactNode {
  const t = useTexts();
  const [starting, setStarting] = useState<DrillView>();
  const [shown, setShown] = useState<Shown>();
  const query = useApi('GET /api/drills', { refetchInterval: REFRESH_MS });
  const reload = (): void => void query.refetch();
  const close = (): void => {
    setStarting(undefined);
    setShown(undefined);
    reload();
  };
  return (
    <>
      {props.children(query.data, setStarting)}
      <Card size="small" className="gap-below" title={t('drills.title')}>
        <QueryResult query={query}>
          {(drills) => (
            <ul className="plain drills">
              {drills
                // A drill that the layout does not allow stays listed while it has a schedule to switch off.
                .filter(({ choices, nextWallMs }) => choices.length > 0 || nextWallMs !== null)
                .map((drill) => (
                  <DrillRow
                    key={drill.kind}
                    drill={drill}
                    onOpen={() => setStarting(drill)}
                    onShow={setShown}
                    onScheduled={reload}
                  />
                ))}
            </ul>
          )}
        </QueryResult>
      </Card>
      {starting !== undefined && shown === undefined && (
        <StartDrawer drill={starting} onStarted={setShown} onClose={close} />
      )}
      {shown !== undefined && <ProgressDrawer shown={shown} close={close} />}
    </>
  );
}
