/** Searches the alert history. */
import { Button, DatePicker, Form, Input, Select, Table } from 'antd';
import dayjs from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { periodOf, type Days } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { Alert } from '../api.ts';
import { Acknowledgement } from './acknowledgement.tsx';
import { useAlarmWords } from './use-alarm-words.ts';

interface SearchValues {
  readonly days?: Days | undefined;
  readonly text?: string;
  readonly severity?: Alert['severity'];
}

function Deliveries({ deliveries }: Pick<Alert, 'deliveries'>): ReactNode {
  const t = useTexts();
  if (deliveries.length === 0) return <span className="hint">{t('alerts.notSent')}</span>;
  return deliveries
    .toSorted((a, b) => a.wallMs - b.wallMs)
    .map(({ channelId, channelName, event, attempts, problem }) => (
      <div key={channelId + event} className={problem === null ? undefined : 'bad-text'}>
        {channelName} · {t(`alertEvent.${event}`)} ·{' '}
        {problem === null
          ? t('alerts.sent')
          : t(problem.kind === 'partial' ? 'alerts.partlySent' : 'alerts.failed', { count: attempts })}
      </div>
    ));
}

function AlertTable({ alerts }: { readonly alerts: readonly Alert[] }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const wordsOf = useAlarmWords();
  return (
    <Table<Alert>
      size="small"
      rowKey="alertId"
      pagination={false}
      dataSource={alerts}
      columns={[
        {
          title: t('alerts.severity'),
          render: (_, { severity }) => (
            <b className={severity === 'critical' ? 'bad-text' : undefined}>{t(`alertEvent.${severity}`)}</b>
          ),
        },
        { title: t('alerts.alarm'), render: (_, alert) => wordsOf(alert).title },
        { title: t('alerts.raised'), render: (_, { raisedWallMs }) => timeText(raisedWallMs, zone, true) },
        {
          title: t('alerts.cleared'),
          render: (_, { clearedWallMs }) =>
            clearedWallMs === null ? <b>{t('alerts.open')}</b> : timeText(clearedWallMs, zone, true),
        },
        {
          title: t('alerts.delivery'),
          render: (_, { deliveries }) => <Deliveries deliveries={deliveries} />,
        },
        { title: t('alerts.acknowledgement'), render: (_, alert) => <Acknowledgement alert={alert} /> },
      ]}
    />
  );
}

export function AlertHistory(): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const [wanted, setWanted] = useState<SearchValues>({});
  const read = (last: Alert | undefined): Promise<readonly Alert[]> => {
    const { days, text = '', severity } = wanted;
    const query = {
      ...(severity === undefined ? {} : { severity }),
      ...(text.trim() === '' ? {} : { text: text.trim() }),
      ...(days === undefined ? {} : periodOf(days, zone)),
      ...(last === undefined ? {} : { to: last.raisedWallMs }),
      limit: PAGE_SIZE,
    };
    return callApi('GET /api/alerts', { query });
  };
  const { query, found, isWhole, readOlder } = useLongList(['alerts', wanted], read, (one) => one.alertId);
  const search = (next: SearchValues): void => {
    if (JSON.stringify(next) === JSON.stringify(wanted)) void query.refetch();
    else setWanted(next);
  };
  return (
    <>
      <Form<SearchValues> name="alerts" layout="inline" onFinish={search} className="gap-below">
        <Form.Item
          name="days"
          label={t('records.days')}
          getValueProps={(days: Days | undefined) => ({ value: days?.map((day) => dayjs(day)) })}
          getValueFromEvent={(value: unknown, days: Days) => (value === null ? undefined : days)}
        >
          <DatePicker.RangePicker className="input-days" format="YYYY-MM-DD" />
        </Form.Item>
        <Form.Item name="severity" label={t('alerts.severity')}>
          <Select
            allowClear
            className="select-short"
            options={(['critical', 'warning'] as const).map((value) => ({
              value,
              label: t(`alertEvent.${value}`),
            }))}
          />
        </Form.Item>
        <Form.Item name="text">
          <Input
            allowClear
            maxLength={100}
            aria-label={t('alerts.search')}
            placeholder={t('alerts.search')}
          />
        </Form.Item>
        <Button type="primary" htmlType="submit">
          {t('records.search')}
        </Button>
      </Form>
      <QueryResult query={query} isEmpty={(alerts) => alerts.length === 0} emptyText={t('alerts.none')}>
        {() => (
          <>
            <AlertTable alerts={found} />
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
    </>
  );
}
