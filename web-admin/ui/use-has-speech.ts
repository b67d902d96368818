import { useLivePart } from './live.ts';

/** Returns true if speech recognition is enabled on any node. */
export function useHasSpeech(): boolean {
  return useLivePart(({ snapshot }) => snapshot?.nodes.some(({ speech }) => speech !== undefined) === true);
}
