/**
 * Where a desk phone registers: at both service addresses of the site all the time, so that it can be called and can call
 * whichever node dies, and at DR for the day on which there is no site. Pure.
 */
import { invalidDocument, type Problem } from '../validate/problems.js';
import type { Telephony, TelephonySeat } from '../schema/telephony.js';
import type { Site } from '../derive/site-nodes.js';
import { makeHa1 } from '../secrets/telephony-secrets.js';

export interface Phone {
  readonly extension: string;
  readonly user: string;
  readonly password: string;
  /** Signalling over TLS, media as SRTP. */
  readonly isEncrypted: boolean;
  /** Service addresses of the site, that of the node which dispatches the seat first. */
  readonly servers: readonly string[];
  readonly drServers: readonly string[];
  /** At each of them. */
  readonly port: number;
}

/** What a phone is given and no document has. */
export interface PhoneSecret {
  readonly extension: string;
  readonly password: string;
}

function addressesOf(site: Site, place: 'site' | 'dr', first: string | undefined): readonly string[] {
  const nodes = site.nodes.filter((node) => node.place === place && node.serviceAddress !== undefined);
  const inOrder = nodes.toSorted((a, b) => Number(b.id === first) - Number(a.id === first));
  return inOrder.flatMap(({ serviceAddress }) => (serviceAddress === undefined ? [] : [serviceAddress]));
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
      fix: 'Correct the extension in the list of phones.',
    };
  if (makeHa1(seat.user, realm, password).sha256 === seat.ha1.sha256) return undefined;
  return {
    path: `seats[${String(index)}].ha1`,
    problem: `it was not made of the password that the list of phones has for ${extension}`,
    fix: 'Correct the password in the list, or make ha1 of it.',
  };
}

/** @throws CONFIG_INVALID for a phone that could not register */
export function planPhones(
  site: Site,
  telephony: Telephony,
  secrets: readonly PhoneSecret[],
): readonly Phone[] {
  const { seats, realm } = telephony;
  const problems = secrets.flatMap((secret) => findProblem(secret, seats, realm) ?? []);
  if (problems.length > 0) throw invalidDocument('telephony', problems);
  const phoneOf = (
    { extension, password }: PhoneSecret,
    { user, media, dispatchNode }: TelephonySeat,
  ): Phone => {
    const isEncrypted = media === 'srtp';
    return {
      extension,
      password,
      user,
      isEncrypted,
      servers: addressesOf(site, 'site', dispatchNode),
      drServers: addressesOf(site, 'dr', undefined),
      port: isEncrypted ? site.ports.sipTls : site.ports.sip,
    };
  };
  return secrets.flatMap((secret) => {
    const seat = seats.find(({ extension }) => extension === secret.extension);
    return seat === undefined ? [] : [phoneOf(secret, seat)];
  });
}
