/** Searches the audit logs of all nodes. */
import { Form, Select } from 'antd';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { periodOf, type Days } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { OptionalDaysPicker } from '#web-admin/ui/days-picker.tsx';
import { Field, TextField } from '#web-admin/ui/fields.tsx';
import { codeText, useI18n, useTexts, type Language } from '#web-admin/ui/i18n.tsx';
import { LongListResult, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getTexts } from '#web-admin/ui/page-texts.ts';
import type { AuditEntryView } from '../schemas.ts';
import { EntryTable, placeOf } from './entry-table.tsx';

interface SearchValues {
  readonly days?: Days | undefined;
  readonly actor?: string;
  readonly action?: string;
  readonly subject?: string;
  readonly outcome?: AuditEntryView['outcome'];
}

/** Every action that has a text can be searched for. */
function listActions(language: Language): string[] {
  return Object.keys(getTexts(language).messages).flatMap((key) => /^audit\.(\w+)$/.exec(key)?.[1] ?? []);
}

function SearchForm({ search }: { readonly search: (wanted: SearchValues) => void }): ReactNode {
  const { t, language } = useI18n();
  const { data: actors = [] } = useApi('GET /api/audit/actors');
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
      <Field name="days" label={t('records.days')}>
        <OptionalDaysPicker />
      </Field>
      <Field name="actor" label={t('auditPage.actor')}>
        {select([
          ...actors.map(({ accountId, name, displayName }) => ({
            value: accountId,
            label: `${displayName} (${name})`,
          })),
          { value: 'root', label: 'root' },
        ])}
      </Field>
      <Field name="action" label={t('common.action')}>
        {select(listActions(language).map((value) => ({ value, label: codeText(t, 'audit', value) })))}
      </Field>
      <TextField
        name="subject"
        label={t('auditPage.subject')}
        allowClear
        maxLength={200}
        placeholder={t('auditPage.subjectHelp')}
      />
      <Field name="outcome" label={t('common.result')}>
        {select(
          ['done', 'refused', 'failed'].map((value) => ({ value, label: codeText(t, 'outcome', value) })),
        )}
      </Field>
      <SubmitButton>{t('common.search')}</SubmitButton>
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
  const list = useLongList(['audit', wanted], read, placeOf);
  return (
    <>
      <SearchForm
        search={(next) => {
          if (JSON.stringify(next) === JSON.stringify(wanted)) void list.query.refetch();
          else setWanted(next);
        }}
      />
      <LongListResult list={list} emptyText={t('auditPage.noEntries')}>
        <EntryTable entries={list.found} />
      </LongListResult>
    </>
  );
}
