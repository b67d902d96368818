/**
 * What the LUKS header holds for unlocking by TPM and Tang (ADR 115). firmware-config/image/tang/unlock.sh reads it in the
 * initrd, so lists are separated by spaces. An upgrade does not replace that script: keep the format.
 */

export const SYSTEM_ARRAY = '/dev/md/system';

/** Runs a command with this standard input, and returns its output. */
export type Pipe = (input: string, ...command: [string, ...string[]]) => Promise<string>;

export const TOKEN_IDS = { 'wardline-tang': '20', 'wardline-route': '21' } as const;

/** The passphrase of its key slot is the TPM's half, followed by Tang's. */
export interface TangToken {
  readonly type: 'wardline-tang';
  readonly keyslots: readonly string[];
  /** Each is an IPv4 address with an optional port. */
  readonly servers: string;
  /** The TPM's half, as a JWE. */
  readonly tpm: string;
  /** Tang's half, as one JWE for each server. */
  readonly tang: string;
}

/** How the initrd reaches the servers. A field that does not apply is empty. */
export interface RouteToken {
  readonly type: 'wardline-route';
  readonly keyslots: readonly [];
  /** Each is `NAME=MAC`. */
  readonly ports: string;
  readonly bondMode: string;
  readonly vlan: string;
  /** With its prefix length. */
  readonly address: string;
  /** `SERVER=GATEWAY` for each server in another subnet. */
  readonly gateways: string;
}

interface Header {
  readonly keyslots: Readonly<Record<string, unknown>>;
  readonly tokens: { readonly 20?: TangToken; readonly 21?: RouteToken };
}

export async function readHeader(pipe: Pipe): Promise<{
  readonly slots: readonly string[];
  readonly tang: TangToken | undefined;
  readonly route: RouteToken | undefined;
}> {
  const json = await pipe('', 'cryptsetup', 'luksDump', '--dump-json-metadata', SYSTEM_ARRAY);
  const { keyslots, tokens } = JSON.parse(json) as Header;
  return { slots: Object.keys(keyslots), tang: tokens[20], route: tokens[21] };
}

/** LUKS keeps two copies of its header, so a power cut leaves the old token or the new one. */
export async function writeToken(pipe: Pipe, token: TangToken | RouteToken): Promise<void> {
  const id = `--token-id=${TOKEN_IDS[token.type]}`;
  await pipe(JSON.stringify(token), 'cryptsetup', 'token', 'import', '--token-replace', id, SYSTEM_ARRAY);
}

/** Only `timeout` also ends the curl that Clevis starts, which has no deadline. */
export function clevis(pipe: Pipe, input: string, ...args: readonly string[]): Promise<string> {
  return pipe(input, 'timeout', '60', 'clevis', ...args);
}

/** Asks the TPM and every server, and tries the result on the key slot. Never rejects. */
export async function tryToken(
  pipe: Pipe,
  token: TangToken,
): Promise<{ readonly hasTpm: boolean; readonly silent: readonly string[]; readonly opens: boolean }> {
  const [tpmHalf = '', ...tangHalves] = await Promise.all(
    [token.tpm, ...token.tang.split(' ')].map((sealed) => clevis(pipe, sealed, 'decrypt').catch(() => '')),
  );
  const key = tpmHalf + (tangHalves.find((half) => half !== '') ?? '');
  const options = ['--disable-external-tokens', '--key-file=-', `--key-slot=${token.keyslots.join()}`];
  return {
    hasTpm: tpmHalf !== '',
    silent: token.servers.split(' ').filter((_server, index) => tangHalves[index] === ''),
    opens: await pipe(key, 'cryptsetup', 'open', '--test-passphrase', ...options, SYSTEM_ARRAY).then(
      () => true,
      () => false,
    ),
  };
}
