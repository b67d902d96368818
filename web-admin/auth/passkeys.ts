/** Passkeys (WebAuthn) for 2FA. This is the only server file that imports @simplewebauthn/server. */
import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server';
import { PASSKEY_ALGORITHMS } from '#cluster/contracts/key-vault.js';
import type { AccountRecord, PasskeyRecord } from '#cluster/store/identity/identity-port.js';

/**
 * The host and origin that the browser uses. Passkeys are bound to one host name and do not work with an IP address
 * (continuity rule 26).
 */
export interface RelyingParty {
  readonly host: string;
  readonly origin: string;
}

export interface PasskeysPort {
  registrationOptions(
    account: AccountRecord,
    relyingParty: RelyingParty,
  ): Promise<{ readonly challenge: string }>;
  loginOptions(account: AccountRecord, relyingParty: RelyingParty): Promise<{ readonly challenge: string }>;
  /** Verifies a registration response. Returns undefined if it is invalid. */
  findRegistered(
    response: unknown,
    challenge: string,
    relyingParty: RelyingParty,
  ): Promise<Pick<PasskeyRecord, 'id' | 'publicKey' | 'counter'> | undefined>;
  isLogin(
    account: AccountRecord,
    response: unknown,
    challenge: string,
    relyingParty: RelyingParty,
  ): Promise<boolean>;
}

/** The library would slow down every start of the panel. */
const loadWebAuthn = () => import('@simplewebauthn/server');

/** A passkey also signs approvals. The library's defaults change with its version, and include some that the vault refuses. */
const supportedAlgorithmIDs = Object.values(PASSKEY_ALGORITHMS);

function bytesOf(base64url: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(Buffer.from(base64url, 'base64url'));
}

export const webAuthnPasskeys: PasskeysPort = {
  registrationOptions: async (account, { host }) =>
    (await loadWebAuthn()).generateRegistrationOptions({
      rpName: 'Wardline',
      rpID: host,
      userName: account.name,
      userDisplayName: account.displayName,
      userID: new TextEncoder().encode(account.accountId),
      excludeCredentials: account.passkeys.map(({ id }) => ({ id })),
      supportedAlgorithmIDs,
      authenticatorSelection: { residentKey: 'preferred', userVerification: 'required' },
    }),

  loginOptions: async (account, { host }) =>
    (await loadWebAuthn()).generateAuthenticationOptions({
      rpID: host,
      allowCredentials: account.passkeys.map(({ id }) => ({ id })),
      userVerification: 'required',
    }),

  findRegistered: async (response, challenge, { host, origin }) => {
    const { verifyRegistrationResponse } = await loadWebAuthn();
    try {
      const { registrationInfo } = await verifyRegistrationResponse({
        response: response as RegistrationResponseJSON,
        expectedChallenge: challenge,
        expectedOrigin: origin,
        expectedRPID: host,
        supportedAlgorithmIDs,
        requireUserVerification: true,
      });
      if (registrationInfo === undefined) return undefined;
      const { id, publicKey, counter } = registrationInfo.credential;
      return { id, publicKey: Buffer.from(publicKey).toString('base64url'), counter };
    } catch {
      // The library throws on every kind of invalid response; none of them is a server fault.
      return undefined;
    }
  },

  isLogin: async (account, response, challenge, { host, origin }) => {
    const id = (response as { id?: unknown } | null)?.id;
    const passkey = account.passkeys.find((one) => one.id === id);
    if (passkey === undefined) return false;
    const { verifyAuthenticationResponse } = await loadWebAuthn();
    try {
      const { verified } = await verifyAuthenticationResponse({
        response: response as AuthenticationResponseJSON,
        expectedChallenge: challenge,
        expectedOrigin: origin,
        expectedRPID: host,
        // The signature counter is not checked. It only detects cloned authenticators, and saving it would make every
        // login need a quorum.
        credential: { id: passkey.id, publicKey: bytesOf(passkey.publicKey), counter: 0 },
        requireUserVerification: true,
      });
      return verified;
    } catch {
      return false;
    }
  },
};
