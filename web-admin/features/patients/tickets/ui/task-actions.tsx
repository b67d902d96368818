import type { ReactNode } from 'react';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import type { TaskPartProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { TicketDrawer } from './ticket-drawer.tsx';

export default function OpenTicket({ part, reload }: TaskPartProps): ReactNode {
  const t = useTexts();
  return (
    <DialogButton size="small" label={t('tickets.openTask')} onClosed={() => void reload()}>
      {(close) => <TicketDrawer ticketId={part.id} close={close} />}
    </DialogButton>
  );
}
