/** Searches the alert history. */
import { Form } from 'antd';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { periodOf, type Days } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { OptionalDaysPicker } from '#web-admin/ui/days-picker.tsx';
import { Field, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LongListResult, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Alert } from '../schemas.ts';
import { Acknowledgement } from './acknowledgement.tsx';
import { HelpLink } from '#web-admin/ui/manual/help-link.tsx';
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
  const { t, dateTime } = useTranslator();
  const wordsOf = useAlarmWords();
  return (
    <DataTable<Alert>
      className="alert-table"
      rowKey="alertId"
      rows={alerts}
      columns={[
        column(t('alerts.severity'), ({ severity }) => (
          <b className={severity === 'critical' ? 'bad-text' : undefined}>{t(`alertEvent.${severity}`)}</b>
        )),
        column(t('alerts.alarm'), (alert) => (
          <HelpLink topic={`alarm.${alert.code}`} className="alarm-help" title={t('manual.read')}>
            {wordsOf(alert).title}
          </HelpLink>
        )),
        column(t('alerts.raised'), ({ raisedWallMs }) => dateTime(raisedWallMs)),
        column(t('alerts.cleared'), ({ clearedWallMs }) =>
          clearedWallMs === null ? <b>{t('alerts.open')}</b> : dateTime(clearedWallMs),
        ),
        column(t('alerts.delivery'), ({ deliveries }) => <Deliveries deliveries={deliveries} />, {
          responsive: ['md'],
        }),
        column(t('alerts.acknowledgement'), (alert) => <Acknowledgement alerts={[alert]} />),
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
  const list = useLongList(['alerts', wanted], read, (one) => one.alertId);
  const search = (next: SearchValues): void => {
    if (JSON.stringify(next) === JSON.stringify(wanted)) void list.query.refetch();
    else setWanted(next);
  };
  return (
    <>
      <Form<SearchValues> name="alerts" layout="inline" onFinish={search} className="gap-below form-wrapped">
        <Field name="days" label={t('records.days')}>
          <OptionalDaysPicker />
        </Field>
        <SelectField
          name="severity"
          label={t('alerts.severity')}
          allowClear
          className="select-short"
          options={codeOptions(t, 'alertEvent', ['critical', 'warning'])}
        />
        <TextField
          name="text"
          allowClear
          maxLength={100}
          aria-label={t('alerts.search')}
          placeholder={t('alerts.search')}
        />
        <SubmitButton>{t('common.search')}</SubmitButton>
      </Form>
      <LongListResult list={list} emptyText={t('alerts.none')}>
        <AlertTable alerts={list.found} />
      </LongListResult>
    </>
  );
}
