/** The demo CA for consent forms. Its keys are in software and nobody has licensed it, as each of its names says. */
import { CA_EXTENSIONS, createCertificate } from './cluster-ca.js';
import { NO_EXPIRY } from './der.js';
import type { DerivedCertificate } from './deterministic-certificate.js';

export const DEMO_MARK = 'DEMO - NO LEGAL FORCE';

/** Critical basic constraints (not a CA) and critical key usage (digital signature and non-repudiation). */
const SIGNER_EXTENSIONS = Buffer.from('300c0603551d130101ff04023000300e0603551d0f0101ff0404030206c0', 'hex');
/** Critical extended key usage (time stamping), as RFC 3161 section 2.3 requires. */
const TIME_STAMPING = Buffer.from('30160603551d250101ff040c300a06082b06010505070308', 'hex');

export interface DemoSigningCa {
  /** In PEM. Its key is discarded. */
  readonly root: string;
  readonly signer: DerivedCertificate;
  readonly timeStamper: DerivedCertificate;
}

export function createDemoSigningCa(): DemoSigningCa {
  const create = (name: string, extensions: Buffer, issuer?: DerivedCertificate): DerivedCertificate =>
    createCertificate({
      name: `Wardline ${name} (${DEMO_MARK})`,
      validity: NO_EXPIRY,
      extensions,
      ...(issuer && { issuer }),
    });
  const ca = create('CA', CA_EXTENSIONS);
  return {
    root: ca.certificate,
    signer: create('hospital seal', SIGNER_EXTENSIONS, ca),
    timeStamper: create('time-stamp service', Buffer.concat([SIGNER_EXTENSIONS, TIME_STAMPING]), ca),
  };
}
