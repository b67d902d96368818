/** Password hashing with argon2id. This is the only file that imports @node-rs/argon2. */
import { hash, verify } from '@node-rs/argon2';

/** The second recommended option of RFC 9106 section 4: 64 MiB, 3 passes. Argon2id is the library's default. */
const COST = { memoryCost: 65_536, timeCost: 3, parallelism: 4 };
const CONCURRENT_HASHES_MAX = 2;

/** A dummy hash that matches no password. Verifying against it makes an unknown account take as long as a real one. */
const DUMMY_HASH =
  '$argon2id$v=19$m=65536,t=3,p=4$cY5UKQF6C7fgjeulf1ruRw$y25ncNRDD+HOf9dpn88cVHWA6AN/wVgXxa7tMoxkS0c';

let running = 0;
const waiting: (() => void)[] = [];

/** Limits the number of concurrent hashes, because each needs 64 MiB. Further requests are queued. */
async function withConcurrencyLimit<T>(work: () => Promise<T>, isUrgent = false): Promise<T> {
  if (running >= CONCURRENT_HASHES_MAX)
    await new Promise<void>((resolve) => {
      if (isUrgent) waiting.unshift(resolve);
      else waiting.push(resolve);
    });
  running += 1;
  try {
    return await work();
  } finally {
    running -= 1;
    waiting.shift()?.();
  }
}

export interface PasswordsPort {
  hash(password: string): Promise<string>;
  /**
   * Verifies a password against its hash.
   * @param stored Undefined if the account does not exist; verification then fails but takes equally long.
   * @param isUrgent The check goes ahead of those that are queued.
   */
  verify(stored: string | undefined, password: string, isUrgent?: boolean): Promise<boolean>;
}

export const argon2Passwords: PasswordsPort = {
  hash: (password) => withConcurrencyLimit(() => hash(password, COST)),
  verify: async (stored, password, isUrgent) => {
    const isRight = await withConcurrencyLimit(() => verify(stored ?? DUMMY_HASH, password), isUrgent);
    return stored !== undefined && isRight;
  },
};
