/**
 * Keeps the transcript of each call in memory for the agent's page, and sends the lines that were spoken while the call
 * was recorded to the recorder. Nothing here is replicated: after a takeover, the page keeps the earlier lines.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Client } from '#cluster/base/contract.js';
import type { RecorderContract } from '#cluster/contracts/recorder.js';
import type { Utterance } from '#cluster/contracts/speech.js';
import type { LiveTranscript, TranscriptLine } from '#cluster/contracts/transcript.js';
import type { PhraseHit } from '#cluster/rules/triage/model/classify.js';
import type { Triage } from '#cluster/rules/triage/model/triage-types.js';
import type { CallEvents } from '../calls/call-events.js';
import { connectedLegs } from '../calls/model/call-media.js';
import type { CallRecordingState, CallState } from '../calls/model/call-types.js';

/** How long a transcript is kept after its call, for wrap-up. */
const KEEP_MS = 5 * 60_000;
/** About an hour of conversation. Older lines leave the page, but are still stored. */
const LINES_MAX = 1000;

export interface TranscriptsOptions {
  readonly events: CallEvents;
  readonly isSpeechAvailable: () => boolean;
  readonly triage: (text: string) => Triage;
  /** Returns the disposition code that the call's intent suggests. */
  readonly findDisposition: (call: CallState) => string | undefined;
  /** Called with each of the caller's lines that is stored with the recording. */
  readonly onRecorded: (callId: string, text: string) => void;
  readonly recorder: Client<RecorderContract>;
  readonly clock: Clock;
  readonly log: Log;
}

interface Transcript {
  readonly lines: TranscriptLine[];
  /** Includes the lines that have been dropped. */
  lineCount: number;
  disposition: string | undefined;
  /** The seats that are connected to the call, or were last. */
  seatIds: readonly string[];
  /** Each change of the recording state, oldest first. */
  readonly recording: { readonly wallMs: number; readonly state: CallRecordingState['state'] }[];
  expiry: Timer | undefined;
}

/** Returns every recording state that applied during an utterance. */
function statesDuring(
  { recording }: Transcript,
  { startWallMs, endWallMs }: Utterance,
): readonly CallRecordingState['state'][] {
  const before = recording.findLast(({ wallMs }) => wallMs <= startWallMs);
  const during = recording.filter(({ wallMs }) => wallMs > startWallMs && wallMs < endWallMs);
  return [before, ...during].map((change) => change?.state);
}

function markOf({ start, end, isNegated, isEmergency }: PhraseHit): TranscriptLine['marks'][number] {
  if (isNegated) return { start, end, kind: 'negated' };
  return { start, end, kind: isEmergency ? 'emergency' : 'intent' };
}

/** Marks the phrases, and the other words that have decided the verdict. */
function marksOf(text: string, { hits, words }: Triage): TranscriptLine['marks'] {
  const marks = hits.map(markOf);
  for (const word of words) {
    const start = text.indexOf(word);
    const end = start + word.length;
    if (start >= 0 && marks.every((mark) => mark.end <= start || mark.start >= end))
      marks.push({ start, end, kind: 'emergency' });
  }
  return marks.sort((a, b) => a.start - b.start);
}

export class Transcripts {
  readonly #options: TranscriptsOptions;
  readonly #transcripts = new Map<string, Transcript>();

  constructor(options: TranscriptsOptions) {
    this.#options = options;
    const { events } = options;
    for (const name of ['stateChanged', 'adopted'] as const)
      events.on(name, ({ call }) => {
        if (call.name !== 'ended') this.#follow(call);
      });
    for (const name of ['ended', 'released'] as const)
      events.on(name, ({ call }) => {
        this.#expire(call.callId);
      });
    events.on('utterance', ({ call, utterance }) => {
      this.#add(call, utterance);
    });
  }

  /** Tells the page when to fetch. Undefined if the call has no lines. */
  countLines(callId: string): number | undefined {
    const count = this.#transcripts.get(callId)?.lineCount;
    return count === 0 ? undefined : count;
  }

  /**
   * Returns nothing to a seat that has passed the call on, so that its agent cannot follow the next conversation.
   * @param afterId The last line that the page has. If it is unknown here, all lines are returned.
   */
  read(callId: string, seatId: string, afterId: string | undefined): LiveTranscript {
    const transcript = this.#transcripts.get(callId);
    if (transcript?.seatIds.includes(seatId) !== true) return { lines: [] };
    const { disposition } = transcript;
    const lines = transcript.lines.slice(transcript.lines.findLastIndex(({ id }) => id === afterId) + 1);
    return disposition === undefined ? { lines } : { lines, disposition };
  }

  #follow(call: CallState): void {
    const transcript = this.#transcripts.get(call.callId) ?? {
      lines: [],
      lineCount: 0,
      disposition: undefined,
      seatIds: [],
      recording: [],
      expiry: undefined,
    };
    this.#transcripts.set(call.callId, transcript);
    // A released call may come back.
    transcript.expiry?.cancel();
    transcript.disposition = this.#options.findDisposition(call);
    const legs = connectedLegs(call);
    if (legs.length > 0)
      transcript.seatIds = legs.flatMap(({ party }) => (party.kind === 'seat' ? party.seatId : []));
    const state = call.recording?.state;
    if (state !== transcript.recording.at(-1)?.state)
      transcript.recording.push({ wallMs: this.#options.clock.wallMs(), state });
  }

  #expire(callId: string): void {
    const { isSpeechAvailable, clock } = this.#options;
    const transcript = this.#transcripts.get(callId);
    const forget = (): void => void this.#transcripts.delete(callId);
    if (transcript === undefined || (transcript.lineCount === 0 && !isSpeechAvailable())) forget();
    else transcript.expiry = clock.schedule(KEEP_MS, forget);
  }

  #add(call: CallState, utterance: Utterance): void {
    const { id, speaker, priority, startWallMs, endWallMs, text, skipped } = utterance;
    const transcript = this.#transcripts.get(call.callId);
    if (transcript === undefined || (text === '' && skipped === undefined)) return;
    const states = statesDuring(transcript, utterance);
    // Agents pause the recording for details that must not be kept, such as a card number.
    if (states.includes('paused')) return;
    const marks = marksOf(text, this.#options.triage(text));
    const line: TranscriptLine = {
      id,
      speaker,
      startWallMs: Math.round(startWallMs),
      durationMs: Math.max(1, Math.round(endWallMs - startWallMs)),
      text,
      marks,
      ...(skipped === undefined ? {} : { isSkipped: true }),
    };
    if (states.every((state) => state === 'recording')) this.#store(call, line);
    // A caller who waits or is on hold may be talking to people in the room, so the agent sees only what names a need.
    const isHeld = speaker === 'caller' && connectedLegs(call).some(({ isHolding }) => isHolding);
    if ((priority === 'waiting' || isHeld) && marks.length === 0) return;
    transcript.lineCount += 1;
    if (transcript.lines.push(line) > LINES_MAX) transcript.lines.shift();
  }

  #store({ callId, recording = {} }: CallState, line: TranscriptLine): void {
    const { recorder, onRecorded, log } = this.#options;
    const { retentionClass, generation = 0 } = recording;
    if (retentionClass === undefined) return;
    if (line.speaker === 'caller' && line.text !== '') onRecorded(callId, line.text);
    // It is not retried: a recorder that misses the line also misses its audio, which raises an alarm.
    recorder('addLine', { callId, generation, retentionClass, line }).catch((error: unknown) => {
      log.warn({ err: error, call: callId }, 'cannot store a line of the transcript');
    });
  }
}
