/** Reads a queue of Aliyun's Message Service (MNS), API version 2015-06-06. A message returns until it is deleted. */
import { createHash, createHmac } from 'node:crypto';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { findJsonBody, type HttpRequest } from '#cluster/outbound/http.js';
import {
  fieldsOf,
  type Fields,
  type HttpProvider,
  type ProviderQueue,
  type QueueClient,
} from '../gateways/http-gateway.js';
import { safeCode } from '../gateways/sms-gateway.js';

interface Options extends QueueClient, Pick<HttpProvider, 'readEvent'> {
  /** The queue's `messages` resource. */
  readonly url: URL;
  /** Returns the request for the queue's temporary key. */
  readonly planLogin: () => Omit<HttpRequest, 'signal'>;
}

interface Login {
  readonly Code?: string;
  readonly MessageTokenDTO?: Fields;
}

/** 16 is the most that MNS allows. It answers as soon as there is a message. */
const RECEIVE = '?numOfMessages=16&waitseconds=5';
const VERSION = '2015-06-06';
const RENEW_BEFORE_MS = 2 * MINUTE_MS;

/** The elements that are read hold only Base64 or an identifier, so nothing is escaped. */
function findElement(xml: string, name: string): string | undefined {
  return new RegExp(`<${name}>([^<]*)<`).exec(xml)?.[1];
}

export class AliyunQueue implements ProviderQueue {
  readonly isDestructive = false;
  readonly #options: Options;
  #key: Fields = {};

  constructor(options: Options) {
    this.#options = options;
  }

  async fetch() {
    const xml = await this.#ask('GET', RECEIVE);
    const messages = xml
      .split(/<Message[ >]/)
      .slice(1)
      .map((message) => {
        const json = Buffer.from(findElement(message, 'MessageBody') ?? '', 'base64').toString();
        const event = this.#options.readEvent(fieldsOf(findJsonBody(json)));
        return { event, handle: findElement(message, 'ReceiptHandle') ?? '' };
      });
    // An unreadable message may be a patient's reply. It stays in the queue, and is counted each time.
    const handles = messages.flatMap(({ event, handle }) =>
      event.kind === 'unreadable' ? [] : `<ReceiptHandle>${handle}</ReceiptHandle>`,
    );
    const body = `<?xml version="1.0" encoding="UTF-8"?><ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1/">${handles.join('')}</ReceiptHandles>`;
    const confirm = async (): Promise<void> => {
      if (handles.length > 0) await this.#ask('DELETE', '', body);
    };
    return { events: messages.map(({ event }) => event), confirm };
  }

  /** @returns The response's XML, which is empty if the queue is. */
  async #ask(method: 'GET' | 'DELETE', query: string, body?: string): Promise<string> {
    const { clock, send } = this.#options;
    const {
      AccessKeyId: id = '',
      AccessKeySecret: secret = '',
      SecurityToken: token = '',
    } = await this.#logIn();
    const url = new URL(query, this.#options.url);
    const date = new Date(clock.wallMs()).toUTCString();
    // Aliyun's SDKs encode the digest's hexadecimal text, not its bytes.
    const md5 = body === undefined ? '' : btoa(createHash('md5').update(body).digest('hex'));
    const type = body === undefined ? '' : 'text/xml;charset=UTF-8';
    const signed = [method, md5, type, date, `x-mns-version:${VERSION}`, url.pathname + url.search].join(
      '\n',
    );
    const headers = {
      ...(body !== undefined && {
        'content-length': String(Buffer.byteLength(body)),
        'content-md5': md5,
        'content-type': type,
      }),
      authorization: `MNS ${id}:${createHmac('sha1', secret).update(signed).digest('base64')}`,
      date,
      'security-token': token,
      'x-mns-version': VERSION,
    };
    const response = await send({ method, url, headers, body }, method === 'GET');
    const xml = response.body.toString();
    if (response.status < 300) return xml;
    const code = findElement(xml, 'Code');
    if (code === 'MessageNotExist') return '';
    this.#key = {};
    throw new Error(`HTTP ${String(response.status)} ${safeCode(code)}`);
  }

  async #logIn(): Promise<Fields> {
    const { clock, send, planLogin } = this.#options;
    const expiresWallMs = Date.parse(`${this.#key['ExpireTime']?.replace(' ', 'T') ?? ''}+08:00`);
    if (clock.wallMs() < expiresWallMs - RENEW_BEFORE_MS) return this.#key;
    const { status, body } = await send(planLogin(), true);
    const answer = (findJsonBody(body.toString()) ?? {}) as Login;
    if (answer.Code !== 'OK') throw new Error(`HTTP ${String(status)} ${safeCode(answer.Code)}`);
    this.#key = answer.MessageTokenDTO ?? {};
    return this.#key;
  }
}
