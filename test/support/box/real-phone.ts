/** What the tests need from a third-party softphone, and the audio files through which it speaks and listens. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { WAV_RATE } from '#ops/prompts/wav.js';
import { levelOf } from '../media-lab/heard-tones.js';
import { writePcmWav } from '../pcm-wav.js';
import type { RunningProgram } from '../running-program.js';
import { notYet, waitFor } from '../wait.js';

export interface RealPhone {
  readonly extension: string;
  /** Frequency of the tone that it sends. */
  readonly hz: number;
  readonly program: RunningProgram;
  /** Where it records what it receives, in files whose names end in `dec.wav`. */
  readonly folder: string;
  untilRegistered(): Promise<void>;
  /** Dials, and waits for the answer. */
  dial(number: string): Promise<void>;
  /** Waits for the next incoming call, and answers it. */
  answer(): Promise<void>;
  hold(): Promise<void>;
  resume(): Promise<void>;
  /** Transfers the call blind, by REFER. */
  transfer(number: string): Promise<void>;
  hangUp(): Promise<void>;
  /** Waits until every call that was answered has ended. */
  untilIdle(): Promise<void>;
}

/** A softphone falls silent or hangs up at the end of the file. */
const TONE_SECONDS = 180;
const HEARD_SAMPLES = WAV_RATE / 2;
const FRAME_SAMPLES = 160;
/** A tone is sent at 8000, and the mixer lowers it. */
const LEVEL_MIN = 1000;
/** The tones of the carrier and of all phones. */
const TONES_HZ = Array.from({ length: 22 }, (_, index) => 900 + index * 100);

export function writeToneFile(path: string, hz: number): void {
  const tone = Int16Array.from({ length: WAV_RATE * TONE_SECONDS }, (_, n) =>
    Math.round(8000 * Math.sin((2 * Math.PI * hz * n) / WAV_RATE)),
  );
  writeFileSync(path, writePcmWav(tone));
}

/** Waits until the program has printed the pattern this many times. */
export async function untilPrinted(program: RunningProgram, pattern: RegExp, times: number): Promise<void> {
  await waitFor(
    `the softphone has printed ${String(pattern)} ${String(times)} times`,
    () => countPrinted(program, pattern) >= times || notYet(program.output.slice(-1500)),
  );
}

export function countPrinted({ output }: RunningProgram, pattern: RegExp): number {
  return output.match(new RegExp(pattern, 'g'))?.length ?? 0;
}

function readSizes(folder: string): ReadonlyMap<string, number> {
  const paths = readdirSync(folder).flatMap((name) => (name.endsWith('dec.wav') ? join(folder, name) : []));
  return new Map(paths.map((path) => [path, statSync(path).size]));
}

/** Returns the tones that are in most frames of the file's last half second. */
function readLastTones(path: string): readonly number[] {
  const bytes = readFileSync(path).subarray(-2 * HEARD_SAMPLES);
  const frames = Array.from({ length: HEARD_SAMPLES / FRAME_SAMPLES }, (_, frame) =>
    Array.from({ length: FRAME_SAMPLES }, (__, n) => bytes.readInt16LE(2 * (frame * FRAME_SAMPLES + n))),
  );
  return TONES_HZ.filter(
    (hz) => frames.filter((frame) => levelOf(frame, hz) > LEVEL_MIN).length > frames.length / 2,
  );
}

/** Waits until the softphone has decoded exactly these tones for half a second. Earlier audio is ignored. */
export async function untilPhoneHears(phone: RealPhone, tones: readonly number[]): Promise<void> {
  const wanted = tones.toSorted((one, other) => one - other).join('+');
  const before = readSizes(phone.folder);
  await waitFor(
    `${phone.extension} hears ${wanted}`,
    () => {
      const heard = [...readSizes(phone.folder)]
        .filter(([path, size]) => size - (before.get(path) ?? 0) > 2 * HEARD_SAMPLES)
        .map(([path]) => readLastTones(path).join('+'));
      return heard.includes(wanted) || notYet({ heard, output: phone.program.output.slice(-600) });
    },
    { deadlineMs: 15_000, intervalMs: 200 },
  );
}
