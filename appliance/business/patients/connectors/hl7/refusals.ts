/** Relates the errors of an acknowledgement to the reasons of the review list. Pure. */
import type { ReviewReason } from '#cluster/contracts/his-review.js';
import { Hl7Error } from '../../../base/hl7/message.js';
import { UnmatchedError, type IdentityError } from '../his-adapter.js';

const LOCATIONS: Readonly<Partial<Record<ReviewReason, string>>> = {
  name: 'PID-5',
  birthDate: 'PID-7',
  sex: 'PID-8',
};
const REASONS: Readonly<Partial<Record<Hl7Error['condition'], ReviewReason>>> = {
  200: 'unsupported',
  201: 'unsupported',
  203: 'unsupported',
  204: 'ambiguous',
};

export function describeRefusal(error: Hl7Error | IdentityError): {
  readonly error: Hl7Error;
  readonly reason: ReviewReason;
  readonly patients?: IdentityError['patients'];
} {
  if (error instanceof Hl7Error) return { error, reason: REASONS[error.condition] ?? 'invalid' };
  const { reason, patients, message } = error;
  const location = error instanceof UnmatchedError ? error.location : LOCATIONS[reason];
  return { error: new Hl7Error(204, location ?? 'PID-3', message), reason, patients };
}
