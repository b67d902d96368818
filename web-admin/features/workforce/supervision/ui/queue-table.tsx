/** The live state and today's metrics of each supervised queue. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotQueue } from '#web-admin/site-state/site-snapshot.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { DepartmentToday } from '../../../telephony/queue-metrics/schemas.ts';
import {
  ratiosOf,
  type ServiceTarget,
} from '#appliance/business/telephony/queue-metrics/model/queue-metrics.ts';
import { ServiceLevel } from '../../../telephony/queue-metrics/ui/today-parts.tsx';
import { currentOf, waitText, type TodayQuery } from '../../../telephony/queue-metrics/ui/use-today.ts';
import { isOperator } from '#appliance/business/base/model/supervised.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import { percentText } from '#cluster/base/formats.ts';

function TargetForm(props: {
  readonly department: DepartmentToday;
  readonly reload: () => void;
  readonly close: () => void;
}): ReactNode {
  const { t, department } = useTranslator();
  const { departmentId, target } = props.department;
  const send = (values: ServiceTarget): Promise<unknown> =>
    callApi('POST /api/queue-metrics/targets/:department', {
      params: { department: departmentId },
      body: { ...values, revision: target.revision },
    }).finally(props.reload);
  return (
    <FormFrame<ServiceTarget>
      title={t('target.title', { department: department(departmentId) })}
      initial={target}
      send={send}
      close={props.close}
    >
      <IntegerField name="percent" label={t('target.percent')} required min={1} max={100} />
      <IntegerField
        name="seconds"
        label={t('target.seconds')}
        extra={t('target.help')}
        required
        min={1}
        max={600}
      />
    </FormFrame>
  );
}

export function QueueTable(props: {
  readonly queues: readonly SnapshotQueue[];
  readonly query: TodayQuery;
}): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const [edited, setEdited] = useState<DepartmentToday>();
  const today = currentOf(props.query);
  const live = (title: string, render: (queue: SnapshotQueue) => ReactNode) =>
    column(title, (queue: SnapshotQueue) => render(queue), { align: 'right' });
  const metric = (title: string, render: (department: DepartmentToday) => ReactNode) =>
    live(title, ({ departmentId }) => {
      const department = today?.departments.find((one) => one.departmentId === departmentId);
      return department === undefined ? '–' : render(department);
    });
  const columns: Column<SnapshotQueue>[] = [
    {
      ...live(t('common.queue'), ({ departmentId, emergencies }) => (
        <>
          {departmentName(directory, departmentId, language)}{' '}
          {emergencies > 0 ? <Tag color="red">{t('common.emergency')}</Tag> : null}
        </>
      )),
      align: 'left',
    },
    live(t('figure.waiting'), ({ waiting }) => (waiting === 0 ? 0 : <b>{waiting}</b>)),
    live(t('console.oldest'), ({ oldestWallMs }) =>
      oldestWallMs === null ? '–' : <Elapsed sinceWallMs={oldestWallMs} />,
    ),
    live(t('figure.ready'), ({ seatsReady, seatsIn, waiting }) => (
      <span className={waiting > 0 && seatsReady === 0 ? 'bad-text' : undefined}>
        {seatsReady} / {seatsIn}
      </span>
    )),
    metric(t('metric.offered'), ({ counts }) => counts.offered),
    metric(t('metric.answered'), ({ counts }) => counts.answered),
    metric(t('metric.serviceLevel'), (department) => <ServiceLevel department={department} />),
    metric(t('target.column'), (department) => {
      const text = t('target.value', {
        percent: department.target.percent,
        seconds: department.target.seconds,
      });
      return isOperator(account) ? (
        <button type="button" className="plain-link" onClick={() => setEdited(department)}>
          {text}
        </button>
      ) : (
        text
      );
    }),
    metric(t('metric.abandonment'), ({ counts }) => percentText(ratiosOf(counts).abandonmentPercent)),
    metric(t('metric.asa'), ({ counts }) => waitText(ratiosOf(counts).asaMs)),
    metric(t('metric.longestWait'), ({ counts }) =>
      waitText(counts.offered === 0 ? undefined : counts.longestWaitMs),
    ),
  ];
  return (
    <section className="console-queues" aria-label={t('common.queues')}>
      <DataTable rowKey="departmentId" columns={columns} rows={props.queues} />
      {edited === undefined ? null : (
        <TargetForm
          department={edited}
          reload={() => void props.query.refetch()}
          close={() => setEdited(undefined)}
        />
      )}
    </section>
  );
}
