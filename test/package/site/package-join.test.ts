/** Clean Debian containers with systemd become a site of three nodes, and a dead one is replaced. */
import type { UaFarm } from '#ops/lab/ua-farm.js';
import { ContainerSite, type BuiltPackage } from '#test/support/containers/container-site.js';
import type { ConsoleCommand, Container } from '#test/support/containers/container.js';
import { DR_NODE, Operator, PARTNER, SLOW, waitForOutput } from '#test/support/containers/operator.js';
import { addAgents, callReception, startCarrier } from '#test/support/containers/telephones.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 280_000 };
const PKI = '/etc/wardline/pki';

async function assertRefused(command: ConsoleCommand, message: RegExp): Promise<void> {
  assert.is(await command.exitCode, 1);
  assert.match(command.output(), message);
}

spec('a site that grows from the package', (it, before) => {
  let site: ContainerSite;
  let built: BuiltPackage;
  let a: Container, b: Container, d: Container, spare: Container;
  let farm: UaFarm;
  let operator: Operator;

  async function assertWholeSite(): Promise<void> {
    const password = await a.run(`printf operator:%s $(cat ${PKI}/operator-store-password) | base64 -w 0`);
    const nodes = await a.run(
      `openssl s_client -quiet -connect 10.77.0.1:4001 -cert ${PKI}/operator.pem -key ${PKI}/operator-key.pem; true`,
      `GET /status HTTP/1.0\r\nAuthorization: Basic ${password}\r\n\r\n`,
    );
    assert.is(nodes.match(/"suffrage":"Voter"/g)?.length, 3, nodes);
    const isWhole = async () => {
      const { nodes, addresses } = await operator.call('GET /api/live');
      const isServing = nodes.every(
        ({ state, isControlReachable }) => state === 'fresh' && isControlReachable,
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
    [a, b, d] = await Promise.all([
      site.addMachine('a', '10.77.0.1', built),
      site.addMachine('b', '10.77.0.2', built),
      site.addMachine('d', '10.78.0.1', built),
    ]);
    operator = await Operator.initialise(site, a);
    await addAgents(farm, operator, 1);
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

  it('replaces a dead node', LONG, async () => {
    const replacement = { kind: 'replacement', hostId: 'b' } as const;
    await assertRejects(operator.call('POST /api/membership/invitations', replacement), /JOIN_HOST_RUNNING/);
    await b.powerOff();
    spare = await site.addMachine('spare', '10.77.0.2', built);
    await operator.join(spare, replacement);
    await assertWholeSite();
  });

  it('takes a call, with the agent who logged in before the site grew', LONG, async () => {
    await farm.register('8001');
    await callReception(farm);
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

    const connect = (port: number, name: string, ca: string, request: string) =>
      b.start(
        `openssl s_client -quiet -connect 10.77.0.1:${String(port)} -CAfile ${PKI}/${ca}.pem ` +
          `-cert ${PKI}/${name}.pem -key ${PKI}/${name}-key.pem`,
        request,
      );
    const post = (path: string, header = '') =>
      `POST ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n${header}Content-Length: 2\r\n\r\n{}`;
    const password = await b.run(`printf admin:%s $(cat ${PKI}/admin-store-password) | base64 -w 0`);
    await waitForOutput(connect(7445, 'admin', 'ca', post('/status')), /(PKI_REVOKED)/);
    await waitForOutput(connect(7446, 'admin', 'ca', post('/status')), /(PKI_REVOKED)/);
    await waitForOutput(
      connect(4001, 'admin', 'ca', post('/db/query', `Authorization: Basic ${password}\r\n`)),
      /(401 Unauthorized)/,
    );
    const raft = connect(4002, 'raft', 'raft-ca', '');
    await raft.exitCode;
    assert.match(raft.output(), /verify error/);
    const secretOf = (machine: Container) => machine.run('grep sharedSecret /etc/wardline/telephony.json');
    assert.is(await secretOf(d), await secretOf(a));
    assert.not.equal(await secretOf(b), await secretOf(a));
  });
});
