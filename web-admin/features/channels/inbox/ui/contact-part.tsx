import type { ReactNode } from 'react';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { Transcript } from './transcript.tsx';

export default function ContactMessages({ contact }: ContactProps): ReactNode {
  const query = useApi('GET /api/conversations/:conversationId', {
    params: { conversationId: contact.contactId },
  });
  return <Transcript query={query} />;
}
