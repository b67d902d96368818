/** The caller's history: the other notes of this call, and the earlier contacts of the patient or, without one, of the number. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ContactView, NoteView } from '#appliance/business/patients/screen-pop/schemas.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { agentName, departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { EarlierTranscript } from '../../../channels/inbox/ui/transcript.tsx';
import { useContact, type Contact } from '../../../patients/screen-pop/ui/use-contact.ts';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';

/** How often the history is read again after an error, or while a note waits for the HIS. */
const POLL_MS = 5000;
const UNDELIVERED: readonly (string | null)[] = ['waiting', 'sending'];

function Notes({ notes }: { readonly notes: readonly NoteView[] }): ReactNode {
  const t = useTexts();
  return notes.map(({ noteId, author, text, delivery }) => (
    <div key={noteId} className="patient-text">
      {text}{' '}
      <span className="hint">
        — {author}
        {delivery === null ? '' : ` · ${codeText(t, 'noteDelivery', delivery)}`}
      </span>
    </div>
  ));
}

function EarlierContact({
  contact,
  callId,
}: {
  readonly contact: ContactView;
  readonly callId: string;
}): ReactNode {
  const { t, language, minute } = useTranslator();
  const { directory } = useSite();
  const [isOpen, setOpen] = useState(false);
  const { channel, wallMs, direction, department, agent, disposition, notes } = contact;
  const facts = [
    minute(wallMs),
    channel === 'call'
      ? t(direction === 'inbound' ? 'patient.calledUs' : 'patient.weCalled')
      : t(`conversationChannel.${channel}`),
    departmentName(directory, department, language),
    agentName(directory, agent),
  ];
  return (
    <li>
      <span className="hint">{facts.filter(Boolean).join(' · ')}</span>{' '}
      {disposition === null ? null : (
        <Tag>
          {directory.dispositions.find(({ code }) => code === disposition)?.names[language] ?? disposition}
        </Tag>
      )}
      {channel === 'call' ? null : (
        <SmallButton type="link" onClick={() => setOpen(true)}>
          {t('inbox.read')}
        </SmallButton>
      )}
      {isOpen ? (
        <Dialog title={t('inbox.historyTitle')} close={() => setOpen(false)}>
          <EarlierTranscript callId={callId} conversationId={contact.callId} />
        </Dialog>
      ) : null}
      <Notes notes={notes} />
    </li>
  );
}

function History({ callId, patientRef, isIdentifying }: Contact): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/calls/:callId/contacts', {
    params: { callId },
    queryKey: ['contacts', callId, patientRef],
    enabled: !isIdentifying,
    refetchInterval: ({ state: { status, data } }) =>
      (status === 'error' || data?.notes.some(({ delivery }) => UNDELIVERED.includes(delivery)) === true) &&
      POLL_MS,
  });
  return (
    <QueryResult query={query}>
      {({ notes, earlier }) => (
        <ul className="contact-history">
          {notes.length === 0 ? null : (
            <li>
              <span className="hint">{t('callNote.ofThisCall')}</span>
              <Notes notes={notes} />
            </li>
          )}
          {earlier.map((contact) => (
            <EarlierContact key={contact.callId} contact={contact} callId={callId} />
          ))}
          {earlier.length === 0 ? <li className="hint">{t('patient.noContacts')}</li> : null}
        </ul>
      )}
    </QueryResult>
  );
}

export function HistoryPanel(): ReactNode {
  const t = useTexts();
  const contact = useContact();
  return (
    <WorkspacePanel title={t('patient.contacts')} keys="Alt+Y" isHidden={contact === undefined}>
      {contact && <History {...contact} />}
    </WorkspacePanel>
  );
}
