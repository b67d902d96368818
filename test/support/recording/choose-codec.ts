import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import { planCodec, type RecordingCodec } from '#cluster/store/recording-codecs.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { openSeedWriter } from '../box/seed-writer.js';
import { clock } from '../box/test-box.js';
import { notYet, waitFor } from '../wait.js';

/** A recorder looks for changes in its replica every 5 s. */
const FOLLOW_MS = 6000;

/** Has a running lab site record every class in one codec. Without this, it records in Opus like any new site. */
export async function chooseRecordingCodec(box: Box, codec: RecordingCodec): Promise<void> {
  const statements = RETENTION_CLASSES.map((name) => planCodec(name, codec, Date.now()));
  await waitFor(
    'the store is migrated and has taken the codec',
    () =>
      openSeedWriter(box)
        .execute(statements, 10_000)
        .then(() => true, notYet),
    { deadlineMs: 60_000, intervalMs: 500 },
  );
  await clock.sleep(FOLLOW_MS);
}
