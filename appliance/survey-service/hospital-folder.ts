/**
 * Everything that the service keeps for one hospital:
 *
 *     <id>/key                  SHA-256 of the access key
 *     <id>/links/<token hash>   expiry time and, until the answer is fetched, the questions and the public key
 *     <id>/answers/<token hash> encrypted answers that the hospital has not fetched yet
 *
 * File operations are synchronous, so two requests for one link cannot interleave. Run one process per data folder.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
// oxlint-disable-next-line no-restricted-imports -- It only yields to the event loop, and waits for no time.
import { setImmediate } from 'node:timers/promises';
import {
  findValidAnswers,
  hashToken,
  encryptAnswers,
  type FetchedAnswers,
} from '#cluster/rules/surveys/answers.js';
import type { SurveyPage } from '#cluster/rules/surveys/form.js';
import type { FormQuestion, OutboundRequest } from '#cluster/schema/survey-types.js';
import { surveyServiceErrors } from './errors.js';

interface Link {
  readonly expiresWallMs: number;
  readonly form?: { readonly questions: readonly FormQuestion[]; readonly publicKey: string };
}

const HOSPITAL_ID = /^[a-z][a-z0-9-]{0,31}$/;
/** Keeps one hospital from filling the disk. */
const LINKS_MAX = 50_000;
const ANSWERS_PER_RESPONSE = 50;
/** How long after a link's expiry its answer waits for the hospital. */
const UNFETCHED_MS = 30 * 86_400_000;

export class HospitalFolder {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /**
   * Adds a hospital, or replaces its access key.
   * @returns The new key.
   * @throws SURVEY_SERVICE_BAD_REQUEST
   */
  static add(dataFolder: string, id: string): string {
    if (!HOSPITAL_ID.test(id))
      throw surveyServiceErrors.SURVEY_SERVICE_BAD_REQUEST({
        field: 'hospital',
        expected: 'up to 32 of a-z, 0-9 and "-", starting with a letter',
      });
    const path = join(dataFolder, id);
    for (const name of ['links', 'answers']) fs.mkdirSync(join(path, name), { recursive: true, mode: 0o700 });
    const key = randomBytes(32).toString('base64url');
    new HospitalFolder(path).#write('key', hashToken(key));
    return key;
  }

  static find(dataFolder: string, id: string): HospitalFolder | undefined {
    const path = join(dataFolder, id);
    return HOSPITAL_ID.test(id) && fs.existsSync(join(path, 'key')) ? new HospitalFolder(path) : undefined;
  }

  isKey(key: string): boolean {
    return timingSafeEqual(Buffer.from(hashToken(key)), Buffer.from(this.#read('key')));
  }

  /**
   * Deletes the received answers, stores the new links, and returns some of the waiting answers. Safe to repeat.
   * @throws SURVEY_SERVICE_FULL
   */
  exchange({ publicKey, invitations, received }: OutboundRequest): FetchedAnswers {
    for (const tokenHash of received.filter((one) => this.#has(`answers/${one}`))) {
      // The link stays until it expires, so that a repeated invitation cannot open it again.
      const used: Link = { expiresWallMs: this.#findLink(tokenHash)?.expiresWallMs ?? 0 };
      this.#write(`links/${tokenHash}`, JSON.stringify(used));
      this.#remove(`answers/${tokenHash}`);
    }
    if (invitations.length > 0 && this.#list('links').length >= LINKS_MAX)
      throw surveyServiceErrors.SURVEY_SERVICE_FULL({ count: LINKS_MAX });
    for (const { tokenHash, expiresWallMs, questions } of invitations) {
      const link: Link = { expiresWallMs, form: { questions, publicKey } };
      if (!this.#has(`links/${tokenHash}`)) this.#write(`links/${tokenHash}`, JSON.stringify(link));
    }
    const waiting = this.#list('answers').slice(0, ANSWERS_PER_RESPONSE);
    return {
      answers: waiting.map((tokenHash) => ({ tokenHash, sealed: this.#read(`answers/${tokenHash}`) })),
    };
  }

  /** @param values The submitted form; undefined to show it. */
  visit(token: string, values: readonly string[] | undefined, nowWallMs: number): SurveyPage {
    const tokenHash = hashToken(token);
    const link = this.#findLink(tokenHash);
    if (link === undefined || link.expiresWallMs <= nowWallMs) return { state: 'closed' };
    if (link.form === undefined || this.#has(`answers/${tokenHash}`)) return { state: 'used' };
    const { questions, publicKey } = link.form;
    if (values === undefined) return { state: 'open', questions };
    const answers = findValidAnswers(questions, values);
    if (answers === undefined) return { state: 'incomplete', questions };
    this.#write(`answers/${tokenHash}`, encryptAnswers(publicKey, tokenHash, answers));
    return { state: 'thanks' };
  }

  async deleteExpired(nowWallMs: number): Promise<void> {
    for (const tokenHash of this.#list('links')) {
      await setImmediate();
      const keptMs = this.#has(`answers/${tokenHash}`) ? UNFETCHED_MS : 0;
      if ((this.#findLink(tokenHash)?.expiresWallMs ?? 0) + keptMs > nowWallMs) continue;
      this.#remove(`answers/${tokenHash}`);
      this.#remove(`links/${tokenHash}`);
    }
  }

  #findLink(tokenHash: string): Link | undefined {
    const name = `links/${tokenHash}`;
    return this.#has(name) ? (JSON.parse(this.#read(name)) as Link) : undefined;
  }

  #has(name: string): boolean {
    return fs.existsSync(join(this.#path, name));
  }

  #list(name: string): readonly string[] {
    return fs.readdirSync(join(this.#path, name));
  }

  #read(name: string): string {
    return fs.readFileSync(join(this.#path, name), 'utf8');
  }

  #write(name: string, text: string): void {
    const temporary = join(this.#path, `${String(process.pid)}.tmp`);
    fs.writeFileSync(temporary, text, { mode: 0o600, flush: true });
    fs.renameSync(temporary, join(this.#path, name));
  }

  #remove(name: string): void {
    fs.rmSync(join(this.#path, name), { force: true });
  }
}
