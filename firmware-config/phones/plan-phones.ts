/**
 * Plans where each desk phone registers: permanently at both service addresses, so that it keeps working whichever node
 * fails, and at the DR site in case the primary site is lost. Pure.
 */
import { invalidConfig, type Problem } from '../validate/problems.js';
import type { Telephony, TelephonySeat } from '../schema/telephony.js';
import { dispatchNodeOfSeat } from '../derive/dispatch-settings.js';
import type { Site } from '../derive/site-nodes.js';
import { makeHa1 } from '../secrets/telephony-secrets.js';

export interface Phone {
  readonly extension: string;
  readonly user: string;
  readonly password: string;
  /** Signalling over TLS, media as SRTP. */
  readonly isEncrypted: boolean;
  /** Service addresses of the primary site, starting with that of the node that dispatches the seat. */
  readonly servers: readonly string[];
  readonly drServers: readonly string[];
  /** The SIP port of all servers. */
  readonly port: number;
}

/** A phone's plain-text password, which no config contains. */
export interface PhoneSecret {
  readonly extension: string;
  readonly password: string;
}

function addressesOf(site: Site, location: 'site' | 'dr', first: string | undefined): readonly string[] {
  const nodes = site.nodes.filter((node) => node.location === location && node.serviceAddress !== undefined);
  const inOrder = nodes.toSorted((a, b) => Number(b.id === first) - Number(a.id === first));
  return inOrder.flatMap(({ serviceAddress, publicAddress }) => publicAddress ?? serviceAddress ?? []);
}

function findProblem(
  { extension, password }: PhoneSecret,
  seats: Telephony['seats'],
  realm: string,
): Problem | undefined {
  const index = seats.findIndex((seat) => seat.extension === extension);
  const seat = seats[index];
  if (seat === undefined)
    return {
      path: 'seats',
      problem: `there is no seat ${extension}`,
      fix: 'Correct the extension in the phone list.',
    };
  if (makeHa1(seat.user, realm, password).sha256 === seat.ha1.sha256) return undefined;
  return {
    path: `seats[${String(index)}].ha1`,
    problem: `does not match the password for ${extension} in the phone list`,
    fix: 'Correct the password in the list, or recompute ha1 from it.',
  };
}

/** @throws CONFIG_INVALID if a phone would be unable to register. */
export function planPhones(
  site: Site,
  telephony: Telephony,
  secrets: readonly PhoneSecret[],
): readonly Phone[] {
  const { seats, realm } = telephony;
  const problems = secrets.flatMap((secret) => findProblem(secret, seats, realm) ?? []);
  if (problems.length > 0) throw invalidConfig('telephony', problems);
  const pair = site.nodes
    .filter(({ location, role }) => location === 'site' && role === 'full')
    .map(({ id }) => id)
    .toSorted();
  const phoneOf = ({ extension, password }: PhoneSecret, seat: TelephonySeat): Phone => {
    const { user, media } = seat;
    const isEncrypted = media === 'srtp';
    return {
      extension,
      password,
      user,
      isEncrypted,
      servers: addressesOf(site, 'site', dispatchNodeOfSeat(seat, pair)),
      drServers: addressesOf(site, 'dr', undefined),
      port: isEncrypted ? site.ports.sipTls : site.ports.sip,
    };
  };
  return secrets.flatMap((secret) => {
    const seat = seats.find(({ extension }) => extension === secret.extension);
    return seat === undefined ? [] : [phoneOf(secret, seat)];
  });
}
