/** Sends one message by e-mail or webhook. Every attempt is bounded in time and in the size of the response. */
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Connector } from '#cluster/outbound/connector.js';
import { HttpError, streamHttp } from '#cluster/outbound/http.js';
import { sendMail } from '#cluster/outbound/mail.js';
import type { ChannelInput, DeliveryProblem } from './schemas.js';
import type { Message } from './compose-message.js';

export type SendMessage = (
  settings: ChannelInput,
  message: Message,
  nowWallMs: number,
) => Promise<DeliveryProblem | null>;

const DEADLINE_MS = 10_000;
const RESPONSE_BYTES_MAX = 16 * 1024;
const DETAIL_LENGTH_MAX = 200;

/** DingTalk has one code for all of a robot's security settings, and names the setting in its text. */
const DINGTALK_REASONS =
  /keywords not in content|关键词不匹配|not in whitelist|IP地址不在白名单|sign not match|签名不匹配|invalid timestamp/;
const REJECTIONS = [
  ['keyword', /keywords|关键词/],
  ['source', /whitelist|白名单/],
  ['signature', /sign not|签名|timestamp/],
  // DingTalk's and WeCom's limit of 20 messages a minute.
  ['rate', /^errcode (?:130101|660026|45009)$/],
] as const;

class RejectedError extends Error {}
class PartlyRejectedError extends Error {}

async function postMail(
  connector: Connector,
  settings: ChannelInput,
  message: Message,
  signal: AbortSignal,
): Promise<void> {
  const { host = '', port = 0, from = '', to = [] } = settings;
  const { id, subject, text, attachments = [] } = message;
  const mail = { from, to, subject, text, attachments: [...attachments], messageId: `<${id}.${from}>` };
  const rejected = await sendMail(connector, { ...settings, host, port }, mail, signal);
  if (rejected.length > 0) throw new PartlyRejectedError(JSON.stringify(rejected));
}

/** Builds the request as docs/integrator/monitoring.md, or the robot documentation of WeCom or DingTalk, defines it. */
function planWebhook({ kind, url = '', secret }: ChannelInput, message: Message, nowWallMs: number) {
  const target = new URL(url);
  const sign = (text: string, encoding: 'hex' | 'base64'): string =>
    createHmac('sha256', secret ?? '')
      .update(text)
      .digest(encoding);
  if (kind === 'webhook') {
    const [body, seconds] = [JSON.stringify(message.json), String(Math.floor(nowWallMs / 1000))];
    const signature = `sha256=${sign(`${seconds}.${body}`, 'hex')}`;
    return { target, body, headers: { 'x-wardline-timestamp': seconds, 'x-wardline-signature': signature } };
  }
  if (kind === 'dingtalk' && secret !== undefined) {
    const timestamp = String(Math.floor(nowWallMs));
    target.searchParams.set('timestamp', timestamp);
    target.searchParams.set('sign', sign(`${timestamp}\n${secret}`, 'base64'));
  }
  return { target, body: JSON.stringify({ msgtype: 'text', text: { content: message.text } }), headers: {} };
}

/** Returns the error that a response reports. WeCom and DingTalk report theirs with status 200. */
async function findRejection({ kind }: ChannelInput, response: IncomingMessage): Promise<string | undefined> {
  const { statusCode = 0 } = response;
  if (statusCode < 200 || statusCode > 299) return `HTTP ${String(statusCode)}`;
  if (kind === 'webhook') return undefined;
  let text = '';
  for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
    text += chunk;
    if (text.length > RESPONSE_BYTES_MAX) break;
  }
  const errcode = /"errcode"\s*:\s*"?(-?\d+)/.exec(text)?.[1];
  const reason = errcode === '310000' ? DINGTALK_REASONS.exec(text)?.[0] : undefined;
  return errcode === '0' ? undefined : `errcode ${errcode ?? 'missing'} ${reason ?? ''}`.trim();
}

/** Follows no redirect and reports no response text, so a channel cannot be used to read internal servers. */
async function postWebhook(
  connector: Connector,
  settings: ChannelInput,
  message: Message,
  nowWallMs: number,
  signal: AbortSignal,
): Promise<void> {
  const { target, body, headers } = planWebhook(settings, message, nowWallMs);
  const request = {
    method: 'POST',
    url: target,
    headers: { 'content-type': 'application/json; charset=utf-8', ...headers },
    body,
    tls: { ca: settings.caCertificate },
    signal,
  } as const;
  const rejection = await streamHttp(connector, request, (response) => findRejection(settings, response));
  if (rejection !== undefined) throw new RejectedError(rejection);
}

function problemOf(error: Error & { code?: string; responseCode?: number }): DeliveryProblem {
  const detail = (error.message === '' ? (error.code ?? '') : error.message).slice(0, DETAIL_LENGTH_MAX);
  if (error instanceof RejectedError)
    return { kind: REJECTIONS.find(([, pattern]) => pattern.test(detail))?.[0] ?? 'rejected', detail };
  if (error instanceof PartlyRejectedError) return { kind: 'partial', detail };
  if (error.code === 'EAUTH') return { kind: 'login', detail };
  const tlsProblem =
    error instanceof HttpError ? /CERT|ERR_SSL|UNABLE_TO_VERIFY/ : /certificate|SSL routines/;
  if (error.code === 'ETLS' || tlsProblem.test(error.message)) return { kind: 'tls', detail };
  return { kind: error.responseCode === undefined ? 'connection' : 'rejected', detail };
}

/** Resolves to null if the receiver has accepted the message. Never rejects. */
export async function sendMessage(
  connector: Connector,
  settings: ChannelInput,
  message: Message,
  nowWallMs: number,
  deadlineMs = DEADLINE_MS,
): Promise<DeliveryProblem | null> {
  const signal = AbortSignal.timeout(deadlineMs);
  const sending =
    settings.kind === 'email'
      ? postMail(connector, settings, message, signal)
      : postWebhook(connector, settings, message, nowWallMs, signal);
  const problem = await Promise.race([
    sending.then(() => null, problemOf),
    once(signal, 'abort').then(() => null),
  ]);
  return signal.aborted ? { kind: 'timeout', detail: `no answer within ${String(deadlineMs)} ms` } : problem;
}
