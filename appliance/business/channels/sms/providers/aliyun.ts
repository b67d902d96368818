/** Aliyun: SendSms with "signature method V3", and SmsReport and SmsUp from their queues or by HTTP batch push. */
import { randomUUID } from 'node:crypto';
import { sha256Of } from '#cluster/base/sha256.js';
import { findJsonBody, type HttpRequest } from '#cluster/outbound/http.js';
import { fieldsOf, type HttpMessage, type HttpProvider } from '../gateways/http-gateway.js';
import { hashRequest, hmac } from '../gateways/request-signing.js';
import { DELIVERED, findFailure, gatewayNumber, safeCode } from '../gateways/sms-gateway.js';
import { AliyunQueue } from './aliyun-queue.js';

/** These errors concern the account or its rate, so the other messages wait too. */
const NOT_PROCESSED =
  /^(Throttling|InvalidAccessKeyId|SignatureDoesNotMatch|InvalidTimeStamp|isp\.RAM_PERMISSION_DENY|isv\.(AMOUNT_NOT_ENOUGH|OUT_OF_SERVICE|ACCOUNT_))/;

/** The queues of all SMS customers are under this account of Aliyun's. */
const QUEUE_URL = 'https://1943695596114318.mns.cn-hangzhou.aliyuncs.com';

function planAction(
  action: string,
  endpoint: string,
  params: Readonly<Record<string, string>>,
  { settings, nonce, wallMs }: Pick<HttpMessage, 'settings' | 'nonce' | 'wallMs'>,
): Omit<HttpRequest, 'signal'> {
  const url = new URL('/', endpoint);
  // Aliyun's SDKs send the parameters of both actions in the query, sorted and encoded as in RFC 3986.
  const query = new URLSearchParams(params);
  query.sort();
  url.search = query.toString().replaceAll('+', '%20').replaceAll('*', '%2A').replaceAll('%7E', '~');
  const body = '';
  const headers = {
    host: url.host,
    'x-acs-action': action,
    'x-acs-content-sha256': sha256Of(body),
    'x-acs-date': new Date(wallMs).toISOString().replace(/\.\d+/, ''),
    'x-acs-signature-nonce': nonce,
    'x-acs-version': '2017-05-25',
  };
  const signed = hmac(settings.secret ?? '', `ACS3-HMAC-SHA256\n${hashRequest(url, headers, body)}`);
  const names = Object.keys(headers).join(';');
  const authorization = `ACS3-HMAC-SHA256 Credential=${settings.account ?? ''},SignedHeaders=${names},Signature=${signed.toString('hex')}`;
  return { method: 'POST', url, headers: { ...headers, authorization }, body };
}

export const ALIYUN: HttpProvider = {
  planRequest(message) {
    const { settings, signature = '', content } = message;
    const params = {
      PhoneNumbers: gatewayNumber(content.number, '86'),
      SignName: signature,
      TemplateCode: content.providerId ?? '',
      TemplateParam: JSON.stringify(content.values ?? {}),
    };
    return planAction('SendSms', settings.url ?? 'https://dysmsapi.aliyuncs.com', params, message);
  },

  openQueue(name, client) {
    const { settings, clock } = client;
    const [type, queue] =
      name === 'replies' ? ['SmsUp', settings.replyQueue] : ['SmsReport', settings.receiptQueue];
    if (queue === undefined) return undefined;
    // An address that is not Aliyun's own replaces all three of its endpoints.
    const relay = /^https?:\/\/[^/]+\.aliyuncs\.com(?:[:/]|$)/.test(settings.url ?? '')
      ? undefined
      : settings.url;
    return new AliyunQueue({
      ...client,
      url: new URL(`/queues/${queue}/messages`, relay ?? QUEUE_URL),
      readEvent: ALIYUN.readEvent,
      planLogin: () =>
        planAction(
          'QueryTokenForMnsQueue',
          relay ?? 'https://dybaseapi.aliyuncs.com',
          { MessageType: type, QueueName: queue },
          { settings, nonce: randomUUID(), wallMs: clock.wallMs() },
        ),
    });
  },

  readResponse(body, status, { id }) {
    const { Code: code, BizId: gatewayId = id } = fieldsOf(findJsonBody(body));
    if (code === undefined) return undefined;
    if (code === 'OK') return { outcome: 'sent', gatewayIds: [gatewayId] };
    const problem = safeCode(code);
    if (status === 503) return { outcome: 'notSent', problem };
    if (status >= 500 || code.startsWith('InternalError')) return { outcome: 'unknown', problem };
    // Aliyun's list of errors says to call again.
    if (code === 'isp.SYSTEM_ERROR') return { outcome: 'undelivered', problem };
    return { outcome: NOT_PROCESSED.test(code) ? 'notSent' : 'refused', problem };
  },

  readEvent({ phone_number: number, content: text, biz_id: gatewayId, success, ...rest }) {
    if (gatewayId !== undefined && success !== undefined) {
      const status = success === 'true' ? DELIVERED : findFailure(rest['err_code'] ?? '');
      return { kind: 'receipt', gatewayId, status, recipient: number };
    }
    if (number === undefined || text === undefined) return { kind: 'unreadable' };
    return { kind: 'reply', from: number, text, stamp: [rest['send_time'], rest['sequence_id']].join('') };
  },

  acknowledgement: { code: 0, msg: '接收成功' },
};
