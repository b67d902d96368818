/** The real settings services of a pair and a witness, in folders. Their commands are only recorded. */
import { mkdir } from 'node:fs/promises';
import { S3Config } from '#appliance/recorder/archive/s3-config.js';
import { RealClock } from '#cluster/base/clock.js';
import { createClient, implement } from '#cluster/base/contract.js';
import { S3_BACKUP_CONTRACT, type DatedS3Settings } from '#cluster/contracts/recorder-replication.js';
import { SETTINGS_PEER_CONTRACT, type SettingsPeerContract } from '#cluster/contracts/site-settings.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { membershipFolder } from '#firmware-config/paths/host-files.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { invalidParam } from '#ops/membership/membership-service.js';
import { stateFile, type SiteSecrets } from '#ops/membership/state-files.js';
import { applySettings } from '#ops/membership/apply-settings.js';
import { SETTING_KINDS } from '#ops/settings/kinds.js';
import { readSettings } from '#ops/membership/settings-files.js';
import { SettingsService } from '#ops/membership/settings-service.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import type { TestContext } from './spec.js';
import { makeFolder } from './store/make-folder.js';

/** The example site's host name. */
export const HOST_NAME = 'wardline.hospital.example';

export const SITE_CA = createClusterCa('hospital');

/** @param recorder What the recorders have in common. */
export async function openSettingsHosts(
  t: TestContext,
  ca = SITE_CA,
  recorder: { s3: DatedS3Settings } = { s3: { settings: null, updatedWallMs: 0 } },
) {
  const whole = parseSite(exampleSite('two-two-one'));
  const site = { ...whole, nodes: whole.nodes.filter(({ location }) => location !== 'dr') };
  const services = new Map<string, SettingsService>();
  /** By host ID, or `recorder`. */
  const faults = new Map<string, 'off' | 'replaced' | 'failing'>();
  const open = async (nodeId: string) => {
    const folder = makeFolder(t);
    const paths = { config: `${folder}/etc`, data: `${folder}/data` };
    const node = parseNode({ version: 1, nodeId, paths });
    await mkdir(membershipFolder(node), { recursive: true });
    await stateFile(node).write({
      revision: 1,
      site,
      publicKeys: {},
      revoked: [],
      secrets: { ca } as SiteSecrets,
    });
    const commands: string[] = [];
    const run = async (...command: string[]): Promise<string> => {
      if (faults.get(nodeId) === 'failing') throw new Error('the command failed');
      commands.push(command.join(' '));
      return '';
    };
    const apply = async () => applySettings(await readSettings(node), SETTING_KINDS, node, run);
    const service = new SettingsService({
      node,
      loadKinds: async () => SETTING_KINDS,
      connect: async (hostId) => {
        if (faults.get(hostId) === 'off') throw new Error('no answer');
        const methods = implement(
          SETTINGS_PEER_CONTRACT,
          services.get(hostId)!.peerHandlers(nodeId),
          invalidParam,
        );
        return createClient<SettingsPeerContract>(async (name, params) => methods[name]?.(params));
      },
      isMember: async (hostId) => faults.get(hostId) !== 'replaced',
      startApply: apply,
      recorder: createClient(async (name, params) => {
        if (faults.get('recorder') === 'off') throw new Error('no answer');
        const config = await S3Config.open(`${makeFolder(t)}/s3.json`, new RealClock());
        await config.adopt(recorder.s3);
        recorder.s3 = (await implement(S3_BACKUP_CONTRACT, config.backupHandlers, invalidParam)[name]?.(
          params,
        )) as DatedS3Settings;
        return recorder.s3;
      }),
      clock: new RealClock(),
    });
    services.set(nodeId, service);
    const change = async (name: string, value: unknown) =>
      (await service.handlers.changeSetting({ name, value })).shown;
    return { node, service, commands, apply, change };
  };
  const [a, b, w] = [await open('a'), await open('b'), await open('w')];
  return {
    a,
    b,
    w,
    faults,
    settle: async () => {
      for (const [hostId, service] of services) if (faults.get(hostId) !== 'off') await service.maintain();
    },
    /** Makes node a the host service of an in-memory panel. */
    serve: (answers: Map<string, unknown>) => {
      for (const [name, handle] of Object.entries(a.service.handlers)) answers.set(name, handle);
    },
  };
}
