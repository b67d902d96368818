/** The history of calls, chats and SMS. `#/contacts/<ID>` shows one contact. */
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { ContactDetail } from './contact-detail.tsx';
import { ContactSearch } from './contact-search.tsx';
import './contacts.css';

export default function ContactsPage(): ReactNode {
  const [location] = useLocation();
  const [, , contactId = ''] = location.split('/');
  // The list stays mounted behind a contact so that it keeps its search, but a direct link does not load it.
  const [hasList, setHasList] = useState(false);
  if (contactId === '' && !hasList) setHasList(true);
  return (
    <>
      {contactId === '' ? null : <ContactDetail key={contactId} contactId={contactId} />}
      {hasList ? (
        <div hidden={contactId !== ''}>
          <ContactSearch />
        </div>
      ) : null}
    </>
  );
}
