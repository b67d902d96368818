/** Sends syslog messages (RFC 5424) over TLS (RFC 5425). */
import { finished } from 'node:stream/promises';
import type { SyslogServer } from '../schema/monitoring.js';
import type { Connector } from './connector.js';

/** RFC 5424 section 6.2.1. */
export const SEVERITY = { critical: 2, error: 3, warning: 4, notice: 5, info: 6 } as const;
const FACILITIES = { system: 3, login: 10, audit: 13, alarm: 16, service: 16, test: 16 } as const;
const DEADLINE_MS = 15_000;

export interface SyslogMessage {
  /** Sent as the MSGID. */
  readonly kind: keyof typeof FACILITIES;
  readonly severity: number;
  readonly wallMs: number;
  /** Sent as one JSON object, so that no value can start a line of its own. */
  readonly fields: Readonly<Record<string, string | number | undefined>>;
}

export type SendSyslog = (messages: readonly SyslogMessage[]) => Promise<void>;

function frameOf(hostId: string, { kind, severity, wallMs, fields }: SyslogMessage): string {
  const date = new Date(wallMs);
  const time = Number.isNaN(date.getTime()) ? '-' : date.toISOString();
  const priority = String(8 * FACILITIES[kind] + severity);
  const message = `<${priority}>1 ${time} wardline-${hostId} wardline - ${kind} - ${JSON.stringify(fields)}`;
  return `${String(Buffer.byteLength(message))} ${message}`;
}

/**
 * Syslog has no acknowledgement, and what is written to a dead connection is lost without an error. Each batch therefore
 * has its own connection, and counts as sent once the server has answered its end (RFC 5425 section 4.4).
 * @returns A function that rejects with OUTBOUND_REFUSED, or with the system's or OpenSSL's error.
 */
export function syslogSender(
  connector: Connector,
  { host, port, caCertificate }: SyslogServer,
  hostId: string,
  deadlineMs = DEADLINE_MS,
): SendSyslog {
  const tls = caCertificate === '' ? {} : { ca: caCertificate };
  return async (messages) => {
    if (messages.length === 0) return;
    const frames = messages.map((message) => frameOf(hostId, message)).join('');
    const socket = await connector.connect({ host, port, tls }, AbortSignal.timeout(deadlineMs));
    await finished(socket.resume().end(frames));
  };
}
