/** The patient whose identity the desk has confirmed. */
import type { ReactNode } from 'react';
import type { DeskPatient } from '#appliance/business/patients/appointments/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';

interface PatientLineProps {
  readonly callId: string;
  readonly patient: DeskPatient;
  readonly leave: () => void;
  readonly refetch: () => Promise<void>;
}

export function PatientLine({ callId, patient, leave, refetch }: PatientLineProps): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const facts = [
    patient.age === null ? [] : t('patient.age', { age: patient.age }),
    t('desk.confirmedBy', { method: t(`identityMethod.${patient.method}`) }),
    patient.isRelative ? t('desk.byRelative') : [],
  ];
  const params = { callId, patientRef: patient.ref };
  const confirm = (): void =>
    send(() => callApi('POST /api/calls/:callId/desk/patients/:patientRef/number', { params }).then(refetch));
  const button = (
    <ConfirmButton
      size="small"
      disabled={isBusy}
      label={t('desk.confirmNumber')}
      question={t('desk.confirmNumberSure')}
      onConfirm={confirm}
    />
  );
  return (
    <>
      <div className="desk-patient">
        <b>{patient.name === '' ? t('patient.noName') : patient.name}</b>
        <span className="hint">{facts.flat().join(' · ')}</span>
        <SmallButton onClick={leave}>{t('desk.otherPatient')}</SmallButton>
      </div>
      {patient.isNumberUnconfirmed && (
        <Notice type="warning" title={t('desk.unconfirmedNumber')} action={button} />
      )}
      {notice}
    </>
  );
}
