/** Sends one message by e-mail or webhook. Every attempt is bounded in time and in the size of the response. */
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { connect } from 'node:net';
import { createTransport } from 'nodemailer';
import type { ChannelInput, DeliveryProblem } from './api.js';
import type { Message } from './compose-message.js';

const DEADLINE_MS = 10_000;
const RESPONSE_BYTES_MAX = 16 * 1024;
const DETAIL_LENGTH_MAX = 200;

class RejectedError extends Error {}
class PartlyRejectedError extends Error {}

async function sendMail(settings: ChannelInput, message: Message, signal: AbortSignal): Promise<void> {
  const {
    host = '',
    port = 0,
    security,
    username,
    password = '',
    caCertificate,
    from = '',
    to = [],
  } = settings;
  // The library has only idle timeouts. Owning the socket allows for an overall deadline.
  const connection = connect({ host, port, signal }).on('error', () => undefined);
  try {
    await once(connection, 'connect');
    const options = {
      host,
      port,
      connection,
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      maxResponseSize: RESPONSE_BYTES_MAX,
      tls: caCertificate === undefined ? {} : { ca: caCertificate },
      ...(username === undefined ? {} : { auth: { user: username, pass: password } }),
    };
    const { rejected } = await createTransport(options).sendMail({
      from,
      to,
      subject: message.subject,
      text: message.text,
      attachments: [...(message.attachments ?? [])],
      messageId: `<${message.id}.${from}>`,
      headers: { 'Auto-Submitted': 'auto-generated' },
    });
    if (rejected.length > 0) throw new PartlyRejectedError(JSON.stringify(rejected));
  } finally {
    connection.destroy();
  }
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

/** WeCom and DingTalk report errors with status 200. */
async function checkRobotResponse(response: IncomingMessage): Promise<void> {
  let text = '';
  for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
    text += chunk;
    if (text.length > RESPONSE_BYTES_MAX) break;
  }
  const errcode = /"errcode"\s*:\s*"?(-?\d+)/.exec(text)?.[1];
  if (errcode !== '0') throw new RejectedError(`errcode ${errcode ?? 'missing'}`);
}

/** Follows no redirect and reports no response text, so a channel cannot be used to read internal servers. */
async function postWebhook(
  settings: ChannelInput,
  message: Message,
  nowWallMs: number,
  signal: AbortSignal,
): Promise<void> {
  const { target, body, headers } = planWebhook(settings, message, nowWallMs);
  const request = (target.protocol === 'https:' ? httpsRequest : httpRequest)(target, {
    method: 'POST',
    headers: { 'content-type': 'application/json; charset=utf-8', ...headers },
    agent: false,
    signal,
    ...(settings.caCertificate === undefined ? {} : { ca: settings.caCertificate }),
  });
  try {
    request.on('error', () => undefined).end(body);
    const [response] = (await once(request, 'response', { signal })) as [IncomingMessage];
    const { statusCode = 0 } = response;
    if (statusCode < 200 || statusCode > 299) throw new RejectedError(`HTTP ${String(statusCode)}`);
    if (settings.kind !== 'webhook') await checkRobotResponse(response);
  } finally {
    request.destroy();
  }
}

function problemOf(error: Error & { code?: string; responseCode?: number }): DeliveryProblem {
  const detail = (error.message === '' ? (error.code ?? '') : error.message).slice(0, DETAIL_LENGTH_MAX);
  if (error instanceof RejectedError) return { kind: 'rejected', detail };
  if (error instanceof PartlyRejectedError) return { kind: 'partial', detail };
  if (error.code === 'EAUTH') return { kind: 'login', detail };
  if (error.code === 'ETLS' || /certificate|SSL routines/.test(error.message)) return { kind: 'tls', detail };
  return { kind: error.responseCode === undefined ? 'connection' : 'rejected', detail };
}

/** Resolves to null if the receiver has accepted the message. Never rejects. */
export async function sendMessage(
  settings: ChannelInput,
  message: Message,
  nowWallMs: number,
  deadlineMs = DEADLINE_MS,
): Promise<DeliveryProblem | null> {
  const signal = AbortSignal.timeout(deadlineMs);
  const sending =
    settings.kind === 'email'
      ? sendMail(settings, message, signal)
      : postWebhook(settings, message, nowWallMs, signal);
  const problem = await Promise.race([
    sending.then(() => null, problemOf),
    once(signal, 'abort').then(() => null),
  ]);
  return signal.aborted ? { kind: 'timeout', detail: `no answer within ${String(deadlineMs)} ms` } : problem;
}
