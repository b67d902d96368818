/** A promoted DR site answers calls while its store cannot recover (continuity rule 19e). */
import { open, rm } from 'node:fs/promises';
import { run } from '#ops/tooling/lab/shell.js';
import { DR_ADDRESS, DrSite, failuresOf, SLOW } from '#test/support/box/dr-site.js';
import { clock } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

/**
 * The launcher reads the file `recovered` before it starts rqlited in a new epoch, and blocks if that is a FIFO.
 * @returns A function that lets it continue.
 */
async function holdRecovery({ box }: DrSite): Promise<() => Promise<void>> {
  const path = `${await box.rootOf('d')}/var/lib/wardline/rqlite/recovered`;
  await run(['mkfifo', '--mode=666', path], { clock, deadlineMs: SLOW.deadlineMs });
  return async () => {
    const writer = await open(path, 'r+');
    await rm(path);
    await writer.close();
  };
}

spec('a promotion whose store is held back', { deadlineMs: 240_000 }, (it) => {
  it('rings the agents who were logged in, and no other, and stores the CDRs later', async (t) => {
    const site = await DrSite.create({ hasRelaxedTimers: true });
    t.defer(() => site.stop());
    await site.start();
    const { box, lab } = site;
    const untilReplicated = (agents: string): Promise<unknown> =>
      waitFor(
        'the replica has the logins',
        async () => {
          const rows = await site.query('SELECT agent_id FROM seat_logins WHERE agent_id NOTNULL ORDER BY 1');
          return rows.join() === agents || notYet(rows);
        },
        SLOW,
      );
    const leaving = await lab.plugIn('8006', { fallbacks: [{ address: DR_ADDRESS, port: 5060 }] });
    await lab.logIn(leaving, '1006');
    await untilReplicated('1005,1006');
    await lab.dialCode(leaving, '*12');
    await untilReplicated('1005');

    await site.cutPower();
    await site.untilSiteIsSilent();
    const release = await holdRecovery(site);
    const promotion = site.operate('promote');
    promotion.catch(() => undefined);
    const listSeats = async (): Promise<string> =>
      (await box.requestCallControl('d', 'seats'))
        .flatMap(({ extension, state, isReachable }) => (isReachable ? `${extension} ${state}` : []))
        .join();
    await waitFor(
      'an agent is logged in at the DR site',
      async () => (await listSeats()).includes('ready') || notYet(await listSeats()),
      { ...SLOW, deadlineMs: 40_000 },
    );
    assert.is(await listSeats(), '8005 ready,8006 loggedOut');
    await site.talk();
    assert.not.ok((await box.requestNode('d', 'drStatus')).own.isStoreReady);

    await release();
    assert.equal(failuresOf(await promotion), []);
    assert.equal(await site.endReasons('d'), ['completed']);
    await untilReplicated('1005');
  });
});
