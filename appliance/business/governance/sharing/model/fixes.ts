/** The validation hints of data sharing. */

export const IDENTIFIER_FIX = 'Enter the exact patient ID or ID number of a patient in the patient index.';

export const FIXES = {
  certificate:
    'Paste a current X.509 certificate in PEM format, with a P-256, P-384 or RSA key of at least 2048 bits.',
  signingKey: 'Paste a P-256, P-384 or RSA public key of at least 2048 bits, in PEM format.',
  openPgpKey: 'Paste a current OpenPGP public key that can encrypt, or leave it empty.',
  privateKey: 'Ask the partner for the public key, and tell them that their private key has been disclosed.',
  ownCertificate: 'Use a certificate whose key no other partner has.',
  day: 'Enter a date as YYYY-MM-DD.',
  lastDay: 'Choose a last day that is neither in the past nor before the first day.',
  needsOpenPgp: "Add the partner's OpenPGP key first, or leave out recordings.",
  policy: 'Correct the Cedar condition: *',
  signature: "Upload the signature that the partner's signing key made over the unchanged agreement file.",
  method: 'Choose a form of consent that the agreement accepts.',
  consented: 'Withdraw the existing consent first if you want to replace it.',
  form: 'Choose a form that this patient has signed and not withdrawn.',
} as const;
