/** The outbox, batching writer and CDR port of one process, wired as in the product. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { BatchingWriter } from '#cluster/store/batching-writer.js';
import { DiskJournalFiles } from '#cluster/store/journal-files.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { OutboxCdrs } from '#appliance/call-control/cdr/outbox-cdrs.js';
import { Outbox } from '#cluster/store/outbox.js';
import {
  combineCallStatements,
  planCallStatements,
} from '#appliance/call-control/cdr/plan-call-statements.js';
import { RefusedFile } from '#cluster/store/refused-file.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { dataKey as testKey } from './test-data-key.js';

export interface CdrParts {
  readonly outbox: Outbox;
  readonly writer: BatchingWriter;
  readonly records: OutboxCdrs;
}

export async function openCdrs(options: {
  readonly folder: string;
  readonly store: StorePort;
  readonly dataKey?: DataKeyPort;
  readonly clock: Clock;
  readonly log: Log;
  readonly rng: Rng;
}): Promise<CdrParts> {
  const { folder, store, dataKey = testKey, clock, log, rng } = options;
  const files = new DiskJournalFiles(folder);
  const outbox = await Outbox.open({ files, clock, log, segmentBytesMax: 256 * 1024 });
  const migrate = async (): Promise<void> => {
    await applyMigrations(store, { nowWallMs: clock.wallMs(), deadlineMs: 2000 });
  };
  const writer = new BatchingWriter({
    outbox,
    store,
    migrate,
    clock,
    rng,
    log,
    delayMsMax: 500,
    plan: planCallStatements,
    combine: combineCallStatements,
    refused: new RefusedFile(files),
  });
  return { outbox, writer, records: new OutboxCdrs({ dataKey, outbox, node: 'a', clock, log }) };
}
