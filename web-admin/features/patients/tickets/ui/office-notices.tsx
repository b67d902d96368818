/** Says what to set, or whom to ask, while complaints have no impartial owner (ADR 187). */
import type { ReactNode } from 'react';
import { officeOf } from '#appliance/business/patients/tickets/model/hand-over.ts';
import { SLA_EDITORS } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketView } from '#appliance/business/patients/tickets/schemas.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

/** Whether the site has no complaints office, and this user can choose one. */
function useShouldChoose(): boolean {
  const { departments } = useSite().directory;
  const mayChoose = useHasRole(...SLA_EDITORS);
  const { data } = useApi('GET /api/ticket-forms', { enabled: mayChoose, staleTime: TODO_REFRESH_MS });
  return mayChoose && data !== undefined && departments.length > 0 && officeOf(data, departments) === '';
}

export function OfficeTodo(): ReactNode {
  const t = useTexts();
  return useShouldChoose() && <Todo path="tickets" action="tickets.forms" text={t('tickets.chooseOffice')} />;
}

export function OfficeNotice({ choose }: { readonly choose: () => void }): ReactNode {
  const t = useTexts();
  const action = <SmallButton onClick={choose}>{t('tickets.chooseOffice')}</SmallButton>;
  return useShouldChoose() && <Notice type="warning" title={t('tickets.officeMissing')} action={action} />;
}

export function OwnerNotice({ ticket }: { readonly ticket: TicketView }): ReactNode {
  const { t, department } = useTranslator();
  const { status, settler, concerned } = ticket;
  if (status === 'closed') return null;
  if (settler === 'supervisor') return <Notice type="warning" title={t('tickets.officeMissing')} />;
  if (concerned !== (ticket.owner || ticket.department)) return null;
  return <Notice type="info" title={t('tickets.aboutOwner', { department: department(concerned) })} />;
}
