/**
 * Sends requests to the HIS. Each has its own connection: a failure to connect then proves that nothing was sent, and
 * a late response cannot be mistaken for that of the next request.
 */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { readAcknowledgement, VERSION } from '../../../base/hl7/acknowledgement.js';
import {
  CHARSET_LABELS,
  decodeMessage,
  decodeText,
  encodeText,
  readEnvelope,
} from '../../../base/hl7/charset.js';
import { Hl7Error, segment, type Message } from '../../../base/hl7/message.js';
import { MllpConnection } from '../../../base/hl7/mllp-client.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { HisError, type Exchange } from '../his-adapter.js';
import type { Request } from './requests.js';

type Hl7Config = InterfaceOfKind<'hl7'>;

export interface SenderOptions {
  readonly config: Hl7Config;
  readonly outbound: NonNullable<Hl7Config['outbound']>;
  readonly timestamps: Timestamps;
  readonly connector: Connector;
  readonly clock: Clock;
}

/** A commit acknowledgement, a general acknowledgement from an integration engine, and the response. */
const REPLIES_MAX = 3;

/**
 * @returns Whether the reply settles the request. An acknowledgement of receipt does not.
 * @throws HisError if the reply is negative or belongs to another request.
 */
function isFinalReply(reply: Message, { controlId, responseType }: Request): boolean {
  const { code, condition, controlId: answered } = readAcknowledgement(reply);
  if (answered !== controlId)
    throw new HisError('unknown', 'MSA-2 of the reply is not the control ID of the request');
  const reason = `the HIS answered ${code}${/^\d{3}$/.test(condition) ? ` with error ${condition}` : ''}`;
  if (code === 'AE') throw new HisError('refused', reason);
  if (['AR', 'CR', 'CE'].includes(code)) throw new HisError('notSent', reason);
  if (code !== 'AA' && code !== 'CA')
    throw new HisError('unknown', 'MSA-1 of the reply is not an acknowledgement code');
  return code === 'AA' && (responseType === undefined || reply.header.get(9) === responseType);
}

export class Sender {
  readonly #options: SenderOptions;

  constructor(options: SenderOptions) {
    this.#options = options;
  }

  /** @throws HisError `notSent` */
  async connect(signal: AbortSignal): Promise<MllpConnection> {
    const { config, outbound, connector } = this.#options;
    const { host, port, isTls } = outbound;
    const tls = { ca: config.caCertificate, cert: config.certificate, key: config.secrets.privateKey };
    try {
      return new MllpConnection(
        await connector.connect({ host, port, tls: isTls ? tls : undefined }, signal),
      );
    } catch (error) {
      throw new HisError(
        'notSent',
        `cannot connect to ${host}:${String(port)}: ${describeErrorChain(error)}`,
      );
    }
  }

  /**
   * Sends a request, and returns what `read` makes of its positive response.
   * @throws HisError
   */
  async send<Result>(
    request: Request,
    exchange: Exchange,
    read: (response: Message) => Result,
  ): Promise<Result> {
    const { charset } = this.#options.config;
    const text = this.#buildHeader(request) + request.segments.join('');
    const traceResponse = exchange.trace(request.type.slice(0, 2).join('^'), text);
    const connection = await this.connect(exchange.signal);
    const replies: string[] = [];
    let progress = '';
    try {
      connection.send(encodeText(text, charset));
      while (replies.length < REPLIES_MAX) {
        const bytes = await connection.receive();
        replies.push(decodeText(bytes, readEnvelope(bytes, charset).charset));
        const reply = decodeMessage(bytes, charset);
        if (isFinalReply(reply, request)) return read(reply);
        progress = `the HIS acknowledged receipt but sent no ${request.responseType ?? 'AA'}: `;
      }
      throw new Error('too many replies');
    } catch (error) {
      if (error instanceof HisError) throw error;
      const context = error instanceof Hl7Error ? 'the reply is not valid: ' : progress;
      throw new HisError('unknown', context + describeErrorChain(error));
    } finally {
      connection.close();
      if (replies.length > 0) traceResponse(replies.join('\n'));
    }
  }

  #buildHeader({ type, controlId }: Request): string {
    const { config, outbound, timestamps, clock } = this.#options;
    return segment('MSH', {
      3: outbound.sendingApplication.split('^'),
      4: outbound.sendingFacility?.split('^'),
      5: outbound.receivingApplication?.split('^'),
      6: outbound.receivingFacility?.split('^'),
      7: timestamps.format(clock.wallMs()),
      9: type,
      10: controlId,
      11: 'P',
      12: VERSION,
      18: CHARSET_LABELS[config.charset],
    });
  }
}
