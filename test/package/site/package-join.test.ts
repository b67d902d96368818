/**
 * Clean Debian containers with systemd become a site by the commands of the installation guide. It grows to four nodes,
 * a witness and a vault host, and a dead node is replaced.
 */
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { ContainerSite, type BuiltPackage } from '#test/support/containers/container-site.js';
import type { ConsoleCommand, Container } from '#test/support/containers/container.js';
import { GUIDE_COMMANDS } from '#test/support/containers/guide.js';
import {
  ANSWERS,
  DR_NODE,
  Operator,
  PARTNER,
  SLOW,
  waitForOutput,
} from '#test/support/containers/operator.js';
import { addAgents, callReception, startCarrier } from '#test/support/containers/telephones.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 280_000 };
const PKI = '/etc/wardline/pki';

const VAULT_HOST = { kind: 'vault', hostId: 'v', address: '10.77.0.5' } as const;
const SECOND_DR_NODE = {
  kind: 'dr',
  hostId: 'e',
  address: '10.78.0.2',
  serviceAddress: '10.78.0.12',
} as const;
const WITNESS = {
  kind: 'witness',
  hostId: 'w',
  address: '10.79.0.1',
  subnet: '10.79.0.0/24',
  gateway: '10.79.0.254',
} as const;

const earlierCa = createClusterCa('earlier-site');
/** The folder `ca` of an earlier site's recovery kit. */
const KIT = { 'ca.pem': earlierCa.certificate, 'ca-key.pem': earlierCa.key, 'data-key': createDataKeyFile() };

async function assertRefused(command: ConsoleCommand, message: RegExp): Promise<void> {
  assert.is(await command.exitCode, 1);
  assert.match(command.output(), message);
}

spec('a site that grows from the package', (it, before) => {
  let site: ContainerSite;
  let built: BuiltPackage;
  let a: Container, b: Container, d: Container, v: Container, spare: Container;
  let farm: UaFarm;
  let operator: Operator;

  async function assertWholeSite(voters = 3): Promise<void> {
    const password = await a.run(`printf operator:%s $(cat ${PKI}/operator-store-password) | base64 -w 0`);
    const nodes = await a.run(
      `openssl s_client -quiet -connect 10.77.0.1:4001 -cert ${PKI}/operator.pem -key ${PKI}/operator-key.pem; true`,
      `GET /status HTTP/1.0\r\nAuthorization: Basic ${password}\r\n\r\n`,
    );
    assert.is(nodes.match(/"suffrage":"Voter"/g)?.length, voters, nodes);
    const isWhole = async () => {
      const { nodes, addresses } = await operator.call('GET /api/live');
      const isServing = nodes.every(({ role, state, isControlReachable }) =>
        role === 'witness' ? state === 'voter' : state === 'fresh' && isControlReachable,
      );
      return (
        (isServing && addresses.every(({ holder, homeNodeId }) => holder === homeNodeId)) || notYet(nodes)
      );
    };
    await waitFor('every node serves its own address', isWhole, SLOW);
  }

  before({ deadlineMs: 600_000 }, async (t) => {
    site = await ContainerSite.start();
    t.defer(() => site.stop());
    built = await site.buildPackage();
    farm = await startCarrier(site);
    t.defer(() => farm.stop());
    [a, b, d, v] = await Promise.all([
      site.addMachine('a', '10.77.0.1', built),
      site.addMachine('b', '10.77.0.2', built),
      site.addMachine('d', '10.78.0.1', built),
      site.addMachine('v', VAULT_HOST.address, built),
    ]);
    for (const [name, content] of Object.entries(KIT))
      await a.run(`mkdir -p /tmp/ca && cat > /tmp/ca/${name}`, content);
    const keepCa = GUIDE_COMMANDS.keepCa.replace('FOLDER', '/tmp/ca');
    operator = await Operator.initialise(site, a, { ...ANSWERS, keys: undefined }, keepCa);
    await addAgents(farm, operator, 1);
  });

  it('admits a vault host, which takes over the vault and holds the key ceremony', LONG, async () => {
    await operator.join(v, VAULT_HOST);
    const { custodians, pin } = ANSWERS.keys;
    await v.run(`wardline vault init ${custodians.map((name) => `--custodian '${name}'`).join(' ')}`, pin);
    const hasKeys = async () => {
      const vaults = await operator.call('GET /api/vaults');
      return vaults.some(({ vaultId, state }) => vaultId === 'v' && state === 'unsealed') || notYet(vaults);
    };
    await waitFor("the panel shows the host's vault", hasKeys, SLOW);
    assert.is(await a.run('systemctl is-active wardline-vault; true'), 'inactive\n');
    assert.is(await v.run('grep -c \'"secrets"\' /var/lib/wardline/site/state.json; true'), '0\n');
  });

  it('admits a partner, after refusing a duplicate address and a wrong join key', LONG, async () => {
    const invite = (request: object) => operator.call('POST /api/membership/invitations', request);
    await assertRejects(invite({ ...PARTNER, serviceAddress: '10.77.0.11' }), /already used by a/);
    const { invitationId, token } = await invite(PARTNER);
    await assertRefused(operator.startJoin(b, token, 'AAAA-AAAA-AAAA-AAAA-AAAA'), /join key is wrong/);
    await b.run('test ! -e /etc/wardline');
    await operator.admit(invitationId, operator.startJoin(b, token));
  });

  it('admits a DR node, which makes three voters', LONG, async () => {
    await operator.join(d, DR_NODE);
    await assertWholeSite();
  });

  it('has the CA and the data key of the earlier site on the machines that joined', LONG, async () => {
    for (const machine of [a, b, d, v]) assert.is(await machine.run(`cat ${PKI}/ca.pem`), KIT['ca.pem']);
    for (const node of [a, b, d]) assert.is(await node.run(`cat ${PKI}/admin-data-key`), KIT['data-key']);
  });

  it('replaces a dead node', LONG, async () => {
    const replacement = { kind: 'replacement', hostId: 'b' } as const;
    await assertRejects(operator.call('POST /api/membership/invitations', replacement), /JOIN_HOST_RUNNING/);
    await b.powerOff();
    spare = await site.addMachine('spare', '10.77.0.2', built);
    await operator.join(spare, replacement);
    await assertWholeSite();
  });

  it('takes and records a call, with the agent who logged in before the site grew', LONG, async () => {
    await farm.register('8001');
    await callReception(farm);
    const isRecorded = async () => (await operator.call('POST /api/recordings/search', { limit: 1 })).length;
    await waitFor('the call has a recording', isRecorded, SLOW);
  });

  it("refuses the dead node's disk, which then stops itself", LONG, async () => {
    await spare.powerOff();
    await b.powerOn();
    const isStopped = async () => {
      const states = await b.run(
        'systemctl is-enabled wardline-host; systemctl is-active "wardline-*" | sort -u; true',
      );
      const running = await b.run('systemctl list-units --plain --no-legend --state=running "wardline-*"');
      return (states.startsWith('disabled') && running === '') || notYet([states, running]);
    };
    await waitFor('the old node has stopped its services', isStopped, SLOW);

    // A thief would lift the fence.
    await b.run('nft delete table arp wardline');
    const connect = (target: string, name: string, ca: string, request: string) =>
      b.start(
        `openssl s_client -quiet -connect ${target} -CAfile ${PKI}/${ca}.pem ` +
          `-cert ${PKI}/${name}.pem -key ${PKI}/${name}-key.pem`,
        request,
      );
    const post = (path: string, header = '') =>
      `POST ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n${header}Content-Length: 2\r\n\r\n{}`;
    const password = await b.run(`printf admin:%s $(cat ${PKI}/admin-store-password) | base64 -w 0`);
    await waitForOutput(connect('10.77.0.1:7445', 'admin', 'ca', post('/status')), /(PKI_REVOKED)/);
    await waitForOutput(
      connect(`${VAULT_HOST.address}:7446`, 'admin', 'ca', post('/status')),
      /(PKI_REVOKED)/,
    );
    await waitForOutput(
      connect('10.77.0.1:4001', 'admin', 'ca', post('/db/query', `Authorization: Basic ${password}\r\n`)),
      /(401 Unauthorized)/,
    );
    const raft = connect('10.77.0.1:4002', 'raft', 'raft-ca', '');
    await raft.exitCode;
    assert.match(raft.output(), /verify error/);
    const secretOf = (machine: Container) => machine.run('grep sharedSecret /etc/wardline/telephony.json');
    assert.is(await secretOf(d), await secretOf(a));
    assert.not.equal(await secretOf(b), await secretOf(a));
  });

  it(
    'admits a second DR node and a witness, whose vote outlasts the DR site',
    { deadlineMs: 600_000 },
    async () => {
      await b.powerOff();
      const [e, w] = await Promise.all([
        site.addMachine('e', SECOND_DR_NODE.address, built),
        site.addMachine('w', WITNESS.address, built),
        spare.powerOn(),
      ]);
      await spare.run('systemctl start wardline-host');
      await operator.join(e, SECOND_DR_NODE);
      await operator.join(w, WITNESS);
      await assertWholeSite(5);

      await Promise.all([d.powerOff(), e.powerOff()]);
      // A strong read needs three of the five votes.
      const commit = () => a.run('wardline store query --level strong "SELECT 1"');
      await waitFor('the pair and the witness are a quorum', commit, SLOW);
    },
  );
});
