/** Switches between the TPM alone and the TPM with Tang. The old way is removed only after the new one has worked. */
import { createHash, randomBytes } from 'node:crypto';
import {
  clevis,
  readHeader,
  SYSTEM_ARRAY,
  TOKEN_IDS,
  tryToken,
  writeToken,
  type Pipe,
  type TangToken,
} from './header.js';
import { readRoute } from './route.js';

const ROUTE_UNIT = 'wardline-tang-route.service';

export interface TangServer {
  /** An IPv4 address with an optional port. */
  readonly address: string;
  readonly thumbprint: string;
}

/** Returns the thumbprint of a server's signing key (RFC 7638), or undefined if no Tang server answers there. */
export async function findThumbprint(pipe: Pipe, address: string): Promise<string | undefined> {
  try {
    const answer = await pipe('', 'curl', '-fsS', '--max-time', '20', `http://${address}/adv`);
    const { payload } = JSON.parse(answer) as { payload: string };
    const { keys } = JSON.parse(Buffer.from(payload, 'base64url').toString()) as {
      keys: { key_ops: string[] }[];
    };
    const key = keys.find((one) => one.key_ops.includes('verify'));
    return (
      key &&
      createHash('sha256')
        .update(JSON.stringify(key, ['crv', 'kty', 'x', 'y']))
        .digest('base64url')
    );
  } catch {
    return undefined;
  }
}

/** Also removes the tokens of those slots. */
function wipeSlots(pipe: Pipe, slots: readonly string[]): Promise<string> {
  return pipe('', 'systemd-cryptenroll', `--wipe-slot=${slots.join()}`, SYSTEM_ARRAY);
}

/** @param keyFile Holds the recovery key. */
export async function enrolTang(pipe: Pipe, servers: readonly TangServer[], keyFile: string): Promise<void> {
  const addresses = servers.map(({ address }) => address);
  const route = await readRoute(pipe, addresses);
  const before = await readHeader(pipe);
  let slot = 0;
  while (before.slots.includes(String(slot))) slot += 1;

  const tpmHalf = randomBytes(32).toString('hex');
  const tangHalf = randomBytes(32).toString('hex');
  const seal = async (half: string, pin: string, config: object): Promise<string> =>
    (await clevis(pipe, half, 'encrypt', pin, JSON.stringify(config))).trim();
  const sealed = await Promise.all(
    servers.map(({ address, thumbprint }) =>
      seal(tangHalf, 'tang', { url: `http://${address}`, thp: thumbprint }),
    ),
  );
  const token: TangToken = {
    type: 'wardline-tang',
    keyslots: [String(slot)],
    servers: addresses.join(' '),
    tpm: await seal(tpmHalf, 'tpm2', {}),
    tang: sealed.join(' '),
  };

  // A random key needs no stretching, and the start check tries it every five minutes.
  const options = ['--pbkdf=pbkdf2', '--pbkdf-force-iterations=1000', `--new-key-slot=${String(slot)}`];
  await pipe(
    tpmHalf + tangHalf,
    'cryptsetup',
    'luksAddKey',
    ...options,
    `--key-file=${keyFile}`,
    SYSTEM_ARRAY,
    '-',
  );
  const { silent, opens } = await tryToken(pipe, token);
  if (!opens || silent.length > 0) {
    await wipeSlots(pipe, token.keyslots);
    throw new Error(`${silent.join(' and ') || 'The TPM'} did not release the key. Nothing was changed.`);
  }
  await writeToken(pipe, route);
  await writeToken(pipe, token);
  await wipeSlots(pipe, ['tpm2', ...(before.tang?.keyslots ?? [])]);
  await pipe('', 'systemctl', 'enable', '--now', ROUTE_UNIT);
}

/**
 * Works without the servers, which may be lost.
 * @param keyFile Holds the recovery key.
 */
export async function removeTang(pipe: Pipe, token: TangToken, keyFile: string): Promise<void> {
  // systemd would keep the slot of an earlier chip, because it has the same policy.
  await wipeSlots(pipe, ['tpm2']);
  const options = [`--unlock-key-file=${keyFile}`, '--tpm2-device=auto', '--tpm2-pcrs='];
  await pipe('', 'systemd-cryptenroll', ...options, SYSTEM_ARRAY);
  await pipe('', 'cryptsetup', 'open', '--test-passphrase', '--token-only', SYSTEM_ARRAY);
  for (const id of Object.values(TOKEN_IDS))
    await pipe('', 'cryptsetup', 'token', 'remove', `--token-id=${id}`, SYSTEM_ARRAY);
  await wipeSlots(pipe, token.keyslots);
  await pipe('', 'systemctl', 'disable', ROUTE_UNIT);
}
