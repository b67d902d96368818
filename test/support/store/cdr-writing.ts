/** Helpers for tests that write CDRs through a real journal. */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { OpenedCall } from '#cluster/store/cdr/cdr-port.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { TestContext } from '../spec.js';
import { waitFor } from '../wait.js';
import { makeFolder } from './make-folder.js';
import { openCdrs, type CdrParts } from './open-call-records.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

export function whenWritten({ writer }: CdrParts, deadlineMs = 20_000): Promise<unknown> {
  return waitFor('everything is in the store', () => writer.backlog().entries === 0, { deadlineMs });
}

export async function openParts(t: TestContext, store: StorePort): Promise<CdrParts> {
  const parts = await openCdrs({ folder: makeFolder(t), store, clock, log, rng: t.rng });
  parts.writer.start();
  t.defer(async () => {
    await parts.writer.stop();
    await parts.outbox.close();
  });
  return parts;
}

export function call(callId: string, openedWallMs: number, more: Partial<OpenedCall> = {}): OpenedCall {
  const plain = { generation: 1, direction: 'inbound', caller: '13800000000', dialled: '62001' } as const;
  return { callId, openedWallMs, ...plain, ...more };
}
