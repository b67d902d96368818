/** The settings outside the store, in a backup and after its restore (docs/adr/0165). */
import { MINUTE_MS } from '#cluster/base/durations.js';
import { fieldsOf } from '#cluster/base/json.js';
import type { FileSettings } from '#cluster/contracts/site-settings.js';
import type { SettingsBackupPort } from '#ops/backup/settings-backup-port.js';
import { findSetting } from '#ops/backup/target/target-setting.js';
import { textOf } from '#ops/settings/file-settings.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { changeRecord, dropFromRecord, listLost, readRecord, type RecordParts } from './lost-settings.js';
import { decideLost, isEntered, UNLISTED, type Observed } from './model/decide-lost.js';
import { SETTING_NAMES, type SettingName } from './model/names.js';

type Parts = Pick<RouteParts, 'archives' | 'clock' | 'commands' | 'dataKey' | 'log' | 'seals' | 'settings'> &
  RecordParts;

const APPLY_MS_MAX = 3 * MINUTE_MS;
const POLL_INTERVAL_MS = 1000;

function keysOf(
  hostId: string,
  { machine, siteFile, telephonyFile }: FileSettings,
  isOwn: boolean,
): Observed {
  const fields = Object.entries(isOwn ? { siteFile, telephonyFile } : {}).flatMap(([name, file]) =>
    Object.entries(file).map(([field, text]) => [`${name} ${field}`, text] as const),
  );
  const names = Object.keys(machine) as (keyof typeof machine)[] satisfies SettingName[];
  const own = names.map((name) => [`${name} ${hostId}`, machine[name]] as const);
  return Object.fromEntries([...fields, ...own]);
}

/** Never rejects: a backup must not fail because a machine is off. */
async function observeSettings(parts: Parts): Promise<Observed> {
  const { commands, archives, settings, log } = parts;
  const readMachine = (hostId: string): Promise<Observed> =>
    commands.ask('host', 'fileSettings', { hostId }).then(
      (files) => keysOf(hostId, files, hostId === settings.node),
      (error: unknown) => {
        log.warn({ err: error, hostId }, "cannot read a machine's settings");
        return { [`${UNLISTED} ${hostId}`]: '' };
      },
    );
  const readMachines = async (): Promise<Observed> => {
    const { hosts } = await commands.ask('host', 'membership');
    const hostIds = new Set([settings.node, ...hosts.map(({ id }) => id)]);
    return Object.assign({}, ...(await Promise.all([...hostIds].map(readMachine)))) as Observed;
  };
  const readBucket = async (): Promise<Observed> => {
    // Just after a restore, only this node's recorder has the settings.
    const results = await Promise.allSettled(archives.all.map(({ ask }) => ask('s3Settings')));
    const [newest] = results
      .flatMap((result) => (result.status === 'fulfilled' ? result.value : []))
      .toSorted((one, other) => other.updatedWallMs - one.updatedWallMs);
    if (newest === undefined) return { [UNLISTED]: '' };
    const { settings: s3 } = newest;
    return { recordingStorage: textOf(s3 ? { ...s3, caCertificate: undefined } : undefined) };
  };
  const readTarget = async (): Promise<Observed> => {
    const { kind, folder, share, endpoint, bucket } = fieldsOf((await findSetting(parts))?.location);
    return { backupTarget: textOf({ kind, folder, share, endpoint, bucket }) };
  };
  const all = await Promise.all(
    [readMachines, readBucket, readTarget].map((read) => read().catch(() => ({ [UNLISTED]: '' }))),
  );
  return Object.assign({}, ...all) as Observed;
}

export function openSettingsBackup(parts: Parts): SettingsBackupPort {
  const { commands, settings, clock, log } = parts;
  return {
    async read() {
      const [own, observed] = await Promise.all([
        commands.ask('host', 'backUpSettings').catch((error: unknown) => {
          log.warn({ err: error }, 'the backup lacks the settings of the host service');
          return { encrypted: null, made: {} };
        }),
        observeSettings(parts),
      ]);
      return { ...own, observed };
    },

    async restore(saved, isStoreLost) {
      const { encrypted = null, made = {}, observed = { [UNLISTED]: '' } } = saved ?? {};
      // The list comes first, so that it names what a failure leaves undone.
      const lost = decideLost(observed, await observeSettings(parts), isStoreLost);
      const entries = Object.entries(lost).map(([key, shown]) => [key, { version: 0, shown }] as const);
      await changeRecord(parts, (record) => ({ ...record, ...made, ...Object.fromEntries(entries) }));
      const result = encrypted === null ? null : await commands.ask('host', 'restoreSettings', { encrypted });
      await forgetEntered(parts);
      const left = await listLost(
        parts,
        (await commands.ask('host', 'reviewSettings', { names: SETTING_NAMES })).made,
      );
      const lists = {
        restoredSiteSettings: result?.restored ?? [],
        keptSiteSettings: result?.kept ?? [],
        lostSiteSettings: [...new Set(left.map(({ name }) => name))],
      };
      return {
        ...Object.fromEntries(
          Object.entries(lists).flatMap(([name, names]) =>
            names.length === 0 ? [] : [[name, names.join(',')]],
          ),
        ),
        ...(encrypted !== null && result === null && { backupWarning: 'settingsOfOtherCa' }),
      };
    },

    async untilApplied(signal) {
      for (const endMs = clock.monotonicMs() + APPLY_MS_MAX; clock.monotonicMs() < endMs;) {
        const { waiting } = await commands.ask('host', 'readSettings', { names: SETTING_NAMES });
        // A setting that fails has an alarm of its own.
        if (!waiting.some(({ hostId, problem }) => hostId === settings.node && problem === undefined)) return;
        await clock.sleep(POLL_INTERVAL_MS, signal);
      }
    },
  };
}

/** Takes the settings that are as before off the list, so that a later change does not bring them back. */
export async function forgetEntered(parts: Parts): Promise<void> {
  const listed = Object.entries(await readRecord(parts)).filter(([, { version }]) => version === 0);
  if (listed.every(([key]) => key.startsWith(UNLISTED))) return;
  const present = await observeSettings(parts);
  const entered = listed.flatMap(([key, { shown }]) =>
    !key.startsWith(UNLISTED) && isEntered(key, String(shown), present) ? key : [],
  );
  if (entered.length > 0) await dropFromRecord(parts, entered);
}
