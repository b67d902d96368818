/** Raises the alarms for the settings that fail, expire or were lost. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { CertificateSummary, MadeSettings } from '#cluster/contracts/site-settings.js';
import type { Parts } from './feature.js';
import { listLost } from './lost-settings.js';
import { SETTING_NAMES } from './model/names.js';
import { forgetEntered } from './settings-backup.js';

const WARNING_DAYS = 30;

/** The panel and the SIP engine report their own certificates. */
function listExpiring({ clock, settings }: Parts, made: MadeSettings): readonly FeatureAlarm[] {
  return ['chatCertificate', 'carrierCas'].flatMap((of): FeatureAlarm[] => {
    const certificates = (made[of]?.shown ?? []) as readonly CertificateSummary[];
    const leftMs = Math.min(...certificates.map(({ expiresWallMs }) => expiresWallMs)) - clock.wallMs();
    if (leftMs > WARNING_DAYS * DAY_MS) return [];
    const days = String(Math.max(0, Math.floor(leftMs / DAY_MS)));
    return [{ code: 'certificateExpiring', severity: 'warning', params: { node: settings.node, of, days } }];
  });
}

/** Returns a filter for what its previous call had too. A node that has just started or joined needs a moment. */
function createLastingFilter(): (found: readonly string[]) => readonly string[] {
  let before: readonly string[] = [];
  return (found) => {
    const lasting = found.filter((one) => before.includes(one));
    before = found;
    return lasting;
  };
}

export function setUp(parts: Parts): void {
  const [keepFailing, keepLost] = [createLastingFilter(), createLastingFilter()];
  let alarms: readonly FeatureAlarm[] = [];
  let lost = '';
  parts.live.addAlarms((): readonly FeatureAlarm[] =>
    lost === ''
      ? alarms
      : [...alarms, { code: 'siteSettingsLost', severity: 'warning', params: { siteSettings: lost } }],
  );
  parts.schedule({
    name: 'site-settings',
    cron: '* * * * *',
    run: async () => {
      // A host service or store that does not answer has its own alarm.
      const review = await parts.commands
        .ask('host', 'reviewSettings', { names: SETTING_NAMES })
        .catch(() => undefined);
      if (review === undefined) return;
      const { made, failingHostIds } = review;
      alarms = [
        ...listExpiring(parts, made),
        ...keepFailing(failingHostIds).map((node): FeatureAlarm => ({
          code: 'siteSettingsFailing',
          severity: 'warning',
          params: { node },
        })),
      ];
      const missing = await forgetEntered(parts)
        .then(() => listLost(parts, made))
        .catch(() => undefined);
      if (missing === undefined) return;
      lost = keepLost([...new Set(missing.map(({ name }) => name))]).join(',');
    },
  });
}
