/** One ticket, with the actions that take it from open to closed. */
import { Button, Drawer, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation, useRoute } from 'wouter';
import {
  decideAccess,
  isTicketStaff,
  listActions,
} from '#appliance/business/patients/tickets/model/ticket-access.ts';
import { nameFields, PHONE_NOTE, valueIn } from '#appliance/business/patients/tickets/model/ticket-forms.ts';
import {
  decideDeadlineResult,
  TEXT_LENGTH_MAX,
} from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketChange, TicketStep, TicketView } from '#appliance/business/patients/tickets/schemas.ts';
import { isMasked } from '#cluster/base/masks.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { StoredText } from '#web-admin/ui/stored-text.tsx';
import { minuteText } from '#cluster/base/formats.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { CallButton } from './call-button.tsx';
import { OwnerNotice } from './office-notices.tsx';
import { PlayMessage } from './play-message.tsx';
import { AssignTicket, StepDialog } from './step-dialogs.tsx';
import { CloseTicket, EditTicket } from './ticket-forms.tsx';
import { Attachments, History } from './ticket-history.tsx';
import { Due, PriorityTag, StatusTag, Title, useReloadTickets, useTicketForms } from './ticket-parts.tsx';

interface TicketProps {
  readonly ticket: TicketView;
}

type DialogName = 'edit' | 'close' | 'assign' | TicketStep['step'];

function Phone({ ticket: { ticketId, phone: number, fields } }: TicketProps): ReactNode {
  const { t, phone } = useTranslator();
  const { notice, send } = useSubmission();
  const { account } = useSite();
  const [full, setFull] = useState<string>();
  const [fullNote, setFullNote] = useState('');
  const hasMaskedNote = valueIn(fields, PHONE_NOTE).includes('*');
  const reveal = (): void => {
    send(
      () => callApi('POST /api/tickets/:ticketId/number', { params: { ticketId } }),
      (answer) => {
        setFull(answer.number);
        setFullNote(answer.note);
      },
    );
  };
  return (
    <>
      {/* A handler has no desk phone in Wardline, and calls from the device. */}
      {full === undefined || isTicketStaff(account) ? (
        phone(full ?? number)
      ) : (
        <a href={`tel:${full}`}>{phone(full)}</a>
      )}{' '}
      {hasMaskedNote && fullNote}
      {full === undefined && (isMasked(number) || hasMaskedNote) ? (
        <SmallButton title={t('calls.revealHelp')} onClick={reveal}>
          {t('calls.reveal')}
        </SmallButton>
      ) : null}
      {notice}
    </>
  );
}

function Facts({ ticket }: TicketProps): ReactNode {
  const { t, language, department } = useTranslator();
  const { forms, nameOf } = useTicketForms();
  const { settings } = useSite();
  const time = (wallMs: number): string => minuteText(wallMs, settings.zone);
  const target = (
    stage: 'response' | 'resolution',
    dueWallMs: number,
    doneWallMs: number | null,
  ): ReactNode => {
    const result = decideDeadlineResult(stage, dueWallMs, doneWallMs, ticket.events);
    return (
      <>
        {time(dueWallMs)}{' '}
        {result && <span className={result === 'met' ? 'hint' : 'bad-text'}>{t(`tickets.${result}`)}</span>}
      </>
    );
  };
  const facts: readonly (readonly [string, ReactNode])[] = [
    [t('ticketField.type'), nameOf('type', ticket.type)],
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
    ...(['owner', 'source', 'cause', 'concerned'] as const)
      .filter((name) => ticket[name] !== '')
      .map((name) => [t(`ticketField.${name}`), nameOf(name, ticket[name])] as const),
    ...nameFields(forms, ticket, language),
    [t('tickets.responseDue'), target('response', ticket.responseDueWallMs, ticket.respondedWallMs)],
    [t('tickets.resolutionDue'), target('resolution', ticket.resolutionDueWallMs, ticket.resolvedWallMs)],
  ];
  return (
    <dl className="ticket-facts">
      {facts.map(([name, value], at) => (
        <div key={at}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** What the next person has to act on: the instruction, the reply or the reason for a return. */
function LatestStep({ ticket: { events } }: TicketProps): ReactNode {
  const t = useTexts();
  const event = events.findLast(({ kind }) => ['dispatch', 'reply', 'return', 'recall'].includes(kind));
  if (event === undefined || event.text === '') return null;
  const title = `${codeText(t, 'ticketEvent', event.kind)} · ${event.actorName}`;
  return <Notice type="info" title={title} description={<div className="ticket-text">{event.text}</div>} />;
}

/** @param onReturned For the answering department, which no longer sees a ticket after returning it. */
function Actions({
  ticket,
  onReturned,
}: TicketProps & { readonly onReturned: (() => void) | undefined }): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { accountId } = account;
  const reload = useReloadTickets();
  const { isBusy, notice, send } = useSubmission();
  const [dialog, setDialog] = useState<DialogName>();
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
  const show = (name?: DialogName) => () => {
    setDialog(name);
  };
  const allowed = new Set(listActions(account, ticket));
  const isManager = allowed.has('edit');
  // The owner's agents see the ticket, but only a member of the department that has it can be its assignee.
  const mayTake = decideAccess(account, { ...ticket, owner: null }) !== 'none';
  const isUntaken = status === 'open' || (!isManager && assignee === '');
  return (
    <>
      <div className="ticket-actions">
        {allowed.has('take') && (status === 'open' || assignee !== accountId) && mayTake
          ? action(t('tickets.take'), apply({ status: 'inProgress', assignee: accountId }), isUntaken)
          : null}
        {allowed.has('reply') && action(t('tickets.reply'), show('reply'), !isManager && !isUntaken)}
        {allowed.has('take') && !isManager && action(t('tickets.assign'), show('assign'))}
        {allowed.has('dispatch') && action(t('tickets.dispatch'), show('dispatch'))}
        {allowed.has('return') && action(t('tickets.return'), show('return'))}
        {allowed.has('resolve') &&
          !allowed.has('reply') &&
          action(t('tickets.resolve'), apply({ status: 'resolved' }), status === 'inProgress')}
        {allowed.has('close') && action(t('tickets.close'), show('close'), status === 'resolved')}
        {allowed.has('reopen') && action(t('tickets.reopen'), apply({ status: 'inProgress' }))}
        {ticket.phone === '' || !isManager ? null : (
          <CallButton
            label={t('tickets.call')}
            dial={() =>
              callApi('POST /api/tickets/:ticketId/call', { params: { ticketId } }).finally(
                () => void reload(),
              )
            }
          />
        )}
        {isManager && action(t('tickets.edit'), show('edit'))}
      </div>
      {notice}
      {dialog === 'edit' ? <EditTicket ticket={ticket} close={show()} /> : null}
      {dialog === 'close' ? <CloseTicket ticket={ticket} close={show()} /> : null}
      {dialog === 'assign' ? <AssignTicket ticket={ticket} close={show()} /> : null}
      {dialog === 'dispatch' || dialog === 'reply' || dialog === 'return' ? (
        <StepDialog
          step={dialog}
          ticket={ticket}
          close={show()}
          onSaved={(dialog === 'return' ? onReturned : undefined) ?? show()}
        />
      ) : null}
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
  const { account } = useSite();
  const query = useApi('GET /api/tickets/:ticketId', { params: { ticketId } });
  const title = query.data === undefined ? t('nav.tickets') : <Title ticket={query.data} />;
  const access = query.data === undefined ? 'none' : decideAccess(account, query.data);
  const mayEdit = access === 'manage' || access === 'handle';
  return (
    <Drawer open size="min(680px, 100vw)" title={title} onClose={close}>
      <QueryResult query={query}>
        {(ticket) => (
          <div className="ticket">
            <div className="ticket-state">
              <StatusTag ticket={ticket} />
              <PriorityTag ticket={ticket} />
              <Due ticket={ticket} />
            </div>
            {mayEdit ? (
              <Actions ticket={ticket} onReturned={access === 'manage' ? undefined : close} />
            ) : null}
            {isTicketStaff(account) && <OwnerNotice ticket={ticket} />}
            {ticket.description === '' ? null : (
              <div className="ticket-text">
                <StoredText text={ticket.description} />
              </div>
            )}
            <LatestStep ticket={ticket} />
            <Facts ticket={ticket} />
            {access === 'manage' && ticket.channel === 'voicemail' ? (
              <div>
                <PlayMessage callId={ticket.contactId ?? ''} />
              </div>
            ) : null}
            <Attachments ticket={ticket} access={access} />
            {mayEdit ? <Comment ticket={ticket} /> : null}
            <History events={ticket.events} />
          </div>
        )}
      </QueryResult>
    </Drawer>
  );
}

/** Shows the ticket of the address `#/tickets/<ID>`. */
export function RoutedTicket(): ReactNode {
  const [, navigate] = useLocation();
  const ticketId = useRoute('/tickets/:ticketId')[1]?.ticketId;
  if (ticketId === undefined) return null;
  return <TicketDrawer key={ticketId} ticketId={ticketId} close={() => navigate('/tickets')} />;
}
