/** The message queues of the reference hospital's SMS provider, after Aliyun's MNS and the signer of its SDK. */
import { createHash, createHmac, randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Clock } from '#cluster/base/clock.js';
import { CLOUD_QUEUES } from './cloud-account.js';

const KEY = { AccessKeyId: 'STS.lab', AccessKeySecret: 'temporary', SecurityToken: 'session' };
const KEPT_MAX = 20_000;
/** A message that was received but not deleted is offered again after this time. */
const INVISIBLE_MS = 5000;
const CHECK_MS = 50;

export class CloudQueues {
  readonly #clock: Clock;
  #messages: { readonly path: string; readonly json: string; handle: string; visibleMs: number }[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get size(): number {
    return this.#messages.length;
  }

  add(queue: keyof typeof CLOUD_QUEUES, entry: object): void {
    const path = `/queues/${CLOUD_QUEUES[queue]}/messages`;
    if (this.#messages.push({ path, json: JSON.stringify(entry), handle: '', visibleMs: 0 }) > KEPT_MAX)
      this.#messages.shift();
  }

  /** Answers QueryTokenForMnsQueue. The key lasts an hour, and the time is Beijing's. */
  logIn() {
    const expires = new Date(this.#clock.wallMs() + 9 * 3_600_000).toISOString().slice(0, 19);
    return { Code: 'OK', MessageTokenDTO: { ...KEY, ExpireTime: expires.replace('T', ' ') } };
  }

  /** Answers BatchReceiveMessage and BatchDeleteMessage. */
  async serve(request: IncomingMessage, url: URL, body: string, response: ServerResponse): Promise<void> {
    const refuse = (status: number, code: string): void =>
      void response.writeHead(status).end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);
    if (!this.#isSigned(request, body)) refuse(403, 'SignatureDoesNotMatch');
    else if (!Object.values(CLOUD_QUEUES).some((name) => url.pathname.includes(`/${name}/`)))
      refuse(404, 'QueueNotExist');
    else if (request.method === 'DELETE') {
      this.#messages = this.#messages.filter(({ handle }) => !body.includes(`>${handle}</ReceiptHandle>`));
      response.writeHead(204).end();
    } else {
      const messages = await this.#receive(url, request);
      if (messages === '') refuse(404, 'MessageNotExist');
      else response.end(`<Messages xmlns="http://mns.aliyuncs.com/doc/v1/">${messages}</Messages>`);
    }
  }

  #isSigned({ method, url, headers }: IncomingMessage, body: string): boolean {
    const md5 = body === '' ? '' : btoa(createHash('md5').update(body).digest('hex'));
    const own = Object.keys(headers)
      .filter((name) => name.startsWith('x-mns-'))
      .toSorted()
      .map((name) => `${name}:${String(headers[name])}`);
    const text = [method, md5, headers['content-type'] ?? '', headers.date, ...own, url].join('\n');
    const signature = createHmac('sha1', KEY.AccessKeySecret).update(text).digest('base64');
    return (
      headers.authorization === `MNS ${KEY.AccessKeyId}:${signature}` &&
      headers['security-token'] === KEY.SecurityToken
    );
  }

  async #receive({ pathname, searchParams }: URL, { socket }: IncomingMessage): Promise<string> {
    const endMs = this.#clock.monotonicMs() + 1000 * Number(searchParams.get('waitseconds'));
    while (!socket.destroyed && this.#clock.monotonicMs() <= endMs) {
      const nowMs = this.#clock.monotonicMs();
      const due = this.#messages.filter(({ path, visibleMs }) => path === pathname && visibleMs <= nowMs);
      const xml = due.slice(0, Number(searchParams.get('numOfMessages'))).map((message) => {
        Object.assign(message, { handle: randomUUID(), visibleMs: nowMs + INVISIBLE_MS });
        const encoded = Buffer.from(message.json).toString('base64');
        return `<Message><MessageBodyMD5>0</MessageBodyMD5><MessageBody>${encoded}</MessageBody><ReceiptHandle>${message.handle}</ReceiptHandle></Message>`;
      });
      if (xml.length > 0) return xml.join('');
      await this.#clock.sleep(CHECK_MS);
    }
    return '';
  }
}
