/** Audio on its way from the socket thread to the main thread. Consecutive packets of a source travel as one run. Pure. */
import { findRtpAudio, type RtpAudio } from '#cluster/base/rtp-packet.js';

export interface Sender {
  readonly address: string;
  readonly port: number;
}

export interface RtpBatch {
  readonly runs: readonly (readonly [
    address: string,
    port: number,
    ssrc: number,
    timestamp: number,
    length: number,
  ])[];
  /** The A-law samples of all runs, back to back. */
  readonly samples: Uint8Array<ArrayBuffer>;
}

interface Run extends Sender {
  readonly ssrc: number;
  readonly timestamp: number;
  readonly pieces: Uint8Array[];
  length: number;
}

export class BatchWriter {
  readonly #runs: Run[] = [];
  /** Keyed by source port. */
  readonly #latest = new Map<number, Run>();

  add(datagram: Buffer, { address, port }: Sender): void {
    const packet = findRtpAudio(datagram);
    if (packet === undefined) return;
    const { ssrc, timestamp, samples } = packet;
    let run = this.#latest.get(port);
    if (run?.ssrc !== ssrc || run.address !== address || (run.timestamp + run.length) >>> 0 !== timestamp) {
      run = { address, port, ssrc, timestamp, pieces: [], length: 0 };
      this.#runs.push(run);
      this.#latest.set(port, run);
    }
    run.pieces.push(samples);
    run.length += samples.length;
  }

  take(): RtpBatch {
    const runs = this.#runs.splice(0);
    this.#latest.clear();
    const samples = new Uint8Array(runs.reduce((sum, { length }) => sum + length, 0));
    let offset = 0;
    for (const { pieces } of runs) {
      for (const piece of pieces) {
        samples.set(piece, offset);
        offset += piece.length;
      }
    }
    return { runs: runs.map((run) => [run.address, run.port, run.ssrc, run.timestamp, run.length]), samples };
  }
}

export function readBatch(
  { runs, samples }: RtpBatch,
  handle: (audio: RtpAudio, sender: Sender) => void,
): void {
  let offset = 0;
  for (const [address, port, ssrc, timestamp, length] of runs) {
    handle({ ssrc, timestamp, samples: samples.subarray(offset, offset + length) }, { address, port });
    offset += length;
  }
}
