/** Decrypts the recording of a drill call with the drill key, and checks that both parties are on it. */
import { encodeALaw, findTone, SAMPLES } from '#cluster/base/tone.js';
import type { Client } from '#cluster/base/contract.js';
import type { ArchiveContract, StoredPart } from '#cluster/contracts/recorder.js';
import { deriveSegmentKey, openSegment, SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import { decodeSegment } from '#cluster/recording/segment-audio.js';
import type { Findings } from '../runner/plan.js';
import type { DrillKeyContract } from './contract.js';
import { TONES_HZ, type WaitFor } from './drill-phones.js';
import { shadowErrors } from './errors.js';

export interface DecryptOptions {
  readonly callId: string;
  /** The instance's recorder. */
  readonly archive: Client<ArchiveContract>;
  readonly drillKey: Client<DrillKeyContract>;
  readonly waitFor: WaitFor;
}

const CLOSE_TIMEOUT_MS = 20_000;
const SEGMENTS_MAX = 60;
const TONE_MS_MIN = 400;

function fail(problem: string): Error {
  return shadowErrors.SHADOW_RECORDING_FAILED({ problem });
}

function hasTone(channel: Uint8Array, hz: number): boolean {
  let samples = 0;
  for (let at = 0; at < channel.length; at += SAMPLES)
    if (findTone(channel.subarray(at, at + SAMPLES), 'PCMA') === hz) samples += SAMPLES;
  return samples >= TONE_MS_MIN * SAMPLES_PER_MS;
}

/** @throws SHADOW_RECORDING_FAILED, and the vault's errors. */
export async function decryptRecording({
  callId,
  archive,
  drillKey,
  waitFor,
}: DecryptOptions): Promise<Findings> {
  const findPart = async (): Promise<StoredPart | undefined> =>
    (await archive('parts', { callId })).parts.find(
      ({ manifest, signature }) => signature !== undefined && manifest.isTranscript !== true,
    );
  const findProblem = async (): Promise<string | undefined> =>
    (await findPart()) === undefined ? 'the recorder did not store it' : undefined;
  await waitFor(CLOSE_TIMEOUT_MS, findProblem, fail);
  const { manifest, keyPackets: [keyPacket] = [] } = (await findPart()) ?? {};
  if (manifest === undefined || keyPacket === undefined) throw fail('it has no key packet');
  const sessionKey = Buffer.from((await drillKey('unwrapDrillKey', { keyPacket })).sessionKey, 'base64');
  const { partId } = manifest;
  const { segments } = await archive('segments', { callId, partId, fromSeq: 0, count: SEGMENTS_MAX });
  const opened = segments
    .map((text) => Buffer.from(text, 'base64'))
    .map((segment) => openSegment(deriveSegmentKey(sessionKey, segment), segment));
  const decoded = await Promise.all(opened.map(decodeSegment));
  const audio = Buffer.concat(decoded.map((samples) => Uint8Array.from(samples, encodeALaw)));
  const caller = audio.filter((_, at) => at % 2 === 0);
  const agent = audio.filter((_, at) => at % 2 === 1);
  if (!hasTone(caller, TONES_HZ.caller)) throw fail('the caller cannot be heard on it');
  if (!hasTone(agent, TONES_HZ.agent)) throw fail('the agent cannot be heard on it');
  return { decryptedMs: caller.length / SAMPLES_PER_MS, drillKey: keyPacket.fingerprint };
}
