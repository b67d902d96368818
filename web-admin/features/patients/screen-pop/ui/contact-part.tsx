import type { ReactNode } from 'react';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import './screen-pop.css';

export default function ContactNotes({ contact: { contactId } }: ContactProps): ReactNode {
  const { t, dateTime } = useTranslator();
  const query = useApi('GET /api/contacts/:contactId/notes', { params: { contactId } });
  return (
    <QueryResult query={query}>
      {({ notes, withheld }) => (
        <>
          {notes.map(({ noteId, author, wallMs, text }) => (
            <div key={noteId} className="patient-text">
              {text}{' '}
              <span className="hint">
                — {author} · {dateTime(wallMs)}
              </span>
            </div>
          ))}
          {withheld > 0 && <span className="hint">{t('callNote.withheld', { count: withheld })}</span>}
        </>
      )}
    </QueryResult>
  );
}
