/**
 * Who is calling: a seat by its password, a trunk by where it calls from. What a peer says of itself gives it no rights; it
 * only says which of a carrier's trunks it is, where several are at one address.
 */
import { addressToNumber, parseSubnet, type Subnet } from '../../../firmware-config/derive/ipv4.js';
import type { Telephony, TelephonySeat, TelephonyTrunk } from '../../../firmware-config/schema/telephony.js';
import type { IncomingCall } from '../ports/signalling-port.js';
import type { Peer } from '../routing/model/peer.js';

interface KnownTrunk {
  readonly trunk: TelephonyTrunk;
  readonly sources: readonly Subnet[];
}

function subnetOf(source: string): Subnet {
  return parseSubnet(source.includes('/') ? source : `${source}/32`);
}

function isIpv4(address: string): boolean {
  return /^\d{1,3}(\.\d{1,3}){3}$/.test(address);
}

type Caller = Pick<IncomingCall, 'source' | 'listeningPort' | 'dialled' | 'user'>;

/** The surest first. */
const CLUES: readonly ((trunk: TelephonyTrunk, call: Caller) => boolean)[] = [
  // A carrier calls the Contact that was registered with it (RFC 3261 10.2), whatever the transport.
  ({ kind, user }, { dialled }) => kind === 'registering' && user === dialled,
  ({ transport }, { source }) => transport === source.protocol,
  // A connection comes from any port; a datagram from the one at which the carrier listens.
  ({ port }, { source, listeningPort }) => port === (source.protocol === 'udp' ? source.port : listeningPort),
];

export class Peers {
  readonly #seatsByUser: ReadonlyMap<string, TelephonySeat>;
  readonly #trunks: readonly KnownTrunk[];

  constructor(telephony: Telephony) {
    this.#seatsByUser = new Map(telephony.seats.map((seat) => [seat.user, seat]));
    this.#trunks = telephony.trunks.map((trunk) => ({
      trunk,
      sources: trunk.allowedSources.map(subnetOf),
    }));
  }

  findSeat(user: string | undefined): TelephonySeat | undefined {
    return user === undefined ? undefined : this.#seatsByUser.get(user);
  }

  find(call: Caller): Peer | undefined {
    const seat = this.findSeat(call.user);
    if (seat !== undefined) return { kind: 'seat', seat };
    const trunk = this.#findTrunk(call);
    return trunk === undefined ? undefined : { kind: 'trunk', trunk };
  }

  /** Each clue decides among those that are left; one that fits none of them says nothing. */
  #findTrunk(call: Caller): TelephonyTrunk | undefined {
    const { address } = call.source;
    if (!isIpv4(address)) return undefined;
    let left = this.#trunks
      .filter(({ sources }) => sources.some((subnet) => isIn(subnet, address)))
      .map(({ trunk }) => trunk);
    for (const fits of CLUES) {
      const fitting = left.filter((trunk) => fits(trunk, call));
      if (fitting.length > 0) left = fitting;
    }
    return left[0];
  }
}

function isIn(subnet: Subnet, address: string): boolean {
  const value = addressToNumber(address);
  return value >= subnet.first && value <= subnet.last;
}
