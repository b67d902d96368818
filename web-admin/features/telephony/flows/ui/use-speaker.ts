/** Plays in the browser what a caller would hear. */
import { useEffect, useRef } from 'react';
import type { SpeechLanguage, SpeechSegment } from '#cluster/rules/speech/model/speech-segment.ts';
import { valueWords } from '#cluster/rules/speech/model/value-words.ts';
import { callApi, urlOf } from '#web-admin/ui/api.ts';
import { useEditor } from './editor-context.ts';

export const PROMPT_FOLDERS = { zh: 'zh-CN', en: 'en' } as const;

function play(url: string, stopped: AbortSignal): Promise<unknown> {
  stopped.throwIfAborted();
  const sound = new Audio(url);
  return new Promise((resolve, reject) => {
    sound.addEventListener('pause', resolve);
    sound.addEventListener('error', resolve);
    stopped.addEventListener('abort', () => {
      sound.pause();
    });
    sound.play().catch(reject);
  });
}

async function playSegment(
  segment: SpeechSegment,
  spoken: SpeechLanguage,
  stopped: AbortSignal,
): Promise<void> {
  const language = PROMPT_FOLDERS[spoken];
  if (segment.kind === 'prompt') {
    await play(urlOf('/api/prompts/:language/:name', { params: { language, name: segment.id } }), stopped);
    return;
  }
  const { base64 } = await callApi('POST /api/prompt-previews', {
    body: { language, text: valueWords(segment, spoken) },
  });
  const wav = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
  const url = URL.createObjectURL(new Blob([wav], { type: 'audio/wav' }));
  try {
    await play(url, stopped);
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** Returns a function that interrupts the current speech and plays the given one. What cannot be played is skipped. */
export function useSpeaker(): (speech: readonly SpeechSegment[]) => void {
  const { flow, mayChange } = useEditor();
  const playing = useRef<AbortController>(undefined);
  useEffect(() => () => playing.current?.abort(), []);
  const playAll = async (speech: readonly SpeechSegment[], stopped: AbortSignal): Promise<void> => {
    // Only the roles that may edit may have values synthesised.
    for (const segment of speech.filter(({ kind }) => mayChange || kind === 'prompt'))
      if (!stopped.aborted) await playSegment(segment, flow.language, stopped).catch(() => undefined);
  };
  return (speech) => {
    playing.current?.abort();
    playing.current = new AbortController();
    void playAll(speech, playing.current.signal);
  };
}
