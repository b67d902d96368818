/** Wires conferences and call monitoring. */
import { ConferenceCommands } from '../conference/conference-commands.js';
import { Conferences } from '../conference/conferences.js';
import type { CallControlOptions, Parts } from './parts.js';

export function wireConferences(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    'admission' | 'calls' | 'destinations' | 'dialPlan' | 'events' | 'legs' | 'seats' | 'trunkSelector'
  >,
): Pick<Parts, 'conferences' | 'conferenceCommands'> {
  const { admission, calls, destinations, dialPlan, events, legs, seats, trunkSelector } = parts;
  const { media, signalling, mixer, recorder, clock, log } = options;
  const conferences = new Conferences({
    events,
    calls,
    legs,
    seats,
    media,
    signalling,
    mixer,
    recorderOf: recorder.destinationOf,
    clock,
    log,
  });
  const conferenceCommands = new ConferenceCommands({
    conferences,
    calls,
    seats,
    dialPlan,
    destinations,
    trunkSelector,
    limits: admission,
  });
  return { conferences, conferenceCommands };
}
