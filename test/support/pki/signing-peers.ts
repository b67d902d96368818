/** A CA and a time-stamp service that are OpenSSL, a signing token in SoftHSM2, and poppler as the verifier. */
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { SOFT_HSM_MODULE } from '#appliance/key-vault/token/soft-hsm.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';

export const TOKEN_PIN = '27182818';

const RSA = '-newkey rsa:2048';
const ECDSA = '-newkey ec -pkeyopt ec_paramgen_curve:P-256';
const CA = ['basicConstraints=critical,CA:TRUE', 'keyUsage=critical,keyCertSign'];
const SIGNER = ['basicConstraints=critical,CA:FALSE', 'keyUsage=critical,digitalSignature,nonRepudiation'];
const TSA_CONFIG = `[tsa]
default_tsa = own
[own]
serial = serial
signer_cert = tsa.pem
signer_key = tsa.key
signer_digest = sha256
default_policy = 2.999.2
digests = sha256
ess_cert_id_alg = sha256
`;

export const BASE_SETTINGS = {
  hospital: { zh: '示范医院', en: 'Demo Hospital' },
  publicUrl: 'https://sign.hospital.example',
  validHours: 24,
  provider: 'demo',
} as const satisfies ConsentSettings;

export class SigningPeers {
  readonly folder: string;
  /** `replaying` repeats the last response. */
  tsaMode: 'up' | 'down' | 'garbage' | 'replaying' = 'up';
  readonly #server: Server;
  #lastReply: Buffer = Buffer.alloc(0);

  /** Sets SOFTHSM2_CONF, which the signer program inherits. */
  private constructor(folder: string) {
    this.folder = folder;
    mkdirSync(join(folder, 'tokens'));
    writeFileSync(join(folder, 'softhsm2.conf'), `directories.tokendir = ${folder}/tokens\n`);
    writeFileSync(join(folder, 'tsa.cnf'), TSA_CONFIG);
    process.env['SOFTHSM2_CONF'] = join(folder, 'softhsm2.conf');
    this.#issue('root', ECDSA, CA);
    this.#issue('issuing', ECDSA, CA, 'root');
    this.#issue('tsa', ECDSA, [...SIGNER, 'extendedKeyUsage=critical,timeStamping'], 'root');
    this.#issue('rsa', RSA, SIGNER, 'issuing');
    this.#issue('ecdsa', ECDSA, SIGNER, 'issuing');
    this.run(`softhsm2-util --init-token --free --label signing --pin ${TOKEN_PIN} --so-pin ${TOKEN_PIN}`);
    for (const [at, label] of ['rsa', 'ecdsa'].entries())
      this.run(
        `softhsm2-util --import ${label}.key --token signing --label ${label} --id 0${at} --pin ${TOKEN_PIN}`,
      );
    this.#server = createServer((request, response) => {
      void buffer(request).then((query) =>
        response.writeHead(this.tsaMode === 'down' ? 503 : 200).end(this.#reply(query)),
      );
    });
  }

  static async start(folder: string): Promise<SigningPeers> {
    const peers = new SigningPeers(folder);
    await once(peers.#server.listen(0, '127.0.0.1'), 'listening');
    return peers;
  }

  settingsFor(keyLabel: 'rsa' | 'ecdsa'): ConsentSettings {
    return {
      ...BASE_SETTINGS,
      provider: 'pkcs11',
      module: SOFT_HSM_MODULE,
      tokenLabel: 'signing',
      keyLabel,
      pin: TOKEN_PIN,
      certificates: this.read(`${keyLabel}.pem`) + this.read('issuing.pem'),
      timeStampUrl: `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`,
      trustedRoots: this.read('root.pem'),
    };
  }

  read(name: string): string {
    return readFileSync(join(this.folder, name), 'utf8');
  }

  run(command: string): Buffer {
    const [program = '', ...args] = command.split(' ');
    return execFileSync(program, args, { cwd: this.folder, stdio: 'pipe' });
  }

  /** Writes the files, runs the command, and returns its output whether or not it fails. */
  check(command: string, files: Readonly<Record<string, Uint8Array>>): string {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(this.folder, name), content);
    const [program = '', ...args] = command.split(' ');
    const { stdout, stderr } = spawnSync(program, args, { cwd: this.folder, encoding: 'utf8' });
    return stdout + stderr;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  #issue(name: string, key: string, extensions: readonly string[], issuer?: string): void {
    const by = issuer === undefined ? '' : ` -CA ${issuer}.pem -CAkey ${issuer}.key`;
    const added = extensions.map((one) => `-addext ${one}`).join(' ');
    this.run(
      `openssl req -x509 -config /dev/null ${key} -nodes -days 30 -subj /CN=test-${name} -keyout ${name}.key -out ${name}.pem ${added}${by}`,
    );
  }

  #reply(query: Buffer): Buffer | string {
    if (this.tsaMode === 'replaying') return this.#lastReply;
    if (this.tsaMode !== 'up') return '<html>busy</html>';
    writeFileSync(join(this.folder, 'query.tsq'), query);
    this.#lastReply = this.run('openssl ts -reply -config tsa.cnf -queryfile query.tsq');
    return this.#lastReply;
  }
}
