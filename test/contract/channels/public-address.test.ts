/** The one public address, on a site whose features were each given their own. */
import { readChatSettings } from '#appliance/business/channels/chat/index.js';
import {
  readProgrammeSettings,
  readSurveySettings,
  saveProgrammeSettings,
  saveSurveySettings,
} from '#appliance/business/channels/programmes/index.js';
import { readReportRelease, saveReportRelease } from '#appliance/business/patients/access/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { readConsentSettings, saveConsentSettings } from '#appliance/business/patients/consents/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { laboratoryRules } from '#test/support/business/released-reports.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { post } from '#test/support/panel/visit.js';
import { BASE_SETTINGS } from '#test/support/pki/signing-peers.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const NEW = 'https://m.hospital.example';
const FIRST = { version: 0, by: 'test' };

spec('the public address', { deadlineMs: 60_000 }, (it, before) => {
  let database: StorePort;
  before(async (t) => {
    database = await openTestStore(t);
  });

  async function open(t: TestContext) {
    await resetStore(database);
    const { admin: context } = new BusinessNode(t, database, createAdapter);
    const panel = await openPanel({ database });
    const cookie = await panel.logIn(['operations']);
    const read = async () =>
      (await panel.server.inject({ url: '/api/public-address', headers: panel.headers(cookie) })).json<{
        version: number;
        publicUrl: string | null;
      }>();
    const save = async (publicUrl: string) =>
      (await post(panel, '/api/public-address', { publicUrl, version: (await read()).version }, cookie)).body
        .error;
    const saveWithApproval = async (): Promise<void> => {
      assert.is((await save(`${NEW}/`))?.code, 'PANEL_APPROVAL_REQUIRED');
      await approvePending(panel);
      assert.is(await save(`${NEW}/`), undefined);
    };
    const setLinks = async (changes: object): Promise<unknown> => {
      const { settings } = await readSurveySettings(context);
      return saveSurveySettings(context, {
        ...FIRST,
        settings: { ...settings, links: { ...settings.links, ...changes } },
      });
    };
    const listStored = async () => [
      (await readChatSettings(context)).settings.publicUrl,
      (await readConsentSettings(context)).settings?.publicUrl,
      (await readReportRelease(context)).publicUrl,
      (await readProgrammeSettings(context)).publicUrl,
      (await readSurveySettings(context)).settings.links.url,
    ];
    return { context, read, save, saveWithApproval, setLinks, listStored };
  }

  it('keeps differing addresses until two people choose one, and then changes nothing else', async (t) => {
    const { context, read, save, saveWithApproval, setLinks, listStored } = await open(t);
    await saveConsentSettings(context, { ...FIRST, settings: { ...BASE_SETTINGS, pin: '1234' } });
    await saveReportRelease(context, { ...FIRST, settings: laboratoryRules() });
    await saveProgrammeSettings(context, {
      ...FIRST,
      settings: { publicUrl: 'https://f.example/x', fromHour: 7, toHour: 8 },
    });
    await setLinks({ url: 'https://s.example' });
    const former = await listStored();
    assert.is((await read()).publicUrl, null);
    await save(NEW);
    assert.equal(await listStored(), former, 'one person alone changes nothing');

    await saveWithApproval();
    assert.equal(await listStored(), [NEW, NEW, NEW, NEW, NEW]);
    assert.is((await read()).publicUrl, NEW);
    assert.equal((await readConsentSettings(context)).secretNames, ['pin']);
    assert.equal((await readReportRelease(context)).kinds, laboratoryRules().kinds);
    assert.is((await readProgrammeSettings(context)).fromHour, 7);
  });

  it("starts no feature's links, and leaves an outside survey service alone", async (t) => {
    const { context, saveWithApproval, setLinks, listStored } = await open(t);
    await setLinks({ isOutside: true, url: 'https://survey.example', key: 'k'.repeat(43) });
    await saveWithApproval();
    assert.equal(await listStored(), [NEW, undefined, '', undefined, 'https://survey.example']);
    assert.is((await readChatSettings(context)).settings.isEnabled, false);
  });

  it('is the address on which the features already agree', async (t) => {
    const { context, read, setLinks } = await open(t);
    await saveReportRelease(context, { ...FIRST, settings: laboratoryRules() });
    await setLinks({ url: 'https://chat.hospital.example' });
    assert.is((await read()).publicUrl, 'https://chat.hospital.example');
  });

  it('names the field of an address that a feature could not use', async (t) => {
    const { save } = await open(t);
    for (const address of ['http://m.hospital.example', `${NEW}/chat`, `${NEW}:99999`, ''])
      assert.is((await save(address))?.fields?.[0]?.path, 'publicUrl', address);
  });
});
