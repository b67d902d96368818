/** The workspace's notes: saved as the agent types, and sent to the HIS on request. */
import './screen-pop.css';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { App, Input } from 'antd';
import { useEffect, useState, useSyncExternalStore, type ComponentType, type ReactNode } from 'react';
import { maskName } from '#cluster/base/masks.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';
import type { PopView } from '../schemas.ts';
import { getDraftSaver, type Draft } from './draft-saver.ts';
import { useContact } from './use-contact.ts';

const LOAD_RETRY_MS = 5000;

/** Proposes a text for the note of the current call. `accept` adds it to the note. */
export type NoteSuggestion = ComponentType<{
  readonly callId: string;
  readonly accept: (text: string) => void;
}>;

const NOTE_LENGTH_MAX = 4000;

interface NoteFormProps {
  readonly Suggestion: NoteSuggestion;
  readonly draft: Draft;
  /** False if the page no longer shows the draft's call or patient. */
  readonly isCurrent: boolean;
  readonly change: (draft: Draft) => void;
  readonly setFocused: (isFocused: boolean) => void;
}

function SaveState({ draft: { text, isSaved, error } }: { readonly draft: Draft }): ReactNode {
  const t = useTexts();
  if (error === undefined)
    return (
      <span className="hint note-state">
        {text === '' ? '' : t(isSaved ? 'callNote.stored' : 'callNote.storing')}
      </span>
    );
  return (
    <span className="bad-text note-state" role="alert">
      {error.body.retryable
        ? t('callNote.retrying')
        : t('callNote.notStored', { reason: errorText(t, error) })}
    </span>
  );
}

function NoteForm({ Suggestion, draft, isCurrent, change, setFocused }: NoteFormProps): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const { message } = App.useApp();
  const { isBusy, notice, send } = useSubmission();
  const { callId, patientRef, maskedName: name, text } = draft;
  const earlierTitle = patientRef === '' ? t('callNote.earlier') : t('callNote.unsent', { name });
  const canSend = patientRef !== '' && text.trim() !== '';
  const clear = (): void => change({ ...draft, text: '', isOpen: false });
  const sendToHis = (): void => {
    if (!canSend || isBusy) return;
    const input = { params: { callId, patientRef }, body: { text: text.trim() } };
    send(
      () => callApi('POST /api/calls/:callId/patients/:patientRef/notes', input),
      ({ delivery }) => {
        void message.success(t(delivery === 'noInterface' ? 'noteDelivery.noInterface' : 'callNote.saved'));
        clear();
        void client.invalidateQueries({ queryKey: ['contacts', callId] });
      },
    );
  };
  return (
    <div className={isCurrent ? 'call-note' : 'call-note call-note-unsent'}>
      {isCurrent ? null : <b>{earlierTitle}</b>}
      <Input.TextArea
        aria-label={isCurrent ? t('callNote.title') : earlierTitle}
        rows={3}
        maxLength={NOTE_LENGTH_MAX}
        readOnly={isBusy}
        placeholder={t('callNote.help')}
        value={text}
        onChange={({ target }) => change({ ...draft, text: target.value })}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
        onKeyDown={({ key, ctrlKey }) => {
          if (key === 'Enter' && ctrlKey) sendToHis();
        }}
      />
      {notice}
      {isCurrent && !isBusy && (
        <Suggestion
          callId={callId}
          accept={(added) =>
            change({ ...draft, text: `${text.trimEnd()}\n${added}`.trim().slice(0, NOTE_LENGTH_MAX) })
          }
        />
      )}
      <div className="note-actions">
        {patientRef === '' ? null : (
          <SmallButton type="primary" loading={isBusy} disabled={!canSend} onClick={sendToHis}>
            {t('callNote.save')}
            {isCurrent ? <kbd>Ctrl+Enter</kbd> : null}
          </SmallButton>
        )}
        {isCurrent || patientRef === '' || !draft.isSaved ? null : (
          <SmallButton onClick={() => change({ ...draft, isOpen: false })}>{t('callNote.keep')}</SmallButton>
        )}
        {isCurrent ? null : (
          <ConfirmButton
            size="small"
            label={t('callNote.discard')}
            question={t('callNote.discardSure')}
            onConfirm={clear}
          />
        )}
        <SaveState draft={draft} />
      </div>
    </div>
  );
}

export function NotesPanel({ Suggestion }: { readonly Suggestion: NoteSuggestion }): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const contact = useContact();
  const saver = getDraftSaver(useSite().account.accountId);
  const drafts = useSyncExternalStore(saver.subscribe, () => saver.drafts).filter(({ isOpen }) => isOpen);
  const [focusedCallId, setFocusedCallId] = useState<string>();
  useQuery({
    queryKey: ['noteDrafts'],
    queryFn: async () => {
      saver.load((await callApi('GET /api/note-drafts')).drafts);
      return true;
    },
    refetchInterval: ({ state }) => state.status === 'error' && LOAD_RETRY_MS,
  });
  const callId = contact?.phase === 'ringing' ? undefined : contact?.callId;
  const patientRef = contact?.patientRef ?? '';
  const maskedName = maskName(client.getQueryData<PopView>(['pop', callId])?.card?.patient.name ?? '');
  // A note belongs to the first patient shown, so choosing another never misfiles it.
  const current = drafts.findLast(
    (draft) => draft.callId === callId && (patientRef === '' || ['', patientRef].includes(draft.patientRef)),
  );
  useEffect(() => {
    if (current?.patientRef === '' && patientRef !== '') saver.change({ ...current, patientRef, maskedName });
  }, [current, patientRef, maskedName, saver]);
  const blank = { draftId: '', patientRef, maskedName, text: '', isOpen: true, isSaved: true };
  // A saved note without a patient cannot be sent to the HIS, so it needs no further attention.
  const earlier = drafts.filter(
    (draft) =>
      draft !== current &&
      draft.text !== '' &&
      (draft.patientRef !== '' || !draft.isSaved || draft.callId === focusedCallId),
  );
  const forms = callId === undefined ? earlier : [current ?? { ...blank, callId }, ...earlier];
  return (
    <WorkspacePanel title={t('callNote.title')} keys="Alt+N" isCompact isHidden={forms.length === 0}>
      <div className="call-notes">
        {forms.map((draft, index) => (
          <NoteForm
            // The box that is being typed in keeps its key, and so the focus, when wrap-up ends.
            key={
              forms.findIndex((one) => one.callId === draft.callId) === index ? draft.callId : draft.draftId
            }
            Suggestion={Suggestion}
            draft={draft}
            isCurrent={!earlier.includes(draft)}
            change={(next) =>
              saver.change(next.draftId === '' ? { ...next, draftId: crypto.randomUUID() } : next)
            }
            setFocused={(isFocused) => setFocusedCallId(isFocused ? draft.callId : undefined)}
          />
        ))}
      </div>
    </WorkspacePanel>
  );
}
