/** A chat or SMS conversation, as a supervisor sees it. */
import { Drawer } from 'antd';
import type { ReactNode } from 'react';
import type { ConversationSummary } from '#appliance/business/channels/inbox/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { ConversationActions, EmergencyNotice } from './conversation-actions.tsx';
import { useConversationName } from './conversation-tabs.tsx';
import { Transcript, useMessages } from './transcript.tsx';

export function ConversationDrawer(props: {
  readonly conversation: ConversationSummary;
  readonly close: () => void;
}): ReactNode {
  const { conversation, close } = props;
  const t = useTexts();
  const nameOf = useConversationName();
  const link = <ContactLink contactId={conversation.conversationId}>{t('calls.openContact')}</ContactLink>;
  return (
    <Drawer open title={nameOf(conversation)} extra={link} size={520} onClose={close}>
      <div className="conversation">
        <ConversationActions conversation={conversation} />
        <EmergencyNotice conversation={conversation} />
        <Transcript query={useMessages(conversation)} />
      </div>
    </Drawer>
  );
}
