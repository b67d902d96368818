/** Lists and edits the reports that are sent by e-mail. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Empty, Form, Input, Popconfirm, Select, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame, useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, hasCodeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column } from '../../quality/ui/parts.tsx';
import type { Schedule, ScheduleInput } from '../api.ts';
import { FREQUENCIES } from '../model/schedule-times.ts';
import { hourText } from '../model/sheets.ts';
import { SELECTIONS, SelectionInput, useWords } from './selection.tsx';

type Editing = Pick<Schedule, 'scheduleId'> & Partial<Pick<Schedule, 'settings'>>;

interface FormProps {
  readonly editing: Editing;
  readonly mailServers: readonly { readonly id: string; readonly name: string }[];
  readonly close: () => void;
}

const REFRESH_MS = 30_000;

function ScheduleForm({ editing: { scheduleId, settings }, mailServers, close }: FormProps): ReactNode {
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
    frequency: FREQUENCIES.map((value) => ({ value, label: t(`reportMail.${value}`) })),
    hour: Array.from({ length: 24 }, (_, value) => ({ value, label: hourText(value) })),
    format: ['pdf', 'xlsx', 'csv'].map((value) => ({ value, label: value.toUpperCase() })),
    language: [
      { value: 'zh', label: '中文' },
      { value: 'en', label: 'English' },
    ],
    mailServerId: mailServers.map(({ id, name }) => ({ value: id, label: name })),
  };
  const choose = (name: keyof typeof choices): ReactNode => (
    <Form.Item key={name} name={name} label={t(`reportMail.${name}`)}>
      <Select<string | number> options={choices[name]} />
    </Form.Item>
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
        })
      }
      close={close}
    >
      <Form.Item name="name" label={t('reportMail.name')}>
        <Input maxLength={60} />
      </Form.Item>
      <div className="form-row">{(['frequency', 'hour'] as const).map(choose)}</div>
      <div className="form-row">
        {SELECTIONS.map((field) => (
          <Form.Item key={field} name={field} label={t(`reportColumn.${field}s`)}>
            <SelectionInput field={field} />
          </Form.Item>
        ))}
      </div>
      <div className="form-row">{(['format', 'language', 'mailServerId'] as const).map(choose)}</div>
      <Form.Item name="to" label={t('reportMail.to')} extra={t('reportMail.toHelp')}>
        <Select mode="tags" open={false} suffix={null} tokenSeparators={[',', ';', ' ', '，', '；']} />
      </Form.Item>
    </FormFrame>
  );
}

function DeliveryState({
  schedule: { sentWallMs, dueWallMs, problem },
}: {
  readonly schedule: Schedule;
}): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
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
      {sentWallMs === null ? null : (
        <div>{t('reportMail.sent', { time: timeText(sentWallMs, zone, true) })}</div>
      )}
      {dueWallMs === 0 ? null : (
        <div className="hint">{t('reportMail.due', { time: timeText(dueWallMs, zone, true) })}</div>
      )}
    </>
  );
}

export function ScheduleList(): ReactNode {
  const words = useWords();
  const { t } = words;
  const query = useQuery({
    queryKey: ['report schedules'],
    queryFn: () => callApi('GET /api/report-schedules'),
    refetchInterval: REFRESH_MS,
  });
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
        <Button size="small" loading={isBusy && sendingId === schedule.scheduleId} onClick={sendNow}>
          {t('reportMail.sendNow')}
        </Button>
        <Button size="small" onClick={() => setEditing(schedule)}>
          {t('channels.edit')}
        </Button>
        <Popconfirm title={t('reportMail.deleteSure')} onConfirm={remove}>
          <Button size="small">{t('channels.delete')}</Button>
        </Popconfirm>
      </Space>
    );
  };
  const columns = [
    column<Schedule>(t('reportMail.name'), ({ settings, owner }) => (
      <>
        {settings.name}
        <div className="hint">
          {[words.selection(settings), settings.format.toUpperCase(), owner].join(' · ')}
        </div>
      </>
    )),
    column<Schedule>(
      t('reportMail.frequency'),
      ({ settings }) => `${t(`reportMail.${settings.frequency}`)} · ${hourText(settings.hour)}`,
    ),
    column<Schedule>(t('reportMail.to'), ({ settings }) => settings.to.join(', ')),
    column<Schedule>(t('channels.state'), (schedule) => <DeliveryState schedule={schedule} />),
    column<Schedule>(t('channels.actions'), actionsOf),
  ];
  return (
    <QueryResult query={query}>
      {({ schedules, mailServers }) => (
        <>
          {mailServers.length === 0 ? (
            <Alert
              type="info"
              showIcon
              role="status"
              className="gap-below"
              title={t('reportMail.noServer')}
            />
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
            <Table<Schedule>
              size="small"
              rowKey="scheduleId"
              dataSource={schedules}
              columns={columns}
              pagination={false}
            />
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
