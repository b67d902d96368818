/** Recording search. Each row offers the user's next step: request or play. */
import { Button, DatePicker, Form, Input, Select, Switch, Table, Tag } from 'antd';
import dayjs from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { lastDays, periodOf, type Days } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { agentName, departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import type { RecordingView } from '../api.ts';
import { StateTag } from './request-card.tsx';
import { RangeDialog, RequestDialog } from './request-forms.tsx';

interface SearchValues {
  readonly days: Days;
  readonly number?: string;
  readonly department?: string;
  readonly agent?: string;
  readonly callId?: string;
  readonly isEmergency?: boolean;
}

/** A call ID is searched on its own, so that the user need not know the date. */
function filterOf(
  { days, number = '', department, agent, callId = '', isEmergency }: SearchValues,
  zone: string,
) {
  if (callId.trim() !== '') return { callId: callId.trim() };
  return {
    ...periodOf(days, zone),
    ...(number === '' ? {} : { number }),
    ...(department === undefined ? {} : { department }),
    ...(agent === undefined ? {} : { agent }),
    ...(isEmergency === true ? { emergency: true } : {}),
  };
}

export function copiesText(copies: readonly string[]): string {
  return copies.join(', ').toUpperCase();
}

interface SearchFormProps {
  readonly first: SearchValues;
  readonly search: (wanted: SearchValues) => void;
  readonly children: ReactNode;
}

function SearchForm({ first, search, children }: SearchFormProps): ReactNode {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  const shown = (days: Days): [dayjs.Dayjs, dayjs.Dayjs] => [dayjs(days[0]), dayjs(days[1])];
  return (
    <Form name="search" layout="inline" initialValues={first} onFinish={search} className="recording-search">
      <Form.Item
        name="days"
        label={t('records.days')}
        getValueProps={(days: Days) => ({ value: shown(days) })}
        getValueFromEvent={(_: unknown, days: Days) => days}
      >
        <DatePicker.RangePicker
          allowClear={false}
          className="input-days"
          format="YYYY-MM-DD"
          presets={[1, 7, 30, 90].map((days) => ({
            label: days === 1 ? t('records.today') : t('records.lastDays', { days }),
            value: () => shown(lastDays(days, nodeNowMs(), settings.zone)),
          }))}
        />
      </Form.Item>
      <Form.Item
        name="number"
        label={t('records.number')}
        rules={[{ pattern: /^\+?[\d ()./-]*$/, message: t('records.numberWrong') }]}
      >
        <Input allowClear maxLength={32} placeholder={t('records.numberHint')} className="input-short" />
      </Form.Item>
      <Form.Item name="department" label={t('calls.department')}>
        <Select
          allowClear
          className="select-short"
          options={directory.departments.map(({ id, names }) => ({ value: id, label: names[language] }))}
        />
      </Form.Item>
      <Form.Item name="agent" label={t('records.agent')}>
        <Select
          allowClear
          showSearch={{ optionFilterProp: 'label' }}
          className="select-short"
          popupMatchSelectWidth={false}
          options={directory.agents.map(({ id, name }) => ({ value: id, label: `${name} ${id}` }))}
        />
      </Form.Item>
      <Form.Item name="callId" label={t('callAudio.callId')}>
        <Input allowClear maxLength={64} />
      </Form.Item>
      <Form.Item name="isEmergency" label={t('records.emergencies')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <span className="row-acts">
        <Button type="primary" htmlType="submit">
          {t('records.search')}
        </Button>
        {children}
      </span>
    </Form>
  );
}

export function RecordingSearch({ play }: { readonly play: (callId: string) => void }): ReactNode {
  const { t, language } = useI18n();
  const { settings, directory } = useSite();
  const { seat } = useTranslator();
  const [wanted, setWanted] = useState<SearchValues>(() => ({
    days: lastDays(7, nodeNowMs(), settings.zone),
  }));
  const [requested, setRequested] = useState<RecordingView | 'range'>();
  const read = (last: RecordingView | undefined): Promise<readonly RecordingView[]> => {
    const before = last === undefined ? {} : { beforeMs: last.startedWallMs, beforeId: last.callId };
    const body = { ...filterOf(wanted, settings.zone), ...before, limit: PAGE_SIZE };
    return callApi('POST /api/recordings/search', { body });
  };
  const { query, found, isWhole, readOlder } = useLongList(
    ['recordings', wanted],
    read,
    ({ callId }) => callId,
  );
  const again = (): void => void query.refetch();
  useReloadOnChange(again);
  const column = (title: string, render: (recording: RecordingView) => ReactNode) => ({
    title,
    key: title,
    render: (_: unknown, recording: RecordingView) => render(recording),
  });
  const columns = [
    column(t('records.opened'), ({ callId, startedWallMs }) => (
      <a href={`#/recordings/${callId}`}>{timeText(startedWallMs, settings.zone, true)}</a>
    )),
    column(t('calls.caller'), ({ call }) => {
      if (call === null) return <Tag>{t('callAudio.noCdr')}</Tag>;
      return call.caller === '' ? t('calls.withheld') : seat(call.caller);
    }),
    column(t('calls.department'), ({ call }) => (
      <>
        {call?.isEmergency === true ? <Tag color="red">{t('emergency.title')}</Tag> : null}{' '}
        {departmentName(directory, call?.department ?? null, language)}
      </>
    )),
    column(t('records.agent'), ({ call }) => agentName(directory, call?.agent ?? null)),
    column(t('callAudio.duration'), ({ durationMs }) => durationText(durationMs)),
    column(t('callAudio.class'), ({ retentionClass }) => codeText(t, 'retentionClass', retentionClass)),
    column(t('callAudio.copies'), ({ copies }) => copiesText(copies)),
    column(t('callAudio.access'), (recording) => {
      const { access, callId } = recording;
      if (access === 'pending' || access === 'unsigned') return <StateTag state={access} />;
      if (access === 'approved')
        return (
          <Button size="small" type="primary" onClick={() => play(callId)}>
            {t('callAudio.play')}
          </Button>
        );
      return (
        <>
          <Button size="small" onClick={() => setRequested(recording)}>
            {t('callAudio.request')}
          </Button>{' '}
          {access === 'none' ? null : <StateTag state={access} />}
        </>
      );
    }),
  ];
  const close = (): void => setRequested(undefined);
  return (
    <>
      <SearchForm
        first={wanted}
        search={(next) => (JSON.stringify(next) === JSON.stringify(wanted) ? again() : setWanted(next))}
      >
        <Button onClick={() => setRequested('range')}>{t('grant.rangeTitle')}</Button>
      </SearchForm>
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('callAudio.none')}>
        {() => (
          <>
            <Table<RecordingView>
              size="small"
              rowKey="callId"
              columns={columns}
              dataSource={found}
              pagination={{ pageSize: 50, showSizeChanger: false, hideOnSinglePage: true }}
              scroll={{ x: 'max-content' }}
            />
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
      {requested === 'range' ? <RangeDialog close={close} done={again} /> : null}
      {typeof requested === 'object' ? (
        <RequestDialog recording={requested} close={close} done={again} />
      ) : null}
    </>
  );
}
