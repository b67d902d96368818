/** The operator's decisions after a promotion, with a real store. WARDLINE_SCREENSHOTS=<folder> takes screenshots. */
import { HOUR_MS } from '#cluster/base/durations.js';
import type { DrStatus } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { HOLD_UNFINISHED, planNoteBackup } from '#cluster/dr/held-work.js';
import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const SCREENSHOTS = process.env['WARDLINE_SCREENSHOTS'];
const PROMOTED: DrStatus = {
  nodeId: 'd',
  isDrNode: true,
  layout: 'pair+dr',
  own: { ...FIRST_EPOCH, epoch: 1, phase: 'serving', storeMode: 'sole', wallMs: 0, isStoreReady: true },
  peers: ['a', 'b'].map((nodeId) => ({ nodeId, silentMs: 600_000, clockAheadMs: 0, report: null })),
  hasLeader: true,
  outOfSyncMs: null,
  newestCallWallMs: null,
  storeBytes: 0,
  freeBytes: 2 ** 40,
};

spec('held work in the panel', { deadlineMs: 120_000 }, (it) => {
  it('raises an alarm, and only an operator releases or dismisses it', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    await database.execute(
      [
        [
          "INSERT INTO sms_messages (id, number_hash, state, created_wall_ms, expires_wall_ms, sealed) VALUES ('m', '', 'waiting', 0, 9e12, '')",
        ],
        [
          "INSERT INTO outbound_calls (id, purpose, priority, state, created_wall_ms, expires_wall_ms, sealed) VALUES ('c', '', 1, 'waiting', 0, 9e12, '')",
        ],
        [
          "INSERT INTO site_merges VALUES (1, 'a', ?1, 'pending', 0, 0), (1, 'b', ?1, 'pending', 0, 0)",
          Date.now() - HOUR_MS,
        ],
        ...HOLD_UNFINISHED,
      ],
      10_000,
    );
    const pages = await PagesBrowser.open({
      roles: ['operations'],
      displayName: '李娜',
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    panel.answers.set('d drStatus', PROMOTED);
    const hasAlarm = async () => (await panel.live.snapshot()).alarms.some(({ code }) => code === 'workHeld');
    await panel.server.ready();
    await panel.tasks.find(({ name }) => name === 'held-work')!.run();
    assert.is(await hasAlarm(), true);
    const refused = await panel.server.inject({
      method: 'POST',
      url: '/api/promotion/held',
      payload: { kind: 'sms', decision: 'release' },
      headers: panel.headers(await panel.logIn(['auditor'])),
    });
    assert.is(refused.statusCode, 403);

    await pages.goTo('recovery');
    for (const [language, text, suffix] of [
      ['zh', '录音到期销毁已暂停', '.zh-CN'],
      ['en', 'The expiry of recordings is paused', ''],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByText(text).waitFor();
      if (SCREENSHOTS !== undefined) await page.screenshot({ path: `${SCREENSHOTS}/held-work${suffix}.png` });
    }
    assert.equal(await findViolations(page), []);
    for (const [kind, name] of [
      ['SMS', 'Release'],
      ['Automated calls', 'Do not send'],
    ] as const) {
      const row = page.getByRole('row', { name: kind });
      await row.getByRole('button', { name }).click();
      await page.getByRole('button', { name: 'OK', exact: true }).click();
      await row.waitFor({ state: 'detached' });
    }
    const sql = 'SELECT state FROM sms_messages UNION ALL SELECT state FROM outbound_calls';
    assert.equal(await database.query([sql], 'weak', 10_000), [{ state: 'waiting' }, { state: 'unknown' }]);
    await waitFor('the alarm has ended', async () => !(await hasAlarm()));

    await page.getByRole('button', { name: 'Request to declare it lost' }).last().click();
    await page.getByRole('dialog').getByRole('textbox').fill('Destroyed by fire');
    await page.getByRole('dialog').getByRole('button').last().click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page
      .getByText(/Declare the unmerged records of node B lost/i)
      .first()
      .waitFor();

    // A restore holds programmes, also at a site without a DR node.
    const backupWallMs = Date.parse('2027-01-03T02:00+08:00');
    await database.execute(
      [
        ['DELETE FROM site_merges'],
        planNoteBackup(backupWallMs),
        ["INSERT INTO his_cursors VALUES ('restored', ?)", backupWallMs + 9 * HOUR_MS],
        [
          `INSERT INTO follow_up_contacts (id, enrolment_id, day, opens_wall_ms, expires_wall_ms, due_wall_ms, changed_wall_ms)
            VALUES ('q', '', 0, 0, 9e12, 0, 0)`,
        ],
      ],
      10_000,
    );
    await panel.tasks.find(({ name }) => name === 'held-work')!.run();
    await pages.setLanguage('zh');
    assert.is(await hasAlarm(), true);
    const alarms = [{ alarmId: 'held', code: 'workHeld', severity: 'warning', params: {} }] as const;
    await pages.show({ alarms, nodes: exampleSnapshot(0).nodes.filter(({ location }) => location !== 'dr') });
    await page.getByText('从备份（2027-01-03 02:00）到恢复（2027-01-03 11:00）').waitFor();
    await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/held-after-restore.zh-CN.png` });
    await page.getByRole('button', { name: /放\s?行/ }).click();
    await page.getByText('是否已补录').waitFor();
    await page.getByRole('button', { name: /确\s?定/ }).click();
    await waitFor('the alarm has ended', async () => !(await hasAlarm()));
  });
});
