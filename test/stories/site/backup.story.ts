import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { DAY_MS } from '#cluster/base/durations.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { BackupsView, TargetView } from '#web-admin/features/site/backups/schemas.js';
import type { VersionView } from '#web-admin/features/platform/config-versions/schemas.js';
import type { RoutingResponse } from '#web-admin/features/telephony/routing/schemas.js';
import { clock, requestStore } from '#test/support/box/test-box.js';
import {
  readSealFindings,
  requestAndApprove,
  sendApproved,
  untilPassed,
} from '#test/support/site/operations.js';
import type { PanelSession } from '#test/support/site/panel-session.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { callIdAt, planAgedCalls } from '#test/support/store/aged-calls.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** Any change of this table makes the archiver look for work, which it otherwise does once a minute. */
const WAKE_ARCHIVER: Statement = ["INSERT OR REPLACE INTO archive_pauses VALUES ('calls', 0)"];
const PATIENCE = { deadlineMs: 60_000, intervalMs: 300 };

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

story('a restore brings back routing and a CDR, and doubles no later or archived call', async (site, t) => {
  const { box, lab } = site;
  const [operator, manager] = await Promise.all([site.panel('operations'), site.panel('dutyManager')]);
  const write = (body: readonly Statement[]) =>
    requestStore(box, 'a', { path: 'db/execute?transaction', user: 'calls', body });
  const old = { wallMs: Math.floor(clock.wallMs()) - 200 * DAY_MS, caller: '13800137100' };
  await write([...planAgedCalls(DataKey.parse(box.dataKey), [old]), WAKE_ARCHIVER]);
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

  // The archiver has waited for the backup.
  await write([WAKE_ARCHIVER]);

  const later = await site.answer(await site.logInAgent('8005'), await site.dial(MAIN_NUMBER, '13800137102'));
  // A target must be on another file system than the node's data, also in single mode.
  const folder = mkdtempSync('/dev/shm/wardline-');
  t.defer(() => rmSync(folder, { recursive: true, force: true }));
  chmodSync(folder, 0o777);
  const problems = async () => (await readSealFindings(operator)).join();
  const repairRouting = await misrouteMainNumber(operator);
  try {
    await write([
      ['DELETE FROM calls WHERE call_id = ?', callId!],
      [
        "UPDATE accounts SET revision = 99, json = json_set(json, '$.revision', 99, '$.isDisabled', json('true')) WHERE name = 'demo.operations'",
      ],
    ]);
    // The search reads the node's own replica, which may apply the write a moment later.
    await waitFor('the CDR is gone', async () => (await findCallIds(manager, '13800137101')).length === 0);
    await waitFor('a panel reports the forged account', async () => (await problems()) !== '', {
      deadlineMs: 20_000,
      intervalMs: 500,
    });

    const stored = `SELECT 1 FROM calls WHERE call_id = '${callIdAt(old.wallMs)}'`;
    await waitFor(
      'the old call is archived',
      () => write([WAKE_ARCHIVER]).then(async () => (await lab.query(stored, 'a')).length === 0),
      PATIENCE,
    );
    await sendApproved(manager, 'backupTarget', () =>
      operator.put('backup-target', { kind: 'folder', folder }),
    );
    await requestAndApprove(operator, manager, { kind: 'restore', subject: backupId });
    await untilPassed(manager, 'restore');
  } catch (error) {
    // The later stories share the site.
    await repairRouting();
    throw error;
  }

  assert.equal(await findCallIds(manager, '13800137101'), [callId]);
  assert.is((await findCallIds(manager, '13800137102')).length, 1);
  assert.equal(await findCallIds(manager, old.caller), [callIdAt(old.wallMs)]);
  await waitFor(
    'the first copy has ended',
    async () => {
      const { status } = await operator.get<TargetView>('backup-target');
      return (
        (status?.failure === null &&
          status.kinds.every(({ kind, pending }) => kind === 'recordings' || pending === 0)) ||
        notYet(status)
      );
    },
    PATIENCE,
  );
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).join('\n');
  assert.match(names, `store/${backupId}.tar.gz.gpg`);
  assert.match(names, /files\/archive\/.*\.gpg$/m);
  await sendApproved(manager, 'removeBackupTarget', () => operator.delete('backup-target'));
  await lab.waitForTwoWayAudio(later.caller, later.agent);
  await site.answer(await site.logInAgent('8006'), await site.dial(MAIN_NUMBER, '13800137103'));
  assert.is(await problems(), 'accounts ["demo-operations"] forged');
  await (await site.panel('securityAdministrator')).post('seals/clear');
  assert.is(await problems(), '');
});
