/** The dialogs that add to the calendar. Both show which departments will close before anything is saved. */
import { Checkbox, Flex, Form } from 'antd';
import type { ReactNode } from 'react';
import { addDays } from '#cluster/base/calendar.ts';
import { followsCalendar, takesEmergencies } from '#cluster/base/hospital-calendar.ts';
import { DateField } from '#web-admin/ui/date-fields.tsx';
import { Field, RadioField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { findDailyHours } from '#cluster/base/written-time.ts';
import { timesText } from '../../routing/model/edit-routing.ts';
import { dayOptions, departmentNames, TimesField } from '../../routing/ui/hours.tsx';
import { listAffected, putEntries, type Entry, type WithCalendar } from '../model/edit-calendar.ts';
import { entriesOfNotice, type HolidayNotice } from '#cluster/base/national-holidays.ts';

/** A longer range is most likely a mistyped year. */
const DAYS_MAX = 365;

interface DialogProps {
  readonly routing: WithCalendar;
  readonly today: string;
  readonly save: (routing: WithCalendar) => Promise<void>;
  readonly close: () => void;
}

interface Scope {
  readonly scope: 'hospital' | 'chosen';
  readonly departmentIds?: string[];
}

type Values = Scope & Omit<Entry, 'hours'> & { readonly times?: string };

/** A new site has no opening hours yet, so an entry for the whole hospital would close nothing. */
function initialScope(routing: WithCalendar, entry?: Entry): Scope {
  const isWide =
    entry === undefined
      ? routing.departments.some((one) => followsCalendar(routing, one))
      : entry.departmentIds === undefined;
  return {
    scope: isWide ? 'hospital' : 'chosen',
    departmentIds:
      entry?.departmentIds ??
      routing.departments.flatMap(({ id }) => (takesEmergencies(routing, id) ? [] : id)),
  };
}

function scopeOf({ scope, departmentIds = [] }: Scope): Pick<Entry, 'departmentIds'> {
  return scope === 'chosen' ? { departmentIds } : {};
}

function entryOf(values: Values): Entry {
  const { name = '', kind, first, last, times = '', weekday = 1 } = values;
  const hours = [...(findDailyHours(times) ?? [])];
  return {
    ...(name.trim() !== '' && { name: name.trim() }),
    kind,
    first,
    last: last || first,
    ...scopeOf(values),
    ...(hours.length > 0 && { hours }),
    ...(kind === 'workday' && { weekday }),
  };
}

function isRange({ first, last }: Entry): boolean {
  return first !== '' && first <= last && last < addDays(first, DAYS_MAX);
}

export function daysText({ first, last }: Entry): string {
  return first === last ? first : `${first} – ${last}`;
}

function ScopeFields({ routing }: Pick<DialogProps, 'routing'>): ReactNode {
  const { t, language } = useI18n();
  const isChosen = Form.useWatch<string | undefined>('scope') === 'chosen';
  return (
    <>
      <RadioField
        name="scope"
        aria-label={t('calendar.scope')}
        options={codeOptions(t, 'calendarScope', ['hospital', 'chosen'])}
      />
      <Field
        name="departmentIds"
        hidden={!isChosen}
        rules={isChosen ? [{ type: 'array', min: 1, message: t('login.needed') }] : []}
      >
        <Checkbox.Group options={namedOptions(routing.departments, language)} />
      </Field>
    </>
  );
}

/** @param props.routing Already has the entries. */
function Effect(
  props: Pick<DialogProps, 'routing' | 'today'> & { readonly entries: readonly Entry[] },
): ReactNode {
  const { routing, entries, today } = props;
  const i18n = useI18n();
  const { t } = i18n;
  const affected = [...new Set(entries.flatMap((entry) => listAffected(routing, entry)))];
  const others = routing.departments.flatMap(({ id }) => (affected.includes(id) ? [] : id));
  const closes = entries.some(({ kind, hours }) => kind === 'holiday' && hours === undefined);
  const hasKey = routing.dtmf.some(
    ({ action, departmentId }) => action.kind === 'emergency' && departmentId === undefined,
  );
  const isToday = entries.some(({ first, last }) => first <= today && today <= last);
  const names = (ids: readonly string[]) => ({
    count: ids.length,
    names: departmentNames(i18n, routing, ids),
  });
  if (affected.length === 0) return <Notice type="warning" title={t('calendar.noEffect')} />;
  return (
    <Notice
      type={isToday || !hasKey ? 'warning' : 'info'}
      title={t(closes ? 'calendar.closes' : 'calendar.changes', names(affected))}
      description={
        <>
          {isToday && <b>{t('calendar.today')}</b>}
          {others.length > 0 && <div>{t('calendar.unchanged', names(others))}</div>}
          <div>{t(hasKey ? 'calendar.emergencies' : 'calendar.noEmergencyKey')}</div>
        </>
      }
    />
  );
}

export function EntryForm({
  routing,
  today,
  entry,
  save,
  close,
}: DialogProps & { readonly entry: Entry | undefined }): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const initial: Values = {
    kind: 'holiday',
    first: '',
    last: '',
    weekday: 1,
    ...entry,
    ...initialScope(routing, entry),
    times: timesText(entry?.hours ?? []),
  };
  const edited = entryOf({ ...initial, ...Form.useWatch<Partial<Values> | undefined>([], form) });
  const checkRange = (): Promise<void> => {
    const typed = entryOf(form.getFieldsValue());
    return typed.first === '' || isRange(typed)
      ? Promise.resolve()
      : Promise.reject(new Error(t('calendar.badRange')));
  };
  return (
    <FormFrame<Values>
      title={t(entry === undefined ? 'calendar.add' : 'common.edit')}
      form={form}
      width={760}
      initial={initial}
      saveText={t('rollout.save')}
      send={(values) => save(putEntries(routing, [entryOf(values)], entry))}
      close={close}
    >
      <Flex wrap gap="0 24px">
        <TextField name="name" label={t('calendar.name')} maxLength={64} autoComplete="off" />
        <DateField name="first" label={t('calendar.first')} required />
        <DateField name="last" label={t('calendar.last')} rules={[{ validator: checkRange }]} />
      </Flex>
      <Flex wrap gap="0 24px">
        <RadioField
          name="kind"
          label={t('common.type')}
          options={codeOptions(t, 'calendarKind', ['holiday', 'workday'])}
        />
        {edited.kind === 'workday' && (
          <SelectField name="weekday" label={t('calendar.weekday')} options={dayOptions(t)} />
        )}
        <TimesField name="times" label={t('calendar.hours')} />
      </Flex>
      <ScopeFields routing={routing} />
      {isRange(edited) && (
        <Effect routing={putEntries(routing, [edited], entry)} entries={[edited]} today={today} />
      )}
    </FormFrame>
  );
}

export function NoticeForm({
  routing,
  today,
  notice,
  save,
  close,
}: DialogProps & { readonly notice: HolidayNotice }): ReactNode {
  const { t, language } = useI18n();
  const [form] = Form.useForm<Scope>();
  // Following the reminder must not close a switchboard that is open around the clock.
  const initial: Scope = { ...initialScope(routing), scope: 'hospital' };
  const entriesFor = (scope: Scope): Entry[] =>
    entriesOfNotice(notice, language).map((entry) => ({ ...entry, ...scopeOf(scope) }));
  const entries = entriesFor({ ...initial, ...Form.useWatch<Partial<Scope> | undefined>([], form) });
  const holidays = entries.filter(({ kind }) => kind === 'holiday');
  const workdays = entries.filter(({ kind }) => kind === 'workday');
  return (
    <FormFrame<Scope>
      title={t('calendar.national', { year: String(notice.year) })}
      form={form}
      width={760}
      initial={initial}
      saveText={t('rollout.save')}
      send={(scope) => save(putEntries(routing, entriesFor(scope)))}
      close={close}
    >
      <p className="hint">{t('calendar.source', { source: notice.source })}</p>
      <ul className="plain form-grid">
        {holidays.map((entry) => (
          <li key={entry.first}>
            <b>{entry.name}</b> {daysText(entry)}
          </li>
        ))}
      </ul>
      <p>
        <b>{t('calendarKind.workday')}</b> {workdays.map(daysText).join(t('rule.keywordJoin'))}
      </p>
      <ScopeFields routing={routing} />
      <Effect routing={putEntries(routing, entries)} entries={holidays} today={today} />
    </FormFrame>
  );
}
