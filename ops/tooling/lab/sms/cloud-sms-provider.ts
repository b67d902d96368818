/**
 * The reference hospital's SMS provider, after Aliyun's documentation of SendSms, SmsReport, SmsUp and MNS. It shares no
 * signing or template code with the product. It delivers every accepted message, except to numbers that end in 0404.
 */
import { createHash, createHmac, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { Agent } from 'node:https';
import { text as readText } from 'node:stream/consumers';
import { urlToHttpOptions } from 'node:url';
import type { Clock } from '#cluster/base/clock.js';
import type { Handlers } from '#cluster/base/contract.js';
import { requestHttp } from '#cluster/base/request-http.js';
import { CLOUD_ACCOUNT, CLOUD_SIGNATURE, CLOUD_TEMPLATES } from './cloud-account.js';
import { CloudQueues } from './cloud-queues.js';
import type { CentreMessage, SmsCentreContract, SmsCentreMode } from './sms-centre-contract.js';

const KEPT_MAX = 20_000;
const SKEW_MS_MAX = 15 * 60_000;
const VALUE_LENGTH_MAX = 35;
/** The address of a link is part of the approved text, and only its end may vary. */
const LINK_PARAMETER = /^[A-Za-z\d]{1,8}$/;
const PUSH_ATTEMPTS = 10;
const PUSH_PAUSE_MS = 3000;
/** A lab's panel has a self-signed certificate. */
const LAB_TLS = new Agent({ rejectUnauthorized: false });

const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
const escape = (text: string): string =>
  encodeURIComponent(text).replaceAll(
    /[!'()*]/g,
    (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`,
  );

export class CloudSmsProvider implements Handlers<SmsCentreContract> {
  /** They are tried in turn, as the hospital's reverse proxy would. Without one, receipts and replies are queued. */
  callbackUrls: readonly string[] = [];
  /** What the provider has approved. */
  templates: readonly { readonly providerId: string; readonly text: string }[] = CLOUD_TEMPLATES;
  readonly queues: CloudQueues;
  readonly #clock: Clock;
  readonly #messages: CentreMessage[] = [];
  readonly #nonces = new Set<string>();
  readonly #server = createServer((request, response) => {
    const answer = (body: string): void => {
      if (this.#mode === 'down') throw new Error('the provider is down');
      const url = new URL(request.url ?? '', 'http://provider');
      if (url.pathname.startsWith('/queues/')) {
        void this.queues.serve(request, url, body, response);
        return;
      }
      const refusal = this.#authenticate(request, url, body);
      const act = () =>
        request.headers['x-acs-action'] === 'SendSms' ? this.#send(url.searchParams) : this.queues.logIn();
      const result = refusal === undefined ? act() : { Code: refusal };
      if (this.#mode === 'hung') return;
      response.writeHead(refusal === undefined ? 200 : 400, { 'content-type': 'application/json' });
      response.end(JSON.stringify({ ...result, Message: result.Code }));
    };
    readText(request)
      .then(answer)
      .catch(() => response.writeHead(503).end());
  });
  #mode: SmsCentreMode = 'up';

  constructor(clock: Clock) {
    this.#clock = clock;
    this.queues = new CloudQueues(clock);
  }

  /** @returns The port, which is chosen by the system if 0 is given. */
  async listen(host: string, port: number): Promise<number> {
    await once(this.#server.listen(port, host), 'listening');
    return (this.#server.address() as { readonly port: number }).port;
  }

  readonly setSmsMode: Handlers<SmsCentreContract>['setSmsMode'] = ({ mode }) => {
    this.#mode = mode;
    return null;
  };

  readonly smsReceived = (): readonly CentreMessage[] => this.#messages;

  readonly smsReply: Handlers<SmsCentreContract>['smsReply'] = ({ from, text }) => {
    void this.#push({
      phone_number: from,
      content: text,
      sign_name: CLOUD_SIGNATURE,
      dest_code: '',
      sequence_id: randomInt(2 ** 40),
    });
    return null;
  };

  close(): void {
    this.callbackUrls = [];
    this.#server.close().closeAllConnections();
  }

  /** @returns The error code, if the request is refused. */
  #authenticate({ method, headers }: IncomingMessage, url: URL, body: string): string | undefined {
    const header = (name: string): string => String(headers[name] ?? '');
    const [, keyId, signed = '', signature] =
      /^ACS3-HMAC-SHA256 Credential=(\w+),SignedHeaders=([\w;-]+),Signature=(\w+)$/.exec(
        header('authorization'),
      ) ?? [];
    const names = signed.split(';').toSorted();
    if (Object.keys(headers).some((name) => /^(host$|x-acs-)/.test(name) && !names.includes(name)))
      return 'IncompleteSignature';
    if (keyId !== CLOUD_ACCOUNT.account) return 'InvalidAccessKeyId.NotFound';
    const query = [...url.searchParams]
      .map((pair) => pair.map(escape).join('='))
      .toSorted()
      .join('&');
    const canonical = [
      method,
      url.pathname,
      query,
      ...names.map((name) => `${name}:${header(name)}`),
      '',
      signed,
      hash(body),
    ];
    const expected = createHmac('sha256', CLOUD_ACCOUNT.secret).update(
      `ACS3-HMAC-SHA256\n${hash(canonical.join('\n'))}`,
    );
    if (signature !== expected.digest('hex')) return 'SignatureDoesNotMatch';
    if (!/^[\d-]{10}T[\d:]{8}Z$/.test(header('x-acs-date'))) return 'InvalidTimeStamp.Format';
    if (Math.abs(Date.parse(header('x-acs-date')) - this.#clock.wallMs()) > SKEW_MS_MAX)
      return 'InvalidTimeStamp.Expired';
    if (this.#nonces.has(header('x-acs-signature-nonce'))) return 'SignatureNonceUsed';
    if (this.#nonces.size > KEPT_MAX) this.#nonces.clear();
    this.#nonces.add(header('x-acs-signature-nonce'));
    if (
      !['SendSms', 'QueryTokenForMnsQueue'].includes(header('x-acs-action')) ||
      header('x-acs-version') !== '2017-05-25'
    )
      return 'InvalidAction.NotFound';
    return this.#mode === 'throttled' ? 'Throttling.User' : undefined;
  }

  #send(params: URLSearchParams): { readonly Code: string; readonly BizId?: string } {
    const to = params.get('PhoneNumbers') ?? '';
    const template = this.templates.find(({ providerId }) => providerId === params.get('TemplateCode'));
    if (!/^1[3-9]\d{9}$/.test(to)) return { Code: 'isv.MOBILE_NUMBER_ILLEGAL' };
    if (params.get('SignName') !== CLOUD_SIGNATURE) return { Code: 'isv.SMS_SIGNATURE_ILLEGAL' };
    if (template === undefined) return { Code: 'isv.SMS_TEMPLATE_ILLEGAL' };
    const values = JSON.parse(params.get('TemplateParam') ?? '{}') as Record<string, unknown>;
    let text = `【${CLOUD_SIGNATURE}】${template.text}`;
    for (const [variable, name = ''] of template.text.matchAll(/\{(\w+)\}/g)) {
      const value = values[name];
      if (typeof value !== 'string' || value === '') return { Code: 'isv.TEMPLATE_MISSING_PARAMETERS' };
      if (value.length > VALUE_LENGTH_MAX) return { Code: 'isv.PARAM_LENGTH_LIMIT' };
      if (/:\/\/|www\./.test(value)) return { Code: 'isv.PARAM_NOT_SUPPORT_URL' };
      if (text.includes(`/${variable}`) && !LINK_PARAMETER.test(value))
        return { Code: 'isv.TEMPLATE_PARAMS_ILLEGAL' };
      text = text.replace(variable, () => value);
    }
    if (this.#messages.push({ to, text }) > KEPT_MAX) this.#messages.shift();
    const [id, success] = [`${String(randomInt(2 ** 47))}^0`, !to.endsWith('0404')];
    void this.#push({ phone_number: to, biz_id: id, success, err_code: success ? 'DELIVERED' : 'MK:0001' });
    return { Code: 'OK', BizId: id };
  }

  /** Repeats an entry until the response is 200 with a numeric `code`. Never rejects. */
  async #push(entry: object): Promise<void> {
    const time = new Date(this.#clock.wallMs() + 8 * 3_600_000).toISOString().slice(0, 19).replace('T', ' ');
    if (this.callbackUrls.length === 0)
      this.queues.add('content' in entry ? 'replyQueue' : 'receiptQueue', { ...entry, send_time: time });
    for (let attempt = 0; attempt < PUSH_ATTEMPTS; attempt += 1) {
      const url = this.callbackUrls[attempt % this.callbackUrls.length];
      if (url === undefined) return;
      const response = await requestHttp(this.#clock, {
        ...urlToHttpOptions(new URL(url)),
        agent: url.startsWith('https:') && LAB_TLS,
        method: 'POST',
        headers: { 'content-type': 'application/json;charset=UTF-8' },
        body: JSON.stringify([{ ...entry, send_time: time }]),
        deadlineMs: PUSH_PAUSE_MS,
      }).catch(() => undefined);
      if (response?.status === 200 && /"code": ?\d/.test(response.body.toString())) return;
      if (this.#server.listening) await this.#clock.sleep(PUSH_PAUSE_MS);
    }
  }
}
