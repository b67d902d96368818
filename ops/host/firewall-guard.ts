/**
 * Keeps the packet filter loaded. It compares the kernel's table with the rendered file, and loads the file again if the
 * table is missing or has been changed. Calls continue meanwhile, because the file is loaded in one transaction.
 */
import { readFile, writeFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { FirewallStatus } from '#cluster/contracts/host.js';

export interface FirewallGuardOptions {
  readonly file: string;
  /** A copy of the last file that was seen loaded. */
  readonly fallbackFile: string;
  /** Runs nft and returns its output. */
  readonly nft: (...args: string[]) => Promise<string>;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Reduces a rules file or a listing to its chains, with their policies and the verdict of each rule. nft rewrites the
 * rest of a rule when it lists it, and set elements change at run time. Pure.
 */
function outlineRules(text: string): string {
  const chains = [...text.matchAll(/^\s*chain (\S+) \{\n([^]*?)^\s*\}$/gm)].map(
    ([, name = '', body = '']) => {
      const rules = body.split('\n').filter((line) => !/^\s*(#|$)/.test(line));
      return `${name}: ${rules.map((rule) => /\b(accept|drop|notrack|goto \S+)(?=;?$)/.exec(rule)?.[1] ?? '-').join(' ')}`;
    },
  );
  return [...chains.toSorted(), ...(/^\s*flags dormant/m.test(text) ? ['dormant'] : [])].join('\n');
}

export class FirewallGuard {
  readonly #options: FirewallGuardOptions;
  #status: FirewallStatus = { problem: null, repairedWallMs: null };
  #loaded: { readonly text: string; readonly outline: string } | undefined;

  constructor(options: FirewallGuardOptions) {
    this.#options = options;
  }

  get status(): FirewallStatus {
    return this.#status;
  }

  /**
   * Never rejects.
   * @param hasUnitFailed The unit that loads the file has failed, so the table may hold outdated rules.
   */
  async check(hasUnitFailed: boolean): Promise<void> {
    const { file, fallbackFile, nft, clock, log } = this.#options;
    const list = (): Promise<string> =>
      nft('--terse', 'list', 'table', 'inet', 'wardline').then(outlineRules, () => '');
    const listed = await list();
    let { repairedWallMs } = this.#status;
    try {
      const text = await readFile(file, 'utf8');
      if (outlineRules(text) === '') throw new Error(`${file} has no rules`);
      // A file that has just been rendered again is not a fault.
      const isIntact = !hasUnitFailed && [this.#loaded?.outline, outlineRules(text)].includes(listed);
      const isNew = text !== this.#loaded?.text;
      const isCurrent = isIntact && (!isNew || listed === outlineRules(text));
      if (!isCurrent) await nft('-f', file);
      if (!isIntact) {
        repairedWallMs = Math.floor(clock.wallMs());
        log.error('the firewall was missing or changed; loaded it again');
      }
      if (isNew) {
        await writeFile(fallbackFile, text).catch(() => undefined);
        this.#loaded = { text, outline: (await list()) || outlineRules(text) };
      }
      this.#status = { problem: null, repairedWallMs };
    } catch (error) {
      const problem = describeErrorChain(error).slice(0, 500);
      if (problem !== this.#status.problem) log.error({ problem }, 'cannot load the firewall');
      this.#status = { problem, repairedWallMs };
      // Outdated rules protect better than none. The problem stays in the status either way.
      if (listed === '' || listed !== outlineRules(await readFile(fallbackFile, 'utf8').catch(() => '')))
        await nft('-f', fallbackFile).catch(() => undefined);
    }
  }
}
