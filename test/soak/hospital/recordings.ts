/** Plays every recording through the panel, with an approval and a key from the vault, and compares it with the call. */
import { SAMPLES } from '#cluster/base/tone.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { PlaybackView, RecordingView } from '#web-admin/features/recording/recordings/schemas.js';
import { CARRIER_HZ } from '#test/support/box/hearing.js';
import { NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { channelsOf, isTone, tonesOf, type RecordingClient } from '#test/support/panel/recording-client.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { filterAgentTones, SAMPLE_MS, type Calls } from './calls.js';
import { SLOW, type Day } from './day.js';

const SAMPLES_PER_MS = 8;
/** A recording that stayed on one node may lack its edges. A power cut also costs the audio that is not yet replicated. */
const MISSING_MS_MAX = { oneNode: 1000, moved: 5000 };
const PLAYED_AT_ONCE = 4;
const GRANTED_AT_ONCE = 25 * PLAYED_AT_ONCE;

const hasMoved = ({ parts }: RecordingView): boolean => new Set(parts.map(({ node }) => node)).size > 1;

/** Samples a channel as a softphone does. */
function sample(channel: Int16Array): readonly { readonly hz: number }[] {
  const step = SAMPLE_MS * SAMPLES_PER_MS;
  return Array.from({ length: Math.floor(channel.length / step) }, (_, index) => ({
    hz: tonesOf(channel.subarray(index * step, index * step + SAMPLES))[0] ?? 0,
  }));
}

export async function listRecordings(panel: RecordingClient): Promise<readonly RecordingView[]> {
  const all = [...(await panel.search())];
  for (let last = all.at(-1); last !== undefined;) {
    const page = await panel.search({ beforeMs: last.startedWallMs, beforeId: last.callId });
    all.push(...page);
    last = page.at(-1);
  }
  return all;
}

/**
 * Plays a recording that has been granted.
 * @returns What is wrong with it, its length, and the number of samples that have the tone of the party heard less.
 */
export async function play(panel: RecordingClient, callId: string) {
  const playback = await panel.openPlayback(callId);
  const { caller, callee } = channelsOf((await panel.readAudio(playback)).body);
  const { gaps } = await panel.call<PlaybackView>('complianceOfficer', `playbacks/${playback.playbackId}`);
  const damage = gaps
    .map(({ reason }) => reason)
    .filter((reason) => ['corrupt', 'unavailable'].includes(reason));
  return {
    problems: caller.length === 0 ? [...damage, 'empty'] : damage,
    durationMs: playback.durationMs,
    recordedCount: Math.min(
      sample(caller).filter(({ hz }) => isTone(hz, CARRIER_HZ)).length,
      filterAgentTones(sample(callee)).length,
    ),
  };
}

/**
 * Obtains a grant for each recording, and inspects it.
 * @returns The problems or the error of each, keyed by call ID.
 */
export async function inspectRecordings(
  panel: RecordingClient,
  recordings: readonly RecordingView[],
  inspect: (recording: RecordingView) => Promise<readonly string[]>,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const problems = new Map<string, readonly string[]>();
  const check = async (recording: RecordingView): Promise<void> => {
    problems.set(recording.callId, await inspect(recording).catch((error: unknown) => [String(error)]));
  };
  for (let index = 0; index < recordings.length; index += PLAYED_AT_ONCE) {
    if (index % GRANTED_AT_ONCE === 0)
      await panel.grant({
        callIds: recordings.slice(index, index + GRANTED_AT_ONCE).map((one) => one.callId),
      });
    await Promise.all(recordings.slice(index, index + PLAYED_AT_ONCE).map(check));
  }
  return problems;
}

/** Returns what is wrong with a recording. */
async function compareWithCall(
  day: Day,
  panel: RecordingClient,
  recording: RecordingView,
  call: CallReport | undefined,
): Promise<readonly string[]> {
  const { problems, recordedCount } = await play(panel, recording.callId);
  if (call === undefined) return problems;
  const missingMs = Math.max(0, filterAgentTones(call.audio.heard).length - recordedCount) * SAMPLE_MS;
  day.context.add('missingAudioMs', missingMs);
  const isWhole = recordedCount > 0 && missingMs <= MISSING_MS_MAX[hasMoved(recording) ? 'moved' : 'oneNode'];
  return isWhole ? problems : [...problems, `${String(missingMs)} ms are missing`];
}

export async function checkRecordings(day: Day, panel: RecordingClient, calls: Calls): Promise<void> {
  const cdrs = await calls.readCdrs();
  const heard = new Map(
    calls.connected.map((call) => {
      const cdr = cdrs.find(({ direction, number }) => direction === 'inbound' && number === call.caller);
      return [cdr?.callId ?? call.caller, call];
    }),
  );
  await day.step('wait for the copies', async () => {
    const areCopied = async () => {
      const nodes = Object.keys(NODE_ADDRESSES);
      const behind = (await listRecordings(panel)).filter(
        ({ copies }) => !nodes.every((id) => copies.includes(id)),
      );
      return behind.length === 0 || notYet(behind);
    };
    await waitFor('every node has every recording', areCopied, { ...SLOW, intervalMs: 3000 });
  });
  const recordings = await listRecordings(panel);
  await day.keep('recordings', recordings);
  // Every department that the callers reach records all its calls.
  const expected = new Set([
    ...heard.keys(),
    ...cdrs.flatMap(({ callId, isRecorded }) => (isRecorded ? callId : [])),
  ]);
  for (const { callId } of recordings) expected.delete(callId);
  day.expectNone('calls without their recording', [...expected]);

  for (const event of ['node failure', 'upgrade']) {
    const { fromWallMs = 0, toWallMs = 0 } = day.periods.get(event) ?? {};
    const during = recordings.filter((one) => one.startedWallMs < toWallMs && one.endedWallMs > fromWallMs);
    day.expectAtLeast(`recorded calls that changed node in the ${event}`, during.filter(hasMoved).length, 1);
  }

  const inspected = await inspectRecordings(panel, recordings, (recording) =>
    compareWithCall(day, panel, recording, heard.get(recording.callId)),
  );
  const problems = [...inspected].flatMap(([callId, found]) => found.map((one) => `${callId}: ${one}`));
  day.expectRate('recordings', recordings.length, 4);
  day.expectNone('recordings that do not play in full', problems);
}
