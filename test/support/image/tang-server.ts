/** Debian's Tang server, which QEMU starts for each connection of the guest. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

export class TangServer {
  readonly thumbprint: string;
  readonly #refusals: string;

  /** @param folder The folder of the virtual machine. */
  constructor(folder: string) {
    const keys = `${folder}/tang-keys`;
    this.#refusals = `${folder}/tang-refusals`;
    mkdirSync(keys);
    execFileSync('/usr/libexec/tangd-keygen', [keys, 'signing', 'exchange']);
    this.thumbprint = execFileSync('jose', ['jwk', 'thp', '-a', 'S256', '-i', `${keys}/signing.jwk`])
      .toString()
      .trim();
    // QEMU connects the standard error to the guest too.
    const script = `#!/bin/sh
[ -e ${this.#refusals} ] || exec /usr/libexec/tangd ${keys} 2>>${folder}/tang.log
echo | dd of=${this.#refusals} oflag=append conv=nocreat,notrunc 2>/dev/null\n`;
    writeFileSync(`${folder}/tangd`, script, { mode: 0o755 });
  }

  /** The connections since `stop`. */
  countRefusals(): number {
    return readFileSync(this.#refusals).length;
  }

  stop(): void {
    writeFileSync(this.#refusals, '');
  }

  resume(): void {
    rmSync(this.#refusals);
  }
}
