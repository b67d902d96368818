/** Sends through a provider that takes one HTTP request for each message, and reads its callbacks. */
import { randomUUID } from 'node:crypto';
import {
  failureOf,
  findJsonBody,
  HttpError,
  sendHttp,
  type HttpRequest,
  type HttpResponse,
} from '#cluster/outbound/http.js';
import { PROVIDERS } from '../model/providers.js';
import type { SmsContent } from '../model/sms-draft.js';
import {
  shorten,
  type Account,
  type GatewayOptions,
  type InboundEvent,
  type SmsGateway,
  type SubmitResult,
} from './sms-gateway.js';

/** The simple members of a JSON object or a form, as text. */
export type Fields = Readonly<Partial<Record<string, string>>>;

export interface HttpMessage extends Account {
  readonly id: string;
  readonly content: SmsContent;
  readonly nonce: string;
  readonly wallMs: number;
}

export type QueueName = 'replies' | 'receipts';

export interface QueueClient extends Pick<GatewayOptions, 'settings' | 'clock'> {
  /** @param isAbortable Nothing is lost if the process stops without the response. @throws HttpError */
  readonly send: (request: Omit<HttpRequest, 'signal'>, isAbortable?: boolean) => Promise<HttpResponse>;
}

export interface FetchedBatch {
  readonly events: readonly InboundEvent[];
  /** Tells the provider that they are stored. */
  readonly confirm?: () => Promise<void>;
}

export interface ProviderQueue {
  /** The provider forgets an entry as soon as it has been fetched. */
  readonly isDestructive: boolean;
  /** @throws An error whose message has only codes and addresses. */
  fetch(): Promise<FetchedBatch>;
}

/** Except for `openQueue`, the functions are pure. */
export interface HttpProvider {
  planRequest(message: HttpMessage): Omit<HttpRequest, 'signal'>;
  /** @returns Undefined if the body says nothing about the message. The HTTP status then decides. */
  readResponse(body: string, status: number, message: HttpMessage): SubmitResult | undefined;
  /** Reads one entry of a callback. */
  readonly readEvent: (fields: Fields, settings?: Account['settings']) => InboundEvent;
  /** For a provider from which replies and receipts can be fetched. @returns Undefined if the account has no such queue. */
  readonly openQueue?: (name: QueueName, client: QueueClient) => ProviderQueue | undefined;
  /** The response without which the provider repeats a callback. */
  readonly acknowledgement: Readonly<Record<string, string | number | boolean>>;
}

const DEADLINE_MS = 10_000;
const ID_LENGTH_MAX = 100;

export function fieldsOf(entry: unknown): Fields {
  const members = typeof entry === 'object' && entry !== null ? Object.entries(entry) : [];
  return Object.fromEntries(
    members.flatMap(([name, value]) => (typeof value === 'object' ? [] : [[name, shorten(String(value))]])),
  );
}

/** @param body A JSON object, a JSON array of them, or a form. */
export function readCallback(
  provider: HttpProvider,
  body: string,
  settings: Account['settings'],
): readonly InboundEvent[] {
  const parsed = findJsonBody(body) ?? Object.fromEntries(new URLSearchParams(body));
  return [parsed].flat().map((entry) => {
    const event = provider.readEvent(fieldsOf(entry), settings);
    return event.kind === 'receipt' && event.gatewayId.length > ID_LENGTH_MAX
      ? { kind: 'unreadable' }
      : event;
  });
}

export class HttpGateway implements SmsGateway {
  readonly #provider: HttpProvider;
  readonly #options: GatewayOptions;

  constructor(provider: HttpProvider, options: GatewayOptions) {
    this.#provider = provider;
    this.#options = options;
  }

  async submit(id: string, content: SmsContent): Promise<SubmitResult> {
    const { settings, connector, clock } = this.#options;
    if (PROVIDERS[settings.kind].needsTemplates && content.providerId === undefined)
      return { outcome: 'refused', problem: 'noTemplate' };
    const message = { ...this.#options, id, content, nonce: randomUUID(), wallMs: clock.wallMs() };
    try {
      const { status, body } = await sendHttp(connector, {
        ...this.#provider.planRequest(message),
        tls: { ca: settings.caCertificate },
        signal: AbortSignal.timeout(DEADLINE_MS),
      });
      // A wrong address is a fault of the settings, so the messages wait until it is corrected.
      const outcome = status === 404 ? 'notSent' : failureOf(status);
      return (
        this.#provider.readResponse(body.toString(), status, message) ?? {
          outcome,
          problem: `HTTP ${String(status)}`,
        }
      );
    } catch (error) {
      return error instanceof HttpError
        ? { outcome: error.failure, problem: error.message }
        : { outcome: 'refused', problem: 'the request could not be built' };
    }
  }
}
