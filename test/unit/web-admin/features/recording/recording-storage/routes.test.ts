import { archiveErrors } from '#appliance/recorder/archive/errors.js';
import { createClient } from '#cluster/base/contract.js';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const URL = '/api/recording-storage/s3';
const SETTINGS = {
  endpoint: 'https://s3.example.org',
  region: 'us-east-1',
  bucket: 'calls',
  accessKeyId: 'key',
  secretAccessKey: 'hidden-value',
  ageDays: 90,
};

/** Opens a panel whose second recorder fails the S3 test with `error`. */
async function openWith(error: Error) {
  const saved: string[] = [];
  const archives = ['a', 'd'].map((id) => ({
    id,
    location: 'site',
    ask: createClient<ArchiveContract>(async (name) => {
      if (name === 'testS3' && id === 'd') throw error;
      if (name === 'setS3') saved.push(id);
      if (name === 's3Settings') return { settings: saved.length > 0 ? SETTINGS : null, updatedWallMs: 0 };
      return { alarms: [] };
    }),
  }));
  const panel = await openPanel({ archives });
  const headers = panel.headers(await panel.logIn(['systemAdministrator']));
  const post = (url: string, payload: object) =>
    panel.server.inject({ method: 'POST', url, headers, payload });
  return { panel, saved, post };
}

spec('the S3 settings', (it) => {
  it('are saved and audited without the secret, even if another node cannot reach the server', async () => {
    const { panel, saved, post } = await openWith(archiveErrors.RECORDING_S3_FAILED({ problem: 'timeout' }));
    const results = (await post(`${URL}/test`, SETTINGS)).json<{ error: { code: string } | null }[]>();
    assert.equal(
      results.map(({ error }) => error?.code),
      [undefined, 'RECORDING_S3_FAILED'],
    );
    assert.match((await post(URL, { ...SETTINGS, bucket: 'A/b' })).body, '"path":"bucket"');
    assert.equal(
      [(await post(URL, SETTINGS)).json<{ error: { code: string } }>().error.code, saved],
      ['PANEL_APPROVAL_REQUIRED', []],
    );
    await approvePending(panel);
    assert.is((await post(URL, SETTINGS)).statusCode, 200);
    assert.is((await post(URL, { ...SETTINGS, ageDays: 30 })).statusCode, 200);
    assert.is(
      (await post(URL, { ...SETTINGS, bucket: 'other' })).json<{ error: { code: string } }>().error.code,
      'PANEL_APPROVAL_REQUIRED',
    );
    assert.equal(saved, ['a', 'a']);
    const written = JSON.stringify([panel.store.entries, panel.logged]);
    assert.match(written, 'recordingStorageChanged');
    assert.not.match(written, SETTINGS.secretAccessKey);
  });

  it('are refused if any node would lose the recordings that it has moved', async () => {
    const { panel, saved, post } = await openWith(archiveErrors.RECORDING_S3_IN_USE({ bucket: 'old' }));
    await post(URL, SETTINGS);
    await approvePending(panel);
    assert.is(
      (await post(URL, SETTINGS)).json<{ error: { code: string } }>().error.code,
      'RECORDING_S3_IN_USE',
    );
    assert.equal(saved, []);
  });
});
