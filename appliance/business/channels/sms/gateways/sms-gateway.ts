/** The interface of the SMS gateway adapters. */
import type { Clock } from '#cluster/base/clock.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import type { Setback } from '../delivery-rules.js';
import type { SmsContent } from '../model/sms-draft.js';

/** A problem is stored in clear, so it holds codes and addresses, never a response's free text. */
export type SubmitResult =
  /** One ID for each part. Receipts refer to them. */
  | { readonly outcome: 'sent'; readonly gatewayIds: readonly string[] }
  /**
   * - `notSent`: the gateway cannot take any message now.
   * - `refused`: it has not taken this one.
   * - `undelivered`: it reports a failure, but may have begun to send.
   * - `unknown`: there is no answer about the message, so it is never sent again.
   */
  | { readonly outcome: Setback | 'unknown'; readonly problem: string };

export interface InboundSms {
  readonly from: string;
  readonly text: string;
  /** The gateway's ID or time. Unless it is empty, the same stamp, sender and text mark a repeated delivery. */
  readonly stamp?: string | undefined;
  /** `position` starts at 1. */
  readonly part?:
    | { readonly reference: number; readonly position: number; readonly count: number }
    | undefined;
}

/** Each method resolves once the event is stored. Only then may it be acknowledged. */
export interface InboundSink {
  receive(message: InboundSms): Promise<void>;
  /**
   * @param status `DELIVRD`, or the reason for a final failure.
   * @param recipient The number that the receipt names, as the gateway writes it.
   */
  noteReceipt(gatewayId: string, status: string, recipient?: string): Promise<void>;
  /** Counts a message that was rejected because it is malformed. */
  noteUnreadable(): void;
}

export type InboundEvent =
  | ({ readonly kind: 'reply' } & InboundSms)
  | {
      readonly kind: 'receipt';
      readonly gatewayId: string;
      /** Undefined if it is not final. */
      readonly status: string | undefined;
      readonly recipient?: string | undefined;
    }
  | { readonly kind: 'unreadable' };

export async function storeEvent(sink: InboundSink, event: InboundEvent): Promise<void> {
  if (event.kind === 'unreadable') sink.noteUnreadable();
  else if (event.kind === 'reply') await sink.receive(event);
  else if (event.gatewayId !== '' && event.status !== undefined)
    await sink.noteReceipt(event.gatewayId, event.status, event.recipient);
}

/** The hospital's account at a provider. */
export interface Account {
  readonly settings: SmsGatewaySettings;
  readonly signature?: string | undefined;
  readonly countryCode: string;
}

export interface GatewayOptions extends Account {
  /** Without it a session only sends. */
  readonly sink: InboundSink | undefined;
  readonly connector: Connector;
  readonly clock: Clock;
}

export interface SmsGateway {
  /** Keeps a permanent connection up. Never rejects. @returns The problem, or null if the connection works. */
  maintain?(): Promise<string | null>;
  /** Never rejects, and ends within 30 s. */
  submit(id: string, content: SmsContent): Promise<SubmitResult>;
  close?(): void;
}

export const DELIVERED = 'DELIVRD';

/** Formats an E.164 number as gateways expect it: without the plus, and without the country code if that is not wanted. */
export function gatewayNumber(number: string, countryCode: string, hasCountryCode = false): string {
  const digits = number.slice(1);
  return !hasCountryCode && digits.startsWith(countryCode) ? digits.slice(countryCode.length) : digits;
}

/** Keeps a code from the other side only if it cannot be a phone number or a text. */
export function safeCode(code: unknown): string {
  return typeof code === 'string' && /^[\w.:-]{1,80}$/.test(code) && !/\d{7}/.test(code) ? code : 'error';
}

/**
 * Reads the code of a failure in a receipt. Undefined if it does not say that the message is lost, because a retry could
 * then reach the patient twice. With the last three, Aliyun or China Mobile's gateway has itself had no report.
 */
export function findFailure(code: string): string | undefined {
  const isOpen =
    /^(ENROUTE|ACCEPTE?D|UNKNOWN|BUFFE?RED|queued|sending|sent|submitted|pending|ok|0+|REQUEST_SUCCESS|MC:0001|MC:0151)$/i;
  return isOpen.test(code) ? undefined : safeCode(code);
}

/** Reads the status word of a receipt. Undefined if it is not final. */
export function findFinalStatus(status: string): string | undefined {
  // A receipt that wrongly declares UCS-2 loses its last byte if its length is odd.
  if (/^(DELIVRD?|delivered|success)$/i.test(status)) return DELIVERED;
  return status === '' ? undefined : findFailure(status);
}

/** Bounds a received text, and marks the cut. The default is 30 parts in Chinese, far more than a phone sends. */
export function shorten(text: string, lengthMax = 2000): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
}
