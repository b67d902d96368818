/** Measures one run of the follow-up job on a store with 50,000 active plans, without a lab site. */
import { seededRng } from '#cluster/base/rng.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import type { TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { withCleanUp, type BenchContext } from '../frame.js';

const PLANS = 50_000;
const PLANS_PER_WRITE = 10_000;
const RUNS = 5;
/** The batch of the job. */
const CONTACTS_PER_RUN = 100;
const SNAPSHOT_MS = 15_000;
const DEADLINE_MS = 60_000;

/** Multiplying scatters the keys as hashes would be. */
const COPIES = `WITH RECURSIVE copies (n) AS (SELECT ?1 UNION ALL SELECT n + 1 FROM copies WHERE n + 1 < ?2),
  keyed AS (SELECT printf('%08x-copy', n * 2654435761 % 4294967296) AS key, n FROM copies)`;
const COPY_ENROLMENTS = `INSERT INTO follow_up_enrolments
    (id, plan_id, version_id, department, patient_ref, day, created_wall_ms, ends_wall_ms, changed_wall_ms) ${COPIES}
  SELECT key, plan_id, version_id, department, key, day, created_wall_ms, ends_wall_ms, changed_wall_ms
  FROM keyed, (SELECT * FROM follow_up_enrolments ORDER BY rowid LIMIT 1)`;
/** Every tenth copy is due as well, just after the real patients. */
const COPY_CONTACTS = `INSERT INTO follow_up_contacts
    (id, enrolment_id, day, opens_wall_ms, expires_wall_ms, due_wall_ms, changed_wall_ms) ${COPIES}
  SELECT key || day, key, day, opens_wall_ms, expires_wall_ms, due_wall_ms + 1 + n % 10 * 86400000, changed_wall_ms
  FROM keyed, (SELECT * FROM follow_up_contacts ORDER BY rowid LIMIT 3)`;

/** Enrols 50,000 patients. Only the first 500 are in the patient index. */
export async function openEnrolled(context: BenchContext, t: TestContext) {
  const { client: store } = await startRqlited(t);
  const scene = await ProgrammeScene.open(t, store);
  const { nodes } = scene;
  const job = nodes.site.a.features
    .flatMap(({ jobs = [] }) => jobs)
    .find(({ name }) => name === 'follow-up')!;
  await scene.approve({ days: [1, 14, 30] });
  const real = RUNS * CONTACTS_PER_RUN;
  const stay = { id: 'V1', isInpatient: true, status: 'ended', diagnoses: ['I50.9'], isLive: true } as const;
  const discharges = Array.from({ length: real }, (_, index) => {
    const id = `P${String(index)}`;
    const patient = { id, name: '王珅', birthDate: '1950-05-17', phones: [String(13_911_110_000 + index)] };
    const encounter = { ...stay, endWallMs: nodes.nowWallMs };
    return [
      { kind: 'patient', patient },
      { kind: 'encounter', patientId: id, encounter },
    ] as const;
  });
  for (let from = 0; from < real; from += CONTACTS_PER_RUN)
    await nodes.feed(...discharges.slice(from, from + CONTACTS_PER_RUN).flat());
  await job.run();
  for (let from = real; from < PLANS; from += PLANS_PER_WRITE) {
    const range = [from, Math.min(PLANS, from + PLANS_PER_WRITE)];
    await store.execute(
      [[COPY_ENROLMENTS, ...range], [COPY_CONTACTS, ...range], ['DELETE FROM follow_up_checks']],
      DEADLINE_MS,
    );
  }
  context.log(`${String(PLANS)} follow-up plans`);
  // rqlite takes a snapshot after so many writes, which would otherwise fall into a run.
  await nodes.site.a.clock.sleep(SNAPSHOT_MS);
  return { store, scene, job };
}

async function measure(context: BenchContext, t: TestContext): Promise<void> {
  const { store, scene, job } = await openEnrolled(context, t);
  scene.nodes.skipTo(10);
  for (let run = 1; run <= RUNS; run += 1) {
    const startMs = performance.now();
    await job.run();
    context.add('dueContactsMs', performance.now() - startMs);
    const queued = await store.query(['SELECT 1 FROM sms_messages'], 'weak', DEADLINE_MS);
    if (queued.length !== run * CONTACTS_PER_RUN)
      throw new Error(`${String(queued.length)} links after run ${String(run)}`);
  }
}

export function measureDueContacts(context: BenchContext): Promise<void> {
  const skip = (reason: string): never => {
    throw new Error(reason);
  };
  return withCleanUp((defer) =>
    measure(context, { defer, signal: context.signal, rng: seededRng('desk'), seed: 'desk', skip }),
  );
}
