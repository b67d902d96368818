import { type DispatchSettings } from '#appliance/call-control/acd/model/dispatch-settings.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const { telephony, routing } = parseExampleCalls(site);

spec('telephony config defaults', (it) => {
  it('are applied when the fields are omitted', () => {
    const silent = exampleTelephony() as Record<string, unknown>;
    for (const key of ['queues', 'notReadyReasons', 'dispositions', 'agents'])
      Reflect.deleteProperty(silent, key);
    const parsed = parseTelephony(silent, { routing, site });
    assert.equal(parsed.featureCodes, TELEPHONY_DEFAULTS.featureCodes);
    assert.equal(parsed.dispatch, TELEPHONY_DEFAULTS.dispatch);
    assert.equal(parsed.pinRules, TELEPHONY_DEFAULTS.pinRules);
    assert.equal(parsed.queues, []);
  });
});

spec('queue settings', (it) => {
  it('exist for every department, in the shape that the appliance expects', () => {
    const settings: DispatchSettings = dispatchSettingsOf(telephony, routing);
    assert.equal(
      Object.keys(settings.departments),
      routing.departments.map(({ id }) => id),
    );
    assert.equal(settings.departments['appointments'], {
      departmentId: 'appointments',
      strategy: 'fewestCalls',
      ringMs: 15_000,
      maxWaitMs: 300_000,
      overflowTo: 'reception',
      callbackAfterMs: 60_000,
      announceEveryMs: 30_000,
    });
    assert.is(settings.reserve, 1);
  });

  it('use the defaults for an unlisted department', () => {
    assert.equal(dispatchSettingsOf(telephony, routing).departments['complaints'], {
      departmentId: 'complaints',
      strategy: 'longestIdle',
      ringMs: 15_000,
      maxWaitMs: 600_000,
      overflowTo: undefined,
      callbackAfterMs: undefined,
      announceEveryMs: undefined,
    });
  });
});
