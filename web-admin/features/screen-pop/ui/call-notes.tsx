/** Call notes and earlier contacts. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Card, Input, Popconfirm } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '../../../ui/api.ts';
import { useSubmission } from '../../../ui/form-frame.tsx';
import { codeText, useI18n, useTexts } from '../../../ui/i18n.tsx';
import { QueryResult } from '../../../ui/notice.tsx';
import { agentName, departmentName, useSite } from '../../../ui/site-context.ts';
import { findUnsavedInput, keepUnsavedInput } from '../../../ui/unsaved-input.ts';
import type { NoteView } from '../api.ts';
import { PatientSection, useMinuteText } from './patient-card.tsx';

/** How often the state of a note is read while it waits for the HIS. */
const DELIVERY_POLL_MS = 5000;
const UNDELIVERED: readonly (string | null)[] = ['waiting', 'sending'];

/** A note that has not been sent. It belongs to one patient, so choosing another never misfiles it. */
export interface Draft {
  readonly callId: string;
  readonly patientRef: string;
  readonly maskedName: string;
  readonly text: string;
}

export function isSameSubject(one: Draft, other: Draft): boolean {
  return one.callId === other.callId && one.patientRef === other.patientRef;
}

/** Returns the drafts, which outlive their call, and a function that replaces one. An empty text removes it. */
export function useDrafts(): readonly [readonly Draft[], (draft: Draft) => void] {
  const { accountId } = useSite().account;
  const read = (): readonly Draft[] =>
    (findUnsavedInput('callNotes', accountId) as Draft[] | undefined) ?? [];
  const [drafts, setDrafts] = useState(read);
  const keep = (draft: Draft): void => {
    const known = read();
    const replaced = known.some((one) => isSameSubject(one, draft))
      ? known.map((one) => (isSameSubject(one, draft) ? draft : one))
      : [...known, draft];
    const next = replaced.filter(({ text }) => text !== '');
    keepUnsavedInput('callNotes', accountId, next.length === 0 ? undefined : next);
    setDrafts(next);
  };
  return [drafts, keep];
}

interface NoteFormProps {
  readonly draft: Draft;
  /** False if the page no longer shows the draft's patient. */
  readonly isCurrent: boolean;
  readonly keep: (draft: Draft) => void;
  readonly onSaved: () => void;
}

export function NoteForm({ draft, isCurrent, keep, onSaved }: NoteFormProps): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const { isBusy, notice, send } = useSubmission();
  const { callId, patientRef, maskedName, text } = draft;
  const title = isCurrent ? t('callNote.title') : t('callNote.unsent', { name: maskedName });
  const save = (): void => {
    const input = { params: { callId, patientRef }, body: { text: text.trim() } };
    send(
      () => callApi('POST /api/calls/:callId/patients/:patientRef/notes', input),
      ({ delivery }) => {
        void message.success(t(delivery === 'noInterface' ? 'noteDelivery.noInterface' : 'callNote.saved'));
        keep({ ...draft, text: '' });
        onSaved();
      },
    );
  };
  return (
    <Card size="small" title={title} className={isCurrent ? 'call-note' : 'call-note call-note-unsent'}>
      <Input.TextArea
        aria-label={title}
        rows={3}
        maxLength={4000}
        readOnly={isBusy}
        placeholder={t('callNote.help')}
        value={text}
        onChange={({ target }) => keep({ ...draft, text: target.value })}
      />
      {notice}
      <span className="row-acts">
        <Button type="primary" loading={isBusy} disabled={text.trim() === ''} onClick={save}>
          {t('callNote.save')}
        </Button>
        {isCurrent ? null : (
          <Popconfirm title={t('callNote.discardSure')} onConfirm={() => keep({ ...draft, text: '' })}>
            <Button>{t('callNote.discard')}</Button>
          </Popconfirm>
        )}
      </span>
    </Card>
  );
}

function Note({ note: { author, text, delivery } }: { readonly note: NoteView }): ReactNode {
  const t = useTexts();
  return (
    <div className="patient-text">
      {text}{' '}
      <span className="hint">
        — {author}
        {delivery === null ? '' : ` · ${codeText(t, 'noteDelivery', delivery)}`}
      </span>
    </div>
  );
}

/** The notes of this call, and the earlier calls of the selected patient or, without one, of the number. */
export function Contacts({
  callId,
  patientRef,
}: {
  readonly callId: string;
  readonly patientRef: string;
}): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const at = useMinuteText();
  const query = useQuery({
    queryKey: ['contacts', callId, patientRef],
    queryFn: () => callApi('GET /api/calls/:callId/contacts', { params: { callId } }),
    refetchInterval: ({ state }) =>
      state.data?.notes.some(({ delivery }) => UNDELIVERED.includes(delivery)) === true && DELIVERY_POLL_MS,
  });
  return (
    <QueryResult query={query}>
      {({ notes, earlier }) => (
        <>
          <PatientSection
            title={t('patient.contacts')}
            rows={earlier.map(
              ({ callId: id, wallMs, direction, department, agent, disposition, notes: ofCall }) => (
                <li key={id}>
                  <time>{at(wallMs)}</time>
                  <div>
                    {[
                      t(direction === 'inbound' ? 'patient.calledUs' : 'patient.weCalled'),
                      departmentName(directory, department, language),
                      agentName(directory, agent),
                      directory.dispositions.find(({ code }) => code === disposition)?.names[language],
                    ]
                      .filter(Boolean)
                      .join(' · ')}
                    {ofCall.map((note) => (
                      <Note key={note.noteId} note={note} />
                    ))}
                  </div>
                </li>
              ),
            )}
          />
          {notes.length === 0 ? null : (
            <section className="patient-section">
              <h3>{t('callNote.ofThisCall')}</h3>
              {notes.map((note) => (
                <Note key={note.noteId} note={note} />
              ))}
            </section>
          )}
        </>
      )}
    </QueryResult>
  );
}
