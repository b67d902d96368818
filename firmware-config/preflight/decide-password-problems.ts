/**
 * Reports easily guessed phone passwords, which allow toll fraud, to the author of the config. A node still accepts
 * such a config, because it worked before. Pure.
 */
import type { Problem } from '#cluster/schema/problems.js';
import type { Telephony, TelephonySeat } from '#cluster/schema/telephony.js';
import { makeHa1 } from '../secrets/telephony-secrets.js';

const GUESSES = ['1234', '123456'];

export function isGuessable({ extension, user, ha1 }: TelephonySeat, realm: string): boolean {
  return [extension, user, ...GUESSES].some((guess) => {
    const { sha256, md5 } = makeHa1(user, realm, guess);
    return ha1.sha256 === sha256 || ha1.md5 === md5;
  });
}

export function decidePasswordProblems({ seats, realm }: Telephony): readonly Problem[] {
  return seats.flatMap((seat, index) => {
    if (!isGuessable(seat, realm)) return [];
    const problem = `the password of ${seat.extension} is easy to guess`;
    const fix = 'Generate a password with "openssl rand -hex 12", set it on the phone and recompute ha1.';
    return [{ path: `telephony.seats[${String(index)}].ha1`, problem, fix }];
  });
}
