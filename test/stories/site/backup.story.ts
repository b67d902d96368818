import type { BackupsView } from '#web-admin/features/site/backups/api.js';
import type { VersionView } from '#web-admin/features/platform/config-versions/api.js';
import type { RoutingResponse } from '#web-admin/features/telephony/routing/api.js';
import { clock, requestStore } from '#test/support/box/test-box.js';
import { readSealFindings, requestAndApprove, untilPassed } from '#test/support/site/operations.js';
import type { PanelSession } from '#test/support/site/panel-session.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

async function findCallIds(panel: PanelSession, number: string): Promise<readonly string[]> {
  const filter = { from: 0, to: Math.ceil(clock.wallMs()), number };
  const cdrs = await panel.post<readonly { callId: string }[]>('calls/search', filter);
  return cdrs.map(({ callId }) => callId);
}

/**
 * Routes the main number to the pharmacy, which the story's agents do not serve.
 * @returns A function that brings the previous routing back.
 */
async function misrouteMainNumber(panel: PanelSession): Promise<() => Promise<void>> {
  const readActive = async () => (await panel.get<RoutingResponse>('routing')).status!;
  const { config } = await readActive();
  const activate = async (next: typeof config): Promise<void> => {
    const { version } = await panel.post<VersionView>('routing/versions', { config: next });
    await panel.post(`routing/versions/${String(version)}/activate`);
    await waitFor('call control uses the routing', async () => (await readActive()).version === version);
  };
  const numbers = config.numbers.map((rule) =>
    rule.id === 'main-line' ? { ...rule, departmentId: 'pharmacy' } : rule,
  );
  await activate({ ...config, numbers });
  return () => activate(config);
}

story('restoring a backup brings back the routing and a lost CDR, and keeps a later call', async (site) => {
  const { box, lab } = site;
  const [operator, manager] = await Promise.all([site.panel('operations'), site.panel('dutyManager')]);
  const earlier = await site.dial(MAIN_NUMBER, '13800137101');
  await site.hearsMusic(earlier);
  await lab.trunk.command({ do: 'hangUp', call: earlier });
  await site.endReasons('13800137101');
  const [callId] = await findCallIds(manager, '13800137101');

  await operator.post('backups');
  await untilPassed(operator, 'backup');
  // The operation ends with the first copy, and the other nodes follow.
  const { backupId } = await waitFor('every node has the backup', async () => {
    const [newest] = (await operator.get<BackupsView>('backups')).backups;
    return newest?.nodeIds.length === box.site.nodes.length && newest;
  });

  const later = await site.answer(await site.logInAgent('8005'), await site.dial(MAIN_NUMBER, '13800137102'));
  const problems = async () => (await readSealFindings(operator)).join();
  const repairRouting = await misrouteMainNumber(operator);
  try {
    const body = [
      ['DELETE FROM calls WHERE call_id = ?', callId],
      [
        "UPDATE accounts SET revision = 99, json = json_set(json, '$.revision', 99, '$.isDisabled', json('true')) WHERE name = 'demo.operations'",
      ],
    ];
    await requestStore(box, 'a', { path: 'db/execute', user: 'calls', body });
    // The search reads the node's own replica, which may apply the write a moment later.
    await waitFor('the CDR is gone', async () => (await findCallIds(manager, '13800137101')).length === 0);
    await waitFor('a panel reports the forged account', async () => (await problems()) !== '', {
      deadlineMs: 20_000,
      intervalMs: 500,
    });

    await requestAndApprove(operator, manager, { kind: 'restore', subject: backupId });
    await untilPassed(manager, 'restore');
  } catch (error) {
    // The later stories share the site.
    await repairRouting();
    throw error;
  }

  assert.equal(await findCallIds(manager, '13800137101'), [callId]);
  assert.is((await findCallIds(manager, '13800137102')).length, 1);
  await lab.waitForTwoWayAudio(later.caller, later.agent);
  await site.answer(await site.logInAgent('8006'), await site.dial(MAIN_NUMBER, '13800137103'));
  assert.is(await problems(), 'accounts ["demo-operations"] forged');
  await (await site.panel('securityAdministrator')).post('seals/clear');
  assert.is(await problems(), '');
});
