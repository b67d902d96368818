/** The adapter for HL7 v2 over MLLP. docs/integrator/hl7.md specifies its messages. */
import { randomBytes } from 'node:crypto';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { Hl7Error, type Message, type Segment } from '../../../base/hl7/message.js';
import { listenMllp, type MllpServer, type MllpServerOptions } from '../../../base/hl7/mllp-server.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import {
  HisError,
  IdentityError,
  type AdapterContext,
  type Claimed,
  type Exchange,
  type HisAdapter,
  type Listed,
  type ProtocolAdapter,
  type StatedPatient,
  type WriteExchange,
} from '../his-adapter.js';
import type { Owner } from '../../patient-index/decide-owner.js';
import { unconfirmed } from '../../patient-index/stored-status.js';
import { readEach } from '../read-each.js';
import { checkWritten, tieAnswers } from '../tie-answers.js';
import { readPatient } from './read-patient.js';
import type { Dialect } from './read-records.js';
import { findAppointmentStatus, hasUnknownStatus, readSlot } from './read-schedule.js';
import { receiveFrame } from './receiver.js';
import {
  buildCallNote,
  buildChange,
  buildConsent,
  buildPatientQuery,
  buildRegistration,
  buildQuestionnaire,
  buildScheduleQuery,
  type Change,
} from './requests.js';
import { Sender } from './sender.js';

type Hl7Config = InterfaceOfKind<'hl7'>;

const APPOINTMENT_DAYS = 730;
/** No patient has this number. */
const TEST_NUMBER = '00000000000';
/** A peer that reconnects in a loop must not flood the message log. */
const PROBLEM_INTERVAL_MS = 10_000;

/** The statuses in SCH-25 with which an SRR message confirms a change. */
const CONFIRMING_STATUSES: Readonly<Record<Change['kind'], readonly string[]>> = {
  book: ['booked', 'confirmed'],
  confirm: ['booked', 'confirmed'],
  cancel: ['cancelled'],
};

const createControlId = (): string => randomBytes(10).toString('hex');

/** Returns the records of a query response, each of which starts with the named segment. */
function getRecords(response: Message, name: string): Message[] {
  const status = response.find('QAK')?.get(2) ?? '';
  if (status === 'AE' || status === 'AR') throw new HisError('refused', `the query status is ${status}`);
  return response.groups(name);
}

function readAnsweredPatient(pid: Segment, dialect: Dialect): StatedPatient {
  try {
    return readPatient(pid, dialect);
  } catch (error) {
    throw error instanceof Hl7Error && error.condition === 204
      ? new IdentityError('ambiguous', error.message)
      : error;
  }
}

function readOwners(message: Message, dialect: Dialect): readonly Owner[] {
  return message.all('PID').map((pid) => {
    const { authority, idType, ...owner } = readAnsweredPatient(pid, dialect);
    return owner;
  });
}

function readAppointments(response: Message, dialect: Dialect): Listed<Claimed<Appointment>> {
  // The index puts the appointments in doubt that the result lacks.
  if (response.find('DSC') !== undefined)
    throw new HisError('unknown', 'the list of appointments is incomplete');
  const read = (group: Message): Claimed<Appointment> => {
    const sch = group.get('SCH');
    const state = hasUnknownStatus(sch)
      ? unconfirmed('unknownStatus')
      : { status: findAppointmentStatus(sch) ?? 'booked' };
    const item = state.status === 'requested' ? undefined : { ...readSlot(group, dialect), ...state };
    if (state.status === 'unconfirmed') dialect.tally?.('field', 'SCH-25');
    return { item, owners: readOwners(group, dialect) };
  };
  return readEach(getRecords(response, 'SCH'), read, dialect.tally);
}

function createOperations(
  config: Hl7Config,
  sender: Sender,
  dialect: Dialect,
  context: AdapterContext,
): ProtocolAdapter {
  const { clock } = context;
  const change = (request: Change, exchange: WriteExchange): Promise<Appointment> =>
    sender.send(buildChange(exchange, request, dialect), exchange, (response) => {
      checkWritten(() => readOwners(response, dialect), request.patient);
      const sch = response.find('SCH');
      const status = sch === undefined ? undefined : findAppointmentStatus(sch);
      if (status !== undefined && !CONFIRMING_STATUSES[request.kind].includes(status))
        throw new HisError('unknown', `the HIS accepted the request, but the appointment is ${status}`);
      if (request.kind !== 'book') return request.slot;
      const booked = readSlot(response, dialect);
      // The caller would be told the time of the slot.
      if (booked.startWallMs !== request.slot.startWallMs)
        throw new HisError('unknown', 'the HIS booked another time than the one requested');
      return { ...request.slot, ...booked, status: 'booked' };
    });
  const test = async (exchange: Exchange): Promise<string> => {
    const nowWallMs = clock.wallMs();
    const describe = (response: Message): string => {
      getRecords(response, 'PID');
      return `${response.header.get(3).slice(0, 64)} (HL7 ${response.header.get(12).slice(0, 8)})`;
    };
    if (config.uses.includes('patients'))
      return sender.send(buildPatientQuery(createControlId(), TEST_NUMBER), exchange, describe);
    if (config.uses.includes('slots')) {
      const query = { fromWallMs: nowWallMs, toWallMs: nowWallMs, nowWallMs };
      return sender.send(buildScheduleQuery(createControlId(), query, dialect), exchange, describe);
    }
    (await sender.connect(exchange.signal)).close();
    return 'connected; no message was sent';
  };
  const find = (field: '@PID.13.1' | '@PID.3.1', value: string, exchange: Exchange) =>
    sender.send(buildPatientQuery(createControlId(), value, field), exchange, (response) =>
      readEach(
        getRecords(response, 'PID'),
        (group) => readAnsweredPatient(group.get('PID'), dialect),
        dialect.tally,
      ),
    );
  /** PID-3 lists every kind of identifier. A HIS that can be asked only for phone numbers refuses the query. */
  const findBy = (key: 'id' | 'idNumber') => async (wanted: string, exchange: Exchange) => {
    try {
      return (await find('@PID.3.1', wanted, exchange)).filter((patient) => patient[key] === wanted);
    } catch (error) {
      if (error instanceof HisError && error.failure === 'refused' && !(error instanceof IdentityError))
        return [];
      throw error;
    }
  };
  return {
    test,
    findPatients: (number, exchange) => find('@PID.13.1', number, exchange),
    findPatientsById: findBy('id'),
    findPatientsByIdNumber: findBy('idNumber'),
    listAppointments: (patient, exchange) => {
      const nowWallMs = clock.wallMs();
      const range = { fromWallMs: nowWallMs - DAY_MS, toWallMs: nowWallMs + APPOINTMENT_DAYS * DAY_MS };
      const request = buildScheduleQuery(createControlId(), { ...range, patient, nowWallMs }, dialect);
      return sender.send(request, exchange, (response) => readAppointments(response, dialect));
    },
    listSlots: (query, exchange) => {
      const request = buildScheduleQuery(createControlId(), { ...query, nowWallMs: clock.wallMs() }, dialect);
      return sender.send(request, exchange, (response) =>
        readEach(getRecords(response, 'SCH'), (group) => readSlot(group, dialect), dialect.tally),
      );
    },
    book: (patient, slot, exchange) => change({ kind: 'book', patient, slot }, exchange),
    confirm: async (patient, slot, exchange) => {
      await change({ kind: 'confirm', patient, slot }, exchange);
    },
    cancel: async (patient, slot, exchange) => {
      await change({ kind: 'cancel', patient, slot }, exchange);
    },
    register: (patient, exchange) =>
      sender.send(
        buildRegistration(exchange.writeId, patient, dialect.timestamps.format(clock.wallMs())),
        exchange,
        () => undefined,
      ),
    sendCallNote: (patient, note, exchange) =>
      sender.send(buildCallNote(exchange.writeId, patient, note, dialect), exchange, () => undefined),
    sendQuestionnaire: (patient, record, exchange) =>
      sender.send(buildQuestionnaire(exchange.writeId, patient, record, dialect), exchange, () => undefined),
    sendConsent: (patient, record, pdf, exchange) =>
      sender.send(
        buildConsent(exchange.writeId, patient, { ...record, pdf }, dialect),
        exchange,
        () => undefined,
      ),
  };
}

/** @throws If a certificate is missing, so that the listener never starts with less protection than configured. */
function getListenerTls({
  inbound,
  certificate,
  caCertificate,
  secrets,
}: Hl7Config): MllpServerOptions['tls'] {
  const needsClientCertificate = inbound?.needsClientCertificate === true;
  if (inbound?.isTls !== true && !needsClientCertificate) return undefined;
  if (certificate === undefined || secrets.privateKey === undefined)
    throw new Error('a TLS listener needs a certificate and its private key');
  if (needsClientCertificate && caCertificate === undefined)
    throw new Error('client certificates cannot be checked without a CA certificate');
  return {
    cert: certificate,
    key: secrets.privateKey,
    ca: needsClientCertificate ? caCertificate : undefined,
  };
}

function createListener(
  config: Hl7Config,
  inbound: NonNullable<Hl7Config['inbound']>,
  dialect: Dialect,
  { listenAddress = '0.0.0.0', clock, log }: AdapterContext,
): HisAdapter {
  let server: MllpServer | undefined;
  let lastProblemMs = -Infinity;
  return {
    listen: async (sink) => {
      server = await listenMllp({
        host: listenAddress,
        port: inbound.port,
        allowedSources: inbound.sources,
        tls: getListenerTls(config),
        onFrame: (frame) =>
          receiveFrame(frame, { sink, charset: config.charset, dialect, clock }).catch((error: unknown) => {
            log.error({ err: error }, 'cannot handle an HL7 message; closing the connection');
            throw error;
          }),
        onProblem: (problem, source) => {
          if (clock.monotonicMs() < lastProblemMs + PROBLEM_INTERVAL_MS) return;
          lastProblemMs = clock.monotonicMs();
          void sink.refuse({ type: 'MLLP', text: '', problem: `${source}: ${problem}` });
        },
        clock,
      });
    },
    close: async () => {
      await server?.close();
    },
  };
}

export function createHl7Adapter(config: Hl7Config, context: AdapterContext): HisAdapter {
  const { inbound, outbound, assigningAuthority, patientIdType } = config;
  const timestamps = new Timestamps(context.timeZone);
  const dialect = { timestamps, assigningAuthority, patientIdType, tally: context.tally };
  const { connector, clock } = context;
  const sender = outbound && new Sender({ config, outbound, timestamps, connector, clock });
  return {
    ...(sender === undefined
      ? {}
      : tieAnswers(config, context, createOperations(config, sender, dialect, context))),
    ...(inbound === undefined ? {} : createListener(config, inbound, dialect, context)),
  };
}
