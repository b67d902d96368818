/** Searches the audit logs of all nodes. */
import { useQuery } from '@tanstack/react-query';
import { Button, DatePicker, Form, Input, Select } from 'antd';
import dayjs from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { periodOf, type Days } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import type { AuditEntryView } from '../api.ts';
import { EntryTable, placeOf } from './entry-table.tsx';

interface SearchValues {
  readonly days?: Days | undefined;
  readonly actor?: string;
  readonly action?: string;
  readonly subject?: string;
  readonly outcome?: AuditEntryView['outcome'];
}

/** Every action that has a text can be searched for. */
const ACTIONS = Object.keys(getInstalled().messages.zh).flatMap(
  (key) => /^audit\.(\w+)$/.exec(key)?.[1] ?? [],
);

function SearchForm({ search }: { readonly search: (wanted: SearchValues) => void }): ReactNode {
  const t = useTexts();
  const { data: actors = [] } = useQuery({
    queryKey: ['auditActors'],
    queryFn: () => callApi('GET /api/audit/actors'),
  });
  const select = (options: { readonly value: string; readonly label: string }[]): ReactNode => (
    <Select
      allowClear
      showSearch={{ optionFilterProp: 'label' }}
      popupMatchSelectWidth={300}
      className="select-short"
      options={options}
    />
  );
  return (
    <Form<SearchValues> name="audit" layout="inline" onFinish={search} className="gap-below form-wrapped">
      <Form.Item
        name="days"
        label={t('records.days')}
        getValueProps={(days: Days | undefined) => ({ value: days?.map((day) => dayjs(day)) })}
        getValueFromEvent={(value: unknown, days: Days) => (value === null ? undefined : days)}
      >
        <DatePicker.RangePicker className="input-days" format="YYYY-MM-DD" />
      </Form.Item>
      <Form.Item name="actor" label={t('auditPage.actor')}>
        {select([
          ...actors.map(({ accountId, name, displayName }) => ({
            value: accountId,
            label: `${displayName} (${name})`,
          })),
          { value: 'root', label: 'root' },
        ])}
      </Form.Item>
      <Form.Item name="action" label={t('auditPage.action')}>
        {select(ACTIONS.map((value) => ({ value, label: codeText(t, 'audit', value) })))}
      </Form.Item>
      <Form.Item name="subject" label={t('auditPage.subject')}>
        <Input allowClear maxLength={200} placeholder={t('auditPage.subjectHelp')} />
      </Form.Item>
      <Form.Item name="outcome" label={t('auditPage.outcome')}>
        {select(
          ['done', 'refused', 'failed'].map((value) => ({ value, label: codeText(t, 'outcome', value) })),
        )}
      </Form.Item>
      <Button type="primary" htmlType="submit">
        {t('records.search')}
      </Button>
    </Form>
  );
}

export function AuditSearch(): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const [wanted, setWanted] = useState<SearchValues>({});
  const read = (last: AuditEntryView | undefined): Promise<readonly AuditEntryView[]> => {
    const { days, subject = '', ...fields } = wanted;
    const query = {
      ...fields,
      ...(days === undefined ? {} : periodOf(days, settings.zone)),
      ...(subject.trim() === '' ? {} : { subject: subject.trim() }),
      ...(last === undefined ? {} : { before: `${String(last.wallMs)}:${placeOf(last)}` }),
      limit: PAGE_SIZE,
    };
    return callApi('GET /api/audit', { query });
  };
  const { query, found, isWhole, readOlder } = useLongList(['audit', wanted], read, placeOf);
  return (
    <>
      <SearchForm
        search={(next) => {
          if (JSON.stringify(next) === JSON.stringify(wanted)) void query.refetch();
          else setWanted(next);
        }}
      />
      <QueryResult
        query={query}
        isEmpty={(entries) => entries.length === 0}
        emptyText={t('auditPage.noEntries')}
      >
        {() => (
          <>
            <EntryTable entries={found} />
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
    </>
  );
}
