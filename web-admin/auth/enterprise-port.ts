/**
 * Interfaces to the hospital's identity providers. Local accounts do not use them, so duty managers, who have local
 * accounts, can log in while the directory is down (continuity rule 20).
 */
import type { AccountOrigin } from '#cluster/store/identity/identity-port.js';
import type { AnyLdap, AnyOidc } from '#firmware-config/schema/sign-in.js';

export interface ExternalUser extends AccountOrigin {
  /** Becomes the account's user name. */
  readonly name: string;
  readonly displayName: string;
  /** Group names as written in the site configuration. May include groups that it does not list. */
  readonly groups: readonly string[];
  /** True if the identity provider has already performed 2FA. */
  readonly hasSecondFactor: boolean;
}

/** An enterprise directory that verifies a user name and password. */
export interface EnterpriseDirectoryPort {
  /**
   * Authenticates a user.
   * @returns Undefined for an unknown user or a wrong password.
   * @throws PANEL_DIRECTORY_UNAVAILABLE within a few seconds if the directory is unavailable.
   */
  authenticateUser(name: string, password: string): Promise<ExternalUser | undefined>;
  /**
   * Returns a user's groups, or none if the user has been deleted or disabled, or has expired.
   * @throws PANEL_DIRECTORY_UNAVAILABLE
   */
  listActiveGroups(name: string): Promise<readonly string[]>;
}

/** State that the browser keeps while the user is at the identity provider's login page. */
export interface SignInPending {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

/** A single sign-on provider. */
export interface SsoPort {
  /**
   * Starts a login.
   * @param backUrl The redirect URI.
   * @throws PANEL_DIRECTORY_UNAVAILABLE
   */
  begin(backUrl: string): Promise<{ readonly url: string; readonly pending: SignInPending }>;
  /**
   * Completes a login.
   * @param url The redirect URI with the query that the provider added.
   * @throws PANEL_SIGN_IN_REFUSED if no user was authenticated.
   * @throws PANEL_DIRECTORY_UNAVAILABLE
   */
  finish(url: string, pending: SignInPending): Promise<ExternalUser>;
  /**
   * Whether the provider refuses to extend the user's latest login. False if it has issued no refresh token.
   * @throws PANEL_DIRECTORY_UNAVAILABLE, STORE_...
   */
  isRevoked(subject: string): Promise<boolean>;
}

/** The hospital's identity providers. If neither is configured, only local accounts exist. */
export interface IdentityProviders {
  readonly settings: { readonly ldap?: AnyLdap | undefined; readonly oidc?: AnyOidc | undefined };
  readonly directory?: EnterpriseDirectoryPort;
  readonly signIn?: SsoPort;
}
