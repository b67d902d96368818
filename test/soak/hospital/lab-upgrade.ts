/**
 * A rolling upgrade of a lab site, to a release that migrates the store. The panel's plan, the host services and the
 * upgrade job are the product's. The job runs in this process, and the lab stands in for apt, systemd and `wardline apply`.
 */
import { generateKeyPairSync } from 'node:crypto';
import { chmod, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { openLog } from '#cluster/base/log.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { hostsOf } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { pkiFiles } from '#firmware-config/paths/recording-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { issueCertificate } from '#firmware-config/secrets/cluster-ca.js';
import { labManager } from '#ops/host/lab-manager.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { Staging } from '#ops/tooling/lab/staging.js';
import { outcomeFile, stateFile } from '#ops/membership/state-files.js';
import { RELEASE_KEYS_FILE } from '#ops/release/release.js';
import { signPackage } from '#ops/release/signature.js';
import { UpgradeJob } from '#ops/upgrade/upgrade-job.js';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import type { UpgradeView } from '#web-admin/features/site/upgrade/schemas.js';
import { clock } from '#test/support/box/test-box.js';
import { LATEST_SCHEMA, versionAhead, writeLaterRelease } from '#test/support/containers/later-release.js';
import type { RecordingClient } from '#test/support/panel/recording-client.js';
import { projectRoot } from '#test/support/project-files.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { SLOW, type Day } from './day.js';
import { followOperation, untilInSync } from './events.js';

const [OLD, NEW] = [versionAhead(0), versionAhead(1)];
const HOST_IDS = hostsOf(parseSite(labSite())).map(({ id }) => id);
const KEYS = generateKeyPairSync('ed25519');
const JOB_POLL_INTERVAL_MS = 500;
const log = openLog({ name: 'upgrade', destination: { write: () => undefined } });

const managerOf = (box: Box, hostId: string) => labManager(`${box.stateFolder}/${hostId}`, clock);

async function listPids(box: Box): Promise<readonly string[]> {
  const lists = HOST_IDS.map(async (id) =>
    (await box.status(id)).services.map(({ name, pid }) => `${id} ${name} ${String(pid)}`),
  );
  return (await Promise.all(lists)).flat();
}

export class LabUpgrade {
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  /** Builds the new release, and gives each machine this checkout as its active one. */
  static async prepare(): Promise<LabUpgrade> {
    const folder = await mkdtemp(`${tmpdir()}/wardline-releases-`);
    const upgrade = new LabUpgrade(folder);
    await chmod(folder, 0o755);
    await writeLaterRelease(`${folder}/new`, { ahead: 1, hasSameSettings: true });
    // The services' users may be unable to read the checkout, to which both releases link.
    const staging = new Staging(`${folder}/old`);
    const old = staging.addRelease(projectRoot);
    await staging.copy(clock);
    await rm(`${folder}/new/node_modules`);
    await symlink(`${old}/node_modules`, `${folder}/new/node_modules`);
    for (const link of HOST_IDS.map((id) => upgrade.releaseOf(id))) {
      await mkdir(`${link}-releases`);
      await symlink(old, `${link}-releases/${OLD}`);
      await symlink(`${link}-releases/${OLD}`, link);
    }
    return upgrade;
  }

  /** Returns the link to a machine's active release. */
  releaseOf(hostId: string): string {
    return `${this.#folder}/host-${hostId}`;
  }

  remove(): Promise<void> {
    return rm(this.#folder, { recursive: true, force: true });
  }

  async run(day: Day, panel: RecordingClient): Promise<void> {
    const { box } = day;
    const nodes = await Promise.all(HOST_IDS.map((id) => this.#enrol(box, id)));
    const operationId = await this.#start(panel);
    const oldPids = await listPids(box);
    const end = new AbortController();
    const jobs = nodes.map(async (node) => {
      const job = await this.#createJob(box, node);
      while (!end.signal.aborted) {
        await job.run();
        await clock.sleep(JOB_POLL_INTERVAL_MS);
      }
    });
    await Promise.race([followOperation(day, panel, operationId), ...jobs]).finally(() => {
      end.abort();
    });
    await untilInSync(day);

    const { machines } = await panel.call<UpgradeView>('operations', 'upgrade');
    day.expectAtLeast(
      'upgraded machines',
      machines.filter((one) => one.release === NEW).length,
      HOST_IDS.length,
    );
    day.expectNone(
      'processes left from the old release',
      (await listPids(box)).filter((one) => oldPids.includes(one)),
    );
    const [[schema] = []] = await day.query('SELECT MAX(version) FROM schema_version');
    day.expectAtLeast("the store's schema version", Number(schema), LATEST_SCHEMA + 1);
  }

  /**
   * Gives a machine what its host service needs from `wardline init` or `wardline join`.
   * @returns Its config, with the paths under which this process sees its files.
   */
  async #enrol(box: Box, nodeId: string): Promise<NodeConfig> {
    const root = await box.rootOf(nodeId);
    const paths = {
      wardline: this.releaseOf(nodeId),
      config: `${root}/etc/wardline`,
      data: `${root}/var/lib/wardline`,
    };
    const node = parseNode({ version: 1, nodeId, paths });
    const { certificate, key } = issueCertificate(box.ca, `host.${nodeId}`, clock.wallMs());
    await writeFile(pkiFiles(node, 'host').cert, certificate);
    await writeFile(pkiFiles(node, 'host').key, key, { mode: 0o600 });
    await writeFile(
      `${paths.config}/${RELEASE_KEYS_FILE}`,
      KEYS.publicKey.export({ format: 'pem', type: 'spki' }),
    );
    await outcomeFile(node).write({ revision: 1 });
    await stateFile(node).write({ revision: 1, site: box.site, publicKeys: {}, revoked: [] });
    await managerOf(box, nodeId).control('host', 'restart');
    return node;
  }

  /** Uploads a signed package. Two people start the upgrade, because the site has had no failover drill. */
  async #start(panel: RecordingClient): Promise<string> {
    const file = `${this.#folder}/package.deb`;
    await writeFile(file, 'The lab installs the release from a folder.');
    await signPackage(file, NEW, KEYS.privateKey);
    const base64 = await readFile(file, 'base64');
    const read = (): Promise<UpgradeView> => panel.call('operations', 'upgrade');
    const isReady = async () => {
      const { version, refusals } = await read();
      if (version === null) {
        await panel.call('operations', 'upgrade/package', { offset: 0, base64 }, 'PUT');
        await panel.call('operations', 'upgrade/package/finish', {});
      }
      return refusals.map(({ code }) => code).join() === 'UPGRADE_NO_DRILL' || notYet(refusals);
    };
    await waitFor('the site is ready for the upgrade', isReady, SLOW);
    const request = { kind: 'upgradeOverride', subject: NEW, reason: 'soak test', hours: 1 };
    const { approvalId } = await panel.call<ApprovalView>('operations', 'approvals', request);
    await panel.call('dutyManager', `approvals/${approvalId}/decision`, { decision: 'approve' });
    return waitFor('the upgrade has started', async () => (await read()).operationId, SLOW);
  }

  async #createJob(box: Box, node: NodeConfig): Promise<UpgradeJob> {
    const { nodeId, paths } = node;
    const manager = managerOf(box, nodeId);
    const services = (await box.status(nodeId)).services.map(({ name }) => name);
    const until = (state: string, names: readonly string[], intervalMs: number) =>
      waitFor(
        `${names.join(', ')} on ${nodeId}: ${state}`,
        async () => (await manager.status(names)).every((one) => one.state === state),
        { ...SLOW, intervalMs },
      );
    return new UpgradeJob({
      node,
      run: async (...command) => {
        if (command.includes('apt-get'))
          await symlink(`${this.#folder}/new`, `${paths.wardline}-releases/${NEW}`);
        if (command.includes('apply-locked')) {
          await manager.restartAll(services);
          await until('running', services, 500);
        }
        return '';
      },
      stopServices: async () => {
        for (const service of services.toReversed()) {
          await manager.control(service, 'stop');
          await until('stopped', [service], 50);
        }
      },
      updateDebian: async () => false,
      countCalls: async () => (await box.requestCallControl(nodeId, 'calls').catch(() => [])).length,
      clock,
      log,
    });
  }
}
