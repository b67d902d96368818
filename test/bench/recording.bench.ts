/**
 * Measures the recorder's cost, the audio that recordings lose in a failure, and the time to seek in a long recording.
 * Losses are found in the audio that the panel plays, not in the gaps that it reports.
 */
import { createIdSource } from '#cluster/base/ids.js';
import { systemRng } from '#cluster/base/rng.js';
import type { RecordingCodec } from '#cluster/store/recording-codecs.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { recorderFiles } from '#firmware-config/paths/recording-files.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { readNodeUsage, readRssMiB } from '#test/support/box/node-usage.js';
import { ensureSiteLeader } from '#test/support/box/store-leader.js';
import { queryStore } from '#test/support/box/store-query.js';
import { clock, isEverythingInSync, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { channelsOf, RecordingClient } from '#test/support/panel/recording-client.js';
import { chooseRecordingCodec } from '#test/support/recording/choose-codec.js';
import { RecordedCalls, recordedHospital } from '#test/support/recording/recorded-calls.js';
import { measureMissingMs } from '#test/support/recording/missing-audio.js';
import { runOnNode } from '#test/support/recording/run-on-node.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { CodecsView } from '#web-admin/features/recording/retention/schemas.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'recording';
export const metrics: Metrics = {
  stitchedLossMs: {
    unit: 'ms',
    help: "time without a party's audio in each of 30 recordings when their node is killed",
  },
  crashLossMs: { unit: 'ms', help: 'the same when their recorder is killed' },
  recorderCoresAt100: {
    unit: 'cores',
    help: 'CPU of one recorder that records, mirrors and replicates 100 generated calls in G.711, per 5 s',
  },
  recorderCoresAt100Opus: { unit: 'cores', help: 'the same in Opus' },
  mbPerHour: {
    unit: 'MB',
    help: 'stored segments of 10 such calls in Opus, in which the parties take turns to speak over faint noise',
  },
  mbPerHourG711: { unit: 'MB', help: 'the same for 100 calls in G.711' },
  opusFallbackPercent: {
    unit: '%',
    help: 'the audio of the 100 Opus calls that was stored in G.711 for lack of CPU',
  },
  mbPerHourWithFallback: {
    unit: 'MB',
    help: 'what was written for those 100 calls, in both modes of Opus and in G.711',
  },
  recorderRssMiB: {
    unit: 'MiB',
    help: 'resident memory of that recorder, or of its partner if that is larger',
  },
  seekMs: {
    unit: 'ms',
    help: 'time from connecting to the panel until one second of audio has arrived, at random positions in one hour of Opus',
  },
};
export const trials = { full: 10, quick: 1 };
export const quickMs = 5 * 60_000;

const LOAD_CALLS = 100;
/** So few calls leave the encoder enough CPU time for its compact mode. */
const LIGHT_LOAD = { calls: 10, durationMs: 20_000 };
/** The generated calls start within this time. */
const START_MS = 2000;
const CORES_METRICS = { g711: 'recorderCoresAt100', opus: 'recorderCoresAt100Opus' } as const;
const WARM_UP_MS = 10_000;
const SAMPLE_MS = 5000;
const LOAD_SAMPLES = { full: 24, quick: 3 };
const SEEKS = { full: 200, quick: 40 };
const HOUR_MS = 3_600_000;
const WAV_HEADER_BYTES = 44;
const WAV_BYTES_PER_MS = 32;
const TRIAL_MS_MAX = 90_000;
const FILES = recorderFiles(parseNode({ version: 1, nodeId: 'a' }));
const nextId = createIdSource({ node: 'bench', clock, rng: systemRng() });

/** Returns the stored megabytes for each hour of a call. */
async function recordCalls(
  box: Box,
  panel: RecordingClient,
  { calls, durationMs }: typeof LIGHT_LOAD,
): Promise<number> {
  const callIds = Array.from({ length: calls }, nextId);
  await runOnNode(box, 'feed-recorder', [FILES.socket, 'speech', String(durationMs / 20), ...callIds]);
  await waitFor(
    'the generated calls were recorded, so that the figures are valid',
    async () => {
      const found = (await panel.search()).filter(({ callId }) => callIds.includes(callId));
      const whole = found.filter((recording) => recording.durationMs > 0.95 * (durationMs - START_MS));
      return whole.length === calls || notYet(found.map((recording) => recording.durationMs));
    },
    { deadlineMs: 80_000, intervalMs: 1000 },
  );
  const sql = `SELECT SUM(bytes), SUM(duration_ms) FROM recording_parts
    WHERE duration_ms > 0 AND call_id IN ('${callIds.join("', '")}')`;
  const [[bytes, storedMs] = []] = await queryStore(box, sql, 'b');
  return ((Number(bytes) / Number(storedMs)) * HOUR_MS) / 1e6;
}

/** Like `recordCalls` for 100 calls, and samples the recorder meanwhile. */
async function measureLoad(
  { add, quick }: BenchContext,
  box: Box,
  panel: RecordingClient,
  codec: RecordingCodec,
): Promise<number> {
  await chooseRecordingCodec(box, codec);
  const samples = quick ? LOAD_SAMPLES.quick : LOAD_SAMPLES.full;
  const durationMs = WARM_UP_MS + samples * SAMPLE_MS;
  const [a, b] = [getSpace(box.plan, 'a').namespace, getSpace(box.plan, 'b').namespace];
  const sample = async (): Promise<void> => {
    await clock.sleep(WARM_UP_MS);
    for (let count = 0; count < samples; count += 1) {
      const [cpuMs, startMs] = [readNodeUsage(a)['recorder'] ?? NaN, clock.monotonicMs()];
      await clock.sleep(SAMPLE_MS);
      add(
        CORES_METRICS[codec],
        ((readNodeUsage(a)['recorder'] ?? NaN) - cpuMs) / (clock.monotonicMs() - startMs),
      );
      add('recorderRssMiB', Math.max(readRssMiB(a, 'recorder'), readRssMiB(b, 'recorder')));
    }
  };
  const [mbPerHour] = await Promise.all([
    recordCalls(box, panel, { calls: LOAD_CALLS, durationMs }),
    sample(),
  ]);
  return mbPerHour;
}

async function measureSeeks({ add, quick }: BenchContext, box: Box, panel: RecordingClient): Promise<void> {
  const callId = nextId();
  await runOnNode(box, 'seed-recording', [FILES.folder, callId, nextId(), String(HOUR_MS / 1000)]);
  await box.killService('a', 'recorder');
  await waitFor(
    'all three nodes have the long recording',
    async () => {
      const found = (await panel.search()).find((recording) => recording.callId === callId);
      return found?.copies.length === 3 || notYet(found);
    },
    { deadlineMs: 180_000, intervalMs: 1000 },
  );
  await panel.grant({ callId });
  const playback = await panel.openPlayback(callId);
  for (let count = quick ? SEEKS.quick : SEEKS.full; count > 0; count -= 1) {
    const start = WAV_HEADER_BYTES + systemRng().integer(0, HOUR_MS - 1000) * WAV_BYTES_PER_MS;
    const range = `${String(start)}-${String(start + 1000 * WAV_BYTES_PER_MS - 1)}`;
    const { body, tookMs } = await panel.readAudio(playback, range);
    const channels = channelsOf(Buffer.concat([Buffer.alloc(WAV_HEADER_BYTES), body]));
    if (measureMissingMs(channels, 0, 1000) > 0) throw new Error('a seek returned the wrong audio');
    add('seekMs', tookMs);
  }
}

export async function run(context: BenchContext): Promise<void> {
  const { add, log } = context;
  await withBenchBox(
    recordedHospital(),
    async (box, phones, trunk) => {
      await ensureSiteLeader(box);
      const panel = await RecordingClient.open(box, SERVICE_ADDRESSES.b);
      await measureSeeks(context, box, panel);
      log('seeks measured');
      add('mbPerHourG711', await measureLoad(context, box, panel, 'g711'));
      add('mbPerHourWithFallback', await measureLoad(context, box, panel, 'opus'));
      const { nodes } = await panel.call<CodecsView>('complianceOfficer', 'retention/codecs');
      const { opusMs = NaN, fallbackMs = NaN } = nodes.find(({ nodeId }) => nodeId === 'a') ?? {};
      add('opusFallbackPercent', (100 * fallbackMs) / (opusMs + fallbackMs));
      // The encoder stays in its fast mode for some seconds after a load.
      await clock.sleep(SAMPLE_MS);
      add('mbPerHour', await recordCalls(box, panel, LIGHT_LOAD));
      log(`${String(LOAD_CALLS)} calls measured`);
      const calls = new RecordedCalls(box, phones, trunk);
      await calls.open();
      for (let trial = 1; ; trial += 1) {
        for (const { stitchedLossMs, crashLossMs } of await calls.failAndPlay(panel)) {
          add('stitchedLossMs', stitchedLossMs);
          add('crashLossMs', crashLossMs);
        }
        log(`failures ${String(trial)} of ${String(context.trials)}`);
        if (trial === context.trials || context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX)
          return;
        await box.powerOn('a');
        await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
      }
    },
    { hasDemoLogin: true },
  );
}
