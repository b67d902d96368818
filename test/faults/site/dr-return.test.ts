/**
 * Three promotions and failbacks with the `wardline` command. Each has its own faults at the DR site, and its own order in
 * which the old nodes return. dr-promotion.test.ts has the fourth order: B first with the WAN cut.
 */
import { decideRejoinState } from '#cluster/dr/preconditions.js';
import { issueCertificate } from '#firmware-config/secrets/cluster-ca.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { DrSite, failuresOf, findingOf, SLOW } from '#test/support/box/dr-site.js';
import { clock, requestStore, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const HOUR_MS = 3_600_000;

spec('promotion and failback from the command line', { deadlineMs: 150_000 }, (it, before) => {
  let site: DrSite;

  async function loseSite(): Promise<void> {
    await site.talk();
    await site.endReasons('d');
    await site.cutPower();
    await site.untilSiteIsSilent();
  }

  /** Checks after each step that the DR node still leads its store. */
  async function returnAndFailBack(order: readonly string[], isWanCut: boolean): Promise<void> {
    const { box } = site;
    const { epoch } = (await box.requestNode('d', 'drStatus')).own;
    const assertDrLeads = async (): Promise<void> => {
      assert.is((await box.inspect('d')).raft?.leaderId.split('.')[0], 'd');
      await site.endReasons('d');
    };
    const untilRejoined = (ids: readonly string[]): Promise<unknown> =>
      waitFor(
        `${ids.join(' and ')} rejoined`,
        async () => {
          const reports = await Promise.all(
            ids.map(async (id) => (await box.requestNode(id, 'drStatus')).own),
          );
          return (
            reports.every((own) => own.epoch === epoch && own.isStoreReady && own.isFenced) || notYet(reports)
          );
        },
        SLOW,
      );
    if (isWanCut) for (const id of SITE_NODES) await box.partition(id, 'd');
    for (const id of order) {
      await box.powerOn(id);
      if (!isWanCut) await untilRejoined([id]);
      await assertDrLeads();
    }
    if (isWanCut) {
      await waitFor(
        'the old nodes have a quorum',
        async () => (await box.requestNode('a', 'drStatus')).hasLeader,
        SLOW,
      );
      await box.heal();
      await untilRejoined(order);
      await assertDrLeads();
    }
    await site.registerPhones();
    // The failback goes by the DR node's last poll of the old nodes.
    await waitFor(
      'the DR node has seen them rejoin',
      async () => {
        const states = (await box.requestNode('d', 'drStatus')).peers.map((peer) =>
          decideRejoinState(peer, epoch),
        );
        return states.every((state) => state === 'replica') || notYet(states);
      },
      SLOW,
    );
    assert.equal(failuresOf(await site.operate('failback')), []);
    await site.talk();
    assert.is((await site.endReasons('a')).length, 1);
  }

  async function installCertificate(issuedWallMs: number): Promise<void> {
    const { box } = site;
    const { certificate, key } = issueCertificate(box.ca, 'node.d', issuedWallMs);
    for (const [name, input] of Object.entries({ 'node-key.pem': key, 'node.pem': certificate }))
      await run(diesWithParent(await box.commandOn('d', ['tee', `/etc/wardline/pki/${name}`])), {
        clock,
        input,
      });
  }

  before(async (t) => {
    site = await DrSite.create({ extensions: ['8001', '8005'] });
    t.defer(() => site.stop());
    await site.start();
  });

  it('refuses on a full disk and a second time, and measures RPO and RTO; A returns first', async () => {
    const { box, lab } = site;
    assert.match(await site.wardline('promote'), /primary site still responds/);
    await loseSite();
    await box.fillDisk('d');
    assert.match(await site.wardline('promote'), /0 MiB of free disk space.*Free space on its data disk/s);
    await lab.dialCode({ extension: '8001', hz: 0 }, '*11*1001*4001#');
    await site.talk('01065129120');
    await box.freeDisk('d');

    const first = site.operate('promote');
    await waitFor(
      'the site is fenced',
      async () => (await box.requestNode('d', 'drStatus')).own.epoch === 1,
      SLOW,
    );
    const second = await site.wardline('promote', '--override');
    assert.match(second, /already been promoted.*No second promotion is needed/s);
    const promotion = await first;
    assert.equal([failuresOf(promotion), promotion.participants], [[], ['Wang']]);
    const [rpoMs = NaN, rtoMs = NaN] = ['rpoMs', 'rtoMs'].map((name) => Number(findingOf(promotion, name)));
    assert.ok(rpoMs > 0 && rpoMs < 5000 && rtoMs > rpoMs, `RPO ${String(rpoMs)}, RTO ${String(rtoMs)}`);
    await site.talk();
    await returnAndFailBack(['a', 'b'], false);
  });

  it('warns of a clock that is behind its records, and survives a kill of its runner; B returns first', async () => {
    const { box } = site;
    const execute = (statement: readonly unknown[]): Promise<string> =>
      requestStore(box, 'd', { path: 'db/execute', user: 'calls', body: [statement] });
    // A record from the future stands for a clock that is behind.
    const insert =
      "INSERT INTO calls (call_id, generation, revision, opened_wall_ms) VALUES ('future', 1, 0, ?)";
    await execute([insert, Math.floor(clock.wallMs()) + 2 * HOUR_MS]);
    await loseSite();
    const running = site.wardline('promote');
    await waitFor(
      'the site is fenced',
      async () => (await box.requestNode('d', 'drStatus')).own.epoch === 2,
      {
        deadlineMs: SLOW.deadlineMs,
      },
    );
    await box.killService('d', 'admin');
    const output = await running;
    assert.match(output, /clock seems to be wrong by 1:5\d:\d\d/);
    assert.match(output, /DR promotion: passed/);
    assert.not.match(output, /RTO/);
    await site.talk();
    await returnAndFailBack(['b', 'a'], false);
    await execute(["DELETE FROM calls WHERE call_id = 'future'"]);
  });

  it('names an expired certificate and takes calls anyway; A returns first with the WAN cut', async () => {
    await installCertificate(clock.wallMs() - 900 * 24 * HOUR_MS);
    await site.box.killService('d', 'node');
    await loseSite();
    const promotion = await site.operate('promote');
    assert.is(failuresOf(promotion).length, 1, failuresOf(promotion).join());
    assert.match(
      failuresOf(promotion).join(),
      /^recoverStore: .*certificate of "node" expired at .*renew it/,
    );
    await site.talk();
    await installCertificate(clock.wallMs());
    await returnAndFailBack(['a', 'b'], true);
  });
});
