/** The bar at the top of the workspace: the agent's state, the current call, and the buttons that operate the phone. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { describeResult } from '../../calls/model/describe-report.ts';
import { usePartyText, useReasonText } from '../../calls/ui/call-actions.tsx';
import { RevealNumber } from '../../calls/ui/reveal-number.tsx';
import { decidePhoneState, type Line, type PhoneState } from '../model/phone-lines.ts';
import { AgentState } from './agent-state.tsx';
import { DestinationDialog } from './destination-dialog.tsx';
import { ShortcutButton } from './shortcut-button.tsx';
import { usePhoneCommand } from './use-seat-command.ts';
import { useOwnSeat, useSeatPart } from './use-seat.ts';

const DIAL_READS = 3;
const DIAL_READ_MS = 1500;
/** How much earlier than the seat's change of state a call may have ended. */
const DIAL_SLACK_MS = 3000;

export function usePhoneState(): PhoneState | undefined {
  return useSeatPart((seat, { calls }) => decidePhoneState(calls, seat));
}

/** Names the other party of a call: its number, and for a colleague also the name. */
function useCounterpartText(call: SnapshotCall | undefined): string {
  const { agent, department, phone } = useTranslator();
  const partyText = usePartyText();
  const found = useSeatPart(({ seatId }, { seats }) => {
    const party = call?.caller.seatId === seatId ? call.other : call?.caller;
    return { party, agentId: seats.find((one) => one.seatId === party?.seatId)?.agentId };
  });
  if (call === undefined) return '';
  if (found?.party) return `${partyText(found.party)} ${agent(found.agentId ?? null)}`.trim();
  return call.dialled === '' ? department(call.departmentId) : phone(call.dialled);
}

function ActiveCall({ call, phase, isConsulting }: Line & { readonly isConsulting: boolean }): ReactNode {
  const { t, department, phone } = useTranslator();
  const reason = useReasonText();
  const nowMs = useNow();
  const { emergency, callback, waitingSinceWallMs, openedWallMs } = call;
  const isEscalated =
    emergency !== null && phase !== 'ringing' && phase !== 'dialling' && waitingSinceWallMs !== null;
  const details = [
    department(call.departmentId),
    call.direction === 'inbound' && call.dialled !== ''
      ? `${t('seatPage.dialled')} ${phone(call.dialled)}`
      : '',
    emergency === null ? '' : reason(call),
    callback === undefined ? '' : t('seatPage.ringsBack'),
  ];
  return (
    <div className="my-call">
      <div className="my-caller">
        <span className="my-number">{useCounterpartText(call)}</span>
        {emergency === null ? null : <Tag color="red">{t('common.emergency')}</Tag>}
        <span className={`my-phase my-phase-${phase}`} role="status">
          {t(isConsulting && phase === 'talking' ? 'phone.consulting' : `linePhase.${phase}`)}
        </span>
        <span className="my-timer">{durationText(nowMs - (waitingSinceWallMs ?? openedWallMs))}</span>
        <RevealNumber key={call.callId} callId={call.callId} number={findExternalNumber(call)} isLive />
      </div>
      {isEscalated ? (
        <div className="my-details bad-text" role="status">
          {t('seatPage.emergencyRaised')}
        </div>
      ) : (
        <div className="my-details hint">{details.filter((one) => one !== '').join(' · ')}</div>
      )}
    </div>
  );
}

/** The call that waits during a consultation, or a second call that is ringing. */
function SecondCall({
  call,
  isRinging,
}: {
  readonly call: SnapshotCall;
  readonly isRinging: boolean;
}): ReactNode {
  const t = useTexts();
  return (
    <div className="my-second-call">
      <b>{useCounterpartText(call)}</b>
      <span className={`my-phase my-phase-${isRinging ? 'ringing' : 'held'}`} role="status">
        {call.emergency === null ? '' : `${t('common.emergency')} · `}
        {t(isRinging ? 'linePhase.ringing' : 'linePhase.held')}
      </span>
    </div>
  );
}

/** A refused call can end between two snapshots, so its CDR is read whenever the seat becomes free. The CDR may be late. */
function useFailedDial(): string | undefined {
  const translator = useTranslator();
  const sinceWallMs = useSeatPart((seat) => (seat.state === 'talking' ? undefined : seat.stateSinceWallMs));
  const isNew = (endedWallMs?: number | null): boolean =>
    (endedWallMs ?? 0) > (sinceWallMs ?? Infinity) - DIAL_SLACK_MS;
  const call = useApi('GET /api/dialled-call', {
    queryKey: ['dialled', sinceWallMs],
    enabled: sinceWallMs !== undefined,
    refetchInterval: ({ state: { data, dataUpdateCount, errorUpdateCount } }) =>
      !isNew(data?.call?.endedWallMs) && dataUpdateCount + errorUpdateCount < DIAL_READS && DIAL_READ_MS,
  }).data?.call;
  if (!call || !isNew(call.endedWallMs) || ['abandoned', 'transferred'].includes(call.endReason ?? ''))
    return undefined;
  return translator.t('callReport.notConnected', { reason: describeResult(call, translator) });
}

/** Without a call, shows the queues of the agent's departments. */
function NoCall({ isPending }: { readonly isPending: boolean }): ReactNode {
  const { t, department } = useTranslator();
  const failure = useFailedDial();
  const queues = useSeatPart(({ departmentIds }, snapshot) =>
    snapshot.queues
      .filter(({ departmentId }) => departmentIds.includes(departmentId))
      .map(({ departmentId, waiting }) => ({ departmentId, waiting })),
  );
  return (
    <div className="my-call">
      <div className="my-quiet">
        <b className="bad-text" role="status">
          {failure}
        </b>
        {failure === undefined && t(isPending ? 'phone.pending' : 'seatPage.quiet')}
      </div>
      <div className="my-details hint">
        {queues
          ?.map(({ departmentId, waiting }) =>
            t('seatPage.queue', { department: department(departmentId), waiting }),
          )
          .join(' · ')}
      </div>
    </div>
  );
}

function PhoneButtons({
  seat,
  phone,
}: {
  readonly seat: SnapshotSeat;
  readonly phone: PhoneState;
}): ReactNode {
  const t = useTexts();
  const [, send] = usePhoneCommand();
  const { active, waiting, pendingCallId } = phone;
  const callId = active?.call.callId;
  // The dialog belongs to one call, so that it cannot transfer the next caller.
  const [dialog, setDialog] = useState<{ readonly callId: string | undefined }>();
  if (dialog !== undefined && dialog.callId !== callId) setDialog(undefined);
  const ringing = active?.phase === 'ringing' ? active.call : phone.ringing;
  const isHeld = active?.phase === 'held';
  const isConnected = active?.call.state === 'talking';
  const endableId = active?.phase === 'ringing' ? undefined : (callId ?? pendingCallId);
  const press =
    (action: 'answer' | 'hold' | 'resume' | 'hangUp' | 'completeTransfer' | 'cancelTransfer', id = callId) =>
    (): void => {
      if (id !== undefined) void send({ action, callId: id });
    };
  const openDialog = (): void => {
    setDialog({ callId });
  };
  const isIdle = active === undefined && seat.state !== 'talking';
  return (
    <div className={isIdle ? 'my-buttons my-buttons-idle' : 'my-buttons'}>
      <ShortcutButton
        keys="Alt+Enter"
        label={t('phone.answer')}

        type="primary"
        disabled={ringing === undefined}
        onPress={press('answer', ringing?.callId)}
      />
      <ShortcutButton
        keys="Alt+H"
        label={t(isHeld ? 'phone.resume' : 'phone.hold')}

        type={isHeld ? 'primary' : 'default'}
        disabled={!isConnected && !isHeld}
        onPress={press(isHeld ? 'resume' : 'hold')}
      />
      <ShortcutButton
        keys="Alt+X"
        label={t(waiting === undefined ? 'phone.transfer' : 'phone.complete')}

        type={waiting === undefined ? 'default' : 'primary'}
        disabled={waiting === undefined && !isConnected}
        onPress={waiting === undefined ? openDialog : press('completeTransfer', waiting.consultationCallId)}
      />
      <ShortcutButton
        className="my-dial"
        keys="Alt+O"
        label={t('phone.dial')}
        disabled={!isIdle}
        onPress={openDialog}
      />
      <ShortcutButton
        keys="Alt+Q"
        label={t(waiting === undefined ? 'phone.hangUp' : 'phone.retrieve')}
        danger={waiting === undefined}
        disabled={endableId === undefined}
        onPress={
          waiting === undefined
            ? press('hangUp', endableId)
            : press('cancelTransfer', waiting.consultationCallId)
        }
      />
      {dialog === undefined ? null : (
        <DestinationDialog
          callId={dialog.callId}
          close={() => {
            setDialog(undefined);
          }}
        />
      )}
    </div>
  );
}

export function PhoneBar(): ReactNode {
  const t = useTexts();
  const seat = useOwnSeat();
  const phone = usePhoneState();
  if (seat === undefined || phone === undefined) return null;
  const { active, waiting, ringing = waiting, pendingCallId } = phone;
  const state = seat.isReachable ? seat.state : 'unreachable';
  const isEmergency = [active?.call, ringing].some((call) => call !== undefined && call.emergency !== null);
  return (
    <section
      className={`my-seat seat-${state}${isEmergency ? ' my-emergency' : ''}`}
      aria-label={t('phone.title')}
    >
      <AgentState seat={seat} />
      {ringing === undefined ? null : <SecondCall call={ringing} isRinging={ringing !== waiting} />}
      {active === undefined ? (
        <NoCall isPending={pendingCallId !== undefined} />
      ) : (
        <ActiveCall {...active} isConsulting={waiting !== undefined} />
      )}
      <PhoneButtons seat={seat} phone={phone} />
    </section>
  );
}
