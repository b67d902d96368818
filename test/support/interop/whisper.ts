/** Has Whisper small transcribe Mandarin WAV files, with test/interop/transcribe.py. */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { projectRoot } from '../project-files.js';
import { peerEnvironment, WHISPER } from './tools.js';

export interface Score {
  readonly file: string;
  readonly characters: number;
  readonly characterErrors: number;
  readonly syllableErrors: number;
}

/** Also prints each transcript. */
export function transcribe(
  clips: readonly { readonly file: string; readonly text: string }[],
): readonly Score[] {
  const args = [`${projectRoot}/test/interop/transcribe.py`, `${WHISPER}/model`];
  const output = execFileSync(`${WHISPER}/bin/python`, args, {
    input: JSON.stringify(clips),
    env: peerEnvironment(),
    encoding: 'utf8',
  });
  process.stdout.write(output);
  return output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Score);
}

/** Returns the errors per character in the files whose path contains `name`. */
export function errorRateOf(
  scores: readonly Score[],
  name: string,
  errors: 'characterErrors' | 'syllableErrors',
): number {
  const sum = (field: typeof errors | 'characters'): number =>
    scores.filter(({ file }) => file.includes(name)).reduce((total, score) => total + score[field], 0);
  return sum(errors) / sum('characters');
}
