/** One ticket, with the actions that take it from open to closed. */
import { Button, Drawer, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { TEXT_LENGTH_MAX } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketChange, TicketView } from '#appliance/business/patients/tickets/schemas.ts';
import { isMasked } from '#cluster/base/masks.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { minuteText } from '#cluster/base/formats.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { CallButton } from './call-button.tsx';
import { PlayMessage } from './play-message.tsx';
import { CloseTicket, EditTicket } from './ticket-forms.tsx';
import { Attachments, History } from './ticket-history.tsx';
import { Due, PriorityTag, StatusTag, titleOf, useReloadTickets } from './ticket-parts.tsx';

interface TicketProps {
  readonly ticket: TicketView;
}

const DRAWER_WIDTH = 680;

function Phone({ ticket: { ticketId, phone: number } }: TicketProps): ReactNode {
  const { t, phone } = useTranslator();
  const { notice, send } = useSubmission();
  const [full, setFull] = useState<string>();
  const reveal = (): void => {
    send(
      () => callApi('POST /api/tickets/:ticketId/number', { params: { ticketId } }),
      (answer) => {
        setFull(answer.number);
      },
    );
  };
  return (
    <>
      {phone(full ?? number)}{' '}
      {full === undefined && isMasked(number) ? (
        <SmallButton title={t('calls.revealHelp')} onClick={reveal}>
          {t('calls.reveal')}
        </SmallButton>
      ) : null}
      {notice}
    </>
  );
}

function Facts({ ticket }: TicketProps): ReactNode {
  const { t, department } = useTranslator();
  const { settings } = useSite();
  const time = (wallMs: number): string => minuteText(wallMs, settings.zone);
  const target = (dueWallMs: number, doneWallMs: number | null): ReactNode => (
    <>
      {time(dueWallMs)}{' '}
      {doneWallMs === null ? null : (
        <span className={doneWallMs > dueWallMs ? 'bad-text' : 'hint'}>
          {t(doneWallMs > dueWallMs ? 'tickets.missed' : 'tickets.met')}
        </span>
      )}
    </>
  );
  const facts: readonly (readonly [string, ReactNode])[] = [
    [t('ticketField.type'), t(`ticketType.${ticket.type}`)],
    [
      t('tickets.channel'),
      <ContactLink key="contact" contactId={ticket.contactId ?? ''} channel={ticket.channel}>
        {codeText(t, 'ticketChannel', ticket.channel)}
      </ContactLink>,
    ],
    [t('ticketField.department'), department(ticket.department)],
    [t('ticketField.assignee'), ticket.assignee === '' ? t('tickets.unassigned') : ticket.assigneeName],
    [t('tickets.patient'), ticket.patientName ?? '—'],
    [t('ticketField.phone'), ticket.phone === '' ? '—' : <Phone key={ticket.phone} ticket={ticket} />],
    [t('tickets.responseDue'), target(ticket.responseDueWallMs, ticket.respondedWallMs)],
    [t('tickets.resolutionDue'), target(ticket.resolutionDueWallMs, ticket.resolvedWallMs)],
  ];
  return (
    <dl className="ticket-facts">
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Actions({ ticket }: TicketProps): ReactNode {
  const t = useTexts();
  const { accountId } = useSite().account;
  const reload = useReloadTickets();
  const { isBusy, notice, send } = useSubmission();
  const [dialog, setDialog] = useState<'edit' | 'close'>();
  const { ticketId, revision, status, assignee } = ticket;
  const action = (label: string, onClick: () => void, isNext = false): ReactNode => (
    <Button type={isNext ? 'primary' : 'default'} disabled={isBusy} onClick={onClick}>
      {label}
    </Button>
  );
  const apply = (change: TicketChange) => () => {
    const request = { params: { ticketId }, body: { revision, change } };
    send(
      () => callApi('PATCH /api/tickets/:ticketId', request).finally(() => void reload()),
      t('tickets.saved'),
    );
  };
  const show = (name?: 'edit' | 'close') => () => {
    setDialog(name);
  };
  const isActive = status === 'open' || status === 'inProgress';
  return (
    <>
      <div className="ticket-actions">
        {status === 'open' || (isActive && assignee !== accountId)
          ? action(t('tickets.take'), apply({ status: 'inProgress', assignee: accountId }), status === 'open')
          : null}
        {isActive
          ? action(t('tickets.resolve'), apply({ status: 'resolved' }), status === 'inProgress')
          : null}
        {status === 'closed' ? null : action(t('tickets.close'), show('close'), status === 'resolved')}
        {isActive ? null : action(t('tickets.reopen'), apply({ status: 'inProgress' }))}
        {ticket.phone === '' ? null : (
          <CallButton
            label={t('tickets.call')}
            dial={() =>
              callApi('POST /api/tickets/:ticketId/call', { params: { ticketId } }).finally(
                () => void reload(),
              )
            }
          />
        )}
        {action(t('tickets.edit'), show('edit'))}
      </div>
      {notice}
      {dialog === 'edit' ? <EditTicket ticket={ticket} close={show()} /> : null}
      {dialog === 'close' ? <CloseTicket ticket={ticket} close={show()} /> : null}
    </>
  );
}

/** The text is kept until it has been saved, also while the ticket is closed in between. */
function Comment({ ticket: { ticketId } }: TicketProps): ReactNode {
  const t = useTexts();
  const { accountId } = useSite().account;
  const reload = useReloadTickets();
  const { isBusy, notice, send } = useSubmission();
  const key = `ticket comment ${ticketId}`;
  const [text, setText] = useState(() => (findUnsavedInput(key, accountId) as string | undefined) ?? '');
  const [requestKey, setRequestKey] = useState(() => crypto.randomUUID());
  const edit = (typed: string): void => {
    setText(typed);
    keepUnsavedInput(key, accountId, typed === '' ? undefined : typed);
  };
  const save = (): void => {
    if (text.trim() === '') return;
    send(
      () =>
        callApi('POST /api/tickets/:ticketId/comments', { params: { ticketId }, body: { requestKey, text } }),
      () => {
        edit('');
        setRequestKey(crypto.randomUUID());
        void reload();
      },
    );
  };
  return (
    <>
      <div className="ticket-comment">
        <Input.TextArea
          aria-label={t('tickets.comment')}
          placeholder={t('tickets.commentHint')}
          rows={3}
          count={{ max: TEXT_LENGTH_MAX }}
          readOnly={isBusy}
          value={text}
          onChange={({ target }) => {
            edit(target.value);
          }}
          onPressEnter={({ ctrlKey }) => {
            if (ctrlKey) save();
          }}
        />
        <Button loading={isBusy} disabled={text.trim() === ''} onClick={save}>
          {t('tickets.comment')}
        </Button>
      </div>
      {notice}
    </>
  );
}

export function TicketDrawer({
  ticketId,
  close,
}: {
  readonly ticketId: string;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const mayEdit = useHasRole(...AGENT_ROLES);
  const query = useApi('GET /api/tickets/:ticketId', { params: { ticketId } });
  const title =
    query.data === undefined ? t('nav.tickets') : `#${String(query.data.number)} ${titleOf(t, query.data)}`;
  return (
    <Drawer open size={DRAWER_WIDTH} title={title} onClose={close}>
      <QueryResult query={query}>
        {(ticket) => (
          <div className="ticket">
            <div className="ticket-state">
              <StatusTag ticket={ticket} />
              <PriorityTag ticket={ticket} />
              <Due ticket={ticket} />
            </div>
            {mayEdit ? <Actions ticket={ticket} /> : null}
            <Facts ticket={ticket} />
            {ticket.description === '' ? null : <div className="ticket-text">{ticket.description}</div>}
            {mayEdit && ticket.channel === 'voicemail' ? (
              <div>
                <PlayMessage callId={ticket.contactId ?? ''} />
              </div>
            ) : null}
            <Attachments ticket={ticket} mayEdit={mayEdit} />
            {mayEdit ? <Comment ticket={ticket} /> : null}
            <History events={ticket.events} />
          </div>
        )}
      </QueryResult>
    </Drawer>
  );
}
