/** Actions on a live call. Symptoms that the agent types may reroute the caller, according to the keyword rules. */
import { App, Button, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotCall, SnapshotParty } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { describeCause, describeComplaint } from '../model/describe-call.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

interface Complaint {
  readonly callId: string;
  readonly text: string;
}

/** How long the outcome is shown. The agent is talking to the caller and needs time to read it. */
const READ_SECONDS = 8;

export function usePartyText(): (party: SnapshotParty | null) => string {
  const { t, seat, phone } = useTranslator();
  return (party) => {
    if (party === null) return '';
    if (party.nodeId !== undefined) return t('detail.node', { node: party.nodeId.toUpperCase() });
    if (party.kind === 'trunk') return party.number === '' ? t('calls.withheld') : phone(party.number);
    return seat(party.seatId);
  };
}

/** Returns a function that explains why a call is an emergency. */
export function useReasonText(): (call: SnapshotCall) => string {
  const translator = useTranslator();
  return ({ emergency }) => {
    if (emergency === null) return translator.t('calls.ordinary');
    return emergency.trigger === ''
      ? translator.t('common.emergency')
      : describeCause(emergency.trigger, translator);
  };
}

interface Outcome {
  readonly text: string;
  readonly isDone: boolean;
}

/** Runs a command on a call and shows its outcome. */
function useCallAction(): readonly [isBusy: boolean, act: (work: () => Promise<Outcome>) => void] {
  const { message } = App.useApp();
  const { isBusy, send } = useAction();
  const act = (work: () => Promise<Outcome>): void => {
    send(work, ({ text, isDone }) => void message[isDone ? 'success' : 'warning'](text, READ_SECONDS));
  };
  return [isBusy, act];
}

/** Actions for a callback request, whose caller is not on the line. */
export function CallbackActions({ call: { callId } }: { readonly call: SnapshotCall }): ReactNode {
  const { t } = useTranslator();
  const [isBusy, act] = useCallAction();
  return (
    <ConfirmButton
      loading={isBusy}
      label={t('calls.endCallback')}
      question={t('calls.endCallbackSure')}
      onConfirm={() =>
        act(async () => {
          const { isEnded } = await callApi('POST /api/calls/:callId/callback/end', { params: { callId } });
          return {
            text: t(isEnded ? 'calls.endCallbackDone' : 'calls.endCallbackTooLate'),
            isDone: isEnded,
          };
        })
      }
    />
  );
}

export function CallActions({ call }: { readonly call: SnapshotCall }): ReactNode {
  const translator = useTranslator();
  const { t } = translator;
  const [isBusy, act] = useCallAction();
  // Keep the text outside the component, which unmounts while a call control restart briefly removes its calls from the
  // snapshot.
  const { accountId } = useSite().account;
  const [typed, setTyped] = useState(() => {
    const unsaved = findUnsavedInput('complaint', accountId) as Complaint | undefined;
    return unsaved?.callId === call.callId ? unsaved.text : '';
  });
  const keep = (text: string): void => {
    keepUnsavedInput('complaint', accountId, text === '' ? undefined : { callId: call.callId, text }, true);
  };
  const isEmergency = call.emergency !== null;
  const params = { callId: call.callId };
  return (
    <>
      <label htmlFor="complaint">{t('calls.complaint')}</label>
      <Input.TextArea
        id="complaint"
        rows={3}
        maxLength={500}
        value={typed}
        onChange={(event) => {
          setTyped(event.target.value);
          keep(event.target.value);
        }}
      />
      <p className="hint">{t('calls.complaintHelp')}</p>
      <Button
        type="primary"
        loading={isBusy}
        disabled={typed.trim() === ''}
        onClick={() => {
          act(async () => {
            const body = { text: typed };
            const outcome = await callApi('POST /api/calls/:callId/complaint', { params, body });
            keep('');
            return describeComplaint(outcome, translator);
          });
        }}
      >
        {t('calls.complaintSend')}
      </Button>{' '}
      {isEmergency || call.isMoved ? (
        <ConfirmButton
          danger={isEmergency}
          label={t(isEmergency ? 'calls.undo' : 'calls.undoMove')}
          question={t(isEmergency ? 'calls.undoSure' : 'calls.undoMoveSure')}
          onConfirm={() =>
            act(async () => {
              const { isUndone } = await callApi('POST /api/calls/:callId/emergency/undo', { params });
              return { text: t(isUndone ? 'calls.undoDone' : 'calls.undoTooLate'), isDone: isUndone };
            })
          }
        />
      ) : null}
    </>
  );
}
