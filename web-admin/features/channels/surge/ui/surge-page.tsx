/** Page for surge handling: the load, the running plan, its earlier runs and its settings. */
import { useQueryClient } from '@tanstack/react-query';
import { Alert, Button, Card, Flex, Statistic, Tabs, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SurgePlan } from '#cluster/schema/surge.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { ReserveAgentStatus, Surge, SurgeStatus } from '#appliance/business/channels/surge/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { usePageAction } from '#web-admin/ui/page-action.tsx';
import { PlanForm } from './plan-form.tsx';
import { usePerson } from '#web-admin/ui/use-person.ts';

interface Props {
  readonly status: SurgeStatus;
  readonly plan: SurgePlan;
}

const REFRESH_MS = 5000;
const DEFAULT_MINUTES = 120;

function Controls({
  isRunning,
  agents,
}: {
  readonly isRunning: boolean;
  readonly agents: number;
}): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const [dialog, setDialog] = useState<'start' | 'end'>();
  const close = (): void => {
    setDialog(undefined);
    void client.invalidateQueries({ queryKey: ['surge'], exact: true });
  };
  usePageAction('surge.start', () => setDialog('start'));
  const startText = t(isRunning ? 'surge.extend' : 'surge.start');
  return (
    <Flex gap={8}>
      <Button type={isRunning ? 'default' : 'primary'} onClick={() => setDialog('start')}>
        {startText}
      </Button>
      {isRunning && <Button onClick={() => setDialog('end')}>{t('surge.end')}</Button>}
      {dialog === 'start' && (
        <FormFrame<{ minutes: number }>
          title={startText}
          saveText={startText}
          initial={{ minutes: DEFAULT_MINUTES }}
          send={(body) => callApi('POST /api/surge/start', { body })}
          close={close}
        >
          {!isRunning && <p>{t('surge.startHelp', { count: agents })}</p>}
          <IntegerField name="minutes" label={t('surge.minutes')} extra={t('surge.minutesHelp')} />
        </FormFrame>
      )}
      {dialog === 'end' && (
        <FormFrame
          title={t('surge.end')}
          saveText={t('surge.end')}
          send={() => callApi('POST /api/surge/end')}
          close={close}
        >
          <p>{t('surge.endHelp')}</p>
        </FormFrame>
      )}
    </Flex>
  );
}

function State({ status: { load, surges }, plan }: Props): ReactNode {
  const { t, dateTime } = useTranslator();
  const { zone } = useSite().settings;
  const running = surges.find(({ endedWallMs }) => endedWallMs === null);
  const idle = t(plan.isAutomatic ? 'surge.watching' : 'surge.manualOnly');
  const ending =
    running !== undefined && running.untilWallMs > nodeNowMs()
      ? t('surge.endsAfter', { time: dateTime(running.untilWallMs) })
      : t('surge.endsWhenLow');
  return (
    <Card size="small" className="gap-below">
      <Flex wrap gap={32} align="center" justify="space-between">
        <Alert
          showIcon
          type={running === undefined ? 'info' : 'warning'}
          title={
            running === undefined
              ? t('surge.idle')
              : t('surge.since', { time: timeText(running.startedWallMs, zone) })
          }
          description={running === undefined ? idle : ending}
        />
        <Statistic
          title={t('surge.wait', { limit: durationText(plan.waitSeconds * 1000) })}
          value={load === null ? '–' : durationText(load.waitSeconds * 1000)}
        />
        <Statistic
          title={t('surge.trunkUse', { limit: plan.trunkPercent })}
          value={load === null ? '–' : `${String(load.trunkPercent)}%`}
        />
        <Controls isRunning={running !== undefined} agents={plan.agents.length} />
      </Flex>
    </Card>
  );
}

function Agents({ status: { agents }, plan }: Props): ReactNode {
  const t = useTexts();
  return (
    <DataTable<ReserveAgentStatus & { readonly key: number }>
      className="gap-below"
      rows={agents.map((agent, key) => ({ ...agent, key }))}
      emptyText={t(plan.agents.length === 0 ? 'surge.noAgents' : 'surge.noSurges')}
      columns={[
        column(t('common.name'), 'name'),
        column(t('surgeWay.sms'), ({ sms }) => (sms === null ? '–' : t(`smsState.${sms}`))),
        column(t('surgeWay.call'), ({ call }) => (call === null ? '–' : t(`dialerState.${call}`))),
        column(t('surge.answer'), ({ isComing }) =>
          isComing === null ? '–' : <Tag>{t(isComing ? 'surge.coming' : 'surge.notComing')}</Tag>,
        ),
      ]}
    />
  );
}

function History({ surges }: Pick<SurgeStatus, 'surges'>): ReactNode {
  const { t, dateTime } = useTranslator();
  const person = usePerson();
  return (
    <DataTable<Surge>
      rowKey="id"
      rows={surges}
      emptyText={t('surge.noSurges')}
      columns={[
        column(t('surge.started'), ({ startedWallMs }) => dateTime(startedWallMs)),
        column(t('surge.cause'), ({ cause, waitSeconds, trunkPercent, startedBy }) =>
          t(`surgeCause.${cause}`, {
            wait: durationText(waitSeconds * 1000),
            percent: trunkPercent,
            name: person(startedBy ?? ''),
          }),
        ),
        column(t('surge.ended'), ({ endedWallMs }) =>
          endedWallMs === null ? t('surge.running') : dateTime(endedWallMs),
        ),
        column(t('surge.endedBy'), ({ endedWallMs, endedBy }) =>
          endedWallMs === null ? '–' : person(endedBy ?? t('surge.byItself')),
        ),
      ]}
    />
  );
}

export default function SurgePage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const planQuery = useApi('GET /api/surge/plan');
  const statusQuery = useApi('GET /api/surge', { refetchInterval: REFRESH_MS });
  return (
    <Page title={t('nav.surge')} help={t('surge.help')}>
      <QueryResult query={planQuery}>
        {(view) => (
          <>
            <QueryResult query={statusQuery}>
              {(status) => <State status={status} plan={view.plan} />}
            </QueryResult>
            <Tabs
              defaultActiveKey={view.version === 0 ? 'plan' : 'runs'}
              items={[
                {
                  key: 'runs',
                  label: t('surge.runs'),
                  children: statusQuery.data && (
                    <>
                      <h2>{t('surge.latestAgents')}</h2>
                      <Agents status={statusQuery.data} plan={view.plan} />
                      <h2>{t('surge.history')}</h2>
                      <History surges={statusQuery.data.surges} />
                    </>
                  ),
                },
                {
                  key: 'plan',
                  label: t('surge.plan'),
                  children: <PlanForm view={view} mayEdit={hasRole(account, ...OPERATOR_ROLES)} />,
                },
              ]}
            />
          </>
        )}
      </QueryResult>
    </Page>
  );
}
