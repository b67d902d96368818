/** The reference HIS is only useful while it refuses what a real one would. */
import pg from 'pg';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { parseInterface } from '#appliance/business/patients/connectors/interfaces/parse-interface.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { REFERENCE_ACCOUNT, referenceInterfaces } from '#ops/tooling/lab/his/reference/interfaces.js';
import { ReferenceHis } from '#ops/tooling/lab/his/reference/reference-his.js';
import {
  createContext,
  createExchange,
  NOW_WALL_MS,
  outcomeOf,
} from '#test/support/business/web-adapters.js';
import { findFreePort } from '#test/support/free-port.js';
import { assert, spec } from '#test/support/spec.js';

const PATIENT = { id: 'P0000000' };
const TOMORROW = { fromWallMs: NOW_WALL_MS, toWallMs: NOW_WALL_MS + 2 * DAY_MS };

spec('the reference HIS', { deadlineMs: 60_000 }, (it, before) => {
  const context = createContext();
  let his: ReferenceHis;
  let configs: ReturnType<typeof referenceInterfaces>;
  const open = async (name: keyof typeof configs, changes = {}) =>
    createAdapter(parseInterface({ ...configs[name], deadlineMs: 10_000, ...changes }, []), context);

  before({ deadlineMs: 90_000 }, async (t) => {
    const address = {
      host: '127.0.0.1',
      databasePort: await findFreePort(),
      servicePort: await findFreePort(),
    };
    his = await ReferenceHis.start({ ...address, clock: context.clock, patients: 2000, perDay: 100 });
    t.defer(() => his.close());
    configs = referenceInterfaces(address);
  });

  it('lets its account read the views, and nothing else', async (t) => {
    const { host, port, name, username } = configs.views.database;
    const client = new pg.Client({
      host,
      port,
      database: name,
      user: username,
      password: REFERENCE_ACCOUNT.password,
    });
    await client.connect();
    t.defer(() => client.end());
    for (const sql of ['SELECT * FROM patient', 'DELETE FROM v_report'])
      assert.match(await client.query(sql).then(() => 'done', String), 'permission denied');
    const views = await open('views');
    const rows = await views.pollAppointments!(TOMORROW, createExchange());
    assert.is(rows.filter((row) => row.read() !== undefined).length, 100);
    await his.setMode({ mode: 'hung' });
    const impatient = await open('views', { deadlineMs: 1000 });
    assert.match(await outcomeOf(impatient.listReports!(PATIENT, createExchange())), 'timed out');
    await his.setMode({ mode: 'up' });
    assert.is((await views.listReports!(PATIENT, createExchange()))[0]?.status, 'final');
  });

  it('refuses a wrong action, key or fee, a second booking and a full session', async () => {
    const [slot] = await (await open('views')).listSlots!(TOMORROW, createExchange());
    const book = async (config = {}, changes = {}, patient = PATIENT) =>
      outcomeOf((await open('service', config)).book!(patient, { ...slot!, ...changes }, createExchange()));
    assert.match(await book({ soapAction: 'Process' }), /^refused: SOAP fault/);
    assert.match(await book({ secrets: { password: 'wrong' } }), '"-1"');
    assert.match(await book({}, { feeYuan: undefined }), '"-3"');
    assert.match(await book({}, { feeYuan: 1 }), '"-4"');
    assert.is(await book(), 'ok');
    assert.match(await book(), '"-4"');
    await his.sql('UPDATE session SET places = 2');
    assert.match(await book({}, {}, { id: 'P0001999' }), '"-4"');
  });

  it('shows a patient in its view who was registered through the service', async () => {
    const person = {
      name: '测<甲',
      idNumber: '11010519491231002X',
      birthDate: '1949-12-31',
      sex: 'female',
      phone: '13711110001',
    } as const;
    await (
      await open('service')
    ).register!(person, createExchange());
    const found = await (await open('views')).findPatientsByIdNumber!(person.idNumber, createExchange());
    assert.equal(
      found.map(({ name, phones }) => [name, phones]),
      [[person.name, [person.phone]]],
    );
  });
});
