/** Reads the records of a loaded file: HL7 v2 messages, or lines of FHIR NDJSON. It runs in a worker thread. Pure. */
import { isUtf8 } from 'node:buffer';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { withoutAttachments } from '../../base/hl7/attachments.js';
import { decodeMessage, decodeText, readEnvelope } from '../../base/hl7/charset.js';
import { Hl7Error } from '../../base/hl7/message.js';
import { Timestamps } from '../../base/hl7/timestamp.js';
import { parseTime, readPatient } from './fhir/read-resources.js';
import { parseResource } from './fhir/resources.js';
import { HisError, IdentityError, TooLargeError, type AdapterContext } from './his-adapter.js';
import { messageIdOf, readEvents } from './hl7/read-events.js';
import { describeRefusal } from './hl7/refusals.js';
import { checkSize, SMALL } from './worker/check-size.js';

export interface FileInput {
  readonly config: InterfaceOfKind<'hl7' | 'fhir'>;
  readonly exportedWallMs: number;
  readonly records: readonly (Uint8Array | undefined)[];
}

function hl7Reader(
  config: InterfaceOfKind<'hl7'>,
  exportedWallMs: number,
  { timeZone, tally }: AdapterContext,
) {
  const { charset, assigningAuthority, patientIdType } = config;
  const timestamps = new Timestamps(timeZone);
  const dialect = { timestamps, assigningAuthority, patientIdType, isHistory: true, tally };
  return (record: Buffer) => {
    const bytes = withoutAttachments(record);
    const envelope = readEnvelope(bytes, charset);
    const content = readEvents(decodeMessage(bytes, charset, envelope), dialect, exportedWallMs);
    return { content, messageId: messageIdOf(envelope), text: decodeText(bytes, envelope.charset) };
  };
}

function parseLine(bytes: Buffer): unknown {
  if (!isUtf8(bytes)) throw new HisError('refused', 'the line is not valid UTF-8; convert the file');
  try {
    return JSON.parse(bytes.toString());
  } catch {
    // The parser's message quotes the line.
    throw new HisError('refused', 'the line is not JSON; write one whole resource on each line');
  }
}

function fhirReader(config: InterfaceOfKind<'fhir'>, exportedWallMs: number, { tally }: AdapterContext) {
  return (bytes: Buffer) => {
    const resource = parseResource('Patient', parseLine(bytes));
    const patient = readPatient(resource, { ...config, nowWallMs: exportedWallMs }, tally);
    if (patient === undefined) return 'Patient.active or Patient.link: the record is inactive or replaced';
    const updated = resource.meta?.lastUpdated;
    const updatedWallMs = updated === undefined ? Infinity : parseTime('Patient.meta.lastUpdated', updated);
    return { patient, eventWallMs: Math.min(exportedWallMs, updatedWallMs) };
  };
}

/** Returns, in the place of each record that is given, its content or the text of its problem. */
export function readFile({ config, exportedWallMs, records }: FileInput, context: AdapterContext) {
  const read =
    config.kind === 'hl7'
      ? hl7Reader(config, exportedWallMs, context)
      : fhirReader(config, exportedWallMs, context);
  return records.map((bytes) => {
    try {
      return bytes && checkSize(read(Buffer.from(bytes)), SMALL);
    } catch (error) {
      if (error instanceof TooLargeError) return 'the record has too many values; split it';
      if (config.kind === 'hl7' && (error instanceof Hl7Error || error instanceof IdentityError))
        return describeRefusal(error).error.message;
      if (!(error instanceof HisError)) throw error;
      return error.message.replace('the response', 'the line');
    }
  });
}
