/** Joins the consecutive packets of each source into one run, so that the later stages work once for each run. Pure. */
import { findRtpAudio, type RtpAudio } from '#cluster/base/rtp-packet.js';

export interface Sender {
  readonly address: string;
  readonly port: number;
}

interface Run {
  readonly sender: Sender;
  readonly ssrc: number;
  readonly timestamp: number;
  readonly pieces: Uint8Array[];
  length: number;
}

export class RtpBatch {
  readonly #runs: Run[] = [];
  /** Keyed by source port. */
  readonly #latest = new Map<number, Run>();

  /** The datagram's memory must not change before `take`. */
  add(datagram: Buffer, sender: Sender): void {
    const packet = findRtpAudio(datagram);
    if (packet === undefined) return;
    const { ssrc, timestamp, samples } = packet;
    let run = this.#latest.get(sender.port);
    if (
      run?.ssrc !== ssrc ||
      run.sender.address !== sender.address ||
      (run.timestamp + run.length) >>> 0 !== timestamp
    ) {
      run = { sender, ssrc, timestamp, pieces: [], length: 0 };
      this.#runs.push(run);
      this.#latest.set(sender.port, run);
    }
    run.pieces.push(samples);
    run.length += samples.length;
  }

  /** Empties the batch, and returns copies of its runs in the order in which they began. */
  take(): { readonly audio: RtpAudio; readonly sender: Sender }[] {
    const runs = this.#runs.splice(0);
    this.#latest.clear();
    const all = Buffer.allocUnsafe(runs.reduce((sum, { length }) => sum + length, 0));
    let end = 0;
    return runs.map(({ sender, ssrc, timestamp, pieces, length }) => {
      for (const piece of pieces) {
        all.set(piece, end);
        end += piece.length;
      }
      return { audio: { ssrc, timestamp, samples: all.subarray(end - length, end) }, sender };
    });
  }
}
