/**
 * Measures reports and exports through the API of a lab site with a year of contacts. Reports read only the local replica,
 * so the site has a single node, which is also quicker to fill.
 */
import { planDay, planSegments } from '#appliance/business/workforce/reports/index.js';
import type { Report } from '#appliance/business/workforce/reports/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { seededRng } from '#cluster/base/rng.js';
import { encryptCallNumbers } from '#cluster/store/cdr/call-numbers.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement } from '#cluster/store/store-port.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { DemoDay } from '#ops/tooling/lab/demo/demo-day.js';
import { addDays, dayOf, listDays, periodOf } from '#cluster/base/calendar.js';
import { columnOf, SEGMENT_FIELDS } from '#appliance/business/workforce/reports/model/segment.js';
import { readRssMiB } from '#test/support/box/node-usage.js';
import {
  clock,
  makeTestBox,
  RELAXED_TIMERS,
  requestStore,
  SERVICE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { REPORT_DIRECTORY } from '#test/support/reports/report-site.js';
import { waitFor } from '#test/support/wait.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';
import { measureForecastErrorRatio } from './reports/forecast-error.js';

export const name = 'reports';
export const metrics: Metrics = {
  reportMs: { unit: 'ms', help: 'response time of the report of a whole year, with and without filters' },
  drillDownMs: {
    unit: 'ms',
    help: 'response time of the first page of the contacts behind a figure of that year',
  },
  exportRssMiB: {
    unit: 'MiB',
    help: 'peak memory of the panel during an XLSX or CSV export of 100,000 contacts',
  },
  exportMs: { unit: 'ms', help: 'duration of that export' },
  rollUpMs: { unit: 'ms', help: "time for which rebuilding one day's roll-ups blocks other writes" },
  forecastErrorRatio: {
    unit: '',
    help: 'error of the forecast divided by that of "same time last week", on generated calls',
  },
};
/** Rounds of all reports. */
export const trials = { full: 20, quick: 4 };

const ZONE = 'Asia/Shanghai';
const WEEKS = 52;
/** Each team is one demo hospital with its own twelve agents. */
const TEAMS = 5;
const EXPORT_ROWS = 100_000;
const ADDRESS = SERVICE_ADDRESSES.a;
const FILTERS = [
  '',
  '&department=reception',
  '&agent=1005',
  '&channel=voice',
  '&department=appointments&channel=chat',
];
const DRILLS = ['count=offered', 'count=abandoned&department=pharmacy', 'count=offered&weekday=6&hour=3'];

/** @returns The time that the store spent on the statements. */
async function write(box: Box, statements: readonly Statement[]): Promise<number> {
  const path = 'db/execute?transaction&timings';
  const answer = await requestStore(box, 'a', {
    path,
    body: statements,
    user: 'admin',
    seconds: 120,
    address: ADDRESS,
  });
  if (!answer.startsWith('{"results":[{') || answer.includes('"error"'))
    throw new Error(answer.slice(0, 500));
  return (JSON.parse(answer) as { results: { time: number }[] }).results.reduce(
    (sum, { time }) => sum + time * 1000,
    0,
  );
}

/** Simulates the last week, and has the store copy it into the earlier ones. */
async function seedYear(context: BenchContext, box: Box, days: readonly string[]): Promise<void> {
  const rules = { targetMsOf: () => 20_000, isEmergency: (id: string) => id === 'emergency' };
  const week = days.slice(-7);
  const teams = Array.from({ length: TEAMS }, (_, team) =>
    REPORT_DIRECTORY.agents.map((agent) => ({ ...agent, id: String(Number(agent.id) + 100 * team) })),
  );
  for (const day of week) {
    const statements = teams.flatMap((agents, team): Statement[] => {
      const demo = new DemoDay(
        day,
        periodOf([day, day], ZONE).from,
        agents,
        rules,
        seededRng(`${day} ${String(team)}`),
      );
      const segments = demo.segments.map((one) => ({
        ...one,
        contactId: `${one.contactId}-${String(team)}`,
      }));
      const states = `INSERT INTO agent_states SELECT value ->> 2, 'demo-' || (value ->> 0), value ->> 3, value ->> 0,
        value ->> 1, NULL, NULL FROM json_each(?)`;
      return [planSegments(null, segments), [states, JSON.stringify(demo.states)]];
    });
    await write(box, statements);
  }
  const { from } = periodOf([week[0]!, week[0]!], ZONE);
  const copied = SEGMENT_FIELDS.map((field) => {
    if (field === 'contactId') return "contact_id || '-' || ?2";
    return /wallMs$/i.test(field) ? `${columnOf(field)} - ?2` : columnOf(field);
  });
  const copies = [
    `INSERT INTO report_segments (${SEGMENT_FIELDS.map(columnOf).join()}) SELECT ${copied.join()}
      FROM report_segments WHERE wall_ms >= ?1`,
    `INSERT INTO agent_states SELECT from_wall_ms - ?2, seat, to_wall_ms - ?2, agent, state, reason, call_id
      FROM agent_states WHERE from_wall_ms >= ?1`,
  ];
  for (let back = WEEKS - 1; back >= 0; back -= 1) {
    context.signal.throwIfAborted();
    const rollUps = days
      .slice(days.length - 7 * (back + 1), days.length - 7 * back)
      .flatMap((day) => planDay(day, ZONE));
    await write(box, [
      ...(back === 0 ? [] : copies.map((sql): Statement => [sql, from, back * 7 * DAY_MS])),
      ...rollUps,
    ]);
  }
}

/** Gives the exported contacts CDRs, so that each row's number is looked up and decrypted. */
async function addNumbers(box: Box, fromWallMs: number): Promise<void> {
  const { caller, dialled, number_hashes } = encryptCallNumbers(
    DataKey.parse(box.dataKey),
    '13800138000',
    '01065129000',
  );
  const sql = `INSERT INTO calls (call_id, generation, revision, direction, caller, dialled, number_hashes, opened_wall_ms,
      ended_wall_ms) SELECT contact_id, 1, 1, 'inbound', ?, ?, ?, wall_ms, wall_ms FROM report_segments
    WHERE wall_ms >= ? AND part = 0`;
  await write(box, [[sql, caller, dialled, number_hashes, fromWallMs], ['DELETE FROM report_periods']]);
}

async function timed<T>(context: BenchContext, metric: string, work: () => Promise<T>): Promise<T> {
  const startMs = clock.monotonicMs();
  const result = await work();
  context.add(metric, clock.monotonicMs() - startMs);
  return result;
}

async function measureExports(
  context: BenchContext,
  box: Box,
  panel: RecordingClient,
  { trend }: Report,
): Promise<void> {
  let rows = 0;
  const first = trend.findLast(({ figures }) => (rows += figures.offered) >= EXPORT_ROWS)!.id;
  await addNumbers(box, periodOf([first, first], ZONE).from);
  const { namespace } = getSpace(box.plan, 'a');
  for (const format of ['xlsx', 'csv']) {
    const samples = [readRssMiB(namespace, 'admin')];
    const sampler = setInterval(() => samples.push(readRssMiB(namespace, 'admin')), 200);
    const body = { first, last: trend.at(-1)!.id, count: 'offered', format, language: 'zh' };
    const file = await timed(context, 'exportMs', () =>
      panel.download('dutyManager', 'reports/contacts/export', body),
    ).finally(() => {
      clearInterval(sampler);
    });
    if (format === 'csv' && file.toString().split('\n').length !== rows + 2)
      throw new Error('the export is incomplete');
    context.add('exportRssMiB', Math.max(...samples));
    context.log(
      `${format}: ${String(rows)} rows, ${String(file.length)} bytes, ${samples[0]!.toFixed(0)} MiB before`,
    );
  }
}

export async function run(context: BenchContext): Promise<void> {
  context.add('forecastErrorRatio', measureForecastErrorRatio());
  const nodes = [{ id: 'a', location: 'site', role: 'full', address: ADDRESS, serviceAddress: ADDRESS }];
  const site = {
    ...(exampleSite() as object),
    raft: RELAXED_TIMERS.raft,
    layout: 'single',
    nodes,
    vaults: [],
  };
  const { box } = makeTestBox({ hasDemoLogin: true, site });
  try {
    await box.start();
    const panel = await waitFor('the panel is up', () => RecordingClient.logIn(box, ADDRESS), {
      deadlineMs: 40_000,
    });
    const today = dayOf(clock.wallMs(), ZONE);
    const days = listDays([addDays(today, -7 * WEEKS), addDays(today, -1)]);
    await seedYear(context, box, days);
    const period = `first=${days[0]!}&last=${days.at(-1)!}`;
    const year = await panel.call<Report>('dutyManager', `reports?${period}`);
    context.log(`${String(year.totals.offered)} contacts offered to ${String(year.agents.length)} agents`);
    for (let trial = 0; trial < context.trials && !context.signal.aborted; trial += 1) {
      for (const filter of FILTERS)
        await timed(context, 'reportMs', () => panel.call('dutyManager', `reports?${period}${filter}`));
      for (const drill of DRILLS)
        await timed(context, 'drillDownMs', () =>
          panel.call('dutyManager', `reports/contacts?${period}&${drill}`),
        );
      context.add('rollUpMs', await write(box, planDay(days.at(-1 - (trial % 7))!, ZONE)));
    }
    await measureExports(context, box, panel, year);
  } finally {
    await box.stop();
  }
}
