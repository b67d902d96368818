/** A data-sharing partner that uses only OpenSSL, GnuPG, curl and `wardline witness`, as the integrator guide does. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PartnerInput } from '#appliance/business/governance/sharing/schemas.js';
import { projectRoot } from '../project-files.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';

export interface Answer {
  readonly status: number;
  readonly receipt: string;
  readonly text: string;
  /** The status, followed by the reason of a denial. */
  readonly summary: string;
}

const CREATE_KEYS = `
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN=partner -keyout client.key -out client.pem
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out signing.key
  openssl pkey -in signing.key -pubout -out signing.pem
  gpg --batch --passphrase '' --faked-system-time $(($(date +%s) - 600)) --quick-gen-key partner future-default default never
  gpg --armor --export > openpgp.asc`;

export class TestPartner {
  readonly folder: string;
  /** Prefixes curl and the witness, for example to enter a network namespace. */
  runner = '';

  private constructor(folder: string) {
    this.folder = folder;
  }

  static async create(t: TestContext): Promise<TestPartner> {
    const partner = new TestPartner(makeFolder(t));
    t.defer(() => partner.run('gpgconf --kill all'));
    await partner.run(CREATE_KEYS);
    return partner;
  }

  get keys(): Omit<PartnerInput, 'name'> {
    const read = (name: string): string => this.read(name).toString();
    return {
      certificate: read('client.pem'),
      signingKey: read('signing.pem'),
      openPgpKey: read('openpgp.asc'),
    };
  }

  read(name: string): Buffer {
    return readFileSync(join(this.folder, name));
  }

  write(name: string, content: string | Buffer): void {
    writeFileSync(join(this.folder, name), content);
  }

  run(script: string): Promise<{ readonly code: number; readonly output: string }> {
    const options = { cwd: this.folder, env: { ...process.env, GNUPGHOME: this.folder } };
    return new Promise((resolve) => {
      execFile('sh', ['-ec', script], options, (error, stdout, stderr) => {
        resolve({ code: Number(error?.code ?? 0), output: stdout + stderr });
      });
    });
  }

  trust({ server, siteCa }: Readonly<Record<'server' | 'siteCa', string>>): void {
    this.write('server.pem', server);
    this.write('site-ca.pem', siteCa);
  }

  /** Returns the signature as base64. */
  async sign(document: Buffer): Promise<string> {
    this.write('agreement.json', document);
    await this.run('openssl dgst -sha256 -sign signing.key -out agreement.sig agreement.json');
    return this.read('agreement.sig').toString('base64');
  }

  /** The body is also left in the file `body`. The status is 0 if there was no response. */
  async curl(url: string, purpose = 'TREAT', more = '--cert client.pem --key client.key'): Promise<Answer> {
    this.write('body', '');
    const { output } = await this.run(
      `${this.runner} curl -s -m 60 --cacert server.pem ${more} -H 'X-Purpose-Of-Use: ${purpose}' -o body -w '%{http_code} %header{x-audit-entry}' '${url}'`,
    );
    const [status = '', receipt = ''] = output.split(' ');
    const text = this.read('body').toString();
    const reason = /was denied \((\w+)\)/.exec(text)?.[1] ?? '';
    return { status: Number(status), receipt, text, summary: `${status} ${reason}`.trim() };
  }

  witness(words: string): ReturnType<TestPartner['run']> {
    const files =
      '--cert client.pem --key client.key --signing-key signing.key --site-ca site-ca.pem --cacert server.pem';
    const program = `"${process.execPath}" "${projectRoot}/dist/ops/cli/main.js"`;
    return this.run(`${this.runner} ${program} witness ${words} ${files} --state witness.json`);
  }
}
