/** A ticket's attachments, comments and history. */
import { DeleteOutlined, PaperClipOutlined } from '@ant-design/icons';
import { App, Button, Popconfirm, Timeline } from 'antd';
import { useRef, type ReactNode } from 'react';
import {
  ATTACHMENT_BYTES_MAX,
  ATTACHMENT_EXTENSIONS,
} from '#appliance/business/patients/tickets/model/attachment-types.ts';
import { ticketHints } from '#appliance/business/patients/tickets/model/hints.ts';
import type { TicketAccess } from '#appliance/business/patients/tickets/model/ticket-access.ts';
import type { TicketEvent, TicketView } from '#appliance/business/patients/tickets/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, fetchBlob, saveFile } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, fixText, useI18n } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { toBase64 } from '#web-admin/ui/upload.ts';
import { minuteText, NO_VALUE } from '#cluster/base/formats.ts';
import { useReloadTickets, useTicketForms } from './ticket-parts.tsx';

/** The history says that these have changed, without their new values. */
const TEXTS_NOT_SHOWN = ['subject', 'description', 'phone', 'fields'];
const VALUE_TEXTS: Readonly<Record<string, string>> = {
  status: 'ticketStatus',
  priority: 'ticketPriority',
};

export function Attachments({
  ticket,
  access,
}: {
  readonly ticket: TicketView;
  readonly access: TicketAccess;
}): ReactNode {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const reload = useReloadTickets();
  const { isBusy, notice, send } = useSubmission();
  const picker = useRef<HTMLInputElement>(null);
  const { ticketId, attachments } = ticket;
  const change = (work: () => Promise<unknown>): void => {
    send(work, () => void reload());
  };
  const attach = (file: File): void => {
    if (file.size > ATTACHMENT_BYTES_MAX)
      void message.error(fixText(language, { fix: ticketHints.attachmentSize.en }));
    else
      change(async () =>
        callApi('POST /api/tickets/:ticketId/attachments', {
          params: { ticketId },
          body: { name: file.name, base64: await toBase64(file) },
        }),
      );
  };
  return (
    <div className="ticket-files">
      {attachments.map(({ sha256, name, bytes }) => {
        const params = { ticketId, sha256 };
        return (
          <span key={sha256}>
            <SmallButton
              icon={<PaperClipOutlined aria-hidden />}
              onClick={() =>
                send(
                  () => fetchBlob('GET /api/tickets/:ticketId/attachments/:sha256', { params }),
                  (file) => saveFile(file, name),
                )
              }
            >
              {name} ({Math.ceil(bytes / 1024)} KB)
            </SmallButton>
            {access === 'manage' ? (
              <Popconfirm
                title={t('tickets.removeFile', { name })}
                onConfirm={() => {
                  change(() => callApi('DELETE /api/tickets/:ticketId/attachments/:sha256', { params }));
                }}
              >
                <Button
                  size="small"
                  type="text"
                  icon={<DeleteOutlined />}
                  aria-label={t('tickets.removeFile', { name })}
                />
              </Popconfirm>
            ) : null}
          </span>
        );
      })}
      {access === 'manage' || access === 'handle' ? (
        <SmallButton type="dashed" loading={isBusy} onClick={() => picker.current?.click()}>
          {t('tickets.attach')}
        </SmallButton>
      ) : null}
      <input
        ref={picker}
        hidden
        type="file"
        accept={ATTACHMENT_EXTENSIONS.map((extension) => `.${extension}`).join()}
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) attach(file);
          target.value = '';
        }}
      />
      {notice}
    </div>
  );
}

function Entry({ event }: { readonly event: TicketEvent }): ReactNode {
  const { t } = useI18n();
  const { nameOf } = useTicketForms();
  const { settings } = useSite();
  const { kind, actorName, wallMs, detail, text } = event;
  const describe = ({ name, value }: TicketEvent['detail'][number]): string => {
    if (name === 'stage') return codeText(t, 'ticketStage', value);
    const field = codeText(t, 'ticketField', name);
    if (value === '' && name === 'assignee') return t('tickets.unassigned');
    if (value === '') return TEXTS_NOT_SHOWN.includes(name) ? field : `${field} → ${NO_VALUE}`;
    return `${field} → ${codeText(t, VALUE_TEXTS[name] ?? '', nameOf(name, value))}`;
  };
  return (
    <>
      <div className="hint">
        {minuteText(wallMs, settings.zone)} · {actorName === '' ? t('tickets.system') : actorName}
      </div>
      {kind === 'comment' ? null : (
        <div>{[codeText(t, 'ticketEvent', kind), ...detail.map(describe)].join(' · ')}</div>
      )}
      {kind === 'changed' && text !== '' ? (
        <details>
          <summary className="hint">{t('tickets.earlierText')}</summary>
          <div className="ticket-text">{text}</div>
        </details>
      ) : (
        <div className="ticket-text">{text}</div>
      )}
    </>
  );
}

export function History({ events }: Pick<TicketView, 'events'>): ReactNode {
  const items = events.toReversed().map((event) => ({
    key: event.eventId,
    color: { escalated: 'red', comment: 'blue', reply: 'green' }[event.kind] ?? 'gray',
    content: <Entry event={event} />,
  }));
  return <Timeline className="gap-above" items={items} />;
}
