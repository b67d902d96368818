import { QueueCursors } from '#appliance/business/patients/patient-index/queue/queue-cursors.js';
import { QueueIndexer } from '#appliance/business/patients/patient-index/queue/queue-indexer.js';
import { encryptMessage } from '#appliance/business/patients/patient-index/queue/queued-message.js';
import { ReviewStore } from '#appliance/business/patients/patient-index/review/review-store.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const POSITIONS = [2, 4, 6, 8];

cases(
  'the transactions in which queued messages reach the index',
  async (diedAt: readonly number[], t) => {
    const context = await openTableContext(t, ['his_queue', 'his_queue_cursors', 'his_reviews']);
    const { store, dataKey, attempts } = context;
    const rows = POSITIONS.map((position) => {
      const message = {
        digest: String(position),
        interfaceId: 'his',
        type: 'ADT^A08',
        text: '',
        events: [],
        receivedWallMs: 1,
      };
      return { position, sealed: encryptMessage(dataKey, position, JSON.stringify(message)) };
    });
    await putRows(store.port, 'his_queue', ...rows);
    for (const position of diedAt)
      await attempts
        .run([`hl7Queue ${position}`], () => Promise.reject(new Error('died')))
        .catch(() => undefined);
    const pages: string[] = [];
    const plan = async (entries: readonly { position: number; obstacle?: string }[]) => {
      pages.push(entries.map(({ position }) => position).join(' '));
      return entries.map((submission) => ({
        submission,
        statements: [],
        result: submission.obstacle ? 'failed' : 'stored',
      }));
    };
    const parts = {
      ingest: { plan, tally: () => true },
      messages: { planInsert: () => ['DELETE FROM his_queue WHERE 0'] },
      reviews: new ReviewStore(context),
    };
    const indexer = new QueueIndexer(context, parts as never, new QueueCursors(dataKey));
    for (let left = POSITIONS.length; left > 0; left -= 1) await indexer.step(true);
    return [...pages, ...(await readLines(store.port, "SELECT 'review of', id FROM his_reviews"))];
  },
  [
    ['are one', [], ['2 4 6 8']],
    ['keep the order around a message at which a process has died', [6], ['2 4', '6', '8']],
    ['leave to a reviewer only a message at which two have', [4, 4], ['2', '4', '6 8', 'review of 4']],
  ],
);
