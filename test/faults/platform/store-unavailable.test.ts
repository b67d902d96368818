/**
 * Runs without any rqlited from power-on until the last call. The call centre must still work (continuity rules 5 and
 * 21), and every call must have exactly one CDR once the store is up.
 */
import { chmod, writeFile } from 'node:fs/promises';
import { RQLITED } from '#test/support/store/test-rqlited.js';
import { CallLab, CARRIER_HZ, isOver, type Phone, rings } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, type TestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENT = '13800138000';
/** An emergency that ends within 2 s is called back, and makes the patient's next call an emergency (ADR 89). */
const TALK_MS = 2500;

spec('a site without a store', { deadlineMs: 90_000 }, (it, before) => {
  let test: TestBox;
  let lab: CallLab;
  let seat: Phone;
  let folder: string;
  let startedMs: number;

  before(async (t) => {
    folder = makeFolder(t);
    await chmod(folder, 0o755);
    // The wrapper runs but does not start rqlited until the test creates the `go` file.
    const wait = `while [ ! -e ${folder}/go ]; do sleep 0.1; done`;
    const program = `#!/bin/sh\n${wait}\nexec ${RQLITED} "$@"\n`;
    await writeFile(`${folder}/rqlited`, program, { mode: 0o755 });
    test = makeTestBox({ isAllDay: true, rqlited: `${folder}/rqlited` });
    t.defer(() => test.box.stop());
    startedMs = clock.monotonicMs();
    await test.box.start();
    lab = await CallLab.open(test.box);
    t.defer(() => lab.close());
    await lab.openCarrier();
  });

  /** Completes a call between a patient and an agent, including the disposition. */
  async function talk(dialled: string, phone: Phone): Promise<void> {
    const patient = await lab.trunk.call('carrier', dialled, PATIENT);
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, `${phone.extension} rings`);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', patient, CARRIER_HZ],
      [lab.phones, phone.extension, id, phone.hz],
    );
    await clock.sleep(TALK_MS);
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, phone.extension, id, isOver, 'the call ends at the seat');
    await lab.dialCode(phone, '*15*1#');
  }

  it('registers phones and connects the first call after power-on', async () => {
    seat = await lab.plugIn('8001');
    await lab.logIn(seat, '1001');
    await talk('01065129120', seat);
    // The time is only printed: the 20 s limit of rule 21 applies to an otherwise idle machine.
    process.stdout.write(`  ${((clock.monotonicMs() - startedMs) / 1000).toFixed(1)} s `);
  });

  it('handles answered, queued and internal calls', async () => {
    const second = await lab.plugIn('8005');
    await lab.logIn(second, '1005');
    for (let count = 0; count < 3; count += 1) await talk('01065129000', second);
    await lab.dialCode(second, '*14');
    const waiting = await lab.trunk.call('carrier', '01065129000', PATIENT);
    await lab.hears(lab.trunk, 'carrier', waiting, 'music');
    const inside = await lab.phones.call('8001', '8005');
    await lab.until(lab.phones, '8005', undefined, rings, 'the colleague rings');
    await lab.phones.command({ do: 'hangUp', call: inside });
    await lab.trunk.command({ do: 'hangUp', call: waiting });
    await lab.waitUntilIdle();
  });

  it('writes one closed CDR for every call once the store is available', async () => {
    const { opened } = await lab.request<{ opened: number }>('a', 'status');
    assert.is(opened, 6);
    await writeFile(`${folder}/go`, '');
    await waitFor(
      'all CDRs are in the store',
      async () => {
        const rows = await lab.query('SELECT count(*), count(ended_wall_ms), count(end_reason) FROM calls');
        return rows[0]?.every((value) => value === opened) === true || notYet(rows[0]);
      },
      { deadlineMs: 30_000 },
    );
    const written = await lab.query('SELECT count(*) FROM calls WHERE disposition IS NOT NULL');
    assert.equal(written, [[4]]);
  });
});
