/** Measures the results page of a satisfaction programme with a year of discharges, through the panel and on rqlited. */
import { seriesOf } from '#appliance/business/channels/programmes/model/versions.js';
import type { Results } from '#appliance/business/channels/programmes/schemas.js';
import { lastDays, periodOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { seededRng } from '#cluster/base/rng.js';
import { ProgrammeScene, SATISFACTION } from '#test/support/business/programme-scene.js';
import { TIME_ZONE } from '#test/support/his/hl7-peer.js';
import type { TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { withCleanUp, type BenchContext } from '../frame.js';

const ENROLMENTS = 100_000;
const PER_WRITE = 10_000;
const REQUESTS = 20;
const SNAPSHOT_MS = 15_000;
const DEADLINE_MS = 60_000;

/** Three of five patients answer. Multiplying scatters the keys as hashes would be. `?3` is the start of the year. */
const STAYS = `WITH RECURSIVE copies (n) AS (SELECT ?1 UNION ALL SELECT n + 1 FROM copies WHERE n + 1 < ?1 + ?2),
  stays AS (SELECT n, printf('%08x%014d', n * 2654435761 % 4294967296, n) AS key, n % 5 < 3 AS answers,
    ?3 + n * 365 / ${String(ENROLMENTS)} * ${String(DAY_MS)} AS wall_ms FROM copies)`;
const ADD_ENROLMENTS = `INSERT INTO follow_up_enrolments
    (id, plan_id, version_id, department, patient_ref, day, created_wall_ms, ends_wall_ms, changed_wall_ms) ${STAYS}
  SELECT key, id, version_id, 'reception', key, date(wall_ms / 1000, 'unixepoch'), wall_ms, wall_ms, wall_ms FROM stays, follow_up_plans`;
/** The encrypted answers and the proof are as long as real ones. */
const ADD_CONTACTS = `INSERT INTO follow_up_contacts
    (id, enrolment_id, day, state, step, channel, answer_count, sealed, proof, opens_wall_ms, expires_wall_ms, changed_wall_ms) ${STAYS}
  SELECT key || '-0', key, 0, iif(answers, 'answered', 'missed'), 2, iif(n % 2, 'link', 'call'), 4 * answers,
    iif(answers, hex(randomblob(150)), NULL), hex(randomblob(70)), wall_ms, wall_ms, wall_ms FROM stays`;
const ADD_FIGURES = `INSERT INTO programme_figures ${STAYS}
  SELECT 'stay', value, wall_ms, stays.key, 5 - n * 7 % 11 % 5, 5 - n * 7 % 11 % 5,
    printf('K%d^科室', n % 301 / 12), printf('W%d^病区', n % 301 / 7), printf('D%d^医生', n % 301), NULL
  FROM stays, json_each(?4) WHERE answers`;

async function measure(context: BenchContext, t: TestContext): Promise<void> {
  const { client: store } = await startRqlited(t);
  const scene = await ProgrammeScene.open(t, store);
  await scene.start();
  const days = lastDays(365, scene.nodes.nowWallMs - 37 * DAY_MS, TIME_ZONE);
  const ratings = SATISFACTION.questions.filter(({ kind }) => kind === 'rating');
  const keys = ratings.map(({ id }) => id);
  for (let first = 0; first < ENROLMENTS; first += PER_WRITE) {
    const range = [first, PER_WRITE, periodOf(days, TIME_ZONE).from];
    await store.execute(
      [
        [ADD_ENROLMENTS, ...range],
        [ADD_CONTACTS, ...range],
        [ADD_FIGURES, ...range, JSON.stringify(ratings.map((one) => seriesOf(SATISFACTION, one)))],
        ['DELETE FROM follow_up_checks'],
        ['DELETE FROM programme_untallied'],
      ],
      DEADLINE_MS,
    );
  }
  // rqlite takes a snapshot after so many writes, which would otherwise fall into a request.
  await scene.nodes.site.a.clock.sleep(SNAPSHOT_MS);
  const supervisor = await scene.user('supervisor');
  for (let at = 0; at < REQUESTS; at += 1) {
    const startMs = performance.now();
    const { body } = await supervisor(
      `programmes/stay/results?from=${days[0]}&to=${days[1]}&question=${keys[at % keys.length]!}`,
    );
    context.add('resultsMs', performance.now() - startMs);
    const { reach, rankings } = JSON.parse(body) as Results;
    const counts = [sum(reach.map(({ due }) => due)), sum(rankings[2]!.rows.map(({ answers }) => answers))];
    if (counts.join() !== [ENROLMENTS, 0.6 * ENROLMENTS].join())
      throw new Error(`the results count ${counts.join()}`);
  }
}

export function measureResults(context: BenchContext): Promise<void> {
  const skip = (reason: string): never => {
    throw new Error(reason);
  };
  return withCleanUp((defer) =>
    measure(context, { defer, signal: context.signal, rng: seededRng('outreach'), seed: 'outreach', skip }),
  );
}
