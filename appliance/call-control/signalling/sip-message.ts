/** Reads common fields of drachtio-srf messages. */
import type { Source } from '../ports/signalling-port.js';
import type { SrfMessage, SrfRequest } from './srf-types.js';

export const SDP_CONTENT_TYPE = 'application/sdp';

export function header(message: SrfMessage, name: string): string | undefined {
  return message.has(name) ? message.get(name) : undefined;
}

export function sourceOf(request: SrfRequest): Source {
  const { source_address: address, source_port: port, protocol } = request;
  return { address, port: Number(port), protocol };
}
