/** The process that encodes Opus (opus-process.ts). It answers each segment in A-law with its Ogg Opus file, in order. */
import { writeFile } from 'node:fs/promises';
import { constants, setPriority } from 'node:os';
import process from 'node:process';
import { encodeOpus, type OpusMode } from '#cluster/recording/opus.js';
import { decodeALawPair } from '#cluster/recording/segment-audio.js';

// From now on it gets only the CPU time that nothing else wants. A kernel with autogroups also needs the session's priority.
const { PRIORITY_LOW } = constants.priority;
setPriority(PRIORITY_LOW);
writeFile('/proc/self/autogroup', String(PRIORITY_LOW)).catch(() => undefined);

process.on('message', ({ data, mode }: { readonly data: Uint8Array; readonly mode: OpusMode }) => {
  // The only error is that the recorder has gone, which also ends this process.
  process.send?.(encodeOpus(decodeALawPair(data), mode), () => undefined);
});
