/**
 * Gets a new version of the devices config into use. Each node's call control follows the store by itself, and each
 * panel passes the media networks on to its own firewall. The panel that saved a change also prompts every node, so that
 * the change works by the time the user sees the response.
 */
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { askNode, callNodesOf } from '../../platform/config-versions/call-nodes.js';
import type { Parts } from './feature.js';
import type { Applied } from './schemas.js';
import { describeBlocked } from './model/plan-admissions.js';

const CONFIRMATION_TIMEOUT_MS = 3000;
/** The host service restarts well within this many attempts. */
const FAILURES_BEFORE_ALARM = 4;
const NAMED_PARTIES_MAX = 10;

/** Waits briefly until each node uses the version. Never rejects. */
export async function rollOut(
  parts: Pick<RouteParts, 'clock' | 'commands' | 'live' | 'peers' | 'settings'>,
  version: number,
): Promise<Applied> {
  const { clock, live } = parts;
  const confirmed = new Set<string>();
  const confirm = async (nodeId: string): Promise<void> => {
    if (!(await askNode(parts, nodeId, 'calls', 'awaitDevices', { version }))) return;
    const networks = await askNode(parts, nodeId, 'calls', 'mediaNetworks');
    if (networks !== null) await askNode(parts, nodeId, 'host', 'setMediaNetworks', { networks });
    confirmed.add(nodeId);
  };
  const nodes = callNodesOf(parts);
  const asked = Promise.allSettled(nodes.filter(({ isUp }) => isUp).map(({ id }) => confirm(id)));
  await new Promise<void>((resolve) => {
    const timer = clock.schedule(CONFIRMATION_TIMEOUT_MS, resolve);
    void asked.then(() => {
      timer.cancel();
      resolve();
    });
  });
  await live.refreshDirectory();
  return { version, pendingNodes: nodes.flatMap(({ id }) => (confirmed.has(id) ? [] : id)) };
}

/** Keeps this node's firewall in step with its call control, and raises an alarm while that fails. */
export function followMediaNetworks({ commands, live, schedule, settings }: Parts): void {
  let failures = 0;
  let detail = '';
  live.addAlarms(() =>
    failures < FAILURES_BEFORE_ALARM
      ? []
      : [{ code: 'mediaNetworksNotApplied', severity: 'warning', params: { node: settings.node, detail } }],
  );
  schedule({
    name: 'media-networks',
    cron: '*/5 * * * * *',
    run: async () => {
      // Another alarm reports that call control is down.
      const networks = await commands.ask('calls', 'mediaNetworks').catch(() => null);
      if (networks === null) return;
      try {
        await commands.ask('host', 'setMediaNetworks', { networks });
        failures = 0;
      } catch (error) {
        failures += 1;
        detail = (error as Error).message;
      }
    },
  });
}

/** Raises an alarm while this node has a phone or trunk that cannot be heard. The alarms of all nodes merge into one. */
export function watchBlockedAudio({ commands, live, schedule }: Parts): void {
  let parties: readonly string[] = [];
  live.addAlarms(() => {
    const detail = parties.slice(0, NAMED_PARTIES_MAX).join(', ');
    return parties.length === 0 ? [] : [{ code: 'audioBlocked', severity: 'critical', params: { detail } }];
  });
  schedule({
    name: 'blocked-audio',
    cron: '*/5 * * * * *',
    run: async () => {
      // Another alarm reports that call control is down.
      parties = describeBlocked(await commands.ask('calls', 'blockedAudio').catch(() => []));
    },
  });
}
