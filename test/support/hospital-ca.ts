/** A hospital's two-tier certificate authority, played by openssl. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

const P256 = 'ec -pkeyopt ec_paramgen_curve:P-256';

export class HospitalCa {
  readonly rootFile: string;
  readonly root: string;
  readonly issuing: string;
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
    this.rootFile = `${folder}/root.pem`;
    const create = (name: string, issuer = ''): string => {
      this.#run(
        `req -x509 -newkey ${P256} -nodes -days 900 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem${issuer}`,
      );
      return readFileSync(`${folder}/${name}.pem`, 'utf8');
    };
    this.root = create('root');
    this.issuing = create('issuing', ' -CA root.pem -CAkey root.key');
  }

  /** Verifies a request's signature, and returns the certificate alone. */
  sign(request: string, { days = 365, extension = 'extendedKeyUsage=serverAuth' } = {}): string {
    writeFileSync(`${this.#folder}/extension`, extension);
    const issuer = '-CA issuing.pem -CAkey issuing.key';
    return this.#run(
      `x509 -req ${issuer} -copy_extensions copy -extfile extension -days ${String(days)}`,
      request,
    );
  }

  /** Like `sign`, but with the authorities' certificates in one PKCS #7 file, as Windows hands them out. */
  issue(...args: Parameters<HospitalCa['sign']>): string {
    writeFileSync(`${this.#folder}/all.pem`, this.root + this.sign(...args) + this.issuing);
    return this.#run('crl2pkcs7 -nocrl -certfile all.pem');
  }

  /** Returns a key that was made elsewhere, and its certificates. */
  issueWithKey(name: string, keyType = P256): string {
    const names = `-subj /CN=server -addext subjectAltName=DNS:${name}`;
    const request = this.#run(`req -newkey ${keyType} -nodes -keyout server.key ${names}`);
    return readFileSync(`${this.#folder}/server.key`, 'utf8') + this.issue(request);
  }

  #run(words: string, input = ''): string {
    return execFileSync('openssl', words.split(' '), {
      cwd: this.#folder,
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }
}
