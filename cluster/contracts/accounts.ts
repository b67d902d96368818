/** The methods behind `wardline account`, on the panel's local socket. Other nodes cannot call them. */
import { method } from '../base/contract.js';
import { text } from '../base/params.js';

export const ACCOUNTS_CONTRACT = {
  /** Returns the codes of the second and third founder, which replace any earlier ones. Only in set-up mode. */
  issueFounderCodes: method({}).returns<{ readonly codes: readonly string[] }>(),
  /** Returns the enrolment code. */
  resetAccount: method({ name: text(64) }).returns<{ readonly code: string }>(),
  /** Confirms an account in place of two people, and returns its roles. */
  confirmAccount: method({ name: text(64), checkCode: text(20), by: text(200) }).returns<{
    readonly roles: readonly string[];
  }>(),
};

export type AccountsContract = typeof ACCOUNTS_CONTRACT;
