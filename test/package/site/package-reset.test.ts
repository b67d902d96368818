/** A site shrinks again: machines are reset and removed, and one of them is set up again. */
import { ContainerSite } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { DR_NODE, Operator, PARTNER, SLOW } from '#test/support/containers/operator.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 280_000 };
const RESET = 'wardline reset --confirm "$(cat /proc/sys/kernel/hostname)"';
const IS_ERASED = [
  'test ! -e /etc/wardline -a ! -e /etc/wardline.erasing',
  'test -z "$(ls /var/lib/wardline; ls /etc/systemd/system | grep wardline-; nft list tables)"',
].join(' && ');

spec('resetting and removing machines', (it, before) => {
  let a: Container, b: Container, d: Container;
  let operator: Operator;

  /** The operation's last step writes to the store, so it passes only if the rest of the site has a quorum. */
  async function remove(hostId: string): Promise<void> {
    const start = () => operator.call('POST /api/membership/removals', { hostId, mayInterrupt: true });
    const { operationId } = await waitFor('the removal has started', start, SLOW);
    const { state, steps } = await operator.waitForOperation(operationId);
    assert.is(state, 'passed', JSON.stringify(steps));
    assert.not.ok((await operator.call('GET /api/membership')).hosts.some(({ id }) => id === hostId));
  }

  before({ deadlineMs: 600_000 }, async (t) => {
    const site = await ContainerSite.start();
    t.defer(() => site.stop());
    const built = await site.buildPackage();
    [a, b, d] = await Promise.all([
      site.addMachine('a', '10.77.0.1', built),
      site.addMachine('b', '10.77.0.2', built),
      site.addMachine('d', '10.78.0.1', built),
    ]);
    operator = await Operator.initialise(site, a);
    await operator.join(b, PARTNER);
  });

  it("refuses to erase the vault's only keys, or without the machine's name", LONG, async () => {
    await assertRejects(a.run(RESET), /the site has no backup target/);
    await assertRejects(b.run('wardline reset --confirm other'), /not the name of this machine/);
    await assertRejects(
      operator.call('POST /api/membership/removals', { hostId: 'b' }),
      /REMOVAL_HOST_RUNNING/,
    );
  });

  it('finishes a reset at the boot after a power cut', LONG, async () => {
    // The job waits here, so that the power fails after the point of no return.
    const dropIn = '/run/systemd/system/wardline-reset.service.d';
    await b.run(
      `mkdir -p ${dropIn}; cat > ${dropIn}/wait.conf; systemctl daemon-reload`,
      '[Service]\nExecStartPre=sleep 600\n',
    );
    b.start(RESET);
    await waitFor('the reset has begun', () => b.run('ls /etc/wardline.erasing'), SLOW);
    await b.powerOff();
    await b.powerOn();
    await waitFor('the machine is erased', () => b.run(`${IS_ERASED} && echo yes`), SLOW);
  });

  it('removes half of a pair, which gives the store its quorum back', LONG, async () => {
    await remove('b');
    assert.not.match(await a.run('ip -brief address'), String(PARTNER.serviceAddress));
  });

  it('admits the erased machine again, and a DR node', LONG, async () => {
    await operator.join(b, PARTNER);
    await operator.join(d, DR_NODE);
  });

  it('removes a dead node from three voters, and stops it when it returns', LONG, async () => {
    await b.powerOff();
    await remove('b');
    await b.powerOn();
    const isStopped = () =>
      b.run('! systemctl is-enabled wardline-host && ! systemctl is-active wardline-calls');
    await waitFor('the removed node has stopped itself', isStopped, SLOW);
  });

  it('resets and removes the DR node', LONG, async () => {
    assert.match(await d.run(RESET), /This machine is erased/);
    await d.run(IS_ERASED);
    await remove('d');
  });
});
