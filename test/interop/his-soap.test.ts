/** Runs the SOAP adapter against spyne, which validates each request against its schema and parses it with libxml2. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { createMappedAdapter } from '#appliance/business/patients/connectors/mapped/mapped-adapter.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import { WST846_PRESET } from '#web-admin/features/patients/his/model/wst846-preset.js';
import {
  createContext,
  createExchange,
  NOW_WALL_MS,
  outcomeOf,
  soapConfig,
} from '#test/support/business/web-adapters.js';
import { SPYNE_PYTHON } from '#test/support/interop/tools.js';
import { assert, spec } from '#test/support/spec.js';

/** The SOAP layer is spyne's. The messages inside it are ours, so this is no test of conformance to WS/T 846. */
const SERVER = `
from wsgiref.simple_server import make_server
from xml.sax.saxutils import quoteattr
from lxml import etree
from spyne import Application, Fault, ServiceBase, Unicode, rpc
from spyne.protocol.soap import Soap11, Soap12
from spyne.server.wsgi import WsgiApplication

notes = []
def answer(code, body=''):
    return f'<?xml version="1.0"?><m xmlns="urn:hl7-org:v3"><acknowledgement typeCode="{code}"/>{body}</m>'

class Platform(ServiceBase):
    @rpc(Unicode, Unicode, _returns=Unicode)
    def HIPMessageServer(context, action, message):
        request = etree.fromstring(message.encode())
        if action == 'PatientInfoQuery':
            phone = request.xpath('string(//*[local-name()="patientTelecom"]//@value)')
            if phone != '13800138000': return answer('AE', '<queryAck><queryResponseCode code="NF"/></queryAck>')
            return answer('AA', f'''<subject1><patient><id><item root="2.16.156.10011.2.5.1.4" extension="P1"/></id>
              <patientPerson><name><item><part value="葉珅弢"/></item></name>
              <telecom><item value="01065120000"/><item value="{phone}"/></telecom>
              <administrativeGenderCode code="2"/><birthTime value="19741225"/></patientPerson></patient></subject1>''')
        if action == 'sendCallNote':
            notes.append(request.text)
            return answer('AA')
        if action in ('listReports', 'listMedication', 'listSlots'):
            return answer('AA', f'<row id="1" patient="P1" time="2027-03-02 09:30" status="F" text={quoteattr(notes[-1])}/>')
        if action == 'book': return answer('AA', f'<row id="A-{request.text}"/>')
        if action == 'confirm': raise Fault('Client.NoSuchAppointment', '葉珅弢')
        raise RuntimeError('the HIS is down')

def serve(protocol):
    return WsgiApplication(Application([Platform], 'urn:hl7-org:v3', in_protocol=protocol(validator='lxml'), out_protocol=protocol()))
applications = {'/soap11': serve(Soap11), '/soap12': serve(Soap12)}
server = make_server('127.0.0.1', 0, lambda environment, start: applications[environment['PATH_INFO']](environment, start))
print(server.server_port, flush=True)
server.serve_forever()
`;

const PATIENT = { id: 'P1' };
const TEXT = `葉珅弢𠮷 <b a="1">&amp; ]]>\n'`;
const SLOT = { id: '1', startWallMs: Date.parse('2027-03-02T09:30:00+08:00') };
const operation = (name: MappedOperation['name'], placeholder: string): MappedOperation => ({
  name,
  action: name,
  template: `<request patient="{{patientId}}">{{${placeholder}}}</request>`,
  ...(name.startsWith('list') ? { itemsPath: '//row' } : {}),
  fields: {
    id: '//row/@id',
    name: '@id',
    time: '@time',
    start: '@time',
    status: '@status',
    text: '@text',
    ...(placeholder === 'patientId' && { patientId: '@patient' }),
  },
  statuses: { final: 'F', active: 'F' },
});
const OPERATIONS = [
  ...WST846_PRESET.operations,
  operation('sendCallNote', 'text'),
  operation('listReports', 'patientId'),
  operation('listMedication', 'patientId'),
  operation('listSlots', 'from'),
  operation('book', 'start'),
  operation('confirm', 'appointmentId'),
  operation('cancel', 'appointmentId'),
];
const { envelope } = WST846_PRESET;
const VARIANTS: Readonly<Record<string, Partial<InterfaceOfKind<'soap'>>>> = {
  'SOAP 1.1 with the message as text': {},
  'SOAP 1.1 in GB18030 with the message as CDATA': {
    charset: 'gb18030',
    envelope: envelope.replace('{{message}}', '<![CDATA[{{messageXml}}]]>'),
  },
  'SOAP 1.2': {
    protocol: 'soap12',
    soapAction: 'HIPMessageServer',
    envelope: envelope.replace('schemas.xmlsoap.org/soap/envelope/', 'www.w3.org/2003/05/soap-envelope'),
  },
};

spec('SOAP adapter with spyne', { deadlineMs: 60_000 }, (it, before) => {
  let port = '';
  const open = ({ protocol = 'soap11', ...changes }: Partial<InterfaceOfKind<'soap'>>) =>
    createMappedAdapter(
      soapConfig(`http://127.0.0.1:${port}/${protocol}`, { operations: OPERATIONS, protocol, ...changes }),
      createContext(),
    );

  before(async (t) => {
    const server = spawn(SPYNE_PYTHON, ['-c', SERVER], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    t.defer(() => void server.kill());
    [port = ''] = (await once(createInterface(server.stdout), 'line')) as string[];
  });

  for (const [name, changes] of Object.entries(VARIANTS))
    it(`exchanges messages and faults over ${name}`, async () => {
      const [adapter, exchange] = [open(changes), createExchange()];
      assert.is(await outcomeOf(adapter.test?.(exchange)), 'ok');
      assert.equal(await adapter.findPatients!('13900139000', exchange), []);
      assert.equal(await adapter.findPatients!('13800138000', exchange), [
        {
          id: 'P1',
          name: '葉珅弢',
          phones: ['01065120000', '13800138000'],
          sex: 'female',
          birthDate: '1974-12-25',
        },
      ]);
      const text = `${name} ${TEXT}`;
      await adapter.sendCallNote!(
        PATIENT,
        { callId: 'a-1', callWallMs: 0, writtenWallMs: 0, author: 'a', text },
        exchange,
      );
      const wallMs = SLOT.startWallMs;
      assert.equal(await adapter.listReports!(PATIENT, exchange), [
        { id: '1', title: '1', status: 'final', wallMs, text },
      ]);
      assert.equal(await adapter.listMedication!(PATIENT, exchange), [
        { id: '1', name: '1', status: 'active', wallMs, instructions: text },
      ]);
      assert.equal(await adapter.listSlots!({ fromWallMs: NOW_WALL_MS, toWallMs: wallMs + 1 }, exchange), [
        SLOT,
      ]);
      const booked = await adapter.book!(PATIENT, SLOT, exchange);
      assert.is(booked.id, 'A-20270302093000');
      assert.match(await outcomeOf(adapter.confirm?.(PATIENT, booked, exchange)), /^refused: SOAP fault/);
      assert.match(await outcomeOf(adapter.cancel?.(PATIENT, booked, exchange)), /^unknown: SOAP fault/);
    });

  it('fails the connection test if the envelope violates the schema of the service', async () => {
    const adapter = open({ envelope: envelope.replaceAll('action>', 'input1>') });
    assert.match(await outcomeOf(adapter.test?.(createExchange())), /^refused: SOAP fault/);
  });
});
