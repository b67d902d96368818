/**
 * Hosts the learned layer of triage in a child process, so that a crash or a hang of the ONNX runtime costs only the
 * model's opinions (docs/developer/triage.md).
 */
import { fork, type ChildProcess } from 'node:child_process';
import { statSync } from 'node:fs';
import { waitAtMost, type Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { TRIAGE_MODEL_CONTRACT, type TriageModelState } from '#cluster/contracts/triage-model.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { ModelOpinion } from '#cluster/rules/triage/model/triage-types.js';
import type { ModelAccess } from '#cluster/rules/triage/triage-client.js';
import { serve, type Feature, type FeatureRpc } from '../../base/feature.js';

export interface TriageModelOptions {
  readonly readings: Readings;
  /** The program sends `ready`, and then answers each text with an opinion, in order. */
  readonly model?: { readonly program: string; readonly settingFile: string };
}

/** One function, because the rules keep an index for each. */
export const NO_READINGS: Readings = () => undefined;
const HUNG_MS = 10_000;
/** The time that a model has to load, and the least time between two starts of the same model. */
const RESTART_MS = 60_000;
/** Further texts would miss the client's deadline. */
const BACKLOG_MAX = 32;

export class TriageModelFeature implements Feature, ModelAccess {
  readonly rpc: FeatureRpc;
  readonly clock: Clock;
  readonly readings: Readings;
  readonly #log: Log;
  readonly #model: TriageModelOptions['model'];
  readonly #waiting: ((opinion: ModelOpinion | null) => void)[] = [];
  #state: TriageModelState = 'notInstalled';
  #child: ChildProcess | undefined;
  #installedWallMs: number | undefined;
  #startedMs = 0;

  constructor({ clock, log }: { readonly clock: Clock; readonly log: Log }, options?: TriageModelOptions) {
    this.clock = clock;
    this.readings = options?.readings ?? NO_READINGS;
    this.#log = log;
    this.#model = options?.model;
    const methods = serve(TRIAGE_MODEL_CONTRACT, {
      triageOpinion: ({ text }) => this.askModel(text),
      triageModelState: () => this.#state,
    });
    this.rpc = { panel: methods, calls: methods };
  }

  readonly askModel = async (text: string): Promise<ModelOpinion | null> => {
    const child = this.#child;
    if (child === undefined || this.#state !== 'ready' || this.#waiting.length >= BACKLOG_MAX) return null;
    const answer = new Promise<ModelOpinion | null>((resolve) => {
      this.#waiting.push(resolve);
    });
    child.send(text);
    const opinion = await waitAtMost(this.clock, HUNG_MS, answer);
    if (opinion === undefined) this.#fail(child, 'it does not answer');
    return opinion ?? null;
  };

  /** Follows the installed model, and restarts one that has failed. */
  checkConnections(): void {
    if (this.#model === undefined) return;
    const { program, settingFile } = this.#model;
    const installedWallMs = statSync(settingFile, { throwIfNoEntry: false })?.mtimeMs;
    const isDue = this.#state !== 'ready' && this.clock.monotonicMs() - this.#startedMs >= RESTART_MS;
    if (installedWallMs === this.#installedWallMs && !isDue) return;
    this.#installedWallMs = installedWallMs;
    this.#end('notInstalled');
    if (installedWallMs !== undefined) this.#start(program, settingFile);
  }

  stop(): Promise<void> {
    this.#end('notInstalled');
    return Promise.resolve();
  }

  #start(program: string, settingFile: string): void {
    const child = fork(program, [settingFile], { env: {} });
    this.#child = child;
    this.#state = 'loading';
    this.#startedMs = this.clock.monotonicMs();
    child.on('message', (message: ModelOpinion | 'ready') => {
      if (child !== this.#child) return;
      if (message === 'ready') this.#state = 'ready';
      else this.#waiting.shift()?.(message);
    });
    child.on('error', (error) => {
      this.#fail(child, error.message);
    });
    child.on('exit', (code, signal) => {
      this.#fail(child, `it ended with ${String(signal ?? code)}`);
    });
  }

  #fail(child: ChildProcess, problem: string): void {
    if (child !== this.#child) return;
    this.#log.error({ problem }, 'the triage model has failed; only the rules apply until it has restarted');
    this.#end('failed');
  }

  #end(state: TriageModelState): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
    this.#state = state;
    for (const resolve of this.#waiting.splice(0)) resolve(null);
  }
}
