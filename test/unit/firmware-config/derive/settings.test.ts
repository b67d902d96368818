/** Tests the call-handling settings that the hospital edits in the panel. */
import type { TSchema } from 'typebox';
import { isOperatingError } from '#cluster/base/errors.js';
import { checkRoutingChange } from '#firmware-config/changes/check-routing-change.js';
import { checkSettingsChange } from '#firmware-config/changes/check-settings-change.js';
import type { Problem } from '#cluster/schema/problems.js';
import { SettingsSchema, type Settings } from '#cluster/schema/settings.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import { settingsOf, withSettings } from '#firmware-config/derive/settings.js';
import { LIMITS } from '#web-admin/features/console/settings/model/settings-limits.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const { telephony, routing } = parseExampleCalls(site);
const settings = settingsOf(telephony);
const QUEUE = { departmentId: 'reception', strategy: 'ringAll', ringMs: 20_000, maxWaitMs: 60_000 } as const;

const check = (input: unknown): string => checkSettingsChange(input, telephony, { routing, site });

function pathsOf(work: () => unknown): readonly string[] {
  try {
    work();
    return [];
  } catch (error) {
    if (!isOperatingError(error, 'CONFIG_INVALID')) throw error;
    return (error.details['problems'] as readonly Problem[]).map(({ path }) => path);
  }
}

interface Bounded {
  readonly minimum?: number;
  readonly maximum?: number;
}

/** Returns the schema at a dotted path, descending into arrays: `queues.ringMs` is a field of each queue. */
function schemaAt(path: string): Bounded {
  const parts = path.split('.');
  const found = parts.reduce<TSchema>((schema, part) => {
    const { properties, items } = schema as { properties?: Record<string, TSchema>; items?: TSchema };
    const fields = properties ?? (items as { properties?: Record<string, TSchema> } | undefined)?.properties;
    return fields?.[part] ?? {};
  }, SettingsSchema);
  return found;
}

spec('hospital settings', (it) => {
  it('are part of the telephony config and leave the rest of it unchanged', () => {
    assert.equal(withSettings(telephony, settings), telephony);
    const named = { ...settings, hospital: { zh: '仁和医院', en: 'Renhe Hospital' } };
    assert.equal(settingsOf(withSettings(telephony, named)), named);
    assert.equal(withSettings(withSettings(telephony, named), settings), telephony);
  });

  it('get a checksum when valid', () => {
    const changed: Settings = { ...settings, queues: [QUEUE], wrapUpMs: 5000 };
    const { config, isValidated } = openChecksummed('settings', JSON.parse(check(changed)));
    assert.equal([config, isValidated], [changed, true]);
  });

  it('are rejected by field when out of range, inconsistent, unknown or not editable', () => {
    assert.equal(
      pathsOf(() => check({ ...settings, wrapUpMs: -1 })),
      ['wrapUpMs'],
    );
    const queues = [{ ...QUEUE, maxWaitMs: 15_000 }];
    assert.equal(
      pathsOf(() => check({ ...settings, queues })),
      ['queues[0].maxWaitMs'],
    );
    const lost = [{ ...QUEUE, overflowTo: 'nowhere' }];
    assert.equal(
      pathsOf(() => check({ ...settings, queues: lost })),
      ['queues[0].overflowTo'],
    );
    assert.equal(
      pathsOf(() => check({ ...settings, seats: [] })),
      ['seats'],
    );
  });

  it('do not prevent removing a department from the routing config', () => {
    const travel = { id: 'travel', names: { zh: '旅行门诊', en: 'Travel clinic' } };
    const queues = [{ ...QUEUE, departmentId: travel.id }];
    const more = { ...routing, departments: [...routing.departments, travel] };
    const checksummed = checkSettingsChange({ ...settings, queues }, telephony, { routing: more, site });
    const { config } = openChecksummed('settings', JSON.parse(checksummed));
    const served = withSettings(telephony, config as Settings);
    assert.equal(
      pathsOf(() => checkRoutingChange(routing, served, site)),
      [],
    );
  });

  it('have the same limits as the panel page', () => {
    for (const [path, [least, most]] of Object.entries(LIMITS)) {
      const { minimum, maximum } = schemaAt(path);
      assert.equal([path, minimum, maximum], [path, least, most]);
    }
  });
});
