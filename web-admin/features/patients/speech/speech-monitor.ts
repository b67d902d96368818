/** Follows the speech recognition of all nodes, from the status that the panel polls anyway. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { SPEECH_PRIORITIES, type SpeechPriority, type SpeechStatus } from '#cluster/contracts/speech.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { LoadSample, SpeechNodeView } from './schemas.js';

const SAMPLE_MS = 10 * 60_000;
const SAMPLES_MAX = 144;
const OVERLOAD_ALARM_MS = 10 * 60_000;

function describeRecogniser(status: SpeechStatus): SpeechNodeView['recogniser'] {
  const { engine, model, startedWallMs, load, backlog, rssBytes, streams, counts } = status;
  const priorities = SPEECH_PRIORITIES.map((priority) => {
    const { recognised, skipped, failed } = counts[priority];
    return { priority, streams: streams[priority], recognised, skipped, failed };
  });
  const lacksDetector = engine === 'local' && status.detector === 'level';
  return { engine, model, lacksDetector, startedWallMs, load, backlog, rssBytes, priorities };
}

function countLost(status: SpeechStatus | undefined, priority: SpeechPriority): number {
  return status === undefined ? 0 : status.counts[priority].skipped + status.counts[priority].failed;
}

export class SpeechMonitor {
  readonly #parts: Pick<RouteParts, 'live' | 'clock' | 'settings'>;
  /** Each node's status at its last sample. */
  readonly #sampled = new Map<string, SpeechStatus>();
  #history: readonly LoadSample[] = [];
  #alarms: readonly FeatureAlarm[] = [];
  #isDown = false;

  constructor(parts: Pick<RouteParts, 'live' | 'clock' | 'settings'>) {
    this.#parts = parts;
  }

  /** The last 24 hours, oldest first. It is kept only in memory; the metrics serve for longer periods. */
  get history(): readonly LoadSample[] {
    return this.#history;
  }

  /** The alarms of this node at the last sample. Every panel shows those of all nodes. */
  get alarms(): readonly FeatureAlarm[] {
    return this.#alarms;
  }

  describeNodes(): readonly SpeechNodeView[] {
    const { live } = this.#parts;
    const nodes = live.siteSnapshot().nodes.filter(({ role }) => role === 'full');
    return nodes.map(({ nodeId, location, isControlReachable, speech }) => {
      const { status, problem } = live.findControlStatus(nodeId)?.speech ?? {};
      return {
        nodeId,
        location,
        state: isControlReachable ? (speech ?? 'off') : 'unknown',
        problem: problem ?? status?.problem ?? null,
        recogniser: status === undefined ? null : describeRecogniser(status),
      };
    });
  }

  /** Call it every minute, which is the period that a node's load covers. */
  sample(): void {
    this.#updateAlarms();
    this.#updateHistory();
  }

  #updateHistory(): void {
    const { live, clock } = this.#parts;
    const wallMs = Math.floor(clock.wallMs() / SAMPLE_MS) * SAMPLE_MS;
    const last = this.#history.at(-1);
    const current = last?.wallMs === wallMs ? last : undefined;
    const loads = { ...current?.loads };
    const skipped = { waiting: 0, caller: 0, agent: 0, ...current?.skipped };
    for (const { nodeId } of live.siteSnapshot().nodes) {
      const status = live.findControlStatus(nodeId)?.speech?.status;
      if (status === undefined) continue;
      // The counts from before this panel's first sample have no time. Those of a restarted process begin at 0.
      const sampled = this.#sampled.get(nodeId) ?? status;
      const before = sampled.startedWallMs === status.startedWallMs ? sampled : undefined;
      for (const priority of SPEECH_PRIORITIES)
        skipped[priority] += countLost(status, priority) - countLost(before, priority);
      loads[nodeId] = Math.max(loads[nodeId] ?? 0, status.load);
      this.#sampled.set(nodeId, status);
    }
    if (this.#sampled.size === 0) return;
    const earlier = this.#history.filter((one) => one !== current);
    this.#history = [...earlier, { wallMs, loads, skipped }].slice(-SAMPLES_MAX);
  }

  #updateAlarms(): void {
    const { live, clock, settings } = this.#parts;
    const { node } = settings;
    const nodes = this.describeNodes();
    const own = nodes.find(({ nodeId }) => nodeId === node);
    // Calls that move to a node without speech would lose their keywords unnoticed.
    const isMissing =
      own?.state === 'off' &&
      nodes.some(({ location, state }) => location === own.location && state === 'ready');
    const wasDown = this.#isDown;
    this.#isDown = isMissing || own?.state === 'failed' || own?.state === 'loading';
    const { lastSkippedWallMs = -Infinity } = live.findControlStatus(node)?.speech?.status ?? {};
    const isRaised = {
      // One sample is not enough, because the process may be restarting.
      [isMissing ? 'speechMissing' : 'speechUnavailable']: wasDown && this.#isDown,
      speechOverloaded: clock.wallMs() - lastSkippedWallMs < OVERLOAD_ALARM_MS,
    };
    this.#alarms = Object.keys(isRaised)
      .filter((code) => isRaised[code])
      .map((code) => ({ code, severity: 'warning', params: { node, detail: own?.problem ?? '' } }));
  }
}
