/** Signs with a key in a PKCS#11 token. This must not be the key vault's token. */
import { createHash } from 'node:crypto';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { DeniedError } from './jobs.js';
import { isRsa, parseCertificates, type SigningKey } from './signing-key.js';

/** Enough for RSA with 8,192 bits. */
const SIGNATURE_BYTES_MAX = 1024;

async function signInToken(settings: ConsentSettings, hasRsaKey: boolean, data: Buffer): Promise<Buffer> {
  const { module = '', tokenLabel = '', keyLabel = '', pin = '' } = settings;
  const { default: pkcs11 } = await import('pkcs11js');
  const library = new pkcs11.PKCS11();
  library.load(module);
  library.C_Initialize({ flags: pkcs11.CKF_OS_LOCKING_OK });
  try {
    const slot = library
      .C_GetSlotList(true)
      .find((one) => library.C_GetTokenInfo(one).label.trim() === tokenLabel);
    if (slot === undefined) throw new Error(`no token has the label "${tokenLabel}"`);
    const session = library.C_OpenSession(slot, pkcs11.CKF_SERIAL_SESSION);
    library.C_Login(session, pkcs11.CKU_USER, pin);
    library.C_FindObjectsInit(session, [
      { type: pkcs11.CKA_CLASS, value: pkcs11.CKO_PRIVATE_KEY },
      { type: pkcs11.CKA_LABEL, value: keyLabel },
    ]);
    const key = library.C_FindObjects(session);
    library.C_FindObjectsFinal(session);
    if (key === null) throw new Error(`the token has no private key with the label "${keyLabel}"`);
    library.C_SignInit(
      session,
      { mechanism: hasRsaKey ? pkcs11.CKM_SHA256_RSA_PKCS : pkcs11.CKM_ECDSA },
      key,
    );
    const input = hasRsaKey ? data : createHash('sha256').update(data).digest();
    return library.C_Sign(session, input, Buffer.alloc(SIGNATURE_BYTES_MAX));
  } catch (error) {
    const problem = describeErrorChain(error);
    throw problem.startsWith('CKR_PIN_') ? new DeniedError(`the token refused the PIN (${problem})`) : error;
  } finally {
    library.C_Finalize();
  }
}

export function tokenKey(settings: ConsentSettings): SigningKey {
  const certificates = parseCertificates(settings.certificates ?? '');
  return { certificates, sign: (data) => signInToken(settings, isRsa(certificates[0]), data) };
}
