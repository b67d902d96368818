/** Sends through an HTTP gateway such as Kannel, or through Aliyun or Tencent Cloud. */
import { randomUUID } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { failureOf, findJsonBody, HttpError, sendHttp } from '#cluster/outbound/http.js';
import { fillVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import type { SmsContent } from '../model/sms-draft.js';
import { planAliyun, planTencent, type PlannedRequest } from './cloud-requests.js';
import {
  DELIVERED,
  findFinalStatus,
  gatewayNumber,
  safeCode,
  type SmsGateway,
  type SubmitResult,
} from './sms-gateway.js';

interface CloudResponse {
  readonly Code?: unknown;
  readonly Response?: {
    readonly Error?: { readonly Code?: unknown };
    readonly SendStatusSet?: readonly { readonly Code?: unknown }[];
  };
}

const DEADLINE_MS = 10_000;
/** These cloud errors concern the account or its rate, so the message waits. */
const NOT_PROCESSED =
  /^(AuthFailure|RequestLimitExceeded|Throttling|InvalidAccessKeyId|SignatureDoesNotMatch|InvalidTimeStamp)|AMOUNT_NOT_ENOUGH|InsufficientBalance/;

/** Converts the status of a callback to that of a receipt. Undefined if it is not final. The numbers are Kannel's. */
export function findCallbackStatus(status: string): string | undefined {
  return status === '4' || status === '8' ? undefined : findFinalStatus(status === '1' ? DELIVERED : status);
}

export class HttpGateway implements SmsGateway {
  readonly #settings: SmsSettings;
  readonly #countryCode: string;
  readonly #clock: Clock;
  readonly #connector: Connector;

  constructor(settings: SmsSettings, countryCode: string, clock: Clock, connector: Connector) {
    this.#settings = settings;
    this.#countryCode = countryCode;
    this.#clock = clock;
    this.#connector = connector;
  }

  async submit(id: string, content: SmsContent): Promise<SubmitResult> {
    const { gateway } = this.#settings;
    const isCloud = gateway.kind !== 'http';
    if (isCloud && content.providerId === undefined)
      return { outcome: 'refused', problem: "the template has no provider's code" };
    try {
      const request = isCloud ? this.#planCloud(content) : this.#planGeneric(id, content);
      const { status, body } = await sendHttp(this.#connector, {
        ...request,
        tls: { ca: gateway.caCertificate },
        signal: AbortSignal.timeout(DEADLINE_MS),
      });
      const failure = isCloud ? judgeCloud(status, body.toString()) : this.#judge(status, body.toString());
      return failure ?? { outcome: 'sent', gatewayIds: [id] };
    } catch (error) {
      return error instanceof HttpError
        ? { outcome: error.failure, problem: error.message }
        : { outcome: 'refused', problem: 'the request could not be built' };
    }
  }

  #planCloud(content: SmsContent): PlannedRequest {
    const { gateway: settings, signature = '' } = this.#settings;
    const plan = settings.kind === 'aliyun' ? planAliyun : planTencent;
    return plan({ settings, signature, content, nonce: randomUUID(), wallMs: this.#clock.wallMs() });
  }

  #planGeneric(id: string, { number, text }: SmsContent): PlannedRequest {
    const {
      url = '',
      body,
      authorization,
      account = '',
      secret = '',
      sender = '',
      hasCountryCode,
    } = this.#settings.gateway;
    const values = {
      id,
      text,
      account,
      secret,
      sender,
      number: gatewayNumber(number, this.#countryCode, hasCountryCode),
    };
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
  }

  #judge(status: number, body: string): SubmitResult | undefined {
    // A wrong address is a fault of the settings, so the messages wait until it is corrected.
    if (status >= 300)
      return { outcome: status === 404 ? 'notSent' : failureOf(status), problem: `HTTP ${String(status)}` };
    return body.includes(this.#settings.gateway.successText ?? '')
      ? undefined
      : { outcome: 'refused', problem: 'the response does not contain the success text' };
  }
}

function judgeCloud(status: number, body: string): SubmitResult | undefined {
  const { Code, Response } = (findJsonBody(body) ?? {}) as CloudResponse;
  const found = Code ?? Response?.Error?.Code ?? Response?.SendStatusSet?.[0]?.Code;
  if (found === undefined) return { outcome: failureOf(status), problem: `HTTP ${String(status)}` };
  const code = safeCode(found);
  if (code.toUpperCase() === 'OK') return undefined;
  if (status >= 500 || code.startsWith('InternalError')) return { outcome: 'unknown', problem: code };
  return { outcome: NOT_PROCESSED.test(code) ? 'notSent' : 'refused', problem: code };
}
