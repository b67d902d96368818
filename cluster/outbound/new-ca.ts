/** A CA certificate decides who may answer at an address, so a saved secret is not sent under a new one. Pure. */

interface Trust {
  readonly caCertificate?: string | undefined;
}

/** Removing the certificate leaves the public authorities, which the user does not control. */
export function trustsNewCa(saved: Trust, { caCertificate = '' }: Trust): boolean {
  return caCertificate !== '' && caCertificate.trim() !== saved.caCertificate?.trim();
}
