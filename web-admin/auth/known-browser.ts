/**
 * Recognises a browser in which an account has completed a login (OWASP's "device cookie"). Such a browser has its own
 * lockout and rate limit, so guesses from a shared address cannot lock its users out. The cookie grants no access.
 *
 *     <random browser ID>.<MAC of the ID>.<MAC of the ID and an account>...
 */
import { randomBytes } from 'node:crypto';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';

type Account = Pick<AccountRecord, 'accountId' | 'passwordHash'>;

/** Many users may share a desk. The one who logged in longest ago is forgotten. */
const ACCOUNTS_MAX = 16;

/** A new password invalidates an account's MAC. So does a new data key, because the old one may have been stolen. */
function macOf(dataKey: DataKeyPort, browserId: string, account?: Account): string {
  return (
    dataKey.hashes(
      JSON.stringify(['known browser', browserId, account?.accountId, account?.passwordHash]),
    )[0] ?? ''
  );
}

/** Returns the browser's ID if the cookie is genuine and, where an account is given, names that account. */
export function findBrowserId(dataKey: DataKeyPort, cookie: string, account?: Account): string | undefined {
  const [browserId = '', ...macs] = cookie.split('.');
  if (macs.length === 0 || !dataKey.isLoaded) return undefined;
  return macs.includes(macOf(dataKey, browserId, account)) ? browserId : undefined;
}

/** Returns the cookie with the account added. */
export function rememberAccount(dataKey: DataKeyPort, cookie: string, account: Account): string {
  if (!dataKey.isLoaded) return cookie;
  const knownId = findBrowserId(dataKey, cookie);
  const browserId = knownId ?? randomBytes(12).toString('base64url');
  const earlier = knownId === undefined ? [] : cookie.split('.').slice(2);
  const accounts = [...new Set([macOf(dataKey, browserId, account), ...earlier])].slice(0, ACCOUNTS_MAX);
  return [browserId, macOf(dataKey, browserId), ...accounts].join('.');
}
