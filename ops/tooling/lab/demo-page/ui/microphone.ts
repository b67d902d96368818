import { send } from './lab.ts';
import workletUrl from './microphone-worklet.ts?worker&url';

/**
 * Sends the microphone into the call until `signal` is aborted.
 * @throws DOMException if there is no microphone or the user refuses it.
 */
export async function streamMicrophone(signal: AbortSignal): Promise<void> {
  const stream = await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: true } });
  // Firefox connects a microphone only to a context with the device's own sample rate.
  const context = new AudioContext();
  try {
    await context.audioWorklet.addModule(workletUrl);
    const downsampler = new AudioWorkletNode(context, 'downsampler', { numberOfOutputs: 0 });
    downsampler.port.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => send(data);
    context.createMediaStreamSource(stream).connect(downsampler);
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
  } finally {
    for (const track of stream.getTracks()) track.stop();
    await context.close();
  }
}
