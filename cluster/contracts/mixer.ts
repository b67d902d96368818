/** The contract of the mixer's socket, which only call control uses (docs/developer/conferences.md). */
import { method } from '../base/contract.js';
import { array, integer, object, optional, text, type Schema } from '../base/params.js';

/** The mixer and rtpengine exchange unencrypted PCMA, so they do it only here. */
export const MIXER_ADDRESS = '127.0.0.1';

/** The IDs of the members whose audio is added up. */
const hears = array(text(200));

const port = { ...integer(1), maximum: 65_535, description: 'a port number' };

const conference = object({
  id: text(64),
  /** A member's audio comes from its address and port, and its mix is sent there. */
  members: array(object({ id: text(200), address: text(15), port, hears })),
  /** Where to send one more mix, from a port that is used for nothing else. */
  recording: optional(object({ address: text(15), port, hears })),
});

export type MixerConference = typeof conference extends Schema<infer Conference> ? Conference : never;

export const MIXER_CONTRACT = {
  /**
   * Replaces all conferences. Idempotent, and also call control's heartbeat.
   * @returns The source port of each recording, keyed by conference ID.
   */
  sync: method({ conferences: array(conference) }).returns<{
    readonly recordingPorts: Readonly<Record<string, number>>;
  }>(),
};

export type MixerContract = typeof MIXER_CONTRACT;
