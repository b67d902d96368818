/** Dialogs that request access to a patient's reports and medical record, and show them. */
import { Alert, Form, Tag } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { CheckboxField, RadioField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { CardView } from '../schemas.ts';
import { GRANT_MINUTES, PURPOSES } from '../model/record-grants.ts';

interface DialogProps {
  readonly params: { readonly callId: string; readonly patientRef: string };
  readonly close: () => void;
}

interface AccessValues {
  readonly purpose: (typeof PURPOSES)[number];
  readonly breakGlass: boolean;
}

export function AccessState({ access: { state, untilWallMs } }: Pick<CardView, 'access'>): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  return (
    <span className="hint" role="status">
      {t(`recordAccess.${state}`, { time: timeText(untilWallMs, settings.zone) })}
    </span>
  );
}

export function AccessDialog({
  params,
  close,
  done,
  children,
}: DialogProps & {
  readonly children?: ReactNode;
  readonly done: (access: CardView['access']) => void;
}): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<AccessValues>();
  const isBreakGlass = Form.useWatch('breakGlass', form);
  return (
    <FormFrame<AccessValues>
      form={form}
      title={t('recordAccess.title')}
      initial={{ purpose: 'resultQuery', breakGlass: false }}
      send={(body) =>
        callApi('POST /api/calls/:callId/patients/:patientRef/access', { params, body }).then(done)
      }
      close={close}
      // `done` decides what is shown next.
      onSaved={() => undefined}
      saveText={t(isBreakGlass ? 'recordAccess.breakGlassConfirm' : 'approval.send')}
    >
      {children}
      <p>{t('recordAccess.help', { minutes: GRANT_MINUTES })}</p>
      <RadioField
        name="purpose"
        label={t('recordAccess.purpose')}
        vertical
        options={codeOptions(t, 'recordPurpose', PURPOSES)}
      />
      <CheckboxField name="breakGlass" label={t('recordAccess.breakGlass')} />
      {isBreakGlass ? <Alert type="warning" showIcon title={t('recordAccess.breakGlassWarning')} /> : null}
    </FormFrame>
  );
}

export function ReportDialog({
  params,
  reportRef,
  close,
}: DialogProps & { readonly reportRef: string }): ReactNode {
  const { t, minute } = useTranslator();
  const query = useApi('GET /api/calls/:callId/patients/:patientRef/reports/:reportRef', {
    params: { ...params, reportRef },
  });
  return (
    <Dialog title={query.data?.title ?? t('patient.reports')} close={close} width={640}>
      <QueryResult query={query}>
        {({ wallMs, date, status, text }) => (
          <>
            <p className="hint">
              {date ?? minute(wallMs)} · {codeText(t, 'reportStatus', status)} · {t('recordAccess.audited')}
            </p>
            <p className="patient-text">{text === '' ? t('patient.noFindings') : text}</p>
          </>
        )}
      </QueryResult>
    </Dialog>
  );
}

export function RecordDialog({ params, close }: DialogProps): ReactNode {
  const { t, minute } = useTranslator();
  const query = useApi('GET /api/calls/:callId/patients/:patientRef/record', { params });
  return (
    <Dialog title={t('patient.record')} close={close} width={640}>
      <QueryResult
        query={query}
        isEmpty={({ medication }) => medication.length === 0}
        emptyText={t('patient.noMedication')}
      >
        {({ medication }) => (
          <section className="patient-section">
            <p className="hint">{t('recordAccess.audited')}</p>
            <ul>
              {medication.map(({ ref, wallMs, date, name, instructions, status }) => (
                <li key={ref}>
                  <time>{date ?? minute(wallMs)}</time>
                  <span>
                    <b>{name}</b> {instructions}
                  </span>
                  <Tag color={status === 'active' ? 'green' : 'default'}>
                    {codeText(t, 'medicationStatus', status)}
                  </Tag>
                </li>
              ))}
            </ul>
          </section>
        )}
      </QueryResult>
    </Dialog>
  );
}
