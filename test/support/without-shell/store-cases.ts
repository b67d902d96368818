/** The store of a pair is damaged. console-recovery.test.ts has the procedures of a single node. */
import { randomUUID } from 'node:crypto';
import { ALONE, FILE, INSERT, NAME, PASSPHRASE, use, YES } from '../containers/console-steps.js';
import { SLOW } from '../containers/operator.js';
import { assert, type Define } from '../spec.js';
import { waitFor } from '../wait.js';
import type { AppliancePair } from './appliance-pair.js';

const STORE = 'Recovery > Store';

export function storeCases(it: Define, get: () => AppliancePair): void {
  it('empties the store on both nodes, and restores a backup from a file', async (t) => {
    const { a, b, operator } = get();
    // A setting would prove nothing, because the running services write theirs back.
    const ticket = {
      requestKey: randomUUID(),
      type: 'complaint',
      department: 'reception',
      subject: 'A bill',
    };
    const hasTicket = async () => (await b.run('wardline store query "SELECT 1 FROM tickets"')) !== '';
    await operator.call('POST /api/tickets', ticket);
    await a.run('cd ~root && wardline backup create && wardline backup download latest');
    await use(t, a, 'Key vault > Save the recovery kit', INSERT, PASSPHRASE, PASSPHRASE);

    await b.run('systemctl stop wardline-rqlited');
    assert.match(await use(t, b, `${STORE} > Repair a sole voter's snapshot`), 'not the sole voter');
    for (const machine of [a, b]) await use(t, machine, `${STORE} > Empty the store`, NAME);
    for (const machine of [a, b]) await use(t, machine, `${STORE} > Start the store`);
    await waitFor('the store is empty', async () => !(await hasTicket()), SLOW);
    const answers = [YES, ...FILE, [/for a file: /, ''], ...FILE, ...ALONE, PASSPHRASE] as const;
    assert.match(await use(t, a, 'Recovery > Restore a backup', ...answers), 'Restore: passed');
    assert.ok(await hasTicket());
  });
}
