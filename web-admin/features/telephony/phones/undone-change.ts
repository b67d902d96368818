/** Reports that call control has undone a change of the trunks (appliance/call-control/diagnostics/trunk-guard.ts). */
import { DAY_MS } from '#cluster/base/durations.js';
import { TRUNK_GUARD_AUTHOR } from '#cluster/contracts/call-control-devices.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

/** The alarm lasts until the phones or trunks are saved again, or for a day. */
export function watchUndoneChanges(
  parts: Pick<RouteParts, 'clock' | 'commands' | 'identity' | 'isTaskRunner' | 'live' | 'schedule'>,
): void {
  const { clock, commands, identity, isTaskRunner, live, schedule } = parts;
  let untilWallMs = 0;
  let trunks = '';
  let seenWallMs = clock.wallMs();
  live.addAlarms(() =>
    clock.wallMs() < untilWallMs
      ? [{ code: 'trunkChangeUndone', severity: 'warning', params: { trunks } }]
      : [],
  );
  schedule({
    name: 'undone-trunk-change',
    topics: ['config_versions'],
    run: async () => {
      // Another alarm reports that call control is down.
      const versions = await commands.ask('calls', 'deviceVersions').catch(() => undefined);
      if (versions === undefined) return;
      // If two checks undo at once, the loser leaves a newer version that was never activated.
      const undone = versions.find(({ activatedBy }) => activatedBy?.startsWith(TRUNK_GUARD_AUTHOR) === true);
      trunks = undone?.activatedBy?.slice(TRUNK_GUARD_AUTHOR.length) ?? '';
      untilWallMs = undone?.isActive === true ? undone.createdWallMs + DAY_MS : 0;
      if (undone === undefined || undone.createdWallMs <= seenWallMs) return;
      seenWallMs = undone.createdWallMs;
      if (isTaskRunner())
        identity.audit('', 'trunkChangeUndone', trunks, 'done', { deviceVersion: String(undone.version) });
    },
  });
}
