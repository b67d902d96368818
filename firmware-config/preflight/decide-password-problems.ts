/**
 * Phones whose password is guessed at the first tries: whoever has it calls at the cost of the house. Said to whoever writes the
 * documents; a node takes such a document all the same: it worked yesterday. Pure.
 */
import type { Problem } from '../validate/problems.js';
import type { Telephony, TelephonySeat } from '../schema/telephony.js';
import { makeHa1 } from '../secrets/telephony-secrets.js';

const GUESSES = ['1234', '123456'];

function isGuessed({ extension, user, ha1 }: TelephonySeat, realm: string): boolean {
  return [extension, user, ...GUESSES].some((guess) => {
    const { sha256, md5 } = makeHa1(user, realm, guess);
    return ha1.sha256 === sha256 || ha1.md5 === md5;
  });
}

export function decidePasswordProblems({ seats, realm }: Telephony): readonly Problem[] {
  return seats.flatMap((seat, index) => {
    if (!isGuessed(seat, realm)) return [];
    const problem = `anybody guesses the password of ${seat.extension}`;
    const fix = 'Give the phone one that "openssl rand -hex 12" prints, and make ha1 of it.';
    return [{ path: `telephony.seats[${String(index)}].ha1`, problem, fix }];
  });
}
