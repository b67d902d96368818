/** Tests the SOAP adapter's templates, mapping and failures. test/interop/his-soap.test.ts uses a real server. */
import iconv from 'iconv-lite';
import { checkMapping } from '#appliance/business/patients/connectors/mapped/check-mapping.js';
import { createMappedAdapter } from '#appliance/business/patients/connectors/mapped/mapped-adapter.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import { parseXml, selectText } from '#appliance/business/patients/connectors/mapped/xml.js';
import {
  createContext,
  createExchange,
  outcomeOf,
  serveHttp,
  soapConfig,
  type Reply,
} from '#test/support/business/web-adapters.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { fixInChinese } from '#test/support/panel/chinese-hints.js';

const HOSTILE = `葉珅 ]]></a><b c="'&amp; {{password}} $&\n`;
const PATIENT = { id: 'P1', name: HOSTILE };
const APPOINTMENT = {
  id: 'A1',
  status: 'booked',
  startWallMs: Date.parse('2027-03-02T09:30:00+08:00'),
} as const;
const CANCEL: MappedOperation = {
  name: 'cancel',
  action: 'Cancel',
  template:
    '<?xml version="1.0"?><a id="{{appointmentId}}" name="{{patientName}}" at="{{start:yyyy-MM-dd HH:mm}}">{{patientName}}</a>',
  fields: {},
  statuses: {},
};
const LIST: MappedOperation = {
  name: 'listAppointments',
  template: '<a>{{patientId}}</a>',
  itemsPath: '//row',
  fields: { id: '@id', start: '@start', status: '@status', departmentName: '.', patientId: '/m/@patient' },
  statuses: { booked: '0, 1', ignored: '9' },
};

const envelope = (body: string): string =>
  `<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>${body}</s:Body></s:Envelope>`;
const nested = (xml: string): string => envelope(`<r xmlns="urn:x"><return><![CDATA[${xml}]]></return></r>`);
const result = (code: string, rows = ''): string =>
  nested(
    `<?xml version="1.0"?><m xmlns="urn:hl7-org:v3" patient="P1"><acknowledgement typeCode="${code}"/>${rows}</m>`,
  );
const fault = (code: string): Reply => ({
  status: 500,
  body: envelope(`<s:Fault><faultcode>${code}</faultcode><faultstring>王芳</faultstring></s:Fault>`),
});

async function open(t: TestContext, reply: () => Reply, changes: Partial<InterfaceOfKind<'soap'>> = {}) {
  const { url, received } = await serveHttp(t, reply);
  const config = soapConfig(url, { operations: [CANCEL, LIST], ...changes });
  return { adapter: createMappedAdapter(config, createContext()), received };
}

spec('SOAP adapter', (it) => {
  it('keeps a hostile value intact and harmless as text, in CDATA and as XML, in GB18030', async (t) => {
    for (const slot of ['{{message}}', '<![CDATA[{{messageXml}}]]>', '{{messageXml}}']) {
      const { adapter, received } = await open(t, () => ({ body: result('AA', '<echo>s3cret</echo>') }), {
        envelope: `<e key="{{password}}">${slot}</e>`,
        charset: 'gb18030',
        soapAction: 'urn:{{action}}',
        secrets: { password: 's3cret' },
      });
      const exchange = createExchange();
      await adapter.cancel!(PATIENT, APPOINTMENT, exchange);
      const { body, headers } = received[0]!;
      const outer = parseXml(new TextDecoder('gb18030').decode(body));
      const inner = slot === '{{messageXml}}' ? outer : parseXml(selectText('/e', outer));
      assert.equal(
        ['//a', '//a/@name', '//a/@at'].map((path) => selectText(path, inner)),
        [HOSTILE.trim(), HOSTILE.trim(), '2027-03-02 09:30'],
      );
      assert.equal([selectText('/e/@key', outer), headers['soapaction']], ['s3cret', '"urn:Cancel"']);
      assert.not.match(exchange.log.join(), 's3cret');
    }
  });

  it('reads times in common formats from a response that declares GBK', async (t) => {
    const times = [
      '202703020930',
      '2027/3/2 9:30',
      '2027-03-02 09:30:00.000',
      '2027-03-02T01:30:00Z',
      '20270302T093000+0800',
    ];
    const rows = times.map((time) => `<row id="A1" start="${time}" status="1">葉珅科</row>`).join('');
    const xml = `<?xml version="1.0" encoding="GBK"?>${result('AA', `${rows}<row status="9"/>`)}`;
    const { adapter } = await open(t, () => ({ body: iconv.encode(xml, 'gbk') }));
    assert.equal(
      await adapter.listAppointments!(PATIENT, createExchange()),
      times.map(() => ({ ...APPOINTMENT, department: { code: '葉珅科', name: '葉珅科' } })),
    );
    assert.equal(Object.keys(adapter), ['restoreRows', 'listAppointments', 'cancel']);
  });

  it('reads the 12-hour clock', async (t) => {
    const times = [
      '下午 3:30:00',
      '3:30 PM',
      '03:30p.m.',
      '下午15:30',
      '下午12:30',
      '12:30 AM',
      '上午9:30',
      '晚上7点30分',
    ];
    const rows = times.map((time) => `<row id="A1" start="2027/3/2 ${time}" status="1"/>`).join('');
    const { adapter } = await open(t, () => ({ body: result('AA', rows) }));
    const found = await adapter.listAppointments!(PATIENT, createExchange());
    assert.equal(
      found.map(({ startWallMs }) => (startWallMs - Date.parse('2027-03-02T00:30+08:00')) / 3_600_000),
      [15, 15, 15, 15, 12, 0, 9, 19],
    );
  });

  it('rejects a record that would mislead the caller', async (t) => {
    let row = '';
    const { adapter } = await open(t, () => ({ body: result('AA', row) }));
    for (const [attributes, expected] of [
      ['start="2027-03-02" status="1"', /start in the response has no time of day/],
      ['start="2027-02-30 09:30" status="1"', /start in the response is not a time/],
    ] as const) {
      row = `<row id="A1" ${attributes}/>`;
      assert.match(await outcomeOf(adapter.listAppointments!(PATIENT, createExchange())), expected);
    }
  });

  it('keeps the other records of a list that has an unusable one', async (t) => {
    const rows = '<row id="A0" start="soon" status="1"/><row id="A1" start="202703020930" status="1"/>';
    const { adapter } = await open(t, () => ({ body: result('AA', rows) }));
    assert.equal(await adapter.listAppointments!(PATIENT, createExchange()), [APPOINTMENT]);
  });

  it('reads a day of 5,000 records as it reads a short one', { deadlineMs: 120_000 }, async (t) => {
    const row = (_: unknown, at: number): string =>
      `<row start="202703020930" status="1"><v:id xmlns:v="v"> A<!-- x -->${at}</v:id>${'<x>1</x>'.repeat(12)}</row>`;
    const rows = Array.from({ length: 5000 }, row);
    const fields = { ...LIST.fields, id: 'id', departmentName: '../@name' };
    let body = '';
    const { adapter } = await open(t, () => ({ body }), { operations: [{ ...LIST, fields }] });
    const list = (code: string, count: number) => {
      body = result(code, `<clinic name="内科">${rows.slice(0, count).join('')}</clinic>`);
      return adapter.listAppointments!(PATIENT, { ...createExchange(), signal: t.signal });
    };
    const department = { code: '内科', name: '内科' };
    for (const length of [2, 5000])
      assert.equal(
        await list('AA', length),
        Array.from({ length }, (_, at) => ({ ...APPOINTMENT, id: `A${at}`, department })),
      );
    assert.match(await outcomeOf(list('AE', 1000)), /^refused.*"AE"/);
    rows[999] = '<row>';
    assert.match(await outcomeOf(list('AA', 1000)), /^unknown.*well-formed/);
  });

  it('tells absent from empty, reads text as it is written, and never picks a patient', async (t) => {
    const fields = {
      id: 'id',
      phones: 'tel',
      name: 'name',
      birthDate: 'born',
      idNumber: 'card',
      deceased: 'dead',
    };
    const operations: MappedOperation[] = [
      { ...LIST, name: 'findPatients', template: '<a>{{phone}}</a>', fields },
      { ...LIST, fields: { ...LIST.fields, patientId: 'id', patientName: 'name' } },
    ];
    let content =
      '<id>P1</id><tel>65123456/13800138000(女儿)</tel><born>１９８０年５月</born><card/><dead>是</dead>';
    const { adapter } = await open(t, () => ({ body: result('AA', `<row status="9">${content}</row>`) }), {
      operations,
    });
    const find = () => adapter.findPatients!('13800138000', createExchange());
    const list = (id: string, name: string) =>
      outcomeOf(adapter.listAppointments!({ id, name }, createExchange()));
    assert.equal(await find(), [
      {
        id: 'P1',
        phones: ['65123456/13800138000(女儿)'],
        birthDate: '1980-05',
        idNumber: '',
        isDeceased: true,
      },
    ]);
    content += '<name>王芳</name>';
    assert.is(await list('P1', '王芳'), 'ok');
    assert.match(await list('P2', '王芳'), /^refused.*another patient/);
    assert.match(await list('P1', '李娜'), /^refused.*name/);
    content += '<id>L9</id>';
    assert.match(await outcomeOf(find()), /^refused.*"id" has several values/);
  });

  it('reports a write as done only for a success code, and refuses DTDs and entities', async (t) => {
    let reply: Reply = {};
    const { adapter } = await open(t, () => reply);
    const dtd = '<!DOCTYPE m [<!ENTITY x SYSTEM "file:///etc/passwd">]>';
    const cases: readonly [Reply, RegExp][] = [
      [{ body: result('AA') }, /^ok$/],
      [{ body: result('AE') }, /^refused.*"AE"/],
      [{ body: result('NF') }, /^refused/],
      [{ body: result('王芳') }, /^refused/],
      [{ body: result('') }, /^unknown.*result code/],
      [{ body: result('AA').slice(0, -5) }, /^unknown.*well-formed/],
      [{ body: dtd + result('AA') }, /^unknown.*DOCTYPE/],
      [
        { body: envelope(`<r><return>${dtd.replaceAll('<', '&lt;')}&lt;m/></return></r>`) },
        /^unknown.*DOCTYPE/,
      ],
      [{ body: result('AA', '&x;') }, /^unknown.*well-formed/],
      [{ body: result('AA', '<b/>'.repeat(400_000)) }, /^unknown.*XML tags/],
      [{ body: result('AA', '<b>'.repeat(70) + '</b>'.repeat(70)) }, /^unknown.*too deeply/],
      [{ body: iconv.encode(result('AA', '王芳'), 'gbk') }, /^unknown.*character set/],
      [{ status: 500, body: result('AA') }, /^unknown: HTTP 500/],
      [{ status: 404 }, /^notSent: HTTP 404/],
      [fault('s:Server'), /^unknown: SOAP fault/],
      [fault('s:Client.ValidationError'), /^refused: SOAP fault/],
      [fault('wsse:FailedAuthentication'), /^notSent: SOAP fault/],
    ];
    for (const [given, expected] of cases) {
      reply = given;
      const outcome = await outcomeOf(adapter.cancel!(PATIENT, APPOINTMENT, createExchange()));
      assert.match(outcome, expected);
      assert.not.match(outcome, '王芳');
    }
  });

  it('accepts the preset, and names each wrong template and expression with a fix in Chinese', () => {
    assert.equal(checkMapping(soapConfig('http://his')), []);
    const operations = [
      { ...CANCEL, template: '<a>{{phone}}</a>', fields: { colour: '.' } },
      {
        ...LIST,
        template: '<a>',
        itemsPath: 'count(row)',
        fields: { id: 'v3:id', start: '@[', patientId: '@patient' },
        statuses: {},
      },
      CANCEL,
    ];
    const problems = checkMapping(soapConfig('http://his', { envelope: '<e/>', operations }));
    assert.equal(
      problems.map(({ path }) => path.replace('operations', '')),
      [
        'envelope',
        '[0].template',
        '[0].fields.colour',
        '[1].template',
        '[1].fields.status',
        '[1].statuses.booked',
        '[1].itemsPath',
        '[1].fields.id',
        '[1].fields.start',
        '[2].name',
        '',
        'uses',
      ],
    );
    assert.equal(
      problems.filter(({ fix }) => fixInChinese(fix) === undefined),
      [],
    );
  });
});
