/** Builds and signs the SendSms requests of Aliyun and Tencent Cloud. Pure. */
import { createHmac } from 'node:crypto';
import { utcDayOf } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { HttpRequest } from '#cluster/outbound/http.js';
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import type { SmsContent } from '../model/sms-draft.js';
import { gatewayNumber } from './sms-gateway.js';

export type PlannedRequest = Omit<HttpRequest, 'signal'>;

export interface CloudMessage {
  readonly settings: SmsGatewaySettings;
  readonly signature: string;
  readonly content: SmsContent;
  readonly nonce: string;
  readonly wallMs: number;
}

const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** @param headers In lower case and in alphabetical order. */
function hashRequest(url: URL, headers: Readonly<Record<string, string>>, body: string): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}:${value}\n`);
  return sha256Of(
    ['POST', url.pathname, '', lines.join(''), Object.keys(headers).join(';'), sha256Of(body)].join('\n'),
  );
}

/** Follows Aliyun's "Request syntax and signature method V3". */
export function planAliyun({ settings, signature, content, nonce, wallMs }: CloudMessage): PlannedRequest {
  const url = new URL('/', settings.url ?? 'https://dysmsapi.aliyuncs.com');
  const body = new URLSearchParams({
    PhoneNumbers: gatewayNumber(content.number, '86'),
    SignName: signature,
    TemplateCode: content.providerId ?? '',
    TemplateParam: JSON.stringify(content.values ?? {}),
  }).toString();
  const headers = {
    'content-type': 'application/x-www-form-urlencoded',
    host: url.host,
    'x-acs-action': 'SendSms',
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

/** Follows Tencent Cloud's "Signature v3". */
export function planTencent({ settings, signature, content, wallMs }: CloudMessage): PlannedRequest {
  const url = new URL('/', settings.url ?? 'https://sms.tencentcloudapi.com');
  const body = JSON.stringify({
    PhoneNumberSet: [content.number],
    SmsSdkAppId: settings.appId,
    SignName: signature,
    TemplateId: content.providerId,
    TemplateParamSet: Object.values(content.values ?? {}),
  });
  const signedHeaders = { 'content-type': 'application/json', host: url.hostname };
  const seconds = String(Math.floor(wallMs / 1000));
  const scope = [utcDayOf(wallMs), 'sms', 'tc3_request'];
  const key = scope.reduce<string | Buffer>(hmac, `TC3${settings.secret ?? ''}`);
  const toSign = ['TC3-HMAC-SHA256', seconds, scope.join('/'), hashRequest(url, signedHeaders, body)];
  const credential = [settings.account, ...scope].join('/');
  const headers = {
    ...signedHeaders,
    'x-tc-action': 'SendSms',
    'x-tc-region': settings.region ?? '',
    'x-tc-timestamp': seconds,
    'x-tc-version': '2021-01-11',
    authorization: `TC3-HMAC-SHA256 Credential=${credential}, SignedHeaders=content-type;host, Signature=${hmac(key, toSign.join('\n')).toString('hex')}`,
  };
  return { method: 'POST', url, headers, body };
}
