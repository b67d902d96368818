/**
 * Assigns an address ID to each listening socket. Service address IDs are the same on both nodes and prefix tags,
 * branches and records, so that an unmatched request can be attributed to its address. Other addresses get generated
 * IDs.
 */
import { isSameHost } from '../message/ip-address.js';
import { ANY_ADDRESS } from './address-texts.js';
import type { ServiceAddress, SipListen } from './engine-config.js';

/** A listening socket with a concrete address, ready to be opened. */
export interface ResolvedListen extends SipListen {
  readonly addressId: string;
}

export function labelAddresses(
  listens: readonly SipListen[],
  serviceAddresses: readonly ServiceAddress[],
): readonly SipListen[] {
  const others: string[] = [];
  const idOf = (address: string): string => {
    const service = serviceAddresses.find((one) => isSameHost(one.address, address));
    if (service !== undefined) return service.id;
    const known = others.findIndex((other) => isSameHost(other, address));
    return `x${String(known < 0 ? others.push(address) - 1 : known)}`;
  };
  return listens.map((listen) =>
    listen.address === ANY_ADDRESS ? listen : { ...listen, addressId: idOf(listen.address) },
  );
}

/**
 * Matches fe80::/10 (RFC 4291 2.4). Such an address cannot be bound without a zone and cannot appear in a SIP message.
 */
function isLinkLocal(address: string): boolean {
  return /^fe[89ab]/i.test(address);
}

/**
 * Expands `*` to the machine's addresses. Service addresses are included even if this node does not hold them now, so
 * that their sockets are already open when they arrive.
 * @param machineAddresses Numeric addresses of all interfaces.
 */
export function resolveListens(
  listens: readonly SipListen[],
  serviceAddresses: readonly ServiceAddress[],
  machineAddresses: readonly string[],
): readonly ResolvedListen[] {
  const placed: SipListen[] = listens.filter(({ address }) => address !== ANY_ADDRESS);
  const candidates = [...serviceAddresses.map(({ address }) => address), ...machineAddresses];
  for (const any of listens.filter(({ address }) => address === ANY_ADDRESS)) {
    for (const address of candidates.filter((one) => !isLinkLocal(one))) {
      const isDuplicate = placed.some(
        (one) => one.protocol === any.protocol && one.port === any.port && isSameHost(one.address, address),
      );
      if (!isDuplicate) placed.push({ ...any, address });
    }
  }
  return labelAddresses(placed, serviceAddresses) as readonly ResolvedListen[];
}
