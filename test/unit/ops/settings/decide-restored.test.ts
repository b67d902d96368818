import { decideRestored } from '#ops/settings/decide-restored.js';
import type { SettingKind } from '#ops/settings/setting-kind.js';
import { cases } from '#test/support/cases.js';

interface Given {
  readonly rule: SettingKind['restore'];
  /** The site's version and value. */
  readonly present?: readonly [number, unknown];
}

cases(
  'a setting of version 50 in a backup, restored at time 90,',
  ({ rule, present }: Given) => {
    const { version, hostId, value } = decideRestored(
      rule,
      { version: 50, hostId: 'old', value: ['saved'] },
      present && { version: present[0], hostId: 'b', value: present[1] },
      { hostId: 'a', nowWallMs: 90 },
    );
    return `${version} ${hostId} ${String(value)}`;
  },
  [
    ['returns to a site that lacks it', { rule: 'returns' }, '90 a saved'],
    ['returns over a later change', { rule: 'returns', present: [70, 'later'] }, '90 a saved'],
    [
      'returns over a change by a clock that is ahead',
      { rule: 'returns', present: [95, null] },
      '96 a saved',
    ],
    ['is not saved again if it is unchanged', { rule: 'returns', present: [70, ['saved']] }, '70 b saved'],
    ['keeps its version if later changes stay', { rule: 'laterStays' }, '50 old saved'],
    ['yields to a later change', { rule: 'laterStays', present: [51, 'later'] }, '51 b later'],
    ['yields to a later removal', { rule: 'laterStays', present: [70, null] }, '70 b null'],
    ['replaces a version that is not later', { rule: 'laterStays', present: [50, 'other'] }, '50 old saved'],
  ],
);
