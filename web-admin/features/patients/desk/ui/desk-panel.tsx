/** The appointment desk. While it is open it has the centre, with the chat or the note beside it. */
import './desk.css';
import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactNode } from 'react';
import type { DeskPatient } from '#appliance/business/patients/appointments/schemas.ts';
import type { SpecialtySuggestion } from '#appliance/business/patients/specialties/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { ShortcutButton } from '../../../telephony/agents/ui/shortcut-button.tsx';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';
import { useContact } from '../../screen-pop/ui/use-contact.ts';
import { SuggestedSpecialties } from '../../specialties/ui/suggestion.tsx';
import { BookingStep } from './booking-step.tsx';
import { IdentityStep } from './identity-step.tsx';
import { Suggested } from './slot-finder.tsx';
import { TypeAhead } from './type-ahead.tsx';

const POLL_MS = 2000;

function PatientLine({
  patient,
  leave,
}: {
  readonly patient: DeskPatient;
  readonly leave: () => void;
}): ReactNode {
  const t = useTexts();
  const facts = [
    patient.age === null ? [] : t('patient.age', { age: patient.age }),
    t('desk.confirmedBy', { method: t(`identityMethod.${patient.method}`) }),
    patient.isRelative ? t('desk.byRelative') : [],
  ];
  return (
    <div className="desk-patient">
      <b>{patient.name === '' ? t('patient.noName') : patient.name}</b>
      <span className="hint">{facts.flat().join(' · ')}</span>
      <SmallButton onClick={leave}>{t('desk.otherPatient')}</SmallButton>
    </div>
  );
}

function UnconfirmedNumber(props: {
  readonly callId: string;
  readonly patientRef: string;
  readonly done: () => Promise<void>;
}): ReactNode {
  const { done, ...params } = props;
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const confirm = (): void =>
    send(() => callApi('POST /api/calls/:callId/desk/patients/:patientRef/number', { params }).then(done));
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
      <Notice type="warning" title={t('desk.unconfirmedNumber')} action={button} />
      {notice}
    </>
  );
}

function Desk({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const [isIdentifying, setIdentifying] = useState(false);
  const query = useApi('GET /api/calls/:callId/desk', {
    params: { callId },
    refetchInterval: ({ state: { data, status } }) =>
      (status === 'error' || data?.patient?.openChanges.some(({ state }) => state !== 'refused') === true) &&
      POLL_MS,
  });
  const reload = async (): Promise<void> => {
    void client.invalidateQueries({ queryKey: ['pop', callId] });
    // A slot that has just been taken must not stay in the list while the HIS is asked again.
    void client.resetQueries({ queryKey: ['calls', callId, 'desk', 'slots'] });
    await query.refetch({ throwOnError: true });
  };
  return (
    <TypeAhead isLoading={!query.isFetched}>
      <div className="desk">
        <QueryResult query={query}>
          {(view) => {
            const { patient, canBook, canCancel, canRegister } = view;
            const isSupported = canBook || canCancel;
            const unsupported = !isSupported && <p className="hint">{t('desk.unsupported')}</p>;
            if (patient === null || isIdentifying) {
              const done = (): Promise<void> => reload().then(() => setIdentifying(false));
              return (
                <>
                  {unsupported}
                  <IdentityStep callId={callId} canRegister={canRegister} done={done} />
                </>
              );
            }
            return (
              <>
                <PatientLine patient={patient} leave={() => setIdentifying(true)} />
                {patient.isNumberUnconfirmed && (
                  <UnconfirmedNumber callId={callId} patientRef={patient.ref} done={reload} />
                )}
                {unsupported}
                {isSupported && (
                  <BookingStep
                    key={patient.ref}
                    callId={callId}
                    patient={patient}
                    view={view}
                    // The query shows its own error.
                    reload={() => void reload().catch(() => undefined)}
                  />
                )}
              </>
            );
          }}
        </QueryResult>
      </div>
    </TypeAhead>
  );
}

export function DeskPanel({
  suggestion,
}: {
  readonly suggestion: SpecialtySuggestion | undefined;
}): ReactNode {
  const t = useTexts();
  const contact = useContact();
  const [openedCallId, setOpenedCallId] = useState<string>();
  const callId = contact?.phase === 'ringing' ? undefined : contact?.callId;
  const isOpen = callId !== undefined && callId === openedCallId;
  const toggle = (
    <ShortcutButton
      size="small"
      type={isOpen ? 'default' : 'primary'}
      keys="Alt+A"
      label={t(isOpen ? 'common.close' : 'desk.open')}
      disabled={callId === undefined}
      onPress={() => setOpenedCallId(isOpen ? undefined : callId)}
    />
  );
  return (
    <div className={isOpen ? 'desk-panel desk-open' : 'desk-panel'}>
      {suggestion && <SuggestedSpecialties {...suggestion} />}
      <WorkspacePanel
        title={t('desk.title')}
        extra={toggle}
        isCompact={!isOpen}
        isHidden={callId === undefined}
      >
        <Suggested value={suggestion}>{isOpen && <Desk key={callId} callId={callId} />}</Suggested>
      </WorkspacePanel>
    </div>
  );
}
