/**
 * Runs libopus in a process of the lowest priority, so that encoding delays neither the recorder nor the panel, and a crash
 * of the library costs no audio. The process ends with the recorder, when its channel closes.
 */
import { fork } from 'node:child_process';
import type { StartEncoder } from './compressor.js';

export const startOpusProcess: StartEncoder = ({ onEncoded, onFailed }) => {
  const child = fork(new URL('./opus-worker-main.js', import.meta.url), {
    // A session of its own, because priorities may count only between sessions (ADR 25).
    detached: true,
    env: {},
    execArgv: ['--max-semi-space-size=1', '--v8-pool-size=1'],
    serialization: 'advanced',
  });
  let hasFailed = false;
  const fail = (error: Error): void => {
    if (hasFailed) return;
    hasFailed = true;
    child.removeAllListeners('message').kill('SIGKILL');
    onFailed(error);
  };
  child.on('message', (file: Uint8Array) => {
    onEncoded(Buffer.from(file));
  });
  child.on('error', fail);
  child.on('exit', (code, signal) => {
    fail(new Error(`the encoder has ended with ${String(signal ?? code)}; the recorder's log has the cause`));
  });
  child.unref();
  child.channel?.unref();
  return (data, mode) => {
    child.send({ data, mode });
  };
};
