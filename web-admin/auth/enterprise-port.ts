/**
 * Accounts that the hospital keeps elsewhere. Nothing here is needed by a local account: that is what duty managers have,
 * and it works with no directory (continuity rule 20).
 */
import type { AccountOrigin } from '../../cluster/store/identity/identity-port.js';

export interface HousePerson extends AccountOrigin {
  /** Becomes the name of the account. */
  readonly name: string;
  readonly displayName: string;
  /** As the site document names them; others may be among them. */
  readonly groups: readonly string[];
  /** The house has asked for a second factor itself. */
  readonly hasSecondFactor: boolean;
}

/** A directory that is asked with a name and a password. */
export interface HouseDirectoryPort {
  /** @returns undefined for nobody and for a wrong password. @throws PANEL_DIRECTORY_AWAY within some seconds */
  findPerson(name: string, password: string): Promise<HousePerson | undefined>;
}

/** What the browser keeps while somebody is at the sign-in page of the house. */
export interface SignInPending {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

/** A page of the house where people prove who they are. */
export interface HouseSignInPort {
  /** @param backUrl where the browser comes back to. @throws PANEL_DIRECTORY_AWAY */
  begin(backUrl: string): Promise<{ readonly url: string; readonly pending: SignInPending }>;
  /** @param url with what the house has added to it. @throws PANEL_SIGN_IN_REFUSED when it proves nobody, PANEL_DIRECTORY_AWAY */
  finish(url: string, pending: SignInPending): Promise<HousePerson>;
}
