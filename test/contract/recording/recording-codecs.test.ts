/** Tests the choice of codecs against a real store. */
import { applyMigrations } from '#cluster/store/migrations.js';
import { codecsJob } from '#cluster/store/recording-codecs.js';
import type { CodecsView } from '#web-admin/features/recording/retention/schemas.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { ProfileServices } from '#test/support/panel/profile-services.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';

const URL = '/api/retention/codecs';
const ALL_OPUS = { emergency: 'opus', outpatient: 'opus', inpatient: 'opus' };

spec('the codecs of the retention classes', { deadlineMs: 60_000 }, (it) => {
  it('are changed by a compliance officer, and the recorders follow', async (t) => {
    const database = await openRqlitedStore(t);
    await applyMigrations(database, { nowWallMs: 0, deadlineMs: 30_000 });
    const services = new ProfileServices(['a', 'b']);
    const panel = await openPanel({ database, archives: services.archives, vaults: services.vaults });
    const officer = panel.headers(await panel.logIn(['complianceOfficer']));
    const put = (inpatient: string, headers = officer) => {
      const payload = { ...ALL_OPUS, inpatient, reason: 'court order' };
      return panel.server.inject({ method: 'PUT', url: URL, headers, payload });
    };
    const view = async (): Promise<CodecsView> =>
      (await panel.server.inject({ url: URL, headers: officer })).json();
    assert.equal((await view()).codecs, ALL_OPUS);
    assert.is((await put('g711', panel.headers(await panel.logIn(['systemAdministrator'])))).statusCode, 403);
    assert.match((await put('mp3')).body, '"path":"inpatient"');

    assert.is((await put('g711')).statusCode, 200);
    const followed: unknown[] = [];
    await codecsJob(database, (codecs) => followed.push(codecs)).run();
    assert.equal(followed, [{ ...ALL_OPUS, inpatient: 'g711' }]);

    assert.is((await put('opus')).statusCode, 200);
    assert.equal((await view()).codecs, ALL_OPUS);

    const entries = panel.store.entries.filter(({ action }) => action === 'recordingCodecsChanged');
    assert.equal(
      entries.map(({ subject, outcome }) => `${subject} ${outcome}`),
      ['inpatient g711 done', 'inpatient opus done'],
    );
  });
});
