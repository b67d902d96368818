/** Tencent Cloud: SendSms 2021-01-11 with "Signature v3", and sending status and replies by pull or by callback. */
import { utcDayOf } from '#cluster/base/calendar.js';
import { failureOf, findJsonBody, HttpError, type HttpRequest } from '#cluster/outbound/http.js';
import { fieldsOf, type Fields, type HttpMessage, type HttpProvider } from '../gateways/http-gateway.js';
import { hashRequest, hmac } from '../gateways/request-signing.js';
import { DELIVERED, findFailure, safeCode, type InboundEvent } from '../gateways/sms-gateway.js';

interface Answer {
  readonly Response?: {
    readonly Error?: unknown;
    readonly [list: `${string}Set`]: readonly unknown[] | undefined;
  };
}

/** These errors concern the account or its rate, so the other messages wait too. */
const NOT_PROCESSED = /^(AuthFailure|RequestLimitExceeded|UnauthorizedOperation)|InsufficientBalance/;
/** The other internal errors concern the request's time, signature or form, which are checked before anything is sent. */
const UNCERTAIN = /^InternalError(?!\.(RequestTime|Sig|JsonParse|RestApi))/;

const PULL_ACTIONS = { replies: 'PullSmsReplyStatus', receipts: 'PullSmsSendStatus' } as const;
const PULLED_MAX = 100;

function planAction(
  action: string,
  params: object,
  { settings, wallMs }: Pick<HttpMessage, 'settings' | 'wallMs'>,
): Omit<HttpRequest, 'signal'> {
  const url = new URL('/', settings.url ?? 'https://sms.tencentcloudapi.com');
  const body = JSON.stringify(params);
  const signedHeaders = { 'content-type': 'application/json', host: url.hostname };
  const seconds = String(Math.floor(wallMs / 1000));
  const scope = [utcDayOf(wallMs), 'sms', 'tc3_request'];
  const key = scope.reduce<string | Buffer>(hmac, `TC3${settings.secret ?? ''}`);
  const toSign = ['TC3-HMAC-SHA256', seconds, scope.join('/'), hashRequest(url, signedHeaders, body)];
  const credential = [settings.account, ...scope].join('/');
  const headers = {
    ...signedHeaders,
    'x-tc-action': action,
    'x-tc-region': settings.region ?? '',
    'x-tc-timestamp': seconds,
    'x-tc-version': '2021-01-11',
    authorization: `TC3-HMAC-SHA256 Credential=${credential}, SignedHeaders=content-type;host, Signature=${hmac(key, toSign.join('\n')).toString('hex')}`,
  };
  return { method: 'POST', url, headers, body };
}

/** A pulled entry has the facts of a callback under other names. */
function readPulled(entry: Fields): InboundEvent {
  return TENCENT.readEvent({
    nationcode: entry['CountryCode'],
    mobile: entry['SubscriberNumber'],
    text: entry['ReplyContent'],
    time: entry['ReplyTime'],
    sid: entry['SerialNo'],
    report_status: entry['ReportStatus'],
    errmsg: entry['Description'],
  });
}

export const TENCENT: HttpProvider = {
  planRequest(message) {
    const { settings, signature = '', content } = message;
    const params = {
      PhoneNumberSet: [content.number],
      SmsSdkAppId: settings.appId,
      SignName: signature,
      TemplateId: content.providerId,
      TemplateParamSet: Object.values(content.values ?? {}),
    };
    return planAction('SendSms', params, message);
  },

  openQueue: (name, { settings, clock, send }) => ({
    isDestructive: true,
    async fetch() {
      const action = PULL_ACTIONS[name];
      const params = { Limit: PULLED_MAX, SmsSdkAppId: settings.appId };
      const { status, body } = await send(planAction(action, params, { settings, wallMs: clock.wallMs() }));
      const { Response: response } = (findJsonBody(body.toString()) ?? {}) as Answer;
      if (response?.Error !== undefined) throw new Error(safeCode(fieldsOf(response.Error)['Code']));
      if (response === undefined)
        throw new HttpError(
          failureOf(status) === 'unknown' ? 'unknown' : 'notSent',
          `HTTP ${String(status)}`,
        );
      return { events: (response[`${action}Set`] ?? []).map((entry) => readPulled(fieldsOf(entry))) };
    },
  }),

  readResponse(body, status, { id }) {
    const { Response: response } = (findJsonBody(body) ?? {}) as Answer;
    const { Code: code, SerialNo: gatewayId = id } = fieldsOf(
      response?.Error ?? response?.['SendStatusSet']?.[0],
    );
    if (code === undefined) return undefined;
    if (code.toUpperCase() === 'OK') return { outcome: 'sent', gatewayIds: [gatewayId] };
    const problem = safeCode(code);
    if (status === 503) return { outcome: 'notSent', problem };
    if (status >= 500 || UNCERTAIN.test(code)) return { outcome: 'unknown', problem };
    return { outcome: NOT_PROCESSED.test(code) ? 'notSent' : 'refused', problem };
  },

  readEvent({ nationcode = '86', mobile, text, time, sid, report_status: result, errmsg }) {
    if (mobile === undefined) return { kind: 'unreadable' };
    const number = `+${nationcode}${mobile}`;
    if (text !== undefined) return { kind: 'reply', from: number, text, stamp: time };
    if (sid === undefined || result === undefined) return { kind: 'unreadable' };
    const status = result === 'SUCCESS' ? DELIVERED : findFailure(errmsg ?? '');
    return { kind: 'receipt', gatewayId: sid, status, recipient: number };
  },

  acknowledgement: { result: 0, errmsg: 'OK' },
};
