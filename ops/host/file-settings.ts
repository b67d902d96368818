/** Reads the settings in this machine's own files, for a backup and for the to-do list after a restore. */
import { lstat } from 'node:fs/promises';
import { findFileText, findJsonFile, ifMissing } from '#cluster/base/durable-file.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { FileSettings } from '#cluster/contracts/site-settings.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { UpsSettings } from '#cluster/schema/ups.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { readSetting } from '#firmware-config/load/recogniser-setting.js';
import { speechFiles } from '#firmware-config/paths/speech-files.js';
import { findStartReport } from '../hardware/start-report.js';
import { readSettings } from '../membership/settings-files.js';
import { stateFile } from '../membership/state-files.js';
import { RELEASE_KEYS_FILE } from '../release/release.js';
import { describeFiles } from '../settings/file-settings.js';
import type { HostContext } from './host-context.js';

export async function readFileSettings(
  { site, node, clock }: HostContext,
  ups: UpsSettings,
): Promise<FileSettings> {
  const { config } = node.paths;
  const [state, { hostName }, telephony, keys, recogniser, report] = await Promise.all([
    stateFile(node).find(),
    readSettings(node),
    findJsonFile(`${config}/telephony.json`),
    findFileText(`${config}/${RELEASE_KEYS_FILE}`),
    readServer(speechFiles(node).setting),
    findStartReport(clock.wallMs()),
  ]);
  const current = state?.site ?? site;
  return describeFiles({
    // The panel's name replaces that of the wizard.
    site: typeof hostName?.value === 'string' ? { ...current, hostName: hostName.value } : current,
    node,
    telephony: openChecksummed('telephony', telephony).config as Telephony | undefined,
    network: await readNetwork(node.paths),
    timeServer: state?.timeServer,
    ups,
    speechServer: recogniser,
    releaseKeys: keys && `SHA-256 ${sha256Of(keys)}`,
    unlocking: report?.checks.find(({ topic }) => topic === 'unlocking')?.finding,
  });
}

/** A link leads to a speech pack, whose files root does not open. */
async function readServer(path: string): Promise<string | undefined> {
  if ((await lstat(path).catch(ifMissing))?.isFile() !== true) return undefined;
  const setting = await readSetting(path);
  return setting.engine === 'funasr' ? setting.url : undefined;
}
