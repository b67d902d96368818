/** Callers whose calls are recorded. A recording is owed to each caller who has talked to an agent. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { DrSite } from '#test/support/box/dr-site.js';
import { clock, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { waitFor } from '#test/support/wait.js';
import type { RecordingView } from '#web-admin/features/recording/recordings/schemas.js';
import { filterAgentTones, SAMPLE_MS } from '../hospital/calls.js';
import { countBy } from '../hospital/count.js';
import { inspectRecordings, listRecordings, play } from '../hospital/recordings.js';
import { OWED_AFTER_MS, type Attempt, type Evidence, type Outcome } from './checker.js';
import type { RecordClient, Request } from './client-log.js';

export const EXTENSIONS = ['8005', '8006', '8011'];
const MAIN_NUMBER = '01065129000';
const FIRST_CALLER = 13_810_000_000;
const FURTHER_TALK_MS = 3000;
const PATIENCE_MS = 25_000;
/** Frees the phone of a call that was lost with the site. */
const AGENT_HANGS_UP_MS = 15_000;
const POLL_INTERVAL_MS = 500;
const LISTING = { deadlineMs: 20_000, intervalMs: 1000 };
/** No call lasts this long, but a clock step could stretch its recording. */
const DURATION_MS_MAX = 2 * MINUTE_MS;

const callerOf = ({ call, callId }: RecordingView): string => call?.caller.slice(-11) ?? callId;

export class RecordedCalls implements RecordClient {
  readonly kind = 'recording';
  readonly canRetry = false;
  readonly #site: DrSite;

  constructor(site: DrSite) {
    this.#site = site;
  }

  async start(): Promise<void> {
    const policy = { kind: 'answer', afterMs: 0, hangUpAfterMs: AGENT_HANGS_UP_MS } as const;
    for (const agent of EXTENSIONS) await this.#site.lab.phones.command({ do: 'policy', agent, policy });
  }

  /** The carrier chooses the node. */
  prepare(index: number): Request {
    const key = String(FIRST_CALLER + index);
    return { key, send: () => this.#call(key) };
  }

  /** Makes the agents ready who have missed a call or lost their login. */
  async restoreSeats(node: string): Promise<void> {
    const { box, lab } = this.#site;
    for (const { extension, state } of await box.requestCallControl(node, 'seats')) {
      if (!EXTENSIONS.includes(extension)) continue;
      const phone = { extension, hz: 0 };
      if (state === 'loggedOut') await lab.logIn(phone, `1${extension.slice(1)}`);
      else if (state === 'notReady') await lab.dialCode(phone, '*13');
    }
  }

  async collect(): ReturnType<RecordClient['collect']> {
    const recordings = await listRecordings(await RecordingClient.logIn(this.#site.box, SERVICE_ADDRESSES.a));
    return [...countBy(recordings, callerOf)].map(([key, copies]) => ({ key, copies }));
  }

  /** Plays every recording through the panel. Those that are owed must have both parties' audio. */
  async playAll(owed: readonly Attempt[]): Promise<Evidence['playbacks']> {
    const panel = await RecordingClient.open(this.#site.box, SERVICE_ADDRESSES.a);
    // A recording is listed a few seconds after its call has ended. The checker reports one that never is.
    const isLastListed = async () => (await panel.search({ number: owed.at(-1)!.key })).length > 0;
    await waitFor('the last recording is listed', isLastListed, LISTING).catch(() => undefined);
    const recordings = await listRecordings(panel);
    const inspected = await inspectRecordings(panel, recordings, async (recording) => {
      const { problems, recordedCount, durationMs } = await play(panel, recording.callId);
      const caller = callerOf(recording);
      const isSilent = recordedCount === 0 && owed.some(({ key }) => key === caller);
      return [
        ...problems,
        ...(isSilent ? [`a party of the call from ${caller} is not heard`] : []),
        ...(durationMs > DURATION_MS_MAX ? [`it lasts ${String(durationMs)} ms`] : []),
      ];
    });
    return recordings.map(({ callId, startedWallMs }) => ({
      callId,
      startedWallMs,
      problems: inspected.get(callId)!,
    }));
  }

  async #call(caller: string): Promise<Outcome> {
    const { trunk } = this.#site.lab;
    const call = await trunk.call('carrier', MAIN_NUMBER, caller);
    const hangUp = (): void => void trunk.command({ do: 'hangUp', call }).catch(() => undefined);
    const endMs = clock.monotonicMs() + PATIENCE_MS;
    while (clock.monotonicMs() < endMs) {
      await clock.sleep(POLL_INTERVAL_MS);
      const { audio, progress } = await trunk.report(call);
      if (filterAgentTones(audio.heard).length * SAMPLE_MS >= OWED_AFTER_MS) {
        clock.schedule(FURTHER_TALK_MS, hangUp);
        return 'acknowledged';
      }
      if (progress === 'over') return 'unknown';
    }
    hangUp();
    return 'unknown';
  }
}
