/** The thread that encodes Opus (opus-thread.ts). It answers each segment in A-law with its Ogg Opus file, in order. */
import { constants, setPriority } from 'node:os';
import { parentPort } from 'node:worker_threads';
import { encodeOpus } from '#cluster/recording/opus.js';
import { decodeALawPair } from '#cluster/recording/segment-audio.js';

// On Linux this applies to the calling thread only, which from now on gets the CPU time that nothing else wants.
setPriority(constants.priority.PRIORITY_LOW);

parentPort?.on('message', (data: Uint8Array) => {
  parentPort?.postMessage(encodeOpus(decodeALawPair(data)));
});
