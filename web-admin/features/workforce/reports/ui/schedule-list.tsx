/** Lists and edits the reports that are sent by e-mail. */
import { Button, Empty, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { hourText } from '#appliance/business/workforce/reports/model/metrics.ts';
import type { Schedule, ScheduleInput } from '#appliance/business/workforce/reports/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, hasCodeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { FREQUENCIES } from '#appliance/business/workforce/reports/model/schedule-times.ts';
import { SELECTIONS, SelectionInput, useWords } from './selection.tsx';

type Editing = Pick<Schedule, 'scheduleId'> & Partial<Pick<Schedule, 'settings' | 'revision'>>;

interface FormProps {
  readonly editing: Editing;
  readonly mailServers: readonly { readonly id: string; readonly name: string }[];
  readonly close: () => void;
}

const REFRESH_MS = 30_000;

function ScheduleForm({ editing, mailServers, close }: FormProps): ReactNode {
  const { scheduleId, settings, revision = '' } = editing;
  const { t, language } = useI18n();
  const defaults = {
    name: '',
    frequency: 'weekly',
    hour: 8,
    format: 'pdf',
    language,
    to: [],
    mailServerId: mailServers[0]?.id ?? '',
  } as const;
  const choices = {
    frequency: codeOptions(t, 'reportMail', FREQUENCIES),
    hour: Array.from({ length: 24 }, (_, value) => ({ value, label: hourText(value) })),
    format: ['pdf', 'xlsx', 'csv'].map((value) => ({ value, label: value.toUpperCase() })),
    language: [
      { value: 'zh', label: '中文' },
      { value: 'en', label: 'English' },
    ],
    mailServerId: mailServers.map(({ id, name }) => ({ value: id, label: name })),
  };
  const choose = (name: keyof typeof choices): ReactNode => (
    <Field key={name} name={name} label={t(`reportMail.${name}`)}>
      <Select<string | number> options={choices[name]} />
    </Field>
  );
  return (
    <FormFrame<ScheduleInput>
      title={t(settings === undefined ? 'reportMail.add' : 'reportMail.edit')}
      width={680}
      initial={settings ?? defaults}
      send={(body) =>
        callApi('POST /api/report-schedules/:scheduleId', {
          params: { scheduleId },
          body: { ...body, to: [...body.to] },
          revision,
        })
      }
      close={close}
    >
      <TextField name="name" label={t('reportMail.name')} maxLength={60} />
      <div className="form-row">{(['frequency', 'hour'] as const).map(choose)}</div>
      <div className="form-row">
        {SELECTIONS.map((field) => (
          <Field key={field} name={field} label={t(`reportColumn.${field}s`)}>
            <SelectionInput field={field} />
          </Field>
        ))}
      </div>
      <div className="form-row">{(['format', 'language', 'mailServerId'] as const).map(choose)}</div>
      <SelectField
        name="to"
        label={t('reportMail.to')}
        extra={t('reportMail.toHelp')}
        mode="tags"
        open={false}
        suffix={null}
        tokenSeparators={[',', ';', ' ', '，', '；']}
      />
    </FormFrame>
  );
}

function DeliveryState({
  schedule: { sentWallMs, dueWallMs, problem },
}: {
  readonly schedule: Schedule;
}): ReactNode {
  const { t, dateTime } = useTranslator();
  return (
    <>
      {problem === null ? null : (
        <div className="bad-text wrap-anywhere" role="alert">
          {codeText(
            t,
            hasCodeText('reportProblem', problem.kind) ? 'reportProblem' : 'alertProblem',
            problem.kind,
          )}{' '}
          <span className="hint">{problem.detail}</span>
        </div>
      )}
      {sentWallMs === null ? null : <div>{t('reportMail.sent', { time: dateTime(sentWallMs) })}</div>}
      {dueWallMs === 0 ? null : (
        <div className="hint">{t('reportMail.due', { time: dateTime(dueWallMs) })}</div>
      )}
    </>
  );
}

export function ScheduleList(): ReactNode {
  const words = useWords();
  const { t } = words;
  const query = useApi('GET /api/report-schedules', { refetchInterval: REFRESH_MS });
  const [editing, setEditing] = useState<Editing>();
  const [sendingId, setSendingId] = useState<string>();
  const { isBusy, notice, send } = useSubmission();
  const reload = (): void => {
    setEditing(undefined);
    setSendingId(undefined);
    void query.refetch();
  };
  const actionsOf = (schedule: Schedule): ReactNode => {
    const params = { scheduleId: schedule.scheduleId };
    const sendNow = (): void => {
      setSendingId(schedule.scheduleId);
      send(() => callApi('POST /api/report-schedules/:scheduleId/send', { params }), reload);
    };
    const remove = (): void =>
      send(() => callApi('DELETE /api/report-schedules/:scheduleId', { params }), reload);
    return (
      <Space>
        <SmallButton loading={isBusy && sendingId === schedule.scheduleId} onClick={sendNow}>
          {t('reportMail.sendNow')}
        </SmallButton>
        <SmallButton onClick={() => setEditing(schedule)}>{t('channels.edit')}</SmallButton>
        <ConfirmButton
          size="small"
          label={t('channels.delete')}
          question={t('reportMail.deleteSure')}
          onConfirm={remove}
        />
      </Space>
    );
  };
  const columns: Column<Schedule>[] = [
    column(t('reportMail.name'), ({ settings, owner }) => (
      <>
        {settings.name}
        <div className="hint">
          {[words.selection(settings), settings.format.toUpperCase(), owner].join(' · ')}
        </div>
      </>
    )),
    column(
      t('reportMail.frequency'),
      ({ settings }) => `${t(`reportMail.${settings.frequency}`)} · ${hourText(settings.hour)}`,
    ),
    column(t('reportMail.to'), ({ settings }) => settings.to.join(', ')),
    column(t('channels.state'), (schedule) => <DeliveryState schedule={schedule} />),
    column(t('channels.actions'), actionsOf),
  ];
  return (
    <QueryResult query={query}>
      {({ schedules, mailServers }) => (
        <>
          {mailServers.length === 0 ? (
            <Notice type="info" role="status" title={t('reportMail.noServer')} />
          ) : (
            <Button
              type="primary"
              className="gap-below"
              onClick={() => setEditing({ scheduleId: crypto.randomUUID() })}
            >
              {t('reportMail.add')}
            </Button>
          )}
          {schedules.length === 0 ? (
            <Empty description={t('reportMail.none')} />
          ) : (
            <DataTable rowKey="scheduleId" rows={schedules} columns={columns} />
          )}
          {notice}
          {editing === undefined ? null : (
            <ScheduleForm editing={editing} mailServers={mailServers} close={reload} />
          )}
        </>
      )}
    </QueryResult>
  );
}
