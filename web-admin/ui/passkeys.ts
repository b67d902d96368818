/** Passkeys of this browser; and why one did not come, in words for people: the browser's own are for programmers. */
import { startAuthentication, startRegistration } from '@simplewebauthn/browser';
import { ApiError } from './api.ts';

/** By the name that WebAuthn gives the error (level 2, sections 5.1.3 and 5.1.4). */
const CODES: Readonly<Record<string, string>> = {
  NotAllowedError: 'PASSKEY_NOT_GIVEN',
  InvalidStateError: 'PASSKEY_KNOWN',
  SecurityError: 'PASSKEY_NO_NAME',
};

/** Chromium refuses with the same name as when somebody has cancelled. */
const isUntrusted = ({ message }: Error): boolean => /certificate/i.test(message);

function explain(problem: unknown): ApiError {
  const error = problem instanceof Error ? problem : new Error(String(problem));
  const code = isUntrusted(error) ? 'PASSKEY_NO_TRUST' : (CODES[error.name] ?? 'PASSKEY_FAILED');
  return new ApiError(0, { code, message: error.message, action: '', retryable: false });
}

/** @param options of the server. @throws ApiError */
export async function makePasskey(options: object): Promise<object> {
  const optionsJSON = options as Parameters<typeof startRegistration>[0]['optionsJSON'];
  return startRegistration({ optionsJSON }).catch((problem: unknown) => {
    throw explain(problem);
  });
}

/** @param options of the server. @throws ApiError */
export async function showPasskey(options: object): Promise<object> {
  const optionsJSON = options as Parameters<typeof startAuthentication>[0]['optionsJSON'];
  return startAuthentication({ optionsJSON }).catch((problem: unknown) => {
    throw explain(problem);
  });
}
