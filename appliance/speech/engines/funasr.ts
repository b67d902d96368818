/**
 * Sends each utterance to the hospital's FunASR server, in the `offline` mode of its WebSocket protocol
 * (runtime/docs/websocket_protocol.md in the FunASR repository). Its file and real-time servers both have that mode.
 */
import { WebSocket } from 'ws';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { FunAsrSetting } from '#firmware-config/load/recogniser-setting.js';
import { RECOGNISER_RATE } from '../model/signal.js';
import type { Recogniser } from './recogniser.js';

/** FunASR's Python server (funasr_wss_server.py) refuses a client that does not offer it. */
const SUBPROTOCOL = 'binary';
const CONCURRENCY = 8;
const DEADLINE_MS = 8000;
/** 60 ms, as FunASR's own client sends. */
const CHUNK_BYTES = 1920;
const RESULT_BYTES_MAX = 65_536;
const HOTWORD_WEIGHT = 20;

/** Returns undefined for anything but a result. The parser's error is dropped, because it quotes the message. */
function findResult(data: Buffer): { readonly text: string; readonly isLast: boolean } | undefined {
  try {
    const { text, mode, is_final: isFinal } = JSON.parse(data.toString()) as Record<string, unknown>;
    if (typeof text !== 'string') return undefined;
    // Some versions of the file server never set is_final.
    return { text: mode === '2pass-online' ? '' : text, isLast: isFinal === true || mode === 'offline' };
  } catch {
    return undefined;
  }
}

function sendUtterance(socket: WebSocket, samples: Float32Array, hotwords: readonly string[]): void {
  const weights = Object.fromEntries(hotwords.map((word) => [word, HOTWORD_WEIGHT]));
  socket.send(
    JSON.stringify({
      mode: 'offline',
      wav_name: 'wardline',
      wav_format: 'pcm',
      audio_fs: RECOGNISER_RATE,
      chunk_size: [5, 10, 5],
      chunk_interval: 10,
      is_speaking: true,
      itn: true,
      hotwords: hotwords.length === 0 ? '' : JSON.stringify(weights),
    }),
  );
  const pcm = Buffer.from(Int16Array.from(samples, (one) => 32_767 * Math.max(-1, Math.min(1, one))).buffer);
  for (let at = 0; at < pcm.length; at += CHUNK_BYTES) socket.send(pcm.subarray(at, at + CHUNK_BYTES));
  socket.send(JSON.stringify({ is_speaking: false }));
}

export function openFunAsr({ url, ca }: FunAsrSetting, clock: Clock): Recogniser {
  const options = { maxPayload: RESULT_BYTES_MAX, perMessageDeflate: false, ca };
  const transcribe = (samples: Float32Array, hotwords: readonly string[]): Promise<string> => {
    const socket = new WebSocket(url, SUBPROTOCOL, options);
    // RFC 6455 allows a server to choose no subprotocol, as FunASR's C++ server does, but ws would end the connection.
    socket.on('upgrade', ({ headers }) => (headers['sec-websocket-protocol'] ??= SUBPROTOCOL));
    let timer: Timer | undefined;
    let heard = '';
    return new Promise<string>((resolve, reject) => {
      timer = clock.schedule(DEADLINE_MS, () => {
        reject(new Error(`the server sent no result within ${String(DEADLINE_MS / 1000)} s`));
      });
      socket.on('open', () => {
        sendUtterance(socket, samples, hotwords);
      });
      socket.on('message', (data: Buffer) => {
        const result = findResult(data);
        // A server with SenseVoice prefixes tags such as <|zh|>.
        heard += result?.text.replaceAll(/<\|[^|]*\|>/g, '') ?? '';
        if (result === undefined) reject(new Error('the server sent a message that is not a FunASR result'));
        else if (result.isLast) resolve(heard);
      });
      socket.on('error', reject);
      socket.on('close', () => {
        reject(new Error('the server closed the connection without a result'));
      });
    }).finally(() => {
      timer?.cancel();
      socket.terminate();
    });
  };
  return {
    concurrency: CONCURRENCY,
    async recognise(samples, { keywords, expected }) {
      const text = await transcribe(samples, []);
      const hotwords = [...keywords, ...expected];
      if (hotwords.length === 0) return { text };
      const biased = await transcribe(samples, hotwords);
      return { text, asKeyword: biased, ...(expected.length > 0 && { asExpected: biased }) };
    },
  };
}
