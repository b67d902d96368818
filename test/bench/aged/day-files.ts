/** Makes the archive files of any day from the drafts of the template day. It blocks, so it runs in several threads. */
import { createHash } from 'node:crypto';
import { copyFileSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { SqliteDatabase } from '#cluster/archive/sqlite-database.js';
import { ArchiveFolder, type Note } from '#cluster/archive/archive-folder.js';
import { MANIFEST_PURPOSE, planRegister } from '#cluster/archive/register.js';
import { FILE_TASKS } from '#cluster/archive/sqlite-files.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { signValue } from '#cluster/pki/signature.js';
import { WORKING_DAYS } from '#cluster/store/archive/series.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement } from '#cluster/store/store-port.js';
import { DayImage } from './day-image.js';
import { CALLER_CYCLE_DAYS, numberColumnsOf, TEMPLATE_WALL_MS, type TemplateCall } from './template-day.js';

export const DAY_SERIES = ['calls', 'activity'] as const;
export const UNSAFE_PRAGMAS = [
  'PRAGMA journal_mode = OFF',
  'PRAGMA synchronous = OFF',
  'PRAGMA cache_size = -500000',
];
const SET_NUMBERS = `UPDATE calls SET (caller, dialled, number_hashes, party_hash) = (value ->> 0, value ->> 1, value ->> 2, value ->> 3)
  FROM json_each(?) WHERE calls.rowid = key + 1`;

export type DaySeries = (typeof DAY_SERIES)[number];

export interface Template {
  /** It has `<series>.sqlite`, the drafts that the product's writer has made. */
  readonly folder: string;
  readonly summaries: Readonly<Record<DaySeries, ReturnType<typeof FILE_TASKS.finishDraft>>>;
  readonly calls: readonly TemplateCall[];
  /** The content of the data key's file. */
  readonly dataKey: string;
  readonly panel: Credentials;
  /** Counted from 1970. */
  readonly today: number;
}

/** What one thread does. Without `archive`, it only prepares the days' callers. */
export interface DayTask {
  readonly template: Template;
  readonly daysAgo: readonly number[];
  readonly archive?: string | undefined;
}

const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

function memoise<Value>(compute: (key: string) => Value): (key: string) => Value {
  const known = new Map<string, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key)!;
  };
}

export class DayFiles {
  readonly #template: Template;
  readonly #dataKey: DataKey;
  readonly #imageOf = memoise((path) => new DayImage(readFileSync(path), this.#template.calls));

  constructor(template: Template) {
    this.#template = template;
    this.#dataKey = DataKey.parse(template.dataKey);
    // The numbers share most of their endings.
    this.#dataKey.hashes = memoise(this.#dataKey.hashes.bind(this.#dataKey));
  }

  shiftMsOf(daysAgo: number): number {
    return (this.#template.today - daysAgo) * DAY_MS - TEMPLATE_WALL_MS;
  }

  /** Writes the original of the calls with a day's callers, and its lookup index. */
  prepareCallers(daysAgo: number): void {
    const { folder, calls } = this.#template;
    const path = this.#originalOf('calls', daysAgo);
    copyFileSync(`${folder}/calls.sqlite`, `${path}.part`);
    const database = new SqliteDatabase(`${path}.part`);
    database.exec(UNSAFE_PRAGMAS.join('; '));
    database.run(SET_NUMBERS, JSON.stringify(numberColumnsOf(this.#dataKey, daysAgo, calls.length)));
    // The update has left gaps that the archiver's files do not have.
    database.run('VACUUM INTO ?', path);
    database.close();
    rmSync(`${path}.part`);
    writeFileSync(`${path}.index`, FILE_TASKS.buildIndex(path, 'calls'));
  }

  /** The day's callers must have been prepared. */
  read(series: DaySeries, daysAgo: number): Buffer {
    return this.#imageOf(this.#originalOf(series, daysAgo)).shiftedBy(this.shiftMsOf(daysAgo));
  }

  /**
   * Leaves what the archiver and a node's keeper would: the file, its lookup index and its note.
   * @returns The statement that registers the file.
   */
  archive(path: string, series: DaySeries, daysAgo: number): Statement {
    const { summaries, today, panel } = this.#template;
    const summary = summaries[series];
    const shiftMs = this.shiftMsOf(daysAgo);
    const bytes = this.read(series, daysAgo);
    const index = readFileSync(`${this.#originalOf(series, daysAgo)}.index`);
    const sha256 = hashOf(bytes);
    const manifest = {
      ...summary,
      fromWallMs: summary.fromWallMs + shiftMs,
      toWallMs: summary.toWallMs + shiftMs,
      sha256,
      bytes: bytes.length,
      series,
      day: today - daysAgo,
      writtenWallMs: (today - daysAgo + WORKING_DAYS + 1) * DAY_MS,
      replaces: [],
    };
    const folder = new ArchiveFolder(path);
    writeFileSync(folder.pathOf(sha256), bytes);
    writeFileSync(folder.pathOf(sha256, 'index'), index);
    const note: Note = {
      manifest,
      signature: signValue(panel, MANIFEST_PURPOSE, manifest),
      storedWallMs: manifest.writtenWallMs,
      checkedWallMs: today * DAY_MS,
      modifiedMs: statSync(folder.pathOf(sha256)).mtimeMs,
      indexSha256: hashOf(index),
      hasRowids: series === 'calls',
      isInS3: false,
    };
    writeFileSync(folder.pathOf(sha256, 'json'), JSON.stringify(note));
    return planRegister(note, note.storedWallMs);
  }

  #originalOf(series: DaySeries, daysAgo: number): string {
    const name = series === 'calls' ? `calls-${String(daysAgo % CALLER_CYCLE_DAYS)}` : series;
    return `${this.#template.folder}/${name}.sqlite`;
  }
}
