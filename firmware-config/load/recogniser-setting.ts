/** The file that enables speech recognition on a node. It is a link to a speech pack's setting, or root has written it. */
import { chmod, lstat, mkdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { replaceFile } from '#cluster/base/durable-file.js';

/** The files of each kind of model, as sherpa-onnx loads them. */
export const MODEL_FILES = {
  senseVoice: ['model.int8.onnx', 'tokens.txt'],
  whisper: ['encoder.onnx', 'decoder.onnx', 'tokens.txt'],
} as const;

/** Silero VAD, which is next to a model's files. Release 1.3 installed none. */
export const DETECTOR_FILE = 'detector.onnx';

export interface LocalSetting {
  readonly engine: 'local';
  readonly kind: keyof typeof MODEL_FILES;
  readonly name: string;
  readonly folder: string;
  /** The SHA-256 of each file in hexadecimal, keyed by file name. */
  readonly checksums: Readonly<Record<string, string>>;
}

export interface FunAsrSetting {
  readonly engine: 'funasr';
  /** Begins with ws:// or wss://. */
  readonly url: string;
  /** The certificates, in PEM, that are trusted instead of the public ones. */
  readonly ca?: string;
}

export type RecogniserSetting = LocalSetting | FunAsrSetting;

export function describeSetting(setting: RecogniserSetting): string {
  return setting.engine === 'local' ? setting.name : setting.url;
}

/** @throws The system error, or a SyntaxError if the file has been edited wrongly. */
export async function readSetting(file: string): Promise<RecogniserSetting> {
  const setting = JSON.parse(await readFile(file, 'utf8')) as RecogniserSetting;
  // The panel's user can write behind the link, and must not be able to send the calls' audio elsewhere.
  if (setting.engine !== 'local' && (await lstat(file)).isSymbolicLink())
    throw new Error('a speech pack cannot name a server');
  return setting;
}

/** Replaces the file atomically. It holds no secret, and two other users' processes read it. */
export async function writeSetting(file: string, setting: RecogniserSetting): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await chmod(dirname(file), 0o755);
  await replaceFile(file, `${JSON.stringify(setting, undefined, 2)}\n`, { mode: 0o644 });
}
