import type { ReactNode } from 'react';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { CALL_READERS } from '../model/roles.ts';

interface ContactLinkProps {
  readonly contactId: string;
  readonly channel?: string;
  /** For a page whose state would be lost. */
  readonly isNewTab?: boolean;
  readonly children: ReactNode;
}

/** Links to a contact's page, or shows plain text if the user's roles cannot open it. */
export function ContactLink({ contactId, channel, isNewTab, children }: ContactLinkProps): ReactNode {
  const mayOpen = useHasRole(...(channel === 'chat' || channel === 'sms' ? SUPERVISOR_ROLES : CALL_READERS));
  // The demo's generated history has no CDRs.
  if (!mayOpen || contactId === '' || contactId.startsWith('demo-')) return children;
  return (
    <a
      className="contact-link"
      href={`#/contacts/${encodeURIComponent(contactId)}`}
      target={isNewTab === true ? '_blank' : undefined}
    >
      {children}
    </a>
  );
}
