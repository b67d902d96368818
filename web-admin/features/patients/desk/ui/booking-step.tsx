/** The desk: the free slots, the identity check that a change needs, the appointments, and the confirmation. */
import { useQueryClient } from '@tanstack/react-query';
import { Button, Checkbox, Flex } from 'antd';
import { useState, type ReactNode } from 'react';
import type { DeskPatient, DeskView, Visit } from '#appliance/business/patients/appointments/schemas.ts';
import { DAY_MS } from '#cluster/base/durations.ts';
import type { ChangeOutcome } from '#cluster/contracts/desk.ts';
import { isClash } from '#cluster/rules/appointments/model/visit-time.ts';
import { useAction, useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { dispositionKey, useFilledDisposition } from './filled-disposition.tsx';
import { IdentityStep } from './identity-step.tsx';
import { PatientLine } from './patient-line.tsx';
import { SlotFinder } from './slot-finder.tsx';
import { listClashes, useVisitDetails, useVisitTime, VisitText } from './visit-text.tsx';

interface StepProps {
  readonly callId: string;
  readonly patient: DeskPatient;
  /** Reads the appointments, the slots and the patient card again. */
  readonly reload: () => void;
}

interface Change {
  readonly kind: 'book' | 'move' | 'cancel';
  /** The new slot, or the appointment to cancel. */
  readonly visit: Visit;
  readonly moved?: Visit | undefined;
}

interface Answer {
  readonly outcome: ChangeOutcome;
  readonly assigned?: Visit | undefined;
}

interface Result extends Change, Answer {
  /** The appointments that the patient had before the change. */
  readonly earlierRefs: readonly string[];
}

/** Replaces an unknown outcome once the HIS's appointments show the change. */
function settle(result: Result, { appointments, isStale }: DeskPatient): Result {
  const { kind, visit, earlierRefs, outcome } = result;
  if (outcome !== 'unknown' || isStale) return result;
  if (kind === 'cancel')
    return appointments.some(({ ref }) => ref === visit.ref) ? result : { ...result, outcome: 'done' };
  // The HIS may have assigned another time of that day.
  const isBooked = (one: Visit): boolean =>
    (one.department === '' || visit.department === '' || one.department === visit.department) &&
    (isClash(one, visit) ||
      (one.doctor === visit.doctor && Math.abs(one.startWallMs - visit.startWallMs) < DAY_MS / 2));
  const assigned = appointments.find((one) => !earlierRefs.includes(one.ref) && isBooked(one));
  return assigned === undefined ? result : { ...result, outcome: 'done', assigned };
}

function ResultNotice({
  result: { kind, visit, outcome, assigned },
}: {
  readonly result: Result;
}): ReactNode {
  const t = useTexts();
  const timeOf = useVisitTime();
  const detailsOf = useVisitDetails();
  if (outcome === 'done') {
    const told = assigned ?? visit;
    const details = assigned && [detailsOf(assigned), assigned.location].filter(Boolean).join(' · ');
    return (
      <Notice
        type="success"
        title={t(`desk.done.${kind}`, {
          time: [timeOf(told), told.whereabouts?.name].filter(Boolean).join(' '),
        })}
        description={details && t('desk.assigned', { details })}
      />
    );
  }
  const text = kind === 'cancel' && outcome === 'refused' ? 'cancelRefused' : outcome;
  return <Notice type="warning" title={t(`deskOutcome.${text}`)} />;
}

function OpenChanges({ callId, patient, reload }: StepProps): ReactNode {
  const t = useTexts();
  const timeOf = useVisitTime();
  const { isBusy, send } = useAction({ reload });
  const dismiss = (id: string): void =>
    send(() =>
      callApi('DELETE /api/calls/:callId/desk/patients/:patientRef/changes/:id', {
        params: { callId, patientRef: patient.ref, id },
      }),
    );
  return patient.openChanges.map(({ id, kind, state, startWallMs, canDismiss }) => (
    <Notice
      key={id}
      type={state === 'sending' ? 'info' : 'warning'}
      title={t(`deskState.${state}`, {
        change: t(`appointmentChange.${kind}`),
        time: timeOf({ startWallMs }),
      })}
      description={
        canDismiss && (
          <SmallButton loading={isBusy} onClick={() => dismiss(id)}>
            {t('desk.dismiss')}
          </SmallButton>
        )
      }
    />
  ));
}

interface ConfirmationProps extends Omit<StepProps, 'reload'> {
  readonly change: Change;
  /** @param answer Undefined if the agent has gone back. */
  readonly close: (answer?: Answer) => void;
}

function Confirmation({ callId, patient, change, close }: ConfirmationProps): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const { isBusy, notice, send } = useSubmission();
  const [requestKey] = useState(() => crypto.randomUUID());
  const { kind, visit, moved } = change;
  const needsCheck = kind !== 'cancel' && visit.whereabouts?.kind === 'unstated';
  const formerCampus = moved?.whereabouts?.name;
  const [isChecked, setChecked] = useState(false);
  const clashes = kind === 'cancel' ? [] : listClashes(visit, patient.appointments, moved);
  const submit = async (): Promise<Answer> => {
    const refs =
      kind === 'cancel'
        ? { appointmentRef: visit.ref }
        : { slotRef: visit.ref, ...(moved && { appointmentRef: moved.ref }) };
    try {
      const { disposition, ...answer } = await callApi(
        'POST /api/calls/:callId/desk/patients/:patientRef/changes',
        {
          params: { callId, patientRef: patient.ref },
          body: { requestKey, ...refs, ...(isChecked && { isCampusChecked: true }) },
        },
      );
      if (disposition !== null) client.setQueryData(dispositionKey(callId), disposition);
      return answer;
    } catch (error) {
      // The node may have failed after it has sent the request.
      if (toApiError(error).body.retryable) return { outcome: 'unknown' };
      throw error;
    }
  };
  return (
    <div
      className="desk-confirmation"
      onKeyDown={(event) => {
        // An Enter that is still held from choosing the slot must not confirm it.
        if (event.repeat) event.preventDefault();
        if (event.key === 'Escape' && !isBusy) close();
      }}
    >
      {moved && (
        <s className="desk-visit">
          <VisitText visit={moved} />
        </s>
      )}
      <b className="desk-visit">
        <VisitText visit={visit} />
      </b>
      <p className="hint">
        {[visit.location, t(visit.whereabouts ? 'desk.readBackCampus' : 'desk.readBack')]
          .filter(Boolean)
          .join(' · ')}
      </p>
      {formerCampus !== undefined && formerCampus !== visit.whereabouts?.name && (
        <Notice type="warning" title={t('desk.otherCampus', { campus: formerCampus })} />
      )}
      {needsCheck && (
        <Checkbox autoFocus checked={isChecked} onChange={({ target }) => setChecked(target.checked)}>
          {t('desk.campusChecked')}
        </Checkbox>
      )}
      {clashes.length > 0 && (
        <Notice
          type="warning"
          title={t('desk.clashesWith')}
          description={clashes.map((one) => (
            <VisitText key={one.ref} visit={one} />
          ))}
        />
      )}
      {notice}
      <Flex wrap gap={8}>
        <Button
          autoFocus={!needsCheck}
          disabled={needsCheck && !isChecked}
          type="primary"
          danger={kind === 'cancel'}
          loading={isBusy}
          onClick={() => send(submit, close)}
        >
          {t(`desk.confirm.${kind}`, { name: patient.name })}
        </Button>
        <Button disabled={isBusy} onClick={() => close()}>
          {t('desk.back')}
        </Button>
      </Flex>
    </div>
  );
}

interface BookingStepProps {
  readonly callId: string;
  readonly view: DeskView;
  readonly isFocused: boolean;
  readonly refetch: () => Promise<void>;
}

export function BookingStep({ callId, view, isFocused, refetch }: BookingStepProps): ReactNode {
  const t = useTexts();
  const timeOf = useVisitTime();
  const [isIdentifying, setIdentifying] = useState(false);
  const [moved, setMoved] = useState<Visit>();
  const [change, setChange] = useState<Change>();
  const [result, setResult] = useState<Result>();
  // Keeps the code while the workspace shows another contact.
  useFilledDisposition(callId);
  const begin = (next: Change | undefined, nextMoved?: Visit): void => {
    setResult(undefined);
    setMoved(nextMoved);
    setChange(next);
  };
  const patient = isIdentifying ? null : view.patient;
  const [patientRef, setPatientRef] = useState(patient?.ref);
  if (patientRef !== patient?.ref) {
    setPatientRef(patient?.ref);
    // A chosen slot outlasts the identity check. Everything else was about the previous patient.
    begin(change?.kind === 'book' ? change : undefined);
  }
  // The query shows its own error.
  const reload = (): void => void refetch().catch(() => undefined);
  const close = (answer?: Answer): void => {
    setChange(undefined);
    setIdentifying(false);
    if (change === undefined || answer === undefined || patient === null) return;
    setResult({ ...change, ...answer, earlierRefs: patient.appointments.map(({ ref }) => ref) });
    if (answer.outcome === 'done' || answer.outcome === 'unknown') setMoved(undefined);
    reload();
  };
  const isAsking = patient === null && (isIdentifying || change !== undefined || !view.canBook);
  const isExplained = result?.outcome === 'unknown' && patient?.openChanges.length !== 0;
  return (
    <>
      {!view.canBook && !view.canCancel && <p className="hint">{t('desk.unsupported')}</p>}
      {patient === null && (
        <div className={isAsking ? 'desk-identity' : undefined}>
          <div className="desk-patient">
            {change === undefined ? (
              <span className="hint">{!isAsking && t('desk.identifyLater')}</span>
            ) : (
              <VisitText visit={change.visit} />
            )}
            {view.canBook && (
              <SmallButton onClick={() => (isAsking ? close() : setIdentifying(true))}>
                {t(isAsking ? 'desk.slots' : 'desk.identify')}
              </SmallButton>
            )}
          </div>
          {isAsking && (
            <IdentityStep
              callId={callId}
              canRegister={view.canRegister}
              done={() => refetch().then(() => setIdentifying(false))}
            />
          )}
        </div>
      )}
      {patient !== null && (
        <>
          <PatientLine
            callId={callId}
            patient={patient}
            leave={() => setIdentifying(true)}
            refetch={refetch}
          />
          {result === undefined || isExplained ? null : <ResultNotice result={settle(result, patient)} />}
          <OpenChanges callId={callId} patient={patient} reload={reload} />
          {patient.isStale && <p className="bad-text">{t('patient.hisDown')}</p>}
          {!patient.showsDetails && <p className="hint">{t('desk.withheld')}</p>}
          {change !== undefined && (
            <Confirmation key={patient.ref} callId={callId} patient={patient} change={change} close={close} />
          )}
          {change === undefined && moved === undefined && (view.canBook || view.canCancel) && (
            <ul className="desk-appointments" aria-label={t('patient.appointments')} tabIndex={0}>
              {patient.appointments.length === 0 && <li className="hint">{t('desk.noAppointments')}</li>}
              {patient.appointments.map((visit) => (
                <li key={visit.ref}>
                  <VisitText visit={visit} hasClash={listClashes(visit, patient.appointments).length > 0} />
                  {view.canBook && view.canCancel && !visit.doubt && (
                    <SmallButton onClick={() => begin(undefined, visit)}>{t('desk.move')}</SmallButton>
                  )}
                  {view.canCancel && !visit.doubt && (
                    <SmallButton onClick={() => begin({ kind: 'cancel', visit })}>
                      {t('desk.cancel')}
                    </SmallButton>
                  )}
                </li>
              ))}
            </ul>
          )}
          {change === undefined && moved !== undefined && (
            <Flex justify="space-between" gap={8}>
              <b>{t('desk.moving', { time: timeOf(moved) })}</b>
              <SmallButton onClick={() => setMoved(undefined)}>{t('desk.back')}</SmallButton>
            </Flex>
          )}
        </>
      )}
      {view.canBook && (
        <SlotFinder
          key={moved?.ref}
          callId={callId}
          patient={patient}
          moved={moved}
          isFocused={isFocused}
          isHidden={change !== undefined || isAsking}
          choose={(visit) => begin({ kind: moved === undefined ? 'book' : 'move', visit, moved }, moved)}
        />
      )}
    </>
  );
}
