/** Measures the task list while the job decides 50,000 enrolments again after a change of the clinic map. */
import { seededRng } from '#cluster/base/rng.js';
import type { TestContext } from '#test/support/spec.js';
import { openEnrolled } from '../desk/due-contacts.js';
import { withCleanUp, type BenchContext } from '../frame.js';

const REQUESTS = 40;
const DEADLINE_MS = 60_000;

async function measure(context: BenchContext, t: TestContext): Promise<void> {
  const { store, scene, job } = await openEnrolled(context, t);
  const [manager, nurse] = [await scene.user('dutyManager'), await scene.user('agent')];
  const clinics = [{ code: 'NEW', name: '', departments: ['reception'] }];
  await manager('clinic-map', { version: 1, allClinics: ['reception'], clinics });
  const running = job.run();
  for (let at = 0; at < REQUESTS; at += 1) {
    const startMs = performance.now();
    const { status } = await nurse('tasks');
    context.add('tasksAfterMapMs', performance.now() - startMs);
    if (status !== 200) throw new Error(`the task list has answered ${String(status)}`);
  }
  const left = await store.query(['SELECT 1 FROM follow_up_checks LIMIT 1'], 'weak', DEADLINE_MS);
  // This ends the job after its current batch.
  scene.nodes.site.a.isServing = false;
  await running;
  if (left.length === 0) throw new Error('the job had finished before the last request');
}

export function measureTasksAfterMap(context: BenchContext): Promise<void> {
  const skip = (reason: string): never => {
    throw new Error(reason);
  };
  return withCleanUp((defer) =>
    measure(context, { defer, signal: context.signal, rng: seededRng('outreach'), seed: 'outreach', skip }),
  );
}
