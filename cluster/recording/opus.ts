/**
 * Encodes and decodes compact segments with Debian's libopus (ADR 50). Each segment starts from a fresh state, so it
 * can be played alone and holds nothing of its neighbours. Importing this module throws if the library is missing.
 */
import { CHANNELS, readOggOpus, SAMPLE_RATE, writeOggOpus } from './ogg-opus.js';

/**
 * Bit rates are for each party, in bit/s. The applications are from opus_defines.h, and each has its own delay. Run the interop
 * test `recording-intelligibility` after changing a setting.
 */
const MODES = {
  /** SILK, through OPUS_APPLICATION_AUDIO. OPUS_APPLICATION_VOIP would also filter the audio. */
  compact: { application: 2049, bitRate: 12_000, delaySamples: 52 },
  /** CELT, through OPUS_APPLICATION_RESTRICTED_LOWDELAY. It takes little more than half the CPU time, and twice the space. */
  fast: { application: 2051, bitRate: 20_000, delaySamples: 20 },
} as const;

/** A decoder needs no setting for either. */
export type OpusMode = keyof typeof MODES;

/** 60 ms. Longer packets are only bundles of such frames. */
const FRAME_SAMPLES = 480;
/** 20 ms. A fresh encoder renders its first frame badly, so it gets some audio that a player skips. */
const LEAD_IN_SAMPLES = 160;
/** 120 ms, the longest packet (RFC 6716 section 3.2.5). */
const PACKET_SAMPLES_MAX = 960;
const PACKET_BYTES_MAX = 1500;

/** From opus_defines.h, like the numbers below. */
const SET_BIT_RATE = 4002;
/** DTX stays off: it takes a steady sound, such as the alarm of a monitor, for noise and drops it (measured). */
const ENCODER_SETTINGS = {
  complexity: [4010, 0],
  voiceSignal: [4024, 3001],
} as const;

// The bundler would move a static import to the start of the panel, which needs it only for a playback.
const { default: koffi } = await import('koffi');
const library = koffi.load('libopus.so.0');

/** @returns A function that throws a RangeError if libopus reports an error. */
function bind(name: string, parameters: string): (...values: readonly unknown[]) => number {
  const call = library.func(`int opus_multistream_${name}(${parameters})`);
  return (...values) => {
    const result = call(...values) as number;
    if (result < 0) throw new RangeError(`libopus failed in ${name} with error ${String(result)}`);
    return result;
  };
}

const encoderSize = bind('encoder_get_size', 'int streams, int coupled');
const decoderSize = bind('decoder_get_size', 'int streams, int coupled');
const LAYOUT_PARAMETERS = 'int32_t rate, int channels, int streams, int coupled, const uint8_t *mapping';
const initEncoder = bind('encoder_init', `void *state, ${LAYOUT_PARAMETERS}, int application`);
const initDecoder = bind('decoder_init', `void *state, ${LAYOUT_PARAMETERS}`);
const setEncoder = bind('encoder_ctl', 'void *state, int request, ...');
const encode = bind('encode', 'void *state, const int16_t *pcm, int samples, uint8_t *packet, int32_t bytes');
const decode = bind(
  'decode',
  'void *state, const uint8_t *packet, int32_t bytes, int16_t *pcm, int samples, int useFec',
);

const LAYOUT = [SAMPLE_RATE, CHANNELS, CHANNELS, 0, Buffer.of(0, 1)] as const;
// The states are in buffers of this thread, so nothing needs to be freed.
const encoder = Buffer.alloc(encoderSize(CHANNELS, 0));
const decoder = Buffer.alloc(decoderSize(CHANNELS, 0));

/** Extends the audio at both ends with its mirror image, because a step to silence would be heard as a click. */
function pad(audio: Int16Array, paddedSamples: number): Int16Array {
  const samples = audio.length / CHANNELS;
  const padded = new Int16Array(CHANNELS * paddedSamples);
  padded.set(audio, CHANNELS * LEAD_IN_SAMPLES);
  const copy = (from: number, to: number): void => {
    padded.copyWithin(CHANNELS * to, CHANNELS * from, CHANNELS * (from + 1));
  };
  const end = LEAD_IN_SAMPLES + samples;
  for (let at = 0; at < Math.min(samples, LEAD_IN_SAMPLES); at += 1)
    copy(LEAD_IN_SAMPLES + at, LEAD_IN_SAMPLES - 1 - at);
  for (let at = 0; at < Math.min(samples, paddedSamples - end); at += 1) copy(end - 1 - at, end + at);
  return padded;
}

/**
 * @param audio Up to 2 s of interleaved samples at 8 kHz, the caller's first.
 * @returns An Ogg Opus file that plays for exactly as long.
 */
export function encodeOpus(audio: Int16Array, mode: OpusMode = 'compact'): Buffer {
  const { application, bitRate, delaySamples } = MODES[mode];
  const samples = audio.length / CHANNELS;
  const preSkip = LEAD_IN_SAMPLES + delaySamples;
  const frames = Math.ceil((preSkip + samples) / FRAME_SAMPLES);
  const padded = pad(audio, frames * FRAME_SAMPLES);
  initEncoder(encoder, ...LAYOUT, application);
  setEncoder(encoder, SET_BIT_RATE, 'int', CHANNELS * bitRate);
  for (const [request, value] of Object.values(ENCODER_SETTINGS)) setEncoder(encoder, request, 'int', value);
  const packet = Buffer.alloc(PACKET_BYTES_MAX);
  const packets = Array.from({ length: frames }, (_, frame) => {
    const pcm = padded.subarray(CHANNELS * frame * FRAME_SAMPLES);
    return Buffer.from(packet.subarray(0, encode(encoder, pcm, FRAME_SAMPLES, packet, packet.length)));
  });
  return writeOggOpus({ preSkip, packets }, samples);
}

/**
 * @param samples Per channel, from the segment's header.
 * @returns That many interleaved samples, the caller's first.
 * @throws RangeError if the file is malformed or too short.
 */
export function decodeOpus(file: Buffer, samples: number): Int16Array {
  const { preSkip, packets } = readOggOpus(file);
  const wanted = preSkip + samples;
  if (wanted > packets.length * PACKET_SAMPLES_MAX) throw new RangeError('the audio is too short');
  // Until the wanted samples are complete, there is room for the longest packet.
  const audio = new Int16Array(CHANNELS * (wanted + PACKET_SAMPLES_MAX));
  initDecoder(decoder, ...LAYOUT);
  let decoded = 0;
  for (const packet of packets) {
    if (decoded >= wanted) break;
    const pcm = audio.subarray(CHANNELS * decoded);
    decoded += decode(decoder, packet, packet.length, pcm, PACKET_SAMPLES_MAX, 0);
  }
  if (decoded < wanted) throw new RangeError('the audio is too short');
  return audio.subarray(CHANNELS * preSkip, CHANNELS * wanted);
}
