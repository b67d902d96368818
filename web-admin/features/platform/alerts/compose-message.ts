/** Words alert messages in a channel's language. */
import { localeTimeText } from '#cluster/base/calendar.js';
import { foldText } from '#cluster/base/written-text.js';
import type { Directory } from '#appliance/business/base/directory.js';
import type { Translations } from '#web-admin/ui/messages.js';
import type { Alert, ChannelInput, Delivery } from './schemas.js';
import { describeAlarm } from './model/alarm-text.js';
import { isNotice, TICKET_NOTICE } from './model/alerts.js';

export interface Message {
  /** The same for every attempt, so that a receiver can drop duplicates. */
  readonly id: string;
  readonly subject: string;
  readonly text: string;
  /** The body of a generic webhook (docs/integrator/monitoring.md). */
  readonly json: object;
  /** Only for e-mail. */
  readonly attachments?: readonly { filename: string; contentType: string; content: Buffer }[];
}

export interface MessageContext {
  readonly siteId: string;
  readonly zone: string;
  readonly node: string;
  readonly directory: Pick<Directory, 'departments' | 'trunks'>;
  readonly messages: Translations;
}

type Language = ChannelInput['language'];

type Wording = Pick<MessageContext, 'directory' | 'messages'>;

function wordsOf(alert: Alert, language: Language, { directory, messages }: Wording) {
  const nameOf = (id: string): string =>
    directory.departments.find((one) => one.id === id)?.names[language] ?? id;
  return describeAlarm(alert, messages[language], nameOf, directory);
}

/** Returns the folded text in which the history is searched. It covers both languages. */
export function searchTextOf(alert: Alert, wording: Wording): string {
  const { code, acknowledgement } = alert;
  const titles = (['zh', 'en'] as const).map((language) => wordsOf(alert, language, wording).title);
  return foldText([code, ...titles, acknowledgement?.by, acknowledgement?.note].join('\n'));
}

export function composeMessage(
  alert: Alert,
  event: Delivery['event'] | 'test',
  language: Language,
  { siteId, zone, node, directory, messages }: MessageContext,
): Message {
  const texts = messages[language];
  const { alertId, code, severity, params, raisedWallMs } = alert;
  const clearedWallMs = event === 'cleared' ? alert.clearedWallMs : null;
  const { title, next } = wordsOf(alert, language, { directory, messages });
  const format = (wallMs: number): string =>
    localeTimeText(wallMs, zone, 'sv-SE', { dateStyle: 'short', timeStyle: 'long' });
  const id = `${alertId}-${event}`;
  const notice = code === TICKET_NOTICE ? 'ticket' : 'approval';
  const subject = `[Wardline ${siteId}] [${texts[`alertEvent.${isNotice(alert) ? notice : event}`]}] ${title}`;
  const lines = [
    subject,
    texts['alertMessage.raised'] + format(raisedWallMs),
    clearedWallMs === null
      ? texts['alertMessage.next'] + next
      : texts['alertMessage.cleared'] + format(clearedWallMs),
    texts['alertMessage.node'] + node.toUpperCase(),
  ];
  const json = {
    id,
    alertId,
    event: event === 'cleared' || event === 'test' ? event : 'raised',
    siteId,
    node,
    code,
    severity,
    params,
    title,
    nextAction: next,
    raisedAt: new Date(raisedWallMs).toISOString(),
    clearedAt: clearedWallMs === null ? null : new Date(clearedWallMs).toISOString(),
  };
  return { id, subject, text: lines.join('\n'), json };
}
