/** Runs every kind of exchange with the demo HIS over HL7, and then searches the store's files for patient data. */
import { readdirSync, readFileSync } from 'node:fs';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { DemoHis } from '#ops/tooling/lab/his/demo-his.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { demoInterface } from '#ops/tooling/lab/his/lab-his.js';
import { BusinessNode, resetStore, skipCode } from '#test/support/business/business-node.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const NOTE = '患者自述胸闷';
const FINDINGS = '未见明显异常';

spec('a copy of the store', { deadlineMs: 60_000 }, (it) => {
  it('contains no patient name, number, report text or note in clear', async (t) => {
    const rqlited = await startRqlited(t);
    await resetStore(rqlited.client);
    const port = await findFreePortRange(2);
    // The schema allows only the ports that the packet filter opens, and tests run in parallel.
    const node = new BusinessNode(t, rqlited.client, (config, context) => {
      assert.ok(config.kind === 'hl7' && config.inbound !== undefined && config.outbound !== undefined);
      const inbound = { ...config.inbound, port: port + 1 };
      return createAdapter({ ...config, inbound, outbound: { ...config.outbound, port } }, context);
    });
    const targets = [{ host: HOST, port: port + 1 }];
    const his = new DemoHis({ host: HOST, port, targets, timeZone: 'Asia/Shanghai' }, node.clock);
    t.defer(() => his.close());
    await his.setMode({ mode: 'up' });
    await node.panel('putInterface', { config: { ...demoInterface(HOST), deadlineMs: 10_000 }, by: 'test' });
    await his.feed({ patients: 1 });

    const { id, family, given, birthDate, idNumber, phones } = demoPatient(0);
    const [number = ''] = phones;
    const call = { callId: 'call', deadlineMs: 30_000 };
    await node.call('verifyIdentity', {
      ...call,
      requestKey: '1',
      number,
      callerNumber: number,
      proof: 'birthDate',
      digits: birthDate,
    });
    await skipCode(rqlited.client, 'call');
    const [card] = (await node.panel('patientCards', { number, refresh: true })).cards;
    assert.ok(card !== undefined);
    assert.is(card.patient.name, family + given);
    const patientRef = card.ref;
    const ref = card.reports.find(({ status }) => status === 'final')?.ref ?? '';
    assert.match((await node.panel('readReport', { patientRef, ref })).text ?? '', FINDINGS);
    const cancel = { ...call, requestKey: '2', ref: card.appointments[0]?.ref ?? '' };
    assert.equal(await node.call('cancelAppointment', cancel), { outcome: 'done' });
    const note = { callId: 'call', callWallMs: 1, writtenWallMs: 2, author: 'li.na', text: NOTE };
    await node.panel('writeCallNote', { requestKey: '3', patientRef, note });
    await waitFor('the note is delivered', async () => (await node.panel('outbox')).entries.length === 0, {
      deadlineMs: 30_000,
    });
    await node.business.stop();

    const backup = await (await fetch(`http://${HOST}:${String(rqlited.port)}/db/backup`)).text();
    const files = readdirSync(rqlited.folder, { withFileTypes: true }).filter((entry) => entry.isFile());
    const copy = backup + files.map(({ name }) => readFileSync(`${rqlited.folder}/${name}`, 'utf8')).join('');
    assert.ok(backup.includes(patientRef) && backup.includes('MDM^T02'), 'the copy has the rows');
    const medication = card.medication[0]?.name ?? '';
    const secrets = [
      id,
      family + given,
      `${family}^${given}`,
      idNumber,
      birthDate,
      card.patient.birthDate ?? '',
      ...phones,
    ];
    assert.equal(
      [...secrets, FINDINGS, NOTE, medication, '血常规', '心内科'].filter((text) => copy.includes(text)),
      [],
    );
  });
});
