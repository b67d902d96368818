/** The rotation of the site's keys, with the panel's plan and real host services on loopback addresses. */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { createClient } from '#cluster/base/contract.js';
import type { RotationPhase } from '#cluster/contracts/membership.js';
import { trustedCasOf, withoutRetiredCas } from '#cluster/base/ca-file.js';
import { readCredentials, type Credentials } from '#cluster/pki/credentials.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { findSigner, signValue } from '#cluster/pki/signature.js';
import { DataKey } from '#cluster/store/data-key.js';
import { Store } from '#cluster/store/store.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { getHost } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { pkiFiles, pkiFolder } from '#firmware-config/paths/recording-files.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { deriveSealKey } from '#firmware-config/secrets/seal-key.js';
import { createMembers } from '#ops/tooling/lab/lab-members.js';
import { applyInLab, bootMember, type LabMember } from '#ops/tooling/lab/machine/lab-apply.js';
import type { PeerContract } from '#ops/membership/contract.js';
import { admitHost } from '#ops/membership/grow-site.js';
import { MembershipService } from '#ops/membership/membership-service.js';
import { describeRotation, enterPhase } from '#ops/membership/rotate-keys.js';
import {
  createPrivatePem,
  getFullState,
  mapKeys,
  stateFile,
  toPublicPem,
} from '#ops/membership/state-files.js';
import { rotationPlan } from '#web-admin/features/governance/key-rotation/rotation-plan.js';
import { runWithCrashes, SleeplessClock } from '#test/support/run-with-crashes.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { createSeals } from '#test/support/store/test-seals.js';

const log = openLog({ name: 'test', level: 'silent' });
const site = parseSite({
  ...(JSON.parse(JSON.stringify(exampleSite('two-two-one')).replaceAll('"10.', '"127.1')) as object),
  vaults: [{ id: 'v', location: 'site', address: '127.177.0.40' }],
  ports: { host: 10_000 + (process.pid % 10_000) },
});

function connect(credentials: Credentials, hostId: string) {
  const { address } = getHost(site, hostId);
  return mtlsClient<PeerContract>({
    credentials,
    peer: { service: 'host', hostId },
    address,
    port: site.ports.host,
    deadlineMs: 20_000,
  });
}

async function openHost(t: TestContext, id: string, member: LabMember) {
  const folder = makeFolder(t);
  const node = parseNode({ version: 1, nodeId: id, paths: { data: folder, config: folder } });
  await bootMember(node, member, Date.now());
  const credentials = await readCredentials(pkiFiles(node, 'host'));
  const restarts: string[] = [];
  let applying = Promise.resolve();
  const apply = () =>
    applyInLab(node, Date.now(), async (names) => {
      restarts.push(...names);
      Object.assign(credentials, await readCredentials(pkiFiles(node, 'host')));
    });
  const service = new MembershipService({
    node,
    credentials,
    startApply: () => (applying = applying.then(apply)),
    openFirewall: async () => undefined,
    readVersions: async () => ({ wardline: '', redis: '', rtpengine: '' }),
    clock: new RealClock(),
    log,
  });
  const server = service.createServer(credentials);
  const start = () => once(server.listen(site.ports.host, getHost(site, id).address), 'listening');
  const stop = (): void => {
    server.close().closeAllConnections();
  };
  await start();
  t.defer(stop);
  const read = (name: string): string => readFileSync(`${pkiFolder(node)}/${name}`, 'utf8');
  return { ...getHost(site, id), node, credentials, service, restarts, read, start, stop };
}

type Host = Awaited<ReturnType<typeof openHost>>;

function isRaftPeer(certificate: string, { read }: Host): boolean {
  return trustedCasOf(read('raft-ca.pem')).some((ca) =>
    new X509Certificate(certificate).verify(new X509Certificate(ca).publicKey),
  );
}

async function assertWorkTogether(one: Host, other: Host): Promise<void> {
  await connect(one.credentials, other.id)('ping');
  for (const [from, to] of [
    [one, other],
    [other, one],
  ] as const) {
    if (from.role !== 'vault' && to.role !== 'vault') assert.ok(isRaftPeer(from.read('raft.pem'), to));
    if (from.role !== 'full' || to.role !== 'full') continue;
    for (const file of ['calls-data-key', 'admin-seal-key'])
      assert.ok(to.read(file).includes(from.read(file).split('\n')[0]!), file);
  }
}

spec('rotating the site keys', { deadlineMs: 60_000 }, (it, before) => {
  const old = { ca: createClusterCa(site.siteId), dataKey: createDataKeyFile(), sharedSecret: '00' };
  let hosts: Host[];
  let stolen: { credentials: Credentials; raft: string };
  const hostOf = (id: string): Host => hosts.find((one) => one.id === id)!;
  const revisionOf = async (id: string) => (await stateFile(hostOf(id).node).get()).revision;
  const advance = async (phase: RotationPhase, rotation = 1) =>
    hostOf('b').service.handlers.advanceRotation({ rotation, phase, hostId: 'a' });

  before({ deadlineMs: 60_000 }, async (t) => {
    hosts = await Promise.all(
      [...createMembers(site, old, Date.now())].map(([id, member]) => openHost(t, id, member)),
    );
    stolen = { credentials: { ...hostOf('b').credentials }, raft: hostOf('b').read('raft.pem') };
  });

  it('creates no key while a member is missing, or for a witness or vault host', async () => {
    hostOf('d').stop();
    await assertRejects(advance('trust'), /d does not respond/);
    await assertRejects(async () => hostOf('b').service.handlers.checkRotation({}), /d does not respond/);
    await hostOf('d').start();
    await hostOf('b').service.handlers.checkRotation({});
    for (const id of ['w', 'v']) {
      const ask = connect(hostOf(id).credentials, 'a');
      await assertRejects(
        ask('advanceRotation', { rotation: 1, phase: 'trust', hostId: 'a' }),
        /may not call/,
      );
    }
    assert.is(await revisionOf('a'), 1);
  });

  it('lets no panel choose the CA, skip a phase or leave a host behind', async () => {
    await assertRejects(advance('use'), /not at the requested step/);
    const ca = createClusterCa('attacker');
    const request = { rotation: 1, phase: 'trust', hostId: 'a', ca, otherCa: ca, secrets: { ca } } as const;
    await hostOf('a').service.handlers.advanceRotation(request);
    assert.is(trustedCasOf(hostOf('a').credentials.ca).length, 2);
    assert.not.ok(hostOf('a').credentials.ca.includes(ca.certificate));
    await assertRejects(advance('use'), /has not applied the latest change/);
    await assertRejects(advance('trust', 2), /not at the requested step/);
    assert.is(await revisionOf('a'), 2);
  });

  it('gives a host the next phase only in its turn', async () => {
    await hostOf('d').service.maintain();
    assert.is(await revisionOf('d'), 1);
  });

  it('continues on another node after a crash in every step, and the hosts work together throughout', async () => {
    const { hostIds } = await hostOf('b').service.handlers.rotationStatus({});
    const backupKeyParents = new Set<string | undefined>();
    const store = { query: async () => [], execute: async () => undefined };
    const planAt = (term: number) => {
      const { service, read } = hostOf(['a', 'b', 'd'][term % 3]!);
      const readKey = () => DataKey.parse(read('admin-data-key'));
      return rotationPlan({
        host: createClient(async (method, params) =>
          (service.handlers as unknown as RpcMethods)[method]?.(params),
        ),
        checkReplicas: async () => undefined,
        keyring: { rotate: async () => String(backupKeyParents.add(readKey().ids[0]).size) },
        store: new Store(store, new SleeplessClock()),
        seals: createSeals(store),
        dataKey: readKey(),
        clock: new SleeplessClock(),
      });
    };
    const { steps, term } = await runWithCrashes(
      planAt,
      { rotation: '1', rotationHosts: hostIds.join(' ') },
      async (stepId) => {
        const changed = hostOf(stepId.split(':')[1] ?? 'a');
        for (const other of hosts) if (other !== changed) await assertWorkTogether(changed, other);
      },
    );
    assert.is(term, steps.length + 1);
    const { ids } = DataKey.parse(hostOf('d').read('calls-data-key'));
    assert.equal(ids.slice(1), DataKey.parse(old.dataKey).ids);
    assert.equal(
      [...backupKeyParents],
      [ids[0]],
      'the new backup key must not be stored under the old data key',
    );
    for (const { id } of hosts) assert.is(await revisionOf(id), 5);
  });

  it('has restarted neither call handling nor a vault', () => {
    assert.equal([...new Set(hosts.flatMap(({ restarts }) => restarts))], ['raft-guard', 'rqlited', 'admin']);
  });

  it('refuses the old certificates, and still verifies what they have signed', async () => {
    const signature = signValue(stolen.credentials, 'test', {});
    for (const host of hosts) {
      const { ca } = host.credentials;
      await assertRejects(connect({ ...stolen.credentials, ca }, host.id)('ping'), /the peer may not call/);
      if (host.role !== 'vault') assert.not.ok(isRaftPeer(stolen.raft, host));
      if (host.role === 'full') assert.not.ok(host.read('admin-seal-key').includes(deriveSealKey(old.ca)));
      assert.is(findSigner(ca, 'test', {}, signature)?.hostId, 'b');
      assert.is(findSigner(withoutRetiredCas(ca), 'test', {}, signature), undefined);
    }
  });

  it('gives a witness and a vault host neither the data key nor the key of the CA', async () => {
    const { dataKey, ca } = (await getFullState(hostOf('a').node)).secrets;
    for (const id of ['w', 'v']) {
      const state = JSON.stringify(await stateFile(hostOf(id).node).get());
      for (const secret of [dataKey.split('\n')[0]!, ca.key.split('\n')[2]!])
        assert.not.ok(state.includes(secret));
    }
  });

  it('advises another rotation after a replacement, with keys that do not follow from the stolen state', async () => {
    const state = await getFullState(hostOf('a').node);
    const replaced = await admitHost(
      state,
      { kind: 'replacement', hostId: 'b' },
      mapKeys(() => toPublicPem(createPrivatePem())),
    );
    const rotate = () =>
      (['trust', 'use', 'retire', 'done'] as const).reduce(
        (last, phase) => enterPhase(last, phase, 0),
        replaced,
      );
    const [ours, thiefs] = [rotate(), rotate()];
    assert.equal(
      [state, replaced, ours].map((one) => describeRotation(one).hasReplacedHost),
      [false, true, false],
    );
    assert.is.not(ours.secrets.ca.key, thiefs.secrets.ca.key);
    assert.is.not(ours.secrets.dataKey, thiefs.secrets.dataKey);
    assert.ok(findSigner(ours.secrets.ca.certificate, 'test', {}, signValue(stolen.credentials, 'test', {})));
  });
});
