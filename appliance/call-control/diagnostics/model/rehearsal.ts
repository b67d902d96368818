/** Decides which of a phone's requests belong to its check, and so must not be executed. Pure. */
import { isCode } from '../../routing/model/feature-codes.js';

/**
 * Whether a dialled string is the code that the check is waiting for, or a beginning at which the phone has cut it.
 * @param expected Undefined unless a step is waiting for the phone to dial.
 * @param isInUse Whether the seat has an agent or a real call. Its emergency code is then never a rehearsal.
 */
export function isRehearsal(dialled: string, expected: string | undefined, isInUse: boolean): boolean {
  const sent = dialled.replace(/#$/, '');
  return !isInUse && isCode(sent) && expected?.startsWith(sent) === true;
}
