/**
 * Takes a message for the voicemail step of an IVR flow. The message is an ordinary recording of the call, with the
 * caller as its only party. The call state machine requests the callback when the call ends.
 */
import type { Clock } from '#cluster/base/clock.js';
import { findSpokenKey } from '#cluster/rules/speech/model/spoken-keys.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallSession } from '../calls/call-session.js';
import type { Voicemail, VoicemailRequest } from '../ivr/ivr-application.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { CallRecording } from './call-recording.js';

export interface VoicemailRecorderOptions {
  readonly events: CallEvents;
  readonly recording: Pick<CallRecording, 'canTakeMessage' | 'statusOf'>;
  readonly prompts: Pick<PromptResolver, 'beep'>;
  readonly clock: Clock;
}

const END_KEY = '#';

export class VoicemailRecorder implements Voicemail {
  readonly #options: VoicemailRecorderOptions;
  /** Ends a message that is being recorded, keyed by call ID. */
  readonly #messages = new Map<string, AbortController>();

  constructor(options: VoicemailRecorderOptions) {
    this.#options = options;
    options.events.on('dtmf', ({ call, digit }) => {
      if (digit === END_KEY) this.#messages.get(call.callId)?.abort();
    });
    options.events.on('utterance', ({ call, utterance }) => {
      if (findSpokenKey(utterance.text) === END_KEY) this.#messages.get(call.callId)?.abort();
    });
  }

  async record(call: CallSession, request: VoicemailRequest, stopped: AbortSignal): Promise<boolean> {
    const { recording, prompts } = this.#options;
    const { greeting, queuePosition, lengthMsMax } = request;
    // After a takeover the caller is still speaking, and must not be interrupted by the greeting.
    if (call.state.voicemail?.isRecording !== true) {
      if (!recording.canTakeMessage(queuePosition.departmentId)) return false;
      await call.playPrompts(greeting, stopped);
      if (!recording.canTakeMessage(queuePosition.departmentId)) return false;
      // The media tap is attached while the tone plays.
      call.apply({ kind: 'voicemailStarted', queuePosition });
      await call.playPrompts([prompts.beep], stopped);
    }
    await this.#waitForEnd(call.state.callId, lengthMsMax, stopped);
    const isSaved = recording.statusOf(call.state) === 'recording';
    call.apply({ kind: 'voicemailEnded' });
    return isSaved;
  }

  /** @throws If `stopped` is aborted. */
  async #waitForEnd(callId: string, lengthMsMax: number, stopped: AbortSignal): Promise<void> {
    const ended = new AbortController();
    this.#messages.set(callId, ended);
    await this.#options.clock
      .sleep(lengthMsMax, AbortSignal.any([stopped, ended.signal]))
      .catch(() => undefined);
    if (this.#messages.get(callId) === ended) this.#messages.delete(callId);
    stopped.throwIfAborted();
  }
}
