/** The status of a speech process in normal operation. */
import type { SpeechStatus } from '#cluster/contracts/speech.js';

export function exampleSpeechStatus(changes: Partial<SpeechStatus> = {}): SpeechStatus {
  const counts = (recognised: number) => ({ recognised, skipped: 0, skippedAudioMs: 0, failed: 0 });
  return {
    state: 'ready',
    engine: 'local',
    model: 'sense-voice-small',
    startedWallMs: 1_797_900_000_000,
    streams: { waiting: 2, caller: 5, agent: 5 },
    load: 0.34,
    backlog: 0,
    counts: { waiting: counts(1412), caller: counts(9630), agent: counts(8874) },
    rssBytes: 612e6,
    ...changes,
  };
}
