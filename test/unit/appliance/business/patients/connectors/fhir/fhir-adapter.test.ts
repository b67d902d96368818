/** Tests the FHIR adapter against servers that misbehave. test/interop/his-fhir.test.ts uses a real one. */
import { readPatient } from '#appliance/business/patients/connectors/fhir/read-resources.js';
import {
  createContext,
  createExchange,
  fhirConfig,
  outcomeOf,
  PATIENT_ID_SYSTEM,
  serveHttp,
  type Reply,
  type Responder,
  openFhirAdapter,
} from '#test/support/business/web-adapters.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const PATIENT = { id: 'p1' };
const NUMBER = '13800138000';
const [start, end] = ['2027-03-02T09:30:00+08:00', '2027-03-02T09:45:00+08:00'];
const BOOKED = { id: 'a1', status: 'booked', startWallMs: Date.parse(start) } as const;

const appointment = (changes: object = {}) => ({
  resourceType: 'Appointment',
  id: 'a1',
  meta: { versionId: '7' },
  status: 'booked',
  start,
  comment: 'Bring earlier results',
  participant: [{ actor: { reference: 'Patient/p1' }, status: 'needs-action' }],
  ...changes,
});

const bundle = (resources: readonly object[], next?: string): Reply => ({
  body: {
    resourceType: 'Bundle',
    type: 'searchset',
    link: next === undefined ? [] : [{ relation: 'next', url: next }],
    entry: resources.map((resource) => ({ resource })),
  },
});

async function open(t: TestContext, respond: Responder, changes: Parameters<typeof fhirConfig>[1] = {}) {
  const { url, received } = await serveHttp(t, respond);
  return { adapter: openFhirAdapter(fhirConfig(`${url}/fhir`, changes), createContext()), received };
}

spec('FHIR adapter', (it) => {
  it('finds the patients who currently have a number, by the hospital’s patient ID', async (t) => {
    const patient = (id: string, changes: object = {}) => ({
      resourceType: 'Patient',
      id,
      identifier: [{ system: PATIENT_ID_SYSTEM, value: `MRN-${id}` }],
      name: [{ family: '葉', given: ['珅'] }],
      telecom: [{ system: 'phone', value: `+86${NUMBER}` }],
      birthDate: '1974',
      ...changes,
    });
    const found = [
      patient('p1'),
      patient('p2', { telecom: [{ system: 'phone', value: NUMBER, use: 'old' }] }),
      patient('p3', { link: [{ type: 'replaced-by' }] }),
      { resourceType: 'OperationOutcome', issue: [] },
    ];
    const { adapter } = await open(t, () => bundle(found), { patientIdSystem: PATIENT_ID_SYSTEM });
    assert.equal(await adapter.findPatients(NUMBER, createExchange()), [
      { id: 'MRN-p1', name: '葉珅', birthDate: '1974', phones: [`+86${NUMBER}`] },
    ]);
    assert.match(await outcomeOf(adapter.findPatients('13900000000', createExchange())), /ignored.*"phone"/);
  });

  it('follows paging links, but only on the same server and not for ever', async (t) => {
    let next: string | undefined;
    const { adapter } = await open(t, ({ url }) =>
      url.searchParams.has('page')
        ? bundle([appointment({ id: 'a2' })], next)
        : bundle([appointment()], `${url.origin}/fhir?page=2`),
    );
    const list = () => adapter.listAppointments(PATIENT, createExchange());
    assert.equal(await list(), [BOOKED, { ...BOOKED, id: 'a2' }]);
    next = 'http://127.0.0.1:1/fhir?page=3';
    assert.match(await outcomeOf(list()), /^unknown.*another server/);
    next = '/fhir?page=2';
    assert.match(await outcomeOf(list()), /^unknown.*more than 20 pages/);
  });

  it('rejects another patient’s appointment, a time without an offset and a wrong type', async (t) => {
    const cases = [
      [{ participant: [{ actor: { reference: 'Patient/p11' }, status: 'accepted' }] }, /ignored.*"patient"/],
      [{ start: '2027-03-02T09:30:00' }, /Appointment.start.*offset/],
      [{ start: '2027-03-02' }, /Appointment.start/],
      [{ status: { name: '王芳' } }, /Appointment.status in the response is missing or invalid$/],
    ] as const;
    for (const [changes, expected] of cases) {
      const { adapter } = await open(t, () => bundle([appointment(changes)]));
      assert.match(await outcomeOf(adapter.listAppointments(PATIENT, createExchange())), expected);
    }
  });

  it('refuses a reference to another server, patient ID or name, and an ID that is not unique', async (t) => {
    const mrn = (value: string) => ({ system: PATIENT_ID_SYSTEM, value });
    const own = { resourceType: 'Patient', id: 'p1', identifier: [mrn('7')] };
    const cases = [
      [[own], { display: '王芳', identifier: mrn('7') }, /^ok$/],
      [[own], { reference: 'https://east.example/fhir/Patient/p1' }, /^refused.*another server/],
      [[own], { identifier: mrn('8') }, /^refused.*another patient/],
      [[own], { display: '李娜' }, /^refused.*name/],
      [[{ ...own, gender: 'male' }], {}, /^refused.*sex/],
      [[{ ...own, identifier: [mrn('7'), mrn('8')] }], {}, /^refused.*several values/],
      [[own, { ...own, id: 'p2' }], {}, /^refused.*several patients/],
    ] as const;
    for (const [patients, actor, expected] of cases) {
      const participant = [{ actor: { reference: 'Patient/p1', ...actor }, status: 'accepted' }];
      const { adapter } = await open(t, () => bundle([...patients, appointment({ participant })]), {
        patientIdSystem: PATIENT_ID_SYSTEM,
      });
      assert.match(
        await outcomeOf(adapter.listAppointments({ id: '7', name: '王芳', sex: 'female' }, createExchange())),
        expected,
      );
    }
  });

  it('states only what a Patient has', () => {
    const read = (fields: object) =>
      readPatient({ resourceType: 'Patient', id: 'p1', ...fields }, { idNumberSystem: 'id', nowWallMs: 0 });
    assert.equal(read({ telecom: [{ system: 'email', value: 'a@b.example' }], gender: 'unknown' }), {
      id: 'p1',
    });
    assert.equal(read({ telecom: [{ system: 'phone', value: NUMBER, use: 'old' }] }), {
      id: 'p1',
      phones: [],
      phonesByKind: { home: [], work: [] },
    });
    assert.equal(
      read({ identifier: [{ system: 'id', value: '110105491231002' }], deceasedDateTime: '2025-02' }),
      { id: 'p1', idNumber: '11010519491231002X', isDeceased: true, deathDate: '2025-02' },
    );
  });

  it('takes the doctor of a slot from the included schedule, and offers only free slots', async (t) => {
    const slot = {
      resourceType: 'Slot',
      id: 's1',
      status: 'free',
      start,
      end,
      schedule: { reference: 'Schedule/c1' },
    };
    const schedule = {
      resourceType: 'Schedule',
      id: 'c1',
      actor: [{ reference: 'Practitioner/d1', display: '陈明' }],
    };
    const { adapter } = await open(t, () => bundle([slot, { ...slot, id: 's2', status: 'busy' }, schedule]));
    const { startWallMs } = BOOKED;
    assert.equal(await adapter.listSlots({ fromWallMs: 0, toWallMs: startWallMs + 1 }, createExchange()), [
      { id: 's1', startWallMs, endWallMs: Date.parse(end), doctor: '陈明', doctorId: 'd1' },
    ]);
  });

  it('cancels with If-Match and keeps the other elements', async (t) => {
    const { adapter, received } = await open(t, ({ method, body }) => ({
      body: method === 'GET' ? appointment() : body,
    }));
    await adapter.cancel(PATIENT, BOOKED, createExchange());
    const { url, headers, body } = received[1]!;
    assert.equal(
      [url.pathname, headers['if-match'], JSON.parse(body.toString())],
      ['/fhir/Appointment/a1', 'W/"7"', appointment({ status: 'cancelled' })],
    );
  });

  it('reports a cancellation only if the server has stored it', async (t) => {
    const conflict = { resourceType: 'OperationOutcome', issue: [{ code: 'conflict', diagnostics: '王芳' }] };
    const cases: readonly [read: Reply, written: Reply | undefined, RegExp][] = [
      [{ status: 500 }, undefined, /^notSent/],
      [{ body: appointment({ status: 'cancelled' }) }, undefined, /^ok$/],
      [{ body: appointment({ start: end }) }, undefined, /^refused.*moved/],
      [{ body: appointment({ participant: [] }) }, undefined, /^refused.*another patient/],
      [
        { body: appointment() },
        { status: 412, body: conflict },
        /^refused: PUT Appointment: HTTP 412, conflict$/,
      ],
      [{ body: appointment() }, { status: 500 }, /^unknown/],
      [{ body: appointment() }, { body: '<html>Please log in' }, /^unknown/],
      [{ body: appointment() }, { status: 204 }, /^unknown.*not stored/],
    ];
    for (const [read, written, expected] of cases) {
      const { adapter, received } = await open(t, ({ method }) =>
        method === 'GET' ? read : (written ?? {}),
      );
      assert.match(await outcomeOf(adapter.cancel(PATIENT, BOOKED, createExchange())), expected);
      assert.is(received.filter(({ method }) => method === 'PUT').length, written === undefined ? 0 : 1);
    }
  });

  it('does not report a booking that the server has left pending', async (t) => {
    const { adapter } = await open(t, ({ method, url }) => {
      if (method === 'POST') return { status: 201, headers: { location: `${url.href}/a1/_history/1` } };
      const slot = { resourceType: 'Slot', id: 's1', status: 'free', start, end, schedule: {} };
      return { body: url.pathname.includes('Slot') ? slot : appointment({ status: 'pending' }) };
    });
    const booking = adapter.book(PATIENT, { id: 's1', startWallMs: BOOKED.startWallMs }, createExchange());
    assert.match(await outcomeOf(booking), /^unknown.*without booking/);
  });

  it('reuses an access token until it expires or is revoked, and never logs it', async (t) => {
    let [issued, valid] = [0, ''];
    const { url } = await serveHttp(t, ({ url, headers }) => {
      if (url.pathname !== '/token')
        return headers.authorization === `Bearer ${valid}` ? bundle([]) : { status: 401 };
      valid = `s3cret-${String(++issued)}`;
      return { body: { access_token: valid, expires_in: 60 } };
    });
    const [context, exchange] = [createContext(), createExchange()];
    const oauth = { tokenUrl: `${url}/token`, clientId: 'wardline', isSecretInBody: true };
    const adapter = openFhirAdapter(fhirConfig(url, { oauth, secrets: { clientSecret: 's3cret' } }), context);
    const countTokens = () => adapter.findPatients(NUMBER, exchange).then(() => issued);
    assert.equal([await countTokens(), await countTokens()], [1, 1]);
    await context.clock.advance(59_000);
    assert.is(await countTokens(), 2);
    valid = 'revoked';
    assert.is(await countTokens(), 3);
    assert.not.match(exchange.log.join(), 's3cret');
  });
});
