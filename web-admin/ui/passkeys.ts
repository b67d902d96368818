/** Passkey operations in the browser. The browser's technical errors are mapped to codes that have user-facing text. */
import { startAuthentication, startRegistration } from '@simplewebauthn/browser';
import { ApiError } from './api.ts';

/** Error codes by WebAuthn error name (level 2, sections 5.1.3 and 5.1.4). */
const CODES: Readonly<Record<string, string>> = {
  NotAllowedError: 'PASSKEY_NOT_GIVEN',
  InvalidStateError: 'PASSKEY_KNOWN',
  SecurityError: 'PASSKEY_NO_NAME',
};

/** Chromium uses the same error name for an untrusted certificate as for a cancellation, so check the message. */
const isUntrusted = ({ message }: Error): boolean => /certificate/i.test(message);

function explain(problem: unknown): ApiError {
  const error = problem instanceof Error ? problem : new Error(String(problem));
  const code = isUntrusted(error) ? 'PASSKEY_NO_TRUST' : (CODES[error.name] ?? 'PASSKEY_FAILED');
  return new ApiError(0, { code, message: error.message, action: '', retryable: false });
}

/**
 * Creates a passkey.
 * @param options Registration options from the server.
 * @throws ApiError
 */
export async function createPasskey(options: object): Promise<object> {
  const optionsJSON = options as Parameters<typeof startRegistration>[0]['optionsJSON'];
  return startRegistration({ optionsJSON }).catch((problem: unknown) => {
    throw explain(problem);
  });
}

/**
 * Authenticates with a passkey.
 * @param options Login options from the server.
 * @throws ApiError
 */
export async function authenticateWithPasskey(options: object): Promise<object> {
  const optionsJSON = options as Parameters<typeof startAuthentication>[0]['optionsJSON'];
  return startAuthentication({ optionsJSON }).catch((problem: unknown) => {
    throw explain(problem);
  });
}
