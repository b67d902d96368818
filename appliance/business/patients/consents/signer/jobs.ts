/** What the business process and the signer program exchange. */
import type { Consent, PdfVerification, SignedPdf } from '#cluster/contracts/consents.js';
import type { Refusal } from '#cluster/outbound/connector.js';
import type { OutboundPolicy } from '#cluster/outbound/policy.js';
import type { DocumentKind } from '#cluster/schema/consent-types.js';
import type { SigningConfig } from '../consent-settings.js';

export interface SignJob {
  readonly job: 'sign';
  readonly config: SigningConfig;
  readonly policy: OutboundPolicy;
  /** If absent, a test page is signed. */
  readonly document?: { readonly kind: DocumentKind; readonly consent: Consent };
  /** Checks the time-stamp service first, so that its outage does not use up signatures that the CA charges for. */
  readonly isRetry: boolean;
  readonly timeZone: string;
  readonly nowWallMs: number;
}

export interface VerifyJob {
  readonly job: 'verify';
  /** In base64. */
  readonly pdf: string;
  /** In PEM. */
  readonly roots: string;
}

export interface Failure {
  /** Contains no patient data. */
  readonly problem: string;
  /** The PIN or password was refused. Another attempt could lock the key. */
  readonly isDenied: boolean;
  /** A connection that the outbound address rule has refused. The business process audits it. */
  readonly refusal?: Refusal | undefined;
}

export interface Results {
  readonly sign: SignedPdf;
  readonly verify: PdfVerification;
}

/** Thrown when a PIN or password is refused. */
export class DeniedError extends Error {}
