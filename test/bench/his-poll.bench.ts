/** One business process, with its production flags and timers, polls the reference HIS in PostgreSQL into a real store. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { createClient } from '#cluster/base/contract.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { BusinessContract } from '#cluster/contracts/business.js';
import { INTERVAL_SECONDS } from '#cluster/schema/his-catalogue.js';
import { BUSINESS_FLAGS } from '#firmware-config/services/plan-business.js';
import { CLINICS } from '#ops/tooling/lab/his/demo-schedule.js';
import { REFERENCE_ACCOUNT, referenceInterfaces } from '#ops/tooling/lab/his/reference/interfaces.js';
import { ReferenceHis } from '#ops/tooling/lab/his/reference/reference-his.js';
import { resetStore } from '#test/support/business/business-node.js';
import { findFreePort } from '#test/support/free-port.js';
import type { TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'his-poll';
export const metrics: Metrics = {
  firstPollMs: {
    unit: 'ms',
    help: 'from saving the interface until all patients and appointments are indexed',
  },
  changeSeenMs: {
    unit: 'ms',
    help: 'from cancelling or deleting an appointment in the HIS until its card shows that',
  },
  changeSeenLoadingMs: {
    unit: 'ms',
    help: 'the same for the changes that are made while all patients are being loaded',
  },
  idleRowsPerMinute: {
    unit: 'rows',
    help: 'of all polled lists with a changed-since column, over one cycle of the full comparison; a quick run skips most of that time',
  },
  idlePollWrites: {
    unit: 'writes',
    help: 'all transactions of the process in one polling interval without a change',
  },
  slotSearchMs: {
    unit: 'ms',
    help: 'a week of one department or of all, during the polls, with a copy of the sessions',
  },
  businessRssMiB: { unit: 'MiB', help: 'peak memory of the process, including the first poll' },
};
export const trials = { full: 40, quick: 4 };
export const deadlineMs = 60 * MINUTE_MS;

const FULL = { patients: 200_000, perDay: 5000, idleRounds: 3 };
const QUICK = { patients: 6000, perDay: 100, idleRounds: 1 };
const CHANGE_EVERY_MS = 3700;
const LOADING_CHANGES_MAX = 500;
const PLACES_PER_SESSION = 20;
const clock = new RealClock();

/** As if all patients had changed yesterday, so that the first poll indexes them. */
const DATE_PATIENTS = `UPDATE patient SET changed = $1::date - 1 + substr(id, 2)::int % 1380 * interval '1 min'`;
const ADD_SESSIONS = `INSERT INTO session (day, half, clinic, clinic_name, doctor_id, doctor, grade, room, fee, places)
  SELECT day, half, clinic, clinic_name, doctor_id + 100 * n, doctor || n, grade, room, fee, 20 FROM session, generate_series(2, $1) n`;
const ADD_CHANGE_TIMES = `ALTER TABLE appointment ADD changed timestamp NOT NULL DEFAULT '2020-01-01';
  CREATE INDEX ON appointment (changed);
  CREATE VIEW v_changes AS SELECT v.*, changed AS xgsj FROM v_appointment v JOIN appointment ON id = yyh;
  GRANT SELECT ON v_changes TO ${REFERENCE_ACCOUNT.username}; ANALYZE appointment`;
const CHANGES = 'SELECT * FROM v_changes WHERE jzrq >= {{from}} AND jzrq < {{to}} AND xgsj >= {{since}}';

function startNode(t: TestContext, storePort: number) {
  const child = fork(new URL('his-poll-node-main.js', import.meta.url), [String(storePort)], {
    execArgv: BUSINESS_FLAGS,
  });
  const ended = new AbortController();
  child.on('exit', () => ended.abort());
  t.defer(() => void child.kill());
  const last = { result: undefined as unknown, transactions: 0, polledRows: 0, peakRssMiB: 0 };
  const send = async (method: string, params: unknown): Promise<unknown> => {
    child.send([method, params]);
    Object.assign(last, (await once(child, 'message', ended))[0]);
    return last.result;
  };
  return { panel: createClient<BusinessContract>(send), send, last };
}

/** @param isLoading If given, changes are made for as long as it says that the patients are being loaded. */
async function measureChanges(
  context: BenchContext,
  his: ReferenceHis,
  { panel }: ReturnType<typeof startNode>,
  isLoading?: () => Promise<boolean>,
): Promise<void> {
  const sample = `SELECT min(id) AS id, patient FROM appointment GROUP BY patient HAVING count(*) = 1 AND min(state) = 0
    ORDER BY md5(patient) LIMIT $1`;
  const count = isLoading === undefined ? context.trials : LOADING_CHANGES_MAX;
  const waiting = [...(await his.sql(sample, count))] as { id: number; patient: string }[];
  const changedMs = new Map<string, number>();
  for (let [turn, dueMs] = [0, 0]; waiting.length + changedMs.size > 0; turn += 1) {
    if ((await isLoading?.()) === false) waiting.length = 0;
    const next = clock.monotonicMs() >= dueMs ? waiting.pop() : undefined;
    if (next !== undefined) {
      const change =
        waiting.length % 4 === 0 ? 'DELETE FROM appointment' : 'UPDATE appointment SET state = 9';
      await his.sql(`${change} WHERE id = $1`, next.id);
      changedMs.set(next.patient, clock.monotonicMs());
      dueMs = clock.monotonicMs() + CHANGE_EVERY_MS;
    }
    for (const [identifier, sinceMs] of changedMs) {
      const [card] = (await panel('patientCards', { identifier, refresh: false })).cards;
      if (card?.appointments.some(({ status }) => status === 'cancelled') !== true) continue;
      context.add('changeSeenMs', clock.monotonicMs() - sinceMs);
      if (isLoading !== undefined) context.add('changeSeenLoadingMs', clock.monotonicMs() - sinceMs);
      changedMs.delete(identifier);
    }
    await clock.sleep(500, context.signal);
    const [fromWallMs, startMs] = [Math.floor(clock.wallMs()), clock.monotonicMs()];
    const clinic = CLINICS[turn % (CLINICS.length + 1)];
    const query = {
      fromWallMs,
      toWallMs: fromWallMs + 7 * DAY_MS,
      ...(clinic && { departmentCode: clinic.code }),
    };
    if ((await panel('findSlots', query)).slots.length === 0) throw new Error('the search has found no slot');
    context.add('slotSearchMs', clock.monotonicMs() - startMs);
  }
}

async function measure(context: BenchContext, t: TestContext): Promise<void> {
  const size = context.quick ? QUICK : FULL;
  const address = {
    host: '127.0.0.1',
    databasePort: await findFreePort(),
    servicePort: await findFreePort(),
  };
  const his = await ReferenceHis.start({ ...address, ...size, clock });
  t.defer(() => his.close());
  await his.sql(DATE_PATIENTS, his.now);
  await his.sql(ADD_SESSIONS, Math.ceil(size.perDay / PLACES_PER_SESSION / CLINICS.length / 2));
  await his.sql('CREATE INDEX ON patient (changed); CREATE INDEX ON appointment (session); ANALYZE');
  const rqlited = await startRqlited(t);
  const count = async (from: string): Promise<number> =>
    Number(
      (await rqlited.client.query([`SELECT COUNT(*) AS count FROM ${from}`], 'weak', 30_000))[0]?.['count'],
    );
  await resetStore(rqlited.client);
  const node = startNode(t, rqlited.port);
  const { views } = referenceInterfaces(address);
  const configure = (polled: object): Promise<unknown> => {
    const changes: Partial<Record<string, object>> = {
      listSlots: { intervalSeconds: 60 },
      pollAppointments: { cancelsByDeleting: true, ...polled },
    };
    const operations = views.operations.map((one) => ({ ...one, ...changes[one.name] }));
    return node.panel('putInterface', { config: { ...views, operations }, by: 'bench' });
  };
  const isRead = async (feed: string, where = 'true'): Promise<boolean> =>
    (await count(`his_polls WHERE feed = '${feed}' AND NOT is_first AND ${where}`)) === 1;
  const until = async (isDone: () => boolean | Promise<boolean>): Promise<void> => {
    for (let turn = 1; !(await isDone()); turn += 1) {
      await clock.sleep(250, context.signal);
      await node.panel('status');
      if (turn % 120 === 0)
        context.log(
          `${await count('his_polled')} records indexed, peak ${Math.round(node.last.peakRssMiB)} MiB`,
        );
    }
  };
  await configure({});
  const startMs = clock.monotonicMs();
  await until(() => isRead('pollAppointments'));
  if ((await count('his_items')) < 14 * size.perDay)
    throw new Error('the first poll has left appointments out');
  let loadedMs: number | undefined;
  const isLoading = async (): Promise<boolean> => {
    if (loadedMs === undefined && (await isRead('pollPatients'))) loadedMs = clock.monotonicMs();
    return loadedMs === undefined;
  };
  await measureChanges(context, his, node, isLoading);
  await until(async () => !(await isLoading()));
  context.add('firstPollMs', loadedMs! - startMs);
  if ((await count('his_patients')) < size.patients) throw new Error('the first poll has left patients out');
  await his.sql("UPDATE patient SET changed = changed - interval '400 days'");
  await measureChanges(context, his, node);
  for (let round = 0; round < size.idleRounds; round += 1) {
    const { transactions } = node.last;
    await clock.sleep(INTERVAL_SECONDS * 1000, context.signal);
    await node.panel('status');
    context.add('idlePollWrites', node.last.transactions - transactions);
  }

  await his.sql(ADD_CHANGE_TIMES);
  const [state] = await rqlited.client.query(
    ["SELECT generation FROM his_polls WHERE feed = 'pollAppointments'"],
    'weak',
    30_000,
  );
  await configure({ template: CHANGES });
  await until(() => isRead('pollAppointments', `generation <> '${String(state?.['generation'])}'`));
  // The cycle is timed from a full comparison without changes, since the one above has rewritten every row.
  const listed = Number(((await his.sql('SELECT count(*) AS n FROM appointment')) as { n: string }[])[0]?.n);
  const untilCompared = async (skippedMs: number): Promise<number> => {
    await node.send('skip', { ms: skippedMs });
    const [{ polledRows }, fromMs] = [node.last, clock.monotonicMs() - skippedMs];
    await until(() => node.last.polledRows - polledRows >= listed);
    return ((node.last.polledRows - polledRows) * MINUTE_MS) / (clock.monotonicMs() - fromMs);
  };
  await untilCompared(10 * MINUTE_MS);
  context.add('idleRowsPerMinute', await untilCompared(context.quick ? 9.5 * MINUTE_MS : 0));
  context.add('businessRssMiB', node.last.peakRssMiB);
}

export function run(context: BenchContext): Promise<void> {
  return withCleanUp((defer) => measure(context, { defer, signal: context.signal } as TestContext));
}
