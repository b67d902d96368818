/** Writes a site's past into a store file and an archive folder, by copying the template day to other dates. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { copyFile, mkdir, rm } from 'node:fs/promises';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { Worker } from 'node:worker_threads';
import { readShapes, tablesOf } from '#cluster/archive/record-sql.js';
import { planKeepCa } from '#cluster/archive/register.js';
import { FILE_TASKS } from '#cluster/archive/sqlite-files.js';
import { RealClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { firstIdAt } from '#cluster/base/ids.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import type { SiteSecrets } from '#ops/tooling/lab/box.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { AuditChain } from './audit-chain.js';
import {
  DAY_SERIES,
  DayFiles,
  UNSAFE_PRAGMAS,
  type DaySeries,
  type DayTask,
  type Template,
} from './day-files.js';
import { FileStore } from './file-store.js';
import { CALLER_CYCLE_DAYS, writeTemplateDay } from './template-day.js';

const DAILY_ROLL_UPS = ['days', 'labels', 'half_hours', 'agent_days', 'trunk_days'].map(
  (name) => `report_${name}`,
);
const ACTIONS = ['patientViewed', 'callNotesViewed', 'numberRevealed'];
/** A small seed is made faster than several threads start. */
const CALLS_PER_THREAD = 2500;
/** Lets this process prepare the next days while Python inserts one. */
const BYTES_AHEAD = 32 * 2 ** 20;
/** Executes a JSON statement from each line. Python's SQLite is native, and so faster than the product's. */
const EXECUTE_LINES = `
import json, sqlite3, sys
database = sqlite3.connect(sys.argv[1], isolation_level=None)
for line in sys.stdin:
    sql, *values = json.loads(line)
    database.execute(sql, values)
`;

/** Counted back from today. */
type Days = Readonly<Record<'oldest' | 'newest', number>>;
type Trigger = Readonly<Record<'name' | 'sql', string>>;

const listDays = ({ oldest, newest }: Days): readonly number[] =>
  Array.from({ length: oldest - newest + 1 }, (_, index) => oldest - index);

export class Past {
  readonly storePath: string;
  readonly #template: Template;
  readonly #files: DayFiles;
  readonly #triggers: readonly Trigger[];
  readonly #panels: readonly Credentials[];
  /** The days of the callers' cycle that have been prepared. */
  readonly #prepared = new Set<number>();

  private constructor(template: Template, triggers: readonly Trigger[], panels: readonly Credentials[]) {
    this.storePath = `${template.folder}/store.sqlite`;
    this.#template = template;
    this.#files = new DayFiles(template);
    this.#triggers = triggers;
    this.#panels = panels;
  }

  /** @param folder An empty folder for the store file and the temporary files. */
  static async create(folder: string, { ca, dataKey }: SiteSecrets, callsPerDay: number): Promise<Past> {
    const path = `${folder}/template.sqlite`;
    const file = await FileStore.create(path);
    await copyFile(path, `${folder}/store.sqlite`);
    const calls = await writeTemplateDay(file, DataKey.parse(dataKey), callsPerDay);
    const store = new Store(file, new RealClock());
    const triggers = await store.read([
      "SELECT name /* string */, sql /* string */ FROM sqlite_master WHERE type = 'trigger'",
    ]);
    const shapes = { calls: await readShapes(store, 'calls'), activity: await readShapes(store, 'activity') };
    file.database.close();
    const writeDraft = (series: DaySeries): Template['summaries'][DaySeries] => {
      const draft = `${folder}/${series}.sqlite`;
      FILE_TASKS.startDraft(draft, shapes[series], [path]);
      return FILE_TASKS.finishDraft(draft, series, randomUUID());
    };
    const summaries = { calls: writeDraft('calls'), activity: writeDraft('activity') };
    writeFileSync(
      `${folder}/activity.sqlite.index`,
      FILE_TASKS.buildIndex(`${folder}/activity.sqlite`, 'activity'),
    );
    const issue = createTestCa(ca);
    const panels = ['a', 'b', 'd'].map((nodeId) => issue(`admin.${nodeId}`));
    const today = Math.floor(Date.now() / DAY_MS);
    return new Past({ folder, summaries, calls, dataKey, panel: panels[0]!, today }, triggers, panels);
  }

  /** Encrypts the callers of some days. The other methods do so when they need to, but must not do it at the same time. */
  async prepare(days: Days): Promise<void> {
    const missing = new Set(
      listDays(days)
        .map((daysAgo) => daysAgo % CALLER_CYCLE_DAYS)
        .filter((day) => !this.#prepared.has(day)),
    );
    await this.#runInThreads([...missing]);
    for (const day of missing) this.#prepared.add(day);
  }

  /** Adds the records of some days to the store, with an audit log of their own. */
  async addToStore(days: Days): Promise<void> {
    await this.prepare(days);
    const folder = `${this.#template.folder}/days`;
    await mkdir(folder);
    await this.#execute(this.#planRecords(days, folder));
    await rm(folder, { recursive: true });
  }

  /** Adds the reports' totals of some days to the store. */
  addRollUps(days: Days): Promise<void> {
    const shifts = JSON.stringify(listDays(days).map((daysAgo) => this.#files.shiftMsOf(daysAgo)));
    return this.#execute([
      ['ATTACH ? AS template', `${this.#template.folder}/template.sqlite`],
      [
        'INSERT INTO main.report_periods SELECT start_wall_ms + value, changes, rolled_up FROM json_each(?), template.report_periods',
        shifts,
      ],
      ...DAILY_ROLL_UPS.flatMap((table): Statement[] => [
        [
          `CREATE TEMP TABLE copies AS SELECT one.*, value AS shift_ms FROM json_each(?), template.${table} one`,
          shifts,
        ],
        ["UPDATE copies SET day = date(day, (shift_ms / 1000) || ' seconds')"],
        ['ALTER TABLE copies DROP COLUMN shift_ms'],
        [`INSERT INTO main.${table} SELECT * FROM copies`],
        ['DROP TABLE copies'],
      ]),
    ]);
  }

  /**
   * Writes the signed files of some days into a node's archive folder. It may run while the store is being filled.
   * @returns The statements to pass to `register`.
   */
  async writeArchive(path: string, days: Days): Promise<readonly Statement[]> {
    await this.prepare(days);
    await mkdir(path);
    const dataKey = DataKey.parse(this.#template.dataKey);
    const files = await this.#runInThreads(listDays(days), path);
    return [...dataKey.planKeepKeys(), planKeepCa(dataKey, this.#template.panel.ca), ...files];
  }

  register(statements: readonly Statement[]): Promise<void> {
    return this.#execute(statements);
  }

  async #runInThreads(days: readonly number[], archive?: string): Promise<readonly Statement[]> {
    const threads = Math.ceil(this.#template.calls.length / CALLS_PER_THREAD);
    const shares = [...Map.groupBy(days, (daysAgo) => (daysAgo % CALLER_CYCLE_DAYS) % threads).values()];
    const answers = shares.map(async (daysAgo) => {
      const workerData: DayTask = { template: this.#template, daysAgo, archive };
      const worker = new Worker(new URL('./day-worker-main.js', import.meta.url), { workerData });
      const [statements] = (await once(worker, 'message')) as [readonly Statement[]];
      return statements;
    });
    return (await Promise.all(answers)).flat();
  }

  *#planRecords(days: Days, folder: string): Generator<Statement> {
    const chain = new AuditChain(`a-${String(days.oldest).padStart(12, '0')}`, this.#panels);
    // The rows are rolled up already, and must not be marked as changed.
    for (const { name } of this.#triggers) yield [`DROP TRIGGER ${name}`];
    for (const daysAgo of listDays(days)) {
      for (const series of DAY_SERIES) {
        const path = `${folder}/${series}-${String(daysAgo)}.sqlite`;
        writeFileSync(path, this.#files.read(series, daysAgo));
        yield ['ATTACH ? AS day', path];
        for (const { name } of tablesOf(series)) yield [`INSERT INTO main.${name} SELECT * FROM day.${name}`];
        yield ['DETACH day'];
      }
      yield* chain.planAppend(this.#entriesOf(daysAgo));
    }
    yield chain.planHead((this.#template.today - days.newest + 1) * DAY_MS);
    for (const { sql } of this.#triggers) yield [sql];
  }

  #entriesOf(daysAgo: number): readonly AuditEntry[] {
    const shiftMs = this.#files.shiftMsOf(daysAgo);
    return this.#template.calls.flatMap(({ wallMs, idEnding, agent }, position) => {
      const callId = firstIdAt(wallMs + shiftMs) + idEnding;
      return ACTIONS.map((action, step) => ({
        action,
        actor: `agent-${agent}`,
        detail: { patient: `p${String(daysAgo % CALLER_CYCLE_DAYS)}-${String(position)}` },
        entryId: callId.replace('-000', `-01${String(step)}`),
        node: 'a',
        outcome: 'done' as const,
        subject: callId,
        wallMs: wallMs + shiftMs + step,
      }));
    });
  }

  async #execute(statements: Iterable<Statement>): Promise<void> {
    const python = spawn('python3', ['-c', EXECUTE_LINES, this.storePath], {
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    const ended = once(python, 'exit');
    function* lines(): Generator<string> {
      for (const pragma of UNSAFE_PRAGMAS) yield `${JSON.stringify([pragma])}\n`;
      for (const statement of statements) yield `${JSON.stringify(statement)}\n`;
    }
    await pipeline(lines, new PassThrough({ highWaterMark: BYTES_AHEAD }), python.stdin);
    await ended;
    if (python.exitCode !== 0) throw new Error(`cannot write ${this.storePath}`);
  }
}
