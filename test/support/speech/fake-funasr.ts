/**
 * A scripted FunASR server, for tests of speech without a model:
 *
 *     const funasr = new FakeFunAsr();
 *     const { box } = makeTestBox({ speech: funasr.setting });
 *     await funasr.start(t); // before the site starts
 *     await funasr.say(lab.trunk, callId, '爸爸突然昏迷怎么办');
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { WebSocketServer, type WebSocket } from 'ws';
import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { PROMPTS } from '#cluster/rules/speech/model/prompt-catalogue.js';
import type { FunAsrSetting } from '#firmware-config/load/recogniser-setting.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { projectRoot } from '../project-files.js';
import type { TestContext } from '../spec.js';
import { babble, withPauses } from './sounds.js';

export interface FunAsrRequest {
  /** The first message. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly audio: Buffer;
}

export class FakeFunAsr {
  /** The results for the next utterances, in order. Without one, the result is empty. */
  readonly script: string[] = [];
  /** What hotwords make of a result. Any other result stays as it is. */
  readonly biased = new Map<string, string>();
  readonly requests: FunAsrRequest[] = [];
  /** Replaces the scripted answers. */
  answer: ((socket: WebSocket) => void) | undefined;
  #last = '';
  /** Lab nodes share the host's /tmp, but not its network. */
  readonly #path = `/tmp/wardline-funasr-${randomUUID()}.sock`;
  readonly setting: FunAsrSetting = { engine: 'funasr', url: `ws+unix:${this.#path}` };

  /** @param port A loopback port to listen on instead of the Unix socket; 0 picks one. */
  async start(t: Pick<TestContext, 'defer'>, port?: number): Promise<string> {
    const http = createServer();
    const server = new WebSocketServer({
      server: http,
      // The Python server (funasr_wss_server.py) requires the subprotocol, and the C++ server does not confirm it. This does both in turn.
      verifyClient: ({ req }: { req: IncomingMessage }) => req.headers['sec-websocket-protocol'] === 'binary',
      handleProtocols: () => (this.requests.length % 2 === 0 ? 'binary' : false),
    });
    server.on('connection', (socket) => this.#serve(socket));
    await once(port === undefined ? http.listen(this.#path) : http.listen(port, '127.0.0.1'), 'listening');
    t.defer(() => {
      for (const socket of server.clients) socket.terminate();
      http.close();
    });
    if (port !== undefined) return `ws://127.0.0.1:${String((http.address() as { port: number }).port)}`;
    chmodSync(this.#path, 0o666);
    return this.setting.url;
  }

  /** Has a softphone speak for a second, and recognises that as `text`. Resolves before the speech has ended. */
  async say(farm: UaFarm, call: string, text: string): Promise<void> {
    this.script.push(text);
    await farm.command({ do: 'say', call, audio: withPauses(babble(1000)).toString('base64') });
  }

  #serve(socket: WebSocket): void {
    const chunks: Buffer[] = [];
    let options: FunAsrRequest['options'] | undefined;
    socket.on('error', () => undefined);
    socket.on('message', (data: Buffer, isBinary) => {
      if (isBinary) return void chunks.push(data);
      const message = JSON.parse(data.toString()) as FunAsrRequest['options'];
      options ??= message;
      if (message['is_speaking'] !== false) return;
      const audio = Buffer.concat(chunks);
      this.requests.push({ options, audio });
      if (this.answer !== undefined) {
        this.answer(socket);
        return;
      }
      // A run of unit tests alone generates no prompts.
      const greeting = statSync(`${projectRoot}/artefacts/prompts/zh-CN/greeting.wav`, {
        throwIfNoEntry: false,
      });
      // A request with hotwords repeats the utterance before it.
      const isRepeat = options['hotwords'] !== '';
      const isKnown = greeting !== undefined && audio.length === 4 * (greeting.size - HEAD_BYTES);
      if (!isRepeat && !isKnown) this.#last = this.script.shift() ?? '';
      const heard = (isRepeat ? this.biased.get(this.#last) : undefined) ?? this.#last;
      const text = isKnown ? PROMPTS['greeting']?.zh : heard;
      socket.send(JSON.stringify({ mode: 'offline', wav_name: options['wav_name'], text, is_final: true }));
    });
  }
}
