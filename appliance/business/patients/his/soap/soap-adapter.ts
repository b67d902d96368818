/** The adapter for integration platforms with a SOAP or XML interface (docs/integrator/soap.md). */
import type { Appointment, Patient, Slot } from '#cluster/contracts/patient.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import type { SoapOperationName } from '#cluster/schema/soap-operations.js';
import {
  HisError,
  type AdapterContext,
  type Exchange,
  type HisAdapter,
  type StatedPatient,
  type Tally,
} from '../his-adapter.js';
import { checkSubject } from '../patients/decide-identity.js';
import { readEach } from '../read-each.js';
import { isSameNumber, present, readDeath, readDemographics } from '../records.js';
import { callSoap, type SoapConfig } from './soap-client.js';
import { SoapRecord } from './soap-record.js';
import type { Values } from './template.js';
import { selectNodes } from './xml.js';

type Call = (name: SoapOperationName, values: Values, exchange: Exchange) => Promise<readonly SoapRecord[]>;

function patientValues({ id, name, idNumber }: Patient): Values {
  return { patientId: id, patientName: name, idNumber };
}

function visitValues(patient: Patient, { startWallMs, endWallMs, department, doctor }: Slot): Values {
  return {
    ...patientValues(patient),
    start: startWallMs,
    end: endWallMs,
    departmentCode: department?.code,
    departmentName: department?.name,
    doctor,
  };
}

function readPatient(record: SoapRecord, tally: Tally | undefined): StatedPatient {
  const [name, birthDate, sex, idNumber] = ['name', 'birthDate', 'sex', 'idNumber'].map((field) =>
    record.findStated(field),
  );
  return {
    id: record.findPatientId('id') ?? record.get('id'),
    phones: record.list('phones').map((phone) => phone.replace(/^tel:/, '')),
    ...readDemographics({ name, birthDate, sex, idNumber }, tally),
    ...readDeath(record.find('deceased'), record.find('deathDate'), tally),
  };
}

function readSlot(record: SoapRecord): Slot {
  const code = record.find('departmentCode') ?? record.find('departmentName');
  return {
    id: record.get('id'),
    startWallMs: record.getTimeOfDay('start'),
    ...present({
      endWallMs: record.find('end') === undefined ? undefined : record.getTimeOfDay('end'),
      department: code === undefined ? undefined : { code, name: record.find('departmentName') ?? code },
      doctor: record.find('doctor'),
      location: record.find('location'),
    }),
  };
}

function createOperations(
  call: Call,
  tally: Tally | undefined,
): Required<Pick<HisAdapter, SoapOperationName>> {
  const list = async <Item>(
    name: SoapOperationName,
    patient: Patient,
    exchange: Exchange,
    read: (record: SoapRecord) => Item | undefined,
  ) => {
    const records = await call(name, patientValues(patient), exchange);
    for (const record of records) {
      const id = record.findPatientId('patientId') ?? patient.id;
      checkSubject({ id, ...present({ name: record.find('patientName') }) }, patient);
    }
    return readEach(records, read, tally);
  };
  const change =
    (name: 'confirm' | 'cancel') =>
    async (patient: Patient, appointment: Appointment, exchange: Exchange): Promise<void> => {
      await call(name, { ...visitValues(patient, appointment), appointmentId: appointment.id }, exchange);
    };
  return {
    test: async (exchange) => {
      await call('test', {}, exchange);
      return 'the test request was accepted';
    },
    findPatients: async (phone, exchange) => {
      const patients = readEach(
        await call('findPatients', { phone }, exchange),
        (record) => readPatient(record, tally),
        tally,
      );
      if (patients.every(({ phones = [] }) => phones.some((one) => isSameNumber(one, phone))))
        return patients;
      throw new HisError(
        'unknown',
        'findPatients: the response has a patient without the requested phone number',
      );
    },
    listAppointments: (patient, exchange) =>
      list('listAppointments', patient, exchange, (record) => {
        const status = record.findStatus(['booked', 'confirmed', 'cancelled', 'noShow', 'fulfilled']);
        return status === undefined ? undefined : { ...readSlot(record), status };
      }),
    listSlots: async ({ departmentCode, fromWallMs, toWallMs }, exchange) =>
      readEach(
        await call('listSlots', { departmentCode, from: fromWallMs, to: toWallMs }, exchange),
        readSlot,
        tally,
      ).filter(({ startWallMs }) => startWallMs >= fromWallMs && startWallMs < toWallMs),
    book: async (patient, slot, exchange) => {
      const [record] = await call('book', { ...visitValues(patient, slot), slotId: slot.id }, exchange);
      if (record === undefined) throw new HisError('unknown', 'book: the response has no appointment');
      return { ...slot, id: record.get('id'), status: 'booked' };
    },
    confirm: change('confirm'),
    cancel: change('cancel'),
    register: async ({ name, idNumber, birthDate, sex, phone }, exchange) => {
      // The codes of GB/T 2261.1.
      const values = { patientName: name, idNumber, birthDate, sex: sex === 'male' ? '1' : '2', phone };
      await call('register', values, exchange);
    },
    listReports: (patient, exchange) =>
      list('listReports', patient, exchange, (record) => {
        const status = record.findStatus([
          'pending',
          'preliminary',
          'final',
          'corrected',
          'withdrawn',
          'cancelled',
        ]);
        if (status === undefined) return undefined;
        const report = { id: record.get('id'), title: record.get('name'), ...record.getTime('time') };
        return { ...report, status, ...present({ text: record.find('text') }) };
      }),
    listMedication: (patient, exchange) =>
      list('listMedication', patient, exchange, (record) => {
        const status = record.findStatus(['active', 'stopped']);
        if (status === undefined) return undefined;
        const medication = { id: record.get('id'), name: record.get('name'), ...record.getTime('time') };
        return { ...medication, status, ...present({ instructions: record.find('text') }) };
      }),
    sendCallNote: async (patient, { callId, callWallMs, author, text, recordingUrl }, exchange) => {
      const values = { ...patientValues(patient), callId, callTime: callWallMs, author, text, recordingUrl };
      await call('sendCallNote', values, exchange);
    },
  };
}

/** The adapter has only the operations for which the interface has a template. */
export function createSoapAdapter(
  config: SoapConfig,
  { timeZone, connector, clock, tally }: AdapterContext,
): HisAdapter {
  const timestamps = new Timestamps(timeZone);
  const operations = createOperations(async (name, values, exchange) => {
    const operation = config.operations.find((one) => one.name === name);
    if (operation === undefined) throw new HisError('notSent', `the operation ${name} has no template`);
    const response = await callSoap(
      connector,
      config,
      operation,
      { ...values, now: clock.wallMs() },
      timestamps,
      exchange,
    );
    const nodes = response === undefined ? [] : selectNodes(operation.itemsPath ?? '/', response);
    return nodes.map((node) => new SoapRecord(node, operation, timestamps));
  }, tally);
  const isConfigured = (name: string): boolean => config.operations.some((one) => one.name === name);
  return Object.fromEntries(Object.entries(operations).filter(([name]) => isConfigured(name)));
}
