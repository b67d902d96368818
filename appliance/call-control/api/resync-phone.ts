/**
 * Tells a phone to fetch its configuration. Some phones challenge that NOTIFY, and expect the password that they have. After
 * a password change this is the old one, so a refusal is retried with the password of an earlier version.
 */
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import type { Credentials, ProbeAnswer, SignallingPort } from '../ports/signalling-port.js';

type Account = Pick<TelephonySeat, 'id' | 'user' | 'password'>;

interface DeviceHistory {
  readonly accepted: { readonly version: number };
  readStored(version: number): Promise<{ readonly seats: readonly Account[] }>;
}

/** A phone with an old password stays registered for two minutes, in which few other changes are made. */
const VERSIONS_MAX = 5;
/** A wrong digest gets another challenge, or 403. */
const REFUSALS: readonly number[] = [401, 403, 407];

function credentialsOf({ user, password }: Account): Credentials | undefined {
  return password === undefined ? undefined : { username: user, password };
}

/** @returns The phone's last answer. Never rejects. */
export async function resyncPhone(
  signalling: Pick<SignallingPort, 'checkSync'>,
  history: DeviceHistory,
  seat: Account,
  uri: string,
): Promise<ProbeAnswer> {
  let answer = await signalling.checkSync(uri, credentialsOf(seat));
  const tried = new Set([seat.password]);
  const { version } = history.accepted;
  for (let back = 1; back <= Math.min(VERSIONS_MAX, version) && REFUSALS.includes(answer.status); back += 1) {
    const stored = await history.readStored(version - back).catch(() => undefined);
    const earlier = stored?.seats.find(({ id }) => id === seat.id);
    if (earlier?.password === undefined || tried.has(earlier.password)) continue;
    tried.add(earlier.password);
    answer = await signalling.checkSync(uri, credentialsOf(earlier));
  }
  return answer;
}
