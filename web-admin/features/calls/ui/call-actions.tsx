/** What somebody types about a caller may move him: the words of the rules decide. */
import { App, Button, Input, Popconfirm } from 'antd';
import { useState, type ReactNode } from 'react';
import type { PictureCall, PictureParty } from '../../../site-state/site-snapshot.ts';
import { tellCause, tellComplaint } from '../model/describe-call.ts';
import { ask } from '../../../ui/api.ts';
import { findBegun, keepBegun } from '../../../ui/unsaved-input.ts';
import { errorText } from '../../../ui/error-text.ts';
import { useSite } from '../../../ui/site-context.ts';
import { useSpeech } from '../../../ui/use-speech.ts';

interface Complaint {
  readonly callId: string;
  readonly text: string;
}

/** Whoever reads it has a caller on the line. */
const READ_SECONDS = 8;

export function usePartyText(): (party: PictureParty | null) => string {
  const { t, seat } = useSpeech();
  return (party) => {
    if (party === null) return '';
    if (party.kind === 'trunk') return party.number === '' ? t('calls.withheld') : party.number;
    return seat(party.seatId);
  };
}

/** Why it is an emergency, as a sentence. */
export function useReasonText(): (call: PictureCall) => string {
  const speech = useSpeech();
  return ({ emergency }) => {
    if (emergency === null) return speech.t('calls.ordinary');
    return emergency.trigger === '' ? speech.t('emergency.title') : tellCause(emergency.trigger, speech);
  };
}

interface Outcome {
  readonly text: string;
  readonly isDone: boolean;
}

/** An order about a caller, answered by what came of it. */
function useAct(): readonly [isBusy: boolean, act: (work: () => Promise<Outcome>) => void] {
  const { t } = useSpeech();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const act = (work: () => Promise<Outcome>): void => {
    setBusy(true);
    work()
      .then(
        // Not waited for: it is over when the message has gone.
        ({ text, isDone }) => void message[isDone ? 'success' : 'warning'](text, READ_SECONDS),
        (error: unknown) => void message.error(errorText(t, error)),
      )
      .finally(() => {
        setBusy(false);
      });
  };
  return [isBusy, act];
}

/** Of a caller who is called back: nobody is on the line. */
export function CallbackActs({ call: { callId } }: { readonly call: PictureCall }): ReactNode {
  const { t } = useSpeech();
  const [isBusy, act] = useAct();
  return (
    <Popconfirm
      title={t('calls.endCallbackSure')}
      onConfirm={() => {
        act(async () => {
          const { isEnded } = await ask('POST /api/calls/:callId/callback/end', { params: { callId } });
          return {
            text: t(isEnded ? 'calls.endCallbackDone' : 'calls.endCallbackTooLate'),
            isDone: isEnded,
          };
        });
      }}
    >
      <Button loading={isBusy}>{t('calls.endCallback')}</Button>
    </Popconfirm>
  );
}

export function CallActs({ call }: { readonly call: PictureCall }): ReactNode {
  const speech = useSpeech();
  const { t } = speech;
  const [isBusy, act] = useAct();
  // While call control restarts, its calls are out of the picture for a moment, and this with them.
  const { accountId } = useSite().account;
  const [typed, setTyped] = useState(() => {
    const begun = findBegun('complaint', accountId) as Complaint | undefined;
    return begun?.callId === call.callId ? begun.text : '';
  });
  const keep = (text: string): void => {
    keepBegun('complaint', accountId, text === '' ? undefined : { callId: call.callId, text }, true);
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
            const outcome = await ask('POST /api/calls/:callId/complaint', { params, body });
            keep('');
            return tellComplaint(outcome, speech);
          });
        }}
      >
        {t('calls.complaintSend')}
      </Button>{' '}
      {isEmergency || call.isMoved ? (
        <Popconfirm
          title={t(isEmergency ? 'calls.undoSure' : 'calls.undoMoveSure')}
          onConfirm={() => {
            act(async () => {
              const { isUndone } = await ask('POST /api/calls/:callId/emergency/undo', { params });
              return { text: t(isUndone ? 'calls.undoDone' : 'calls.undoTooLate'), isDone: isUndone };
            });
          }}
        >
          <Button danger={isEmergency}>{t(isEmergency ? 'calls.undo' : 'calls.undoMove')}</Button>
        </Popconfirm>
      ) : null}
    </>
  );
}
