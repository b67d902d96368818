/**
 * A PKCS#11 token. This is the only file that imports pkcs11js. All calls are synchronous, because the library's
 * asynchronous key derivation leaks memory.
 */
import { randomBytes } from 'node:crypto';
import pkcs11, { type Handle, type Template } from 'pkcs11js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import { vaultErrors } from '../errors.js';

const P384_PARAMETERS = Buffer.from('06052b81040022', 'hex');
const POINT_BYTES = 97;
const SECRET_BYTES = 48;
const LABEL_BYTES = 32;
const PIN_ERROR = /^CKR_PIN_(INCORRECT|INVALID|LEN_RANGE|EXPIRED|LOCKED)$/;

export type KeyUsage = 'sign' | 'derive';

export interface TokenOptions {
  /** The path of the PKCS#11 module. */
  readonly module: string;
  readonly label: string;
  /** Runs before each initialisation of the module, which may read its settings from the environment. */
  readonly configure: () => void;
}

/** Runs a library call, and converts its error to VAULT_WRONG_PIN or VAULT_TOKEN_FAILED. */
function attempt<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (isOperatingError(error)) throw error;
    const problem = describeErrorChain(error);
    throw PIN_ERROR.test(problem)
      ? vaultErrors.VAULT_WRONG_PIN({ problem })
      : vaultErrors.VAULT_TOKEN_FAILED({ problem });
  }
}

function keyTemplates(label: string, usage: KeyUsage): [Template, Template] {
  const common: Template = [
    { type: pkcs11.CKA_TOKEN, value: true },
    // The public half is private too, so that it cannot be replaced without the PIN.
    { type: pkcs11.CKA_PRIVATE, value: true },
    // Otherwise a holder of the PIN could switch on further usages later.
    { type: pkcs11.CKA_MODIFIABLE, value: false },
    { type: pkcs11.CKA_LABEL, value: label },
    { type: pkcs11.CKA_ID, value: randomBytes(8) },
  ];
  return [
    [...common, { type: pkcs11.CKA_EC_PARAMS, value: P384_PARAMETERS }],
    [
      ...common,
      { type: pkcs11.CKA_SENSITIVE, value: true },
      { type: pkcs11.CKA_EXTRACTABLE, value: false },
      { type: pkcs11.CKA_SIGN, value: usage === 'sign' },
      { type: pkcs11.CKA_DERIVE, value: usage === 'derive' },
      { type: pkcs11.CKA_DECRYPT, value: false },
      { type: pkcs11.CKA_UNWRAP, value: false },
    ],
  ];
}

/** Keys are addressed by label. Every method throws VAULT_TOKEN_FAILED if the token fails. */
export class Token {
  readonly #options: TokenOptions;
  #library: pkcs11.PKCS11 | undefined;
  #isConnected = false;
  #session: Handle | undefined;
  /** A search takes longer the more keys the token holds. */
  readonly #privateKeys = new Map<string, Handle>();

  constructor(options: TokenOptions) {
    this.#options = options;
  }

  get isLoggedIn(): boolean {
    return this.#session !== undefined;
  }

  /** Describes the token without logging in. */
  describe(): NonNullable<VaultStatus['token']> {
    return attempt(() => {
      const model = this.#connect().C_GetTokenInfo(this.#getSlot()).model.trim();
      return { label: this.#options.label, model, isSoftware: model.startsWith('SoftHSM') };
    });
  }

  exists(): boolean {
    return attempt(() => this.#findSlot() !== undefined);
  }

  /**
   * For SoftHSM2 only, while logged out. `createIfMissing` gave the security officer the same PIN, which opens the same
   * keys, so that changes too. It changes first, so that a crash cannot hide a weak one behind a strong user PIN.
   * @throws VAULT_WRONG_PIN
   */
  changePin(pin: string, newPin: string): void {
    const changeFor = (user: number): void => {
      attempt(() => {
        const [library, session] = [this.#connect(), this.#openSession()];
        try {
          library.C_Login(session, user, pin);
          library.C_SetPIN(session, pin, newPin);
        } finally {
          library.C_CloseSession(session);
        }
      });
    };
    try {
      changeFor(pkcs11.CKU_SO);
    } catch (error) {
      // An interrupted change has replaced it already.
      if (!isOperatingError(error, 'VAULT_WRONG_PIN')) throw error;
    }
    changeFor(pkcs11.CKU_USER);
  }

  /** Creates a token in a free slot unless it exists. For SoftHSM2 only: a hardware token is set up with its own tools. */
  createIfMissing(pin: string): void {
    attempt(() => {
      const library = this.#connect();
      const hasFlag = (slot: Handle, flag: number): boolean =>
        (library.C_GetTokenInfo(slot).flags & flag) !== 0;
      if (this.#findSlot() === undefined) {
        const free = library.C_GetSlotList(true).find((slot) => !hasFlag(slot, pkcs11.CKF_TOKEN_INITIALIZED));
        if (free === undefined) throw new Error('there is no free slot');
        library.C_InitToken(free, pin, this.#options.label.padEnd(LABEL_BYTES));
      }
      if (hasFlag(this.#getSlot(), pkcs11.CKF_USER_PIN_INITIALIZED)) return;
      const session = this.#openSession();
      try {
        library.C_Login(session, pkcs11.CKU_SO, pin);
        library.C_InitPIN(session, pin);
      } finally {
        library.C_CloseSession(session);
      }
    });
  }

  /** @throws VAULT_WRONG_PIN */
  login(pin: string): void {
    attempt(() => {
      const session = this.#openSession();
      this.#connect().C_Login(session, pkcs11.CKU_USER, pin);
      this.#session = session;
    });
  }

  /** Logs out and releases the module, which looks for tokens again on the next use. Never throws. */
  disconnect(): void {
    this.#session = undefined;
    this.#privateKeys.clear();
    if (!this.#isConnected) return;
    this.#isConnected = false;
    try {
      this.#library?.C_Finalize();
    } catch {
      // The token is already gone.
    }
  }

  /** Asks the token for the labels of its private keys. */
  listKeys(): readonly string[] {
    this.#privateKeys.clear();
    for (const key of this.#find([{ type: pkcs11.CKA_CLASS, value: pkcs11.CKO_PRIVATE_KEY }]))
      this.#privateKeys.set(this.#read(key, pkcs11.CKA_LABEL).toString(), key);
    return [...this.#privateKeys.keys()];
  }

  /** Asks the token whether it still holds a key. */
  isPresent(label: string): boolean {
    return this.#find([{ type: pkcs11.CKA_LABEL, value: label }]).length > 0;
  }

  generate(label: string, usage: KeyUsage): void {
    const { privateKey } = this.#use((library, session) =>
      library.C_GenerateKeyPair(
        session,
        { mechanism: pkcs11.CKM_EC_KEY_PAIR_GEN },
        ...keyTemplates(label, usage),
      ),
    );
    this.#privateKeys.set(label, privateKey);
  }

  isExtractable(label: string): boolean {
    const key = this.#getPrivateKey(label);
    return this.#read(key, pkcs11.CKA_EXTRACTABLE)[0] !== 0 || this.#read(key, pkcs11.CKA_SENSITIVE)[0] === 0;
  }

  /** Returns a key's uncompressed public point. */
  publicPoint(label: string): Buffer {
    const [key] = this.#find([
      { type: pkcs11.CKA_CLASS, value: pkcs11.CKO_PUBLIC_KEY },
      { type: pkcs11.CKA_LABEL, value: label },
    ]);
    if (key === undefined)
      throw vaultErrors.VAULT_TOKEN_FAILED({ problem: `it has no public key "${label}"` });
    // Most tokens wrap the point in a DER octet string.
    return this.#read(key, pkcs11.CKA_EC_POINT).subarray(-POINT_BYTES);
  }

  /** Returns the ECDSA signature r || s. */
  sign(label: string, digest: Buffer): Buffer {
    return this.#use((library, session) => {
      library.C_SignInit(session, { mechanism: pkcs11.CKM_ECDSA }, this.#getPrivateKey(label));
      return library.C_Sign(session, digest, Buffer.alloc(2 * SECRET_BYTES));
    });
  }

  /** Returns the ECDH shared secret for one ephemeral point. */
  derive(label: string, point: Buffer): Buffer {
    return this.#use((library, session) => {
      const parameter = { type: pkcs11.CK_PARAMS_EC_DH, kdf: pkcs11.CKD_NULL, publicData: point };
      const mechanism = { mechanism: pkcs11.CKM_ECDH1_DERIVE, parameter };
      const secret = library.C_DeriveKey(session, mechanism, this.#getPrivateKey(label), [
        { type: pkcs11.CKA_CLASS, value: pkcs11.CKO_SECRET_KEY },
        { type: pkcs11.CKA_KEY_TYPE, value: pkcs11.CKK_GENERIC_SECRET },
        { type: pkcs11.CKA_TOKEN, value: false },
        { type: pkcs11.CKA_SENSITIVE, value: false },
        { type: pkcs11.CKA_EXTRACTABLE, value: true },
        { type: pkcs11.CKA_VALUE_LEN, value: SECRET_BYTES },
      ]);
      try {
        return this.#read(secret, pkcs11.CKA_VALUE);
      } finally {
        library.C_DestroyObject(session, secret);
      }
    });
  }

  /** Destroys both halves of a key. Idempotent. */
  destroy(label: string): void {
    this.#privateKeys.delete(label);
    for (const key of this.#find([{ type: pkcs11.CKA_LABEL, value: label }])) {
      this.#use((library, session) => {
        library.C_DestroyObject(session, key);
      });
    }
  }

  #connect(): pkcs11.PKCS11 {
    if (this.#library === undefined) {
      const library = new pkcs11.PKCS11();
      try {
        library.load(this.#options.module);
      } catch (error) {
        throw new Error(`cannot load the PKCS#11 module ${this.#options.module}`, { cause: error });
      }
      this.#library = library;
    }
    if (!this.#isConnected) {
      this.#options.configure();
      this.#library.C_Initialize({ flags: pkcs11.CKF_OS_LOCKING_OK });
      this.#isConnected = true;
    }
    return this.#library;
  }

  #findSlot(): Handle | undefined {
    const library = this.#connect();
    const { label } = this.#options;
    const slots = library
      .C_GetSlotList(true)
      .filter((slot) => library.C_GetTokenInfo(slot).label.trim() === label);
    if (slots.length > 1) throw new Error(`several tokens have the label "${label}"`);
    return slots[0];
  }

  #getSlot(): Handle {
    const slot = this.#findSlot();
    if (slot === undefined) throw new Error(`no token has the label "${this.#options.label}"`);
    return slot;
  }

  #openSession(): Handle {
    return this.#connect().C_OpenSession(this.#getSlot(), pkcs11.CKF_SERIAL_SESSION | pkcs11.CKF_RW_SESSION);
  }

  #use<T>(call: (library: pkcs11.PKCS11, session: Handle) => T): T {
    return attempt(() => {
      if (this.#session === undefined) throw new Error('the vault is not logged in');
      return call(this.#connect(), this.#session);
    });
  }

  #getPrivateKey(label: string): Handle {
    const key = this.#privateKeys.get(label);
    if (key === undefined) throw vaultErrors.VAULT_TOKEN_FAILED({ problem: `it has no key "${label}"` });
    return key;
  }

  #find(template: Template): readonly Handle[] {
    return this.#use((library, session) => {
      const found: Handle[] = [];
      library.C_FindObjectsInit(session, template);
      try {
        for (let key = library.C_FindObjects(session); key !== null; key = library.C_FindObjects(session))
          found.push(key);
      } finally {
        library.C_FindObjectsFinal(session);
      }
      return found;
    });
  }

  #read(object: Handle, type: number): Buffer {
    return this.#use((library, session) => {
      const [attribute] = library.C_GetAttributeValue(session, object, [{ type }]);
      if (attribute === undefined) throw new Error(`an object lacks attribute ${String(type)}`);
      return attribute.value;
    });
  }
}
