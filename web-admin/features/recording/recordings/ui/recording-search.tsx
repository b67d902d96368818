/** Recording search. Each row offers the user's next step: request or play. */
import { Button, Form, Tag } from 'antd';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { lastDays, periodOf, type Days } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton, SubmitButton } from '#web-admin/ui/buttons.tsx';
import { durationText } from '#web-admin/ui/clock.ts';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { Field, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { LongListResult, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import type { RecordingView } from '../schemas.ts';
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
  const { directory } = useSite();
  return (
    <Form name="search" layout="inline" initialValues={first} onFinish={search} className="recording-search">
      <Field name="days" label={t('records.days')}>
        <DaysPicker />
      </Field>
      <TextField
        name="number"
        label={t('common.number')}
        rules={[{ pattern: /^\+?[\d ()./-]*$/, message: t('records.numberWrong') }]}
        allowClear
        maxLength={32}
        placeholder={t('records.numberHint')}
        className="input-short"
      />
      <SelectField
        name="department"
        label={t('calls.department')}
        allowClear
        className="select-short"
        options={namedOptions(directory.departments, language)}
      />
      <SelectField
        name="agent"
        label={t('common.agent')}
        allowClear
        showSearch={{ optionFilterProp: 'label' }}
        className="select-short"
        popupMatchSelectWidth={false}
        options={directory.agents.map(({ id, name }) => ({ value: id, label: `${name} ${id}` }))}
      />
      <TextField name="callId" label={t('callAudio.callId')} allowClear maxLength={64} />
      <SwitchField name="isEmergency" label={t('records.emergencies')} />
      <span className="row-acts">
        <SubmitButton>{t('common.search')}</SubmitButton>
        {children}
      </span>
    </Form>
  );
}

export function RecordingSearch({ play }: { readonly play: (callId: string) => void }): ReactNode {
  const { t, dateTime, department, agent } = useTranslator();
  const { settings } = useSite();
  const { phone } = useTranslator();
  const [wanted, setWanted] = useState<SearchValues>(() => ({
    days: lastDays(7, nodeNowMs(), settings.zone),
  }));
  const [requested, setRequested] = useState<RecordingView | 'range'>();
  const read = (last: RecordingView | undefined): Promise<readonly RecordingView[]> => {
    const before = last === undefined ? {} : { beforeMs: last.startedWallMs, beforeId: last.callId };
    const body = { ...filterOf(wanted, settings.zone), ...before, limit: PAGE_SIZE };
    return callApi('POST /api/recordings/search', { body });
  };
  const list = useLongList(['recordings', wanted], read, ({ callId }) => callId);
  const again = (): void => void list.query.refetch();
  useReloadOnChange(again);
  const columns: Column<RecordingView>[] = [
    column(t('records.opened'), ({ callId, startedWallMs }) => (
      <a href={`#/recordings/${callId}`}>{dateTime(startedWallMs)}</a>
    )),
    column(t('calls.caller'), ({ call }) => {
      if (call === null) return <Tag>{t('callAudio.noCdr')}</Tag>;
      return call.caller === '' ? t('calls.withheld') : phone(call.caller);
    }),
    column(t('calls.department'), ({ call }) => (
      <>
        {call?.isEmergency === true ? <Tag color="red">{t('common.emergency')}</Tag> : null}{' '}
        {department(call?.department ?? null)}
      </>
    )),
    column(t('common.agent'), ({ call }) => agent(call?.agent ?? null)),
    column(t('callAudio.duration'), ({ durationMs }) => durationText(durationMs)),
    column(t('callAudio.class'), ({ retentionClass }) => codeText(t, 'retentionClass', retentionClass)),
    column(t('callAudio.copies'), ({ copies }) => copiesText(copies)),
    column(t('callAudio.access'), (recording) => {
      const { access, callId } = recording;
      if (access === 'pending' || access === 'unsigned') return <StateTag state={access} />;
      if (access === 'approved')
        return (
          <SmallButton type="primary" onClick={() => play(callId)}>
            {t('callAudio.play')}
          </SmallButton>
        );
      return (
        <>
          <SmallButton onClick={() => setRequested(recording)}>{t('callAudio.request')}</SmallButton>{' '}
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
      <LongListResult list={list} emptyText={t('callAudio.none')}>
        <DataTable
          rowKey="callId"
          columns={columns}
          rows={list.found}
          pageSize={50}
          scroll={{ x: 'max-content' }}
        />
      </LongListResult>
      {requested === 'range' ? <RangeDialog close={close} done={again} /> : null}
      {typeof requested === 'object' ? (
        <RequestDialog recording={requested} close={close} done={again} />
      ) : null}
    </>
  );
}
