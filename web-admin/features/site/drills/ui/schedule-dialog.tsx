/** Edits the schedule of one kind of drill. */
import { Form, Modal, Segmented, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import { localeTimeText } from '#cluster/base/calendar.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText, useI18n, type I18n } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { PERIODS, type DrillSchedule } from '../model/drill-schedule.ts';
import { TimePicker } from '#web-admin/ui/date-fields.tsx';

const DAYS = { week: 7, month: 28 } as const;

function dayText({ t, language }: I18n, every: DrillSchedule['every'], day: number): string {
  if (every !== 'week') return t('drills.dayOfMonth', { day });
  // 1 January 2024 was a Monday.
  return localeTimeText(Date.UTC(2024, 0, day), 'UTC', language, { weekday: 'long' });
}

export function scheduleText(i18n: I18n, { every, day, time }: DrillSchedule): string {
  return i18n.t(`drills.schedule.${every}`, { day: dayText(i18n, every, day), time });
}

export function ScheduleDialog(props: {
  readonly kind: string;
  readonly schedule: DrillSchedule;
  readonly revision: string;
  readonly onClose: () => void;
}): ReactNode {
  const { kind, onClose } = props;
  const i18n = useI18n();
  const { t } = i18n;
  const { settings } = useSite();
  const [schedule, setSchedule] = useState(props.schedule);
  const [revision] = useState(props.revision);
  const { every, day, time } = schedule;
  const { isBusy, notice, send } = useSubmission();
  const save = (): void =>
    send(
      () => callApi('PUT /api/drills/:kind/schedule', { params: { kind }, body: schedule, revision }),
      onClose,
    );
  return (
    <Modal
      open
      title={t('drills.scheduleOf', { drill: codeText(t, 'drill', kind) })}
      okText={t('common.save')}
      confirmLoading={isBusy}
      onOk={save}
      onCancel={onClose}
    >
      <p className="hint">{t('drills.scheduleHelp')}</p>
      <Form layout="vertical">
        <Form.Item>
          <Segmented
            aria-label={t('drills.editSchedule')}
            value={every}
            options={codeOptions(t, 'drills.every', PERIODS)}
            onChange={(value) => {
              setSchedule({ every: value, day: 1, time });
            }}
          />
        </Form.Item>
        {every === 'week' || every === 'month' ? (
          <Form.Item label={t('drills.day')} htmlFor="drill-day">
            <Select
              id="drill-day"
              value={day}
              options={Array.from({ length: DAYS[every] }, (_, index) => ({
                value: index + 1,
                label: dayText(i18n, every, index + 1),
              }))}
              onChange={(value) => {
                setSchedule({ ...schedule, day: value });
              }}
            />
          </Form.Item>
        ) : null}
        {every === 'never' ? null : (
          <Form.Item label={t('drills.time', { zone: settings.zone })} htmlFor="drill-time">
            <TimePicker
              id="drill-time"
              allowClear={false}
              value={time}
              onChange={(value) => setSchedule({ ...schedule, time: value })}
            />
          </Form.Item>
        )}
      </Form>
      {notice}
    </Modal>
  );
}
