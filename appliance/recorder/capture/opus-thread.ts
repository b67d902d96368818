/** Runs libopus in a thread of the lowest priority, so that encoding delays neither the sockets nor the mirror. */
import { Worker } from 'node:worker_threads';
import type { StartEncoder } from './compressor.js';

export const startOpusThread: StartEncoder = ({ onEncoded, onFailed }) => {
  const worker = new Worker(new URL('./opus-worker-main.js', import.meta.url));
  worker.on('message', (file: Uint8Array) => {
    onEncoded(Buffer.from(file));
  });
  worker.on('error', onFailed);
  worker.unref();
  return (data) => {
    worker.postMessage(data);
  };
};
