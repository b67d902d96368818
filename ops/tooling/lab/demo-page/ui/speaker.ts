/** Plays the call, and remembers how loud each packet was for the waveform. */

interface Level {
  /** The packet's arrival at the lab's softphone, and at this page. */
  readonly atMs: number;
  readonly pageMs: number;
  /** From 0 to 1. */
  readonly peak: number;
}

const RATE = 8000;
/** The jitter buffer. The lab passes packets on in batches of 50 ms. */
const DELAY_SECONDS = 0.15;
const DELAY_SECONDS_MAX = 0.8;
const LEVELS_KEPT = 600;
/** ITU-T Q.23. */
const DTMF_HZ = { rows: [697, 770, 852, 941], columns: [1209, 1336, 1477] };
const DTMF_SECONDS = 0.1;

export const KEYS = ['1', '2', '3', '4', '5', '6', '7', '8', '9', '*', '0', '#'];
export const levels: Level[] = [];

let context: AudioContext | undefined;
let nextSeconds = 0;

/** Call it during a click: a browser plays nothing before one. */
export function openSpeaker(): void {
  context ??= new AudioContext({ sampleRate: RATE });
  void context.resume();
  levels.length = 0;
}

function play(output: AudioContext, samples: Float32Array<ArrayBuffer>, atSeconds: number): void {
  const buffer = output.createBuffer(1, samples.length, RATE);
  buffer.copyToChannel(samples, 0);
  const source = new AudioBufferSourceNode(output, { buffer });
  source.connect(output.destination);
  source.start(atSeconds);
}

export function playPacket(atMs: number, pcm: Int16Array): void {
  if (context === undefined || pcm.length === 0) return;
  const samples = Float32Array.from(pcm, (sample) => sample / 32_768);
  levels.push({ atMs, pageMs: performance.now(), peak: Math.max(...samples.map(Math.abs)) });
  if (levels.length > LEVELS_KEPT) levels.shift();
  if (nextSeconds < context.currentTime) nextSeconds = context.currentTime + DELAY_SECONDS;
  // After a stall, skip the backlog instead of lagging for the rest of the call.
  if (nextSeconds > context.currentTime + DELAY_SECONDS_MAX) return;
  play(context, samples, nextSeconds);
  nextSeconds += samples.length / RATE;
}

export function playKey(key: string): void {
  if (context === undefined) return;
  const index = KEYS.indexOf(key);
  const [low = 0, high = 0] = [DTMF_HZ.rows[Math.floor(index / 3)], DTMF_HZ.columns[index % 3]];
  const wave = (hz: number, at: number): number => 0.08 * Math.sin((2 * Math.PI * hz * at) / RATE);
  const samples = Float32Array.from(
    { length: RATE * DTMF_SECONDS },
    (_, at) => wave(low, at) + wave(high, at),
  );
  play(context, samples, 0);
}
