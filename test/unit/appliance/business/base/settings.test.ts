/** The documents that release 1.3.0 has stored. */
import type { DataContext } from '#appliance/business/base/context.js';
import { smsSettings } from '#appliance/business/channels/sms/sms-settings.js';
import { readClinicMap, saveClinicMap } from '#appliance/business/patients/access/clinic-map.js';
import { readReportRelease, saveReportRelease } from '#appliance/business/patients/access/index.js';
import { storedInterfaces } from '#appliance/business/patients/connectors/interfaces/stored-interfaces.js';
import { openDataContext } from '#test/support/business/open-data-context.js';
import { laboratoryRules } from '#test/support/business/released-reports.js';
import { assert, spec } from '#test/support/spec.js';

const store = ({ settingsVersions }: DataContext, kind: string, document: object) =>
  settingsVersions.change(kind, () => JSON.stringify(document), 'li');

const readStored = async ({ settingsVersions }: DataContext, kind: string): Promise<unknown> =>
  JSON.parse((await settingsVersions.findActive(kind))!.json);

spec('the settings of release 1.3.0', (it) => {
  it('keep the SMS gateway that it stores apart, the tokens and the country code', async (t) => {
    const context = await openDataContext(t);
    const added = { isEnabled: true, gateway: { kind: 'cmpp', host: 'sms.example', secret: 'hush' } };
    const extras = { callbackToken: '', callbackTokens: ['token'], homeCode: '86' };
    const settings = { isEnabled: false, gateway: { kind: 'smpp', port: 2775 }, perSecond: 3, added };
    await store(context, 'sms', { ...extras, settings });
    await smsSettings.change(context, 'li', (saved) => saved);
    assert.equal(await readStored(context, 'sms'), { ...extras, settings: { ...added, perSecond: 3 } });
  });

  it('keep the interfaces of both lists, and the key of the index', async (t) => {
    const context = await openDataContext(t);
    const [hl7, sql] = [{ kind: 'hl7' }, { kind: 'sql' }];
    await store(context, 'interfaces', { indexKey: 'key', interfaces: [hl7], added: [sql] });
    await storedInterfaces.change(context, 'li', (saved) => saved);
    assert.equal(await readStored(context, 'interfaces'), { indexKey: 'key', interfaces: [hl7, sql] });
  });

  it('lose the version that two documents have inside, and nothing else', async (t) => {
    const context = await openDataContext(t);
    const [map, rules] = [{ allClinics: [], clinics: [] }, laboratoryRules()];
    await store(context, 'clinic-map', { version: 1, ...map });
    await store(context, 'report-release', { version: 1, ...rules });
    const directory = () => ({ departments: [] }) as never;
    await saveClinicMap({ ...context, directory }, await readClinicMap(context), 'li');
    const { version, ...settings } = await readReportRelease(context);
    await saveReportRelease(context, { settings, version, by: 'li' });
    assert.equal(await readStored(context, 'clinic-map'), map);
    assert.equal(await readStored(context, 'report-release'), rules);
  });
});
