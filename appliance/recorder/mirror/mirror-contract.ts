/** The method by which a recorder mirrors its calls into the memory of its partner (continuity rule 18). */
import { method } from '#cluster/base/contract.js';
import { array, bytes, integer, number, object, oneOf, optional, text } from '#cluster/base/params.js';
import { channel, retentionClass } from '#cluster/contracts/recorder.js';

const anchor = object({ ssrc: integer(0), timestamp: integer(0), position: integer(0) });

export const MIRROR_CONTRACT = {
  mirror: method({
    /** Changes when the sender restarts. */
    processId: text(64),
    updates: array(
      object({
        call: object({
          callId: text(64),
          generation: integer(0),
          retentionClass,
          mailbox: optional(text(64)),
          state: oneOf('recording', 'paused'),
          streams: array(object({ channel, address: text(15), port: integer(1), anchor: optional(anchor) })),
          pauses: integer(0),
          nowMs: number(0, Number.MAX_SAFE_INTEGER),
        }),
        /** `samples` is A-law. */
        chunks: array(object({ channel, pauses: integer(0), position: integer(0), samples: bytes })),
      }),
    ),
  }).returns<{ readonly done: true }>(),
};

export type MirrorContract = typeof MIRROR_CONTRACT;
