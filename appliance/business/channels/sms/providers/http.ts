/** A gateway such as Kannel, whose request the operator writes with placeholders. */
import { fillVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import type { HttpProvider } from '../gateways/http-gateway.js';
import {
  DELIVERED,
  findFinalStatus,
  gatewayNumber,
  safeCode,
  type InboundEvent,
} from '../gateways/sms-gateway.js';

const KANNEL_STATES = new Map([
  ['1', DELIVERED],
  ['2', 'FAILED'],
  ['4', 'BUFFERED'],
  ['8', 'ACCEPTD'],
  ['16', 'REJECTD'],
]);
/** SMPP's words, the usual English ones, and the form of the Chinese carriers' codes. */
const FAILURE = /^(UNDELIV\w*|EXPIRED|DELETED|REJECTE?D|FAIL\w*|[A-Z]{2}:\d{4})$/i;

/** Each gateway numbers its states in its own way. A guess could resend a message that has arrived. */
function readReceipt(gatewayId: string, given: string, settings: Partial<SmsGatewaySettings>): InboundEvent {
  const { deliveredStatus, failedStatus } = settings;
  const isListed = (list = ''): boolean => given !== '' && list.split(/[ ,，]+/).includes(given);
  if (isListed(deliveredStatus)) return { kind: 'receipt', gatewayId, status: DELIVERED };
  if (isListed(failedStatus)) return { kind: 'receipt', gatewayId, status: safeCode(given) };
  const word = (deliveredStatus ?? failedStatus) === undefined ? (KANNEL_STATES.get(given) ?? given) : given;
  const status = findFinalStatus(word);
  const isKnown = /\D/.test(word) && (status === undefined || status === DELIVERED || FAILURE.test(word));
  return isKnown ? { kind: 'receipt', gatewayId, status } : { kind: 'unreadable' };
}

/** Finds a member of JSON, XML or a form. Parsing the JSON would round an ID that is a long number. */
function findMember(body: string, name: string): string | undefined {
  return new RegExp(`(?<![\\w-])${name}"? ?[:=>] ?"?([\\w.:^-]{1,100})`).exec(body)?.[1];
}

export const PLAIN_HTTP: HttpProvider = {
  planRequest({ settings, countryCode, id, content }) {
    const { url = '', body, authorization, account = '', secret = '', sender = '' } = settings;
    const number = gatewayNumber(content.number, countryCode, settings.hasCountryCode);
    const values = { id, text: content.text, account, secret, sender, number };
    const isJson = /^\s*[{[]\s*["{]/.test(body ?? '');
    const escape = isJson ? (value: string) => JSON.stringify(value).slice(1, -1) : encodeURIComponent;
    const type = isJson ? 'application/json; charset=utf-8' : 'application/x-www-form-urlencoded';
    return {
      method: body === undefined ? 'GET' : 'POST',
      url: new URL(fillVariables(url, values, encodeURIComponent)),
      headers: {
        ...(body !== undefined && { 'content-type': type }),
        ...(authorization !== undefined && {
          authorization: fillVariables(authorization, { account, secret }),
        }),
      },
      body: body === undefined ? undefined : fillVariables(body, values, escape),
    };
  },

  readResponse(body, status, { id, settings }) {
    if (status >= 300) return undefined;
    // The success text may be mistyped, so the message is not repeated as quickly as after a refusal.
    if (!body.includes(settings.successText ?? ''))
      return { outcome: 'undelivered', problem: 'the response does not contain the success text' };
    const { responseIdName } = settings;
    return { outcome: 'sent', gatewayIds: [(responseIdName && findMember(body, responseIdName)) ?? id] };
  },

  readEvent(fields, settings: Partial<SmsGatewaySettings> = {}) {
    const { replyFromName = 'from', replyTextName = 'text', replyIdName = 'id' } = settings;
    const { receiptIdName = 'id', receiptStatusName = 'status' } = settings;
    const read = (name: string): string | undefined =>
      Object.hasOwn(fields, name) ? fields[name] : undefined;
    const [from, text, id = '', status] = [
      replyFromName,
      replyTextName,
      receiptIdName,
      receiptStatusName,
    ].map(read);
    if (from !== undefined && text !== undefined)
      return { kind: 'reply', from, text, stamp: read(replyIdName) ?? '' };
    return id === '' || status === undefined ? { kind: 'unreadable' } : readReceipt(id, status, settings);
  },

  acknowledgement: { done: true },
};
