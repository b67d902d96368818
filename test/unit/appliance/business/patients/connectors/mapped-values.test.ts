/** Reads values as Chinese hospital systems write them, through the real adapter and a loopback service. */
import iconv from 'iconv-lite';
import { takeSample } from '#appliance/business/patients/connectors/mapped/take-sample.js';
import { findWrittenTime } from '#cluster/base/written-time.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { parseInterface } from '#appliance/business/patients/connectors/interfaces/parse-interface.js';
import {
  createContext,
  createExchange,
  outcomeOf,
  serveHttp,
  soapConfig,
  type Reply,
} from '#test/support/business/web-adapters.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const PATIENT = { id: 'P1' };
const PHONE = '13911110001';
const at = (time: string): number => Date.parse(`2027-01-02T${time}+08:00`);
const period = (start: string, end: string) => ({
  startWallMs: at(start),
  endWallMs: at(end),
  isPeriod: true,
});
const DAY = { fromWallMs: at('00:00'), toWallMs: at('24:00') };
const same = (names: string) => Object.fromEntries(names.split(' ').map((name) => [name, name]));
const ok = (data: unknown): Reply => ({ body: { code: 200, msg: '成功', data } });
const FIND = {
  name: 'findPatients',
  path: '/patients?phone={{phone}}',
  fields: { id: '$.patientId', name: '$.name', phones: '$.phone' },
};
const APPOINTMENTS = {
  name: 'listAppointments',
  path: '/{{patientId}}',
  fields: same('id start period end status patientId'),
  statuses: { booked: '1' },
};

async function adapt(config: object) {
  const counted: string[] = [];
  const tally = (kind: string, name = '') => void counted.push(`${kind} ${name}`.trim());
  return { counted, adapter: await createAdapter(parseInterface(config, []), { ...createContext(), tally }) };
}

async function openJson(t: TestContext, reply: Reply, operation: object, changes: object = {}) {
  const { url, received } = await serveHttp(t, () => reply);
  const operations = [{ itemsPath: '$.data', ...operation }];
  const config = {
    kind: 'http',
    id: 'his',
    name: 'HIS',
    url,
    resultPath: '$.code',
    successCodes: '200',
    operations,
    ...changes,
  };
  return { ...(await adapt(config)), received, config };
}

spec('mapped times', (it) => {
  it('reads a period in an XML element as a start and an end', async (t) => {
    const written = [
      '2027-01-02 08:00-08:30',
      '2027-01-02 08:00:00-08:30:00',
      '2027年1月2日（周六）上午8：00～8：30',
      '20270102 0800-0830',
      '2027/1/2 8点至8点半',
    ];
    const rows = written
      .map((text) => `<Row><Id>A1</Id><Pid>P1</Pid><Period>${text}</Period></Row>`)
      .join('');
    const body = `<Envelope><Body><r><x><![CDATA[<m><acknowledgement typeCode="AA"/>${rows}</m>]]></x></r></Body></Envelope>`;
    const config = soapConfig((await serveHttp(t, () => ({ body }))).url);
    const fields = { id: 'Id', start: 'Period', status: "'1'", patientId: 'Pid' };
    const list = {
      name: 'listAppointments',
      template: '<a>{{patientId}}</a>',
      itemsPath: '//Row',
      fields,
      statuses: { booked: '1' },
    };
    const { adapter } = await adapt({ ...config, operations: [...config.operations, list] });
    assert.equal(
      await adapter.listAppointments!(PATIENT, createExchange()),
      written.map(() => ({ id: 'A1', status: 'booked', ...period('08:00', '08:30') })),
    );
  });

  it('tells a period from an offset, and applies one half of the day to both times', () => {
    for (const [text, start, end] of [
      ['2027-01-02 下午2:00-5:00', '14:00', '17:00'],
      ['2027-01-02 2:00 - 5:00 PM', '14:00', '17:00'],
      ['2027-01-02 11:00-1:00 PM', '11:00', '13:00'],
      ['2027-01-02 上午 08:00-12:00', '08:00', '12:00'],
      ['2027-01-02 上午8:00-上午12:00', '08:00', '12:00'],
      ['2027-01-02 18:00—24:00', '18:00', '24:00'],
      ['2027-01-02 08:00 ~ 2027-01-02 08:30', '08:00', '08:30'],
      ['2027-01-02 中午1点', '13:00'],
      ['2027-01-02 08:00:00+08', '08:00'],
      ['2027-01-01T19:00:00-05:00', '08:00'],
      ['2027-01-02T00:00:00.000+0000', '08:00'],
      ['2027010208', '08:00'],
      [String(at('08:00')), '08:00'],
      [`/Date(${at('08:00')}+0800)/`, '08:00'],
    ] as const) {
      const found = findWrittenTime(text, 'Asia/Shanghai');
      assert.equal([found?.wallMs, found?.endWallMs], [at(start), end && at(end)], text);
    }
    assert.is(findWrittenTime('2027-01-02T07:00:00-08:00', 'America/Los_Angeles')?.wallMs, at('23:00'));
  });

  it('counts an ambiguous date or an unknown code with its field, and keeps the other rows', async (t) => {
    const starts = [
      '01/02/2027 08:00',
      '27-01-02 08:00',
      '2027112 08:00',
      '2027-01-02T08:00:00-08:30',
      '2027-01-02 22:00-02:00',
      '2027-01-02 晚上12点',
      '2027-01-02 上午',
      '2027-01-02 00:00:00',
      '2027-01-02 08:00 14:00',
      '2027-01-02 08:00:00 CST',
      ['2027-01-02 08:00', '2027-01-03 08:00'],
    ];
    const good = { id: 'A1', start: '2027-01-02 00:00:00', period: 'AM', status: 1, patientId: 'P1' };
    const rows = [
      ...starts.map((start) => ({ id: 'A0', start, status: 1 })),
      { ...good, status: 7 },
      { ...good, period: 'NIGHT' },
      { ...good, end: '07:00' },
      good,
      { ...good, start: '2027-01-02 10:30', end: '11:00' },
    ];
    const { adapter, counted } = await openJson(t, ok(rows), {
      ...APPOINTMENTS,
      translations: { period: 'AM=08:00-12:00' },
    });
    assert.equal(await adapter.listAppointments!(PATIENT, createExchange()), [
      {
        id: 'A1',
        status: 'unconfirmed',
        doubt: { reason: 'unknownStatus', sinceWallMs: 0 },
        ...period('08:00', '12:00'),
      },
      { id: 'A1', status: 'booked', ...period('08:00', '12:00') },
      { id: 'A1', status: 'booked', ...period('10:30', '11:00') },
    ]);
    const fields = [...starts.map(() => 'start'), 'status', 'period', 'end'];
    assert.equal(
      counted,
      fields.map((field) => `${field === 'status' ? 'field' : 'entry'} listAppointments.${field}`),
    );
  });
});

spec('mapped sessions', (it) => {
  const SESSION = {
    id: 'S1',
    ...period('08:00', '12:00'),
    doctor: '李明',
    doctorGrade: '主任医师',
    feeYuan: 37,
    placesLeft: 20,
  };

  it("have places, a fee and the doctor's grade, and are not offered when full", async (t) => {
    const session = { id: 'S1', start: '2027-01-02', period: '08:00-12:00', feeYuan: 37, placesLeft: 20 };
    const changes = [
      {},
      { feeYuan: '￥37.00' },
      { feeYuan: '37.5元' },
      { feeYuan: '37/50' },
      { placesLeft: 0 },
      { placesLeft: -1 },
    ];
    const doctors = [
      { name: '李明', grade: 1, sessions: changes.map((change) => ({ ...session, ...change })) },
    ];
    const { adapter, counted } = await openJson(t, ok(doctors), {
      name: 'listSlots',
      itemsPath: '$.data[*].sessions[*]',
      fields: { ...same('id start period feeYuan placesLeft'), doctor: '../name', doctorGrade: '../grade' },
      translations: { doctorGrade: '1=主任医师' },
    });
    const { feeYuan, ...withoutFee } = SESSION;
    assert.equal(await adapter.listSlots!(DAY, createExchange()), [
      SESSION,
      SESSION,
      { ...SESSION, feeYuan: 37.5 },
      withoutFee,
    ]);
    assert.equal(counted, ['field listSlots.feeYuan', 'entry listSlots.placesLeft']);
  });

  it('take the time and the queue number from the answer to a booking', async (t) => {
    const book = async (answer: object) => {
      const operation = {
        name: 'book',
        template: '{"slot":"{{slotId}}","patient":"{{patientId}}"}',
        fields: same('id queueNumber start period end patientId'),
      };
      const { adapter } = await openJson(t, ok({ id: 'A1', queueNumber: 18, ...answer }), operation);
      return adapter.book!(PATIENT, SESSION, createExchange());
    };
    const { placesLeft, ...booked } = { ...SESSION, id: 'A1', status: 'booked', queueNumber: '18' };
    for (const answer of [
      { period: '10:30-11:00' },
      { start: '2027-01-02 10:30~11:00' },
      { start: '10:30', end: '11:00' },
    ])
      assert.equal(await book(answer), { ...booked, ...period('10:30', '11:00') });
    assert.equal(await book({ start: '2027-01-02' }), booked);
    assert.match(await outcomeOf(book({ period: '稍后' })), /^unknown: book.period/);
    assert.match(await outcomeOf(book({ patientId: 'P2' })), /^unknown.*another patient/);
  });
});

spec('a mapped JSON service', (it) => {
  const ROW = { patientId: 'P1', name: '测甲', phone: PHONE };
  const CARD = { id: 'P1', name: '测甲', phones: [PHONE] };
  const find = async (...settings: Parameters<typeof openJson>) =>
    (await openJson(...settings)).adapter.findPatients!(PHONE, createExchange());

  it('gives the card from a list, from one object, from nested JSON and from GBK', async (t) => {
    const text = JSON.stringify(ok([ROW]).body);
    const gbk = {
      body: iconv.encode(text, 'gbk'),
      headers: { 'content-type': 'application/json;charset=GBK' },
    };
    for (const reply of [ok([ROW]), ok({ ...ROW, phone: [Number(PHONE)] }), gbk])
      assert.equal(await find(t, reply, FIND), [CARD]);
    assert.equal(await find(t, { body: { d: text } }, FIND, { payloadPath: '$.d' }), [CARD]);
    assert.equal(await find(t, ok(null), FIND), []);
  });

  it("keeps a long numeric ID, and reads the region, a vendor's codes and a birthday in UTC", async (t) => {
    const body = `{"code":200,"data":[{"patientId":1234567890123456789,"name":null,"phone":"${PHONE}","性别":0,"regionCode":110101,"birthDate":"1980-05-16T16:00:00.000+00:00"}]}`;
    const fields = { ...FIND.fields, ...same('regionCode birthDate'), sex: '性别' };
    assert.equal(await find(t, { body }, { ...FIND, fields, translations: { sex: '0=女，1=男' } }), [
      {
        id: '1234567890123456789',
        phones: [PHONE],
        birthDate: '1980-05-17',
        sex: 'female',
        regionCode: '110101',
      },
    ]);
  });

  it('takes neither an error for an empty list nor a stranger for the patient', async (t) => {
    const error = { body: { code: 500, msg: '测甲' } };
    assert.match(await outcomeOf(find(t, error, FIND)), /^refused.*"500"$/);
    assert.match(
      await outcomeOf(find(t, error, FIND, { resultPath: undefined })),
      /^unknown.*path of the records/,
    );
    assert.equal(await find(t, { body: [] }, { ...FIND, itemsPath: '$[*]' }, { resultPath: undefined }), []);
    const idNumber = '11010519491231002X';
    for (const [name, key, own] of [
      ['findPatients', 'phone', PHONE],
      ['findPatientsById', 'patientId', 'P1'],
      ['findPatientsByIdNumber', 'idNumber', idNumber],
    ] as const) {
      const operation = { name, path: `?q={{${key}}}`, fields: { ...FIND.fields, idNumber: 'idNumber' } };
      const { adapter } = await openJson(t, ok([{ ...ROW, idNumber }]), operation);
      assert.equal(await adapter[name]!(own, createExchange()), [{ ...CARD, idNumber }]);
      assert.match(await outcomeOf(adapter[name]!('13900000000', createExchange())), /repeats the key/);
    }
  });

  it('keeps a hostile value inside its place, and the password out of the log', async (t) => {
    const id = '","admin":true,"x":"\\/?a=1&b#{{password}}';
    const operation = {
      ...APPOINTMENTS,
      path: '/{{patientId}}?id={{patientId}}&key={{password}}',
      template: '{"id":"{{patientId}}"}',
    };
    const { adapter, received } = await openJson(t, { body: { code: 200, echo: 's3cret' } }, operation, {
      secrets: { password: 's3cret' },
    });
    const exchange = createExchange();
    await adapter.listAppointments!({ id }, exchange);
    const { url, body } = received[0]!;
    assert.equal(
      [url.pathname, Object.fromEntries(url.searchParams), JSON.parse(String(body))],
      [`/${encodeURIComponent(id)}`, { id, key: 's3cret' }, { id }],
    );
    assert.not.match(exchange.log.join(), 's3cret');
    assert.match(
      await outcomeOf(adapter.listAppointments!({ id: 'P1..' }, exchange)),
      /^refused.*out of the URL/,
    );
  });

  it("lists a day's appointments with their patients, and says that the list is incomplete", async (t) => {
    const row = { id: 'A1', start: '2027-01-02 09:00', status: 1, patientId: 'P1', patientPhones: PHONE };
    const { adapter, received } = await openJson(t, ok([{ ...row, patientId: '' }, row]), {
      ...APPOINTMENTS,
      name: 'pollAppointments',
      path: '?day={{from:yyyy-MM-dd}}',
      fields: same('id start status patientId patientPhones'),
    });
    const events = [
      { kind: 'patient', patient: { id: 'P1' }, isSecondary: true },
      {
        kind: 'appointment',
        patientId: 'P1',
        appointment: { id: 'A1', phones: [PHONE], startWallMs: at('09:00'), status: 'booked' },
      },
    ];
    const rows = await adapter.pollAppointments!(DAY, createExchange());
    assert.equal(
      rows.map((one) => [one.readDoubt().id, one.read()]),
      [
        ['A1', undefined],
        ['A1', events],
      ],
    );
    assert.is(received[0]!.url.search, '?day=2027-01-02');
  });

  it('gives a masked sample of an unfinished mapping, and never samples a write', async (t) => {
    const { config, received } = await openJson(
      t,
      ok([{ ...ROW, state: '已预约', byPhone: { [PHONE]: 1 } }]),
      FIND,
    );
    const sample = (operation: object) =>
      takeSample(
        {
          config: parseInterface({ ...config, operations: [{ itemsPath: '$.data', ...operation }] }, [], 0),
          index: 0,
          input: PHONE,
        },
        createContext(),
        () => Promise.reject(new Error('a patient has no SMS')),
      );
    const [draft, finished] = [await sample({ ...FIND, fields: {} }), await sample(FIND)];
    assert.equal(
      draft.paths.map(({ path, examples }) => `${path} ${examples.join()}`),
      ['$.patientId x#', '$.name 某某', '$.phone ###########', '$.state 已预约'],
    );
    assert.equal(draft.records[0]?.unusable, ['findPatients.id']);
    assert.equal(
      finished.records[0]?.values.map(({ text }) => text),
      ['x#', '###########', '某某'],
    );
    assert.match((await sample({ name: 'cancel' })).problem ?? '', 'only a query');
    assert.is(received.length, 2);
    const leak = {
      ...FIND,
      fields: { ...FIND.fields, deceased: '$.patientId' },
      translations: { deceased: '1=是' },
    };
    assert.match((await sample(leak)).records[0]?.problem ?? '', /unmapped code$/);
  });
});
