/** The storage page in a browser. The user guide's screenshots are left in artefacts/panel-shots. */
import { join } from 'node:path';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { Store } from '#cluster/store/store.js';
import { saveProgress } from '#ops/backup/target/target-status.js';
import { saveSample } from '#web-admin/features/console/storage/samples.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const GB = 1e9;

/** Sixty days in which recordings take 4 GB each. */
async function addHistory(
  store: Store,
  nodeId: string,
  totalBytes: number,
  nowWallMs: number,
): Promise<void> {
  for (let day = 1; day <= 60; day += 1) {
    const wallMs = nowWallMs - (60 - day) * DAY_MS;
    const bytes = {
      recordings: (40 + 4 * day) * GB,
      database: 0.8 * GB,
      archive: (9 + 0.1 * day) * GB,
      attachments: (4 + 0.05 * day) * GB,
      backups: 8 * GB,
      audit: (1 + 0.01 * day) * GB,
      other: 22 * GB,
    };
    const freeBytes = totalBytes - sum(Object.values(bytes));
    const room = freeBytes - 20 * GB;
    await saveSample(store, nodeId, {
      day: addDays(dayOf(nowWallMs, 'Asia/Shanghai'), day - 60),
      wallMs,
      totalBytes,
      freeBytes,
      bytes,
      recorder: { freeBytes: room, fullWallMs: wallMs + (room / (4 * GB)) * DAY_MS },
      hasRecordingVolume: false,
    });
  }
}

spec('the storage page in a browser', { deadlineMs: 200_000 }, (it) => {
  it('shows which disk fills up, the fix, and what has no backup', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const clock = new FakeClock({ wallMs: Date.now() });
    const pages = await PagesBrowser.open({
      width: 1366,
      height: 768,
      roles: ['operations'],
      displayName: '孙静',
      database,
      clock,
    });
    t.defer(() => pages.close());
    const { store } = pages.panel.parts;
    const see = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();
    const shoot = async (name: string): Promise<void> => {
      await pages.page.locator('.chart canvas').waitFor();
      await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', `${name}.png`) });
      assert.equal(await findViolations(pages.page), []);
    };
    await addHistory(store, 'a', 2000 * GB, clock.wallMs());
    await addHistory(store, 'd', 550 * GB, clock.wallMs());

    // This panel has no recorder for the section below.
    await pages.page.route('**/api/recording-storage/s3', (route) =>
      route.fulfill({ json: { settings: null } }),
    );
    await pages.goTo('storage');
    for (const text of [/节点 D 的磁盘即将被录音写满/, /约 47 天后写满/, /尚未统计/, /尚未配置备份目标/])
      await see(text);
    await shoot('storage.zh-CN');

    await addHistory(store, 'b', 2000 * GB, clock.wallMs());
    const done = { pending: 0, pendingBytes: 0, oldestWallMs: null, problem: null };
    await saveProgress(store, 'status', {
      checkedWallMs: clock.wallMs(),
      copiedWallMs: clock.wallMs(),
      failure: null,
      kinds: [
        ...['store', 'keys', 'attachments', 'archive'].map((kind) => ({ ...done, kind })),
        {
          ...done,
          kind: 'recordings',
          pending: 12,
          pendingBytes: 35e6,
          oldestWallMs: clock.wallMs() - 600_000,
        },
      ],
      storeWallMs: clock.wallMs(),
      destroyedKeysWallMs: null,
    });
    await pages.setLanguage('en');
    await pages.show({});
    for (const text of [/Set up S3 or move recordings/, 'Not copied yet: 12', '+4 GB']) await see(text);
    await shoot('storage');
    assert.equal(pages.errors, []);
  });
});
