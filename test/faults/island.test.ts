/**
 * The whole site was without power and its DR site does not answer: calls are taken, and nothing is written (rule 6). Later the DR
 * site says that it serves the hospital (rule 7).
 */
import { fileURLToPath } from 'node:url';
import { getSpace } from '../../ops/lab/box-plan.js';
import { diesWithParent, inNamespace } from '../../ops/lab/shell.js';
import { CallLab, CARRIER_HZ, isOver, rings } from '../support/box/call-lab.js';
import { clock, makeTestBox, SITE_NODES } from '../support/box/test-box.js';
import { RunningProgram } from '../support/running-program.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const EMERGENCY = '01065129120';
const MAIN = '01065129000';
const SERVING_DR = fileURLToPath(new URL('../support/box/serving-dr-main.js', import.meta.url));
const PATIENT = '13800139000';
/** Several times what a record needs. */
const UNWRITTEN_MS = 3000;
/** Nodes have asked the DR site several times by then. */
const LOOKED = { deadlineMs: 30_000, intervalMs: 200 };

spec('a site that is switched on without its DR site', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;

  const areIslands = async (): Promise<readonly boolean[]> => {
    const said = await Promise.all(SITE_NODES.map((id) => box.nodeStatus(id)));
    return said.map(({ islandSinceWallMs }) => islandSinceWallMs !== null);
  };

  const countRecords = async (): Promise<unknown> =>
    (await lab.query(`SELECT count(*) FROM calls WHERE caller LIKE '%${PATIENT}%'`))[0]?.[0];

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    assert.equal(await areIslands(), [false, false]);
    for (const id of ['a', 'b', 'd']) await box.kill(id);
    for (const id of SITE_NODES) await box.powerOn(id);
  });

  it('takes calls, and keeps their records to itself', async () => {
    assert.equal(await areIslands(), [true, true]);
    const phone = await lab.plugIn('8001');
    await lab.logIn(phone, '1001');
    const patient = await lab.trunk.call('carrier', EMERGENCY, PATIENT);
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'a seat rings');
    await lab.phones.order({ do: 'answer', call: id });
    await lab.talk([lab.trunk, 'carrier', patient, CARRIER_HZ], [lab.phones, phone.extension, id, phone.hz]);
    await lab.trunk.order({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, phone.extension, id, isOver, 'the seat hears that it is over');
    // The two nodes are a majority of the store: it would take them.
    await waitFor('the store answers', async () => (await countRecords()) === 0);
    await clock.sleep(UNWRITTEN_MS);
    assert.is(await countRecords(), 0);
  });

  it('writes them when the DR site says that it has not taken over', async () => {
    await box.powerOn('d');
    await waitFor('no node is an island', async () => {
      const now = await areIslands();
      return !now.includes(true) || notYet(now);
    });
    await waitFor('the record is in the store', async () => {
      const count = await countRecords();
      return count === 1 || notYet(count);
    });
  });

  it('is fenced when the DR site serves: talks go on, emergencies are taken, others refused, nothing written', async (t) => {
    const phone = await lab.plugIn('8005');
    await lab.logIn(phone, '1005');
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'a seat rings');
    await lab.phones.order({ do: 'answer', call: id });
    await waitFor('the talk has its record', async () => (await countRecords()) === 2);
    await box.kill('d');
    await box.network.plug('d');
    const there = inNamespace(getSpace(box.plan, 'd').namespace, [process.execPath, SERVING_DR]);
    const [command, ...words] = diesWithParent(there);
    new RunningProgram(command, words).endWith(t, 'SIGKILL');
    await waitFor('both are fenced', async () => !(await areIslands()).includes(false), LOOKED);

    const refused = await lab.trunk.call('carrier', MAIN, '13800139001');
    await lab.until(lab.trunk, 'carrier', refused, ({ status }) => status === 503, 'a caller is refused');
    const urgent = await lab.trunk.call('carrier', EMERGENCY, PATIENT);
    await lab.until(lab.phones, '8001', undefined, rings, 'an emergency rings');
    await lab.talk([lab.trunk, 'carrier', patient, CARRIER_HZ], [lab.phones, phone.extension, id, phone.hz]);
    for (const call of [patient, urgent]) await lab.trunk.order({ do: 'hangUp', call });
    await clock.sleep(UNWRITTEN_MS);
    assert.is(await countRecords(), 2);
  });

  it('writes what it has kept when the DR site waits again', async () => {
    assert.equal(await areIslands(), [true, true]);
    await box.network.unplug('d');
    await box.powerOn('d');
    await waitFor('the emergency has its record', async () => (await countRecords()) === 3, LOOKED);
  });
});
