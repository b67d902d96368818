/** Receives DTMF events from rtpengine, which sends one JSON datagram at the end of each digit. */
import { createSocket } from 'node:dgram';
import type { Log } from '#cluster/base/log.js';
import type { MediaLeg } from '../ports/media-port.js';
import type { RtpEndpoint } from '../ports/tap-port.js';

export interface DtmfEvent {
  readonly leg: MediaLeg;
  readonly key: string;
  readonly durationMs: number;
}

export interface DtmfListener {
  readonly port: number;
  close(): void;
}

/** RFC 4733 table 7. */
const DTMF_DIGITS = '0123456789*#ABCD';

/** Parses a DTMF datagram; returns undefined if it is not a valid digit event. */
export function parseDtmfEvent(text: string): DtmfEvent | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  const { callid, source_tag: tag, event, duration } = value as Record<string, unknown>;
  const key = typeof event === 'number' ? DTMF_DIGITS[event] : undefined;
  if (typeof callid !== 'string' || typeof tag !== 'string' || key === undefined) return undefined;
  const durationMs = typeof duration === 'number' ? duration : 0;
  return { leg: { mediaCallId: callid, legTag: tag }, key, durationMs };
}

/**
 * Listens for DTMF datagrams on the loopback interface.
 * @throws The system error if the port is in use.
 */
export function openDtmfListener(
  port: number,
  log: Log,
  onPress: (press: DtmfEvent) => void,
): Promise<DtmfListener> {
  return openLoopbackSocket({ address: '127.0.0.1', port }, log, (datagram) => {
    const press = parseDtmfEvent(datagram.toString('utf8'));
    if (press !== undefined) onPress(press);
  });
}

/** @throws The system error if the port is in use. */
export async function openLoopbackSocket(
  { address, port, ...options }: RtpEndpoint & { readonly recvBufferSize?: number },
  log: Log,
  onDatagram: (datagram: Buffer, source: RtpEndpoint) => void,
): Promise<DtmfListener> {
  const socket = createSocket({ type: 'udp4', ...options });
  socket.on('message', (datagram, source) => {
    try {
      onDatagram(datagram, source);
    } catch (error) {
      // An exception in a socket handler would crash the process that handles every call.
      log.error({ err: error }, 'failed to handle a DTMF digit');
    }
  });
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject);
    socket.bind(port, address, resolve);
  });
  socket.removeAllListeners('error');
  socket.on('error', (error) => {
    log.warn({ err: error }, 'DTMF listener socket error');
  });
  return {
    port: socket.address().port,
    close: () => {
      socket.close();
    },
  };
}
