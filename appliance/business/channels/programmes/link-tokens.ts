/**
 * What ends a patient's link: a token, or a short code for SMS providers that accept no more in a link. Both are the same
 * on both sites, and open only the page that asks for the date of birth.
 */
import { sha256Of } from '#cluster/base/sha256.js';
import type { ProgrammeParts } from './parts.js';
import { CODE_LENGTH } from './patient-texts.js';

export const tokenOf = ({ his }: ProgrammeParts, contactId: string): string =>
  his.outreach.keys.hash('followUpLink', contactId);

/** Returns what is stored of a token or a code. The hash of a code needs a key, or a reader of the store could try them all. */
export async function hashLink({ his }: ProgrammeParts, ending: string): Promise<string> {
  const isCode = ending.length === CODE_LENGTH && (await his.outreach.isReady());
  return sha256Of(isCode ? his.outreach.keys.hash('followUpCode', ending) : ending);
}
