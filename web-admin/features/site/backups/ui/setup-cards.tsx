/** The cards for the backup schedule and the recovery kit. */
import { Alert, Card, InputNumber, Segmented, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { BackupSchedule, BackupsView } from '../schemas.ts';
import { KIT_ROLES } from '../model/roles.ts';
import { ImportKitDialog, KitDialog } from './kit-dialog.tsx';
import { ApprovalGate } from '../../../platform/accounts/ui/approval-gate.tsx';
import { TimeField } from '#web-admin/ui/date-fields.tsx';

interface Props {
  readonly view: BackupsView;
  readonly onChanged: () => void;
}

const PERIODS = ['day', 'never'] as const;

function ScheduleDialog(props: {
  readonly schedule: BackupSchedule;
  readonly revision: string;
  readonly onClose: () => void;
}): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  return (
    <FormFrame<BackupSchedule>
      title={t('backups.schedule')}
      initial={props.schedule}
      revision={props.revision}
      send={(body, revision) => callApi('PUT /api/backups/schedule', { body, revision })}
      close={props.onClose}
    >
      <Field name="every">
        <Segmented aria-label={t('backups.schedule')} options={codeOptions(t, 'drills.every', PERIODS)} />
      </Field>
      <TimeField name="time" label={t('drills.time', { zone: settings.zone })} />
      <Field name="keepDays" label={t('backups.keepDays')}>
        <InputNumber min={1} max={90} />
      </Field>
      <Field name="keepMonths" label={t('backups.keepMonths')}>
        <InputNumber min={0} max={36} />
      </Field>
    </FormFrame>
  );
}

export function ScheduleCard({ view: { schedule, revision, nextWallMs }, onChanged }: Props): ReactNode {
  const { t, minute } = useTranslator();
  const { account } = useSite();
  const [isEditing, setEditing] = useState(false);
  const edit = (
    <SmallButton disabled={schedule === null} onClick={() => setEditing(true)}>
      {t('backups.editSchedule')}
    </SmallButton>
  );
  return (
    <Card
      size="small"
      title={t('backups.schedule')}
      extra={hasRole(account, ...OPERATOR_ROLES) ? edit : null}
      style={{ height: '100%' }}
    >
      <p className="hint">{t('backups.scheduleHelp')}</p>
      {schedule === null ? (
        t('drills.scheduleUnknown')
      ) : (
        <>
          <div>
            {t(`drills.schedule.${schedule.every}`, { time: schedule.time })}
            {nextWallMs === null ? null : ` · ${t('drills.next', { time: minute(nextWallMs) })}`}
          </div>
          {t('backups.kept', { days: schedule.keepDays, months: schedule.keepMonths })}
        </>
      )}
      {isEditing && schedule !== null ? (
        <ScheduleDialog
          schedule={schedule}
          revision={revision}
          onClose={() => {
            setEditing(false);
            onChanged();
          }}
        />
      ) : null}
    </Card>
  );
}

export function KitCard({ view: { kitWallMs, schedule }, onChanged }: Props): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account, settings } = useSite();
  const [dialog, setDialog] = useState<'saveKit' | 'importKit'>();
  const close = (): void => {
    setDialog(undefined);
    onChanged();
  };
  const button = (name: 'saveKit' | 'importKit'): ReactNode => (
    <SmallButton onClick={() => setDialog(name)}>{t(`backups.${name}`)}</SmallButton>
  );
  const buttons = (
    <Space>
      <ApprovalGate kind="saveKit" subject={settings.siteId} label={t('backups.askKit')}>
        {button('saveKit')}
      </ApprovalGate>
      {button('importKit')}
    </Space>
  );
  return (
    <Card
      size="small"
      title={t('backups.kit')}
      extra={hasRole(account, ...KIT_ROLES) ? buttons : null}
      style={{ height: '100%' }}
    >
      <p className="hint">{t('backups.kitHelp')}</p>
      {kitWallMs === null ? null : t('backups.kitSaved', { time: dateTime(kitWallMs) })}
      {kitWallMs === null && schedule !== null ? (
        <Alert type="warning" showIcon title={t('backups.kitMissing')} />
      ) : null}
      {dialog === 'saveKit' ? <KitDialog onClose={close} /> : null}
      {dialog === 'importKit' ? <ImportKitDialog onClose={close} /> : null}
    </Card>
  );
}
