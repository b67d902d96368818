/** What both ends of a test call use to handle their leg. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { LegClaims } from '../calls/leg-router.js';
import type { MediaPort } from '../ports/media-port.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { TonePartyPort } from '../ports/tone-party-port.js';

export interface TestLegPorts {
  readonly legs: LegClaims;
  readonly media: Pick<MediaPort, 'offerFrom' | 'joinTo' | 'close'>;
  readonly signalling: Pick<SignallingPort, 'answer' | 'answerWithOffer' | 'call' | 'end'>;
  readonly openParty: (hz: number) => Promise<TonePartyPort>;
  readonly newMediaCallId: (callId: string) => string;
  readonly clock: Clock;
  readonly log: Log;
}

/** The name of the tone endpoint's leg in rtpengine. */
export const TONE_LEG_TAG = 'tone';

/** Never rejects. */
export async function closeTestMedia({ media, log }: TestLegPorts, mediaCallId: string): Promise<void> {
  await media.close(mediaCallId).catch((error: unknown) => {
    log.debug({ err: error }, 'failed to close the rtpengine session of the test call');
  });
}
