/** Waits for the two ends of a DR promotion. */
import { SLOW, type Call, type DrSite } from '#test/support/box/dr-site.js';
import { clock, requestStore } from '#test/support/box/test-box.js';
import { waitFor } from '#test/support/wait.js';

const REDIAL_MS = 1000;

export async function untilWritable({ box }: DrSite, deadlineMs = SLOW.deadlineMs): Promise<number> {
  const write = {
    path: 'db/execute',
    user: 'admin' as const,
    body: [['UPDATE site_lease SET renewals = renewals + 1']],
  };
  await waitFor(
    'the store is writable',
    async () => (await requestStore(box, 'd', write)).includes('"rows_affected":1'),
    { deadlineMs, intervalMs: 200 },
  );
  return clock.monotonicMs();
}

/** Returns the first answered call. New callers keep dialling, because a rejected call waits 32 s for a dead node. */
export async function untilAnswered(site: DrSite): Promise<Call> {
  const answered: Call[] = [];
  return waitFor(
    'a call is answered',
    () => {
      if (answered.length === 0)
        site.talk().then(
          (call) => answered.push(call),
          () => undefined,
        );
      return answered[0];
    },
    { deadlineMs: SLOW.deadlineMs, intervalMs: REDIAL_MS },
  );
}
