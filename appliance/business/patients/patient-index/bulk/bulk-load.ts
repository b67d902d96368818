/** Reads the slices of an upload into a waiting file (cluster/contracts/his-bulk.ts). It writes nothing to the index. */
import { isUtf8 } from 'node:buffer';
import type { ParamsOf } from '#cluster/base/contract.js';
import {
  SLICE_BYTES,
  type HisBulkContract,
  type LoadedSlice,
  type LoadProblem,
} from '#cluster/contracts/his-bulk.js';
import { withoutAttachments } from '../../../base/hl7/attachments.js';
import { decodeMessage, decodeText, readEnvelope } from '../../../base/hl7/charset.js';
import { Hl7Error } from '../../../base/hl7/message.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import { parseTime, readPatient } from '../../connectors/fhir/read-resources.js';
import { parseResource } from '../../connectors/fhir/resources.js';
import { HisError, IdentityError } from '../../connectors/his-adapter.js';
import { readEvents } from '../../connectors/hl7/read-events.js';
import { messageIdOf } from '../../connectors/hl7/receiver.js';
import { describeRefusal } from '../../connectors/hl7/refusals.js';
import type { CopyOf } from '../../../base/settings.js';
import type { storedInterfaces } from '../../connectors/interfaces/stored-interfaces.js';
import type { IndexKeys } from '../index-keys.js';
import type { PatientDirectory } from '../patient-directory.js';
import type { InputCounts } from '../review/input-counts.js';
import type { LoadedFile, ReadRecord } from './file-store.js';
import { WORK_MS, type LoadedFiles } from './loaded-files.js';
import { splitRecords, startsAs, type FileRecord } from './split-records.js';

export interface BulkParts {
  readonly configs: CopyOf<typeof storedInterfaces>;
  readonly keys: IndexKeys;
  readonly files: LoadedFiles;
  readonly counts: InputCounts;
  readonly directory: PatientDirectory;
}

type SliceRequest = ParamsOf<HisBulkContract['loadSlice']>;
/** Returns the problem if the record cannot be read. */
type Reader = (bytes: Buffer) => Omit<ReadRecord, 'line'> | string;

/** One part of the file, and about one transaction of the index. */
const GROUP_RECORDS = 150;
const GROUP_BYTES = 256 * 1024;
/** Lets the client stop early if a setting is wrong. */
const ENOUGH_PROBLEMS = 100;
const CLOCK_MARGIN_MS = 60_000;
const FORMAT_NAMES = { hl7: 'HL7 v2 messages', fhir: 'FHIR NDJSON, with one resource on each line' };

const badFile = (problem: string): Error => businessErrors.HIS_BAD_FILE({ problem });

function hl7Reader(
  { keys, counts }: BulkParts,
  config: InterfaceOfKind<'hl7'>,
  exportedWallMs: number,
  timeZone: string,
): Reader {
  const { id: interfaceId, charset, assigningAuthority, patientIdType } = config;
  const dialect = {
    timestamps: new Timestamps(timeZone),
    assigningAuthority,
    patientIdType,
    isHistory: true,
    tally: counts.tallyOf(interfaceId),
  };
  return (record) => {
    const bytes = withoutAttachments(record);
    const envelope = readEnvelope(bytes, charset);
    try {
      return {
        ...readEvents(decodeMessage(bytes, charset, envelope), dialect, exportedWallMs),
        digest: keys.hash('message', interfaceId, messageIdOf(envelope), decodeText(bytes, envelope.charset)),
      };
    } catch (error) {
      if (!(error instanceof Hl7Error || error instanceof IdentityError)) throw error;
      return describeRefusal(error).error.message;
    }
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

function fhirReader(
  { keys, counts, directory }: BulkParts,
  config: InterfaceOfKind<'fhir'>,
  exportedWallMs: number,
): Reader {
  const interfaceId = config.id;
  return (bytes) => {
    try {
      const resource = parseResource('Patient', parseLine(bytes));
      const patient = readPatient(
        resource,
        { ...config, nowWallMs: exportedWallMs },
        counts.tallyOf(interfaceId),
      );
      if (patient === undefined) return 'Patient.active or Patient.link: the record is inactive or replaced';
      const updated = resource.meta?.lastUpdated;
      const eventWallMs = Math.min(
        exportedWallMs,
        updated === undefined ? Infinity : parseTime('Patient.meta.lastUpdated', updated),
      );
      const events = [directory.eventOf(patient)];
      return { events, eventWallMs, digest: keys.hash('events', interfaceId, JSON.stringify(events)) };
    } catch (error) {
      if (!(error instanceof HisError)) throw error;
      return error.message.replace('the response', 'the line');
    }
  };
}

function* inGroups(records: Iterable<FileRecord>): Generator<readonly FileRecord[]> {
  const group: FileRecord[] = [];
  let bytes = 0;
  for (const record of records) {
    bytes += record.bytes?.length ?? 0;
    if (group.push(record) < GROUP_RECORDS && bytes < GROUP_BYTES) continue;
    yield group.splice(0);
    bytes = 0;
  }
  yield group;
}

async function getConfig(
  { isServing, clock }: FeatureContext,
  { configs }: BulkParts,
  request: SliceRequest,
  slice: Buffer,
): Promise<InterfaceOfKind<'hl7' | 'fhir'>> {
  if (!isServing()) throw badFile('this node is on standby; use the panel of the active site');
  await configs.readAtLeader();
  const config = configs.active.settings.find(({ id }) => id === request.interfaceId);
  if (config === undefined) throw businessErrors.HIS_NO_SUCH_INTERFACE({ id: request.interfaceId });
  if (config.kind !== 'hl7' && config.kind !== 'fhir')
    throw badFile('interfaceId: choose an HL7 or FHIR interface');
  if (request.exportedWallMs > clock.wallMs() + CLOCK_MARGIN_MS)
    throw badFile('exportedWallMs: the time of the export is in the future');
  if (!request.isLast && slice.length !== SLICE_BYTES)
    throw badFile(`base64: every slice but the last must have ${String(SLICE_BYTES)} bytes`);
  if (request.position.offset === 0 && !startsAs(config.kind, slice))
    throw badFile(`this interface needs an uncompressed file of ${FORMAT_NAMES[config.kind]}`);
  return config;
}

/** Only the account that has started a file can add to it, so that every other account is a second person. */
async function openFile(
  { store }: FeatureContext,
  { files }: BulkParts,
  { interfaceId, exportedWallMs, position, by: loadedBy }: SliceRequest,
  format: LoadedFile['format'],
): Promise<LoadedFile> {
  if (position.fileId !== undefined) {
    const file = await files.table.get(position.fileId);
    const isOwn = file.loadedBy === loadedBy && file.interfaceId === interfaceId && file.format === format;
    if (!isOwn || file.state === 'discarded') throw businessErrors.HIS_NOT_FOUND({ what: 'file' });
    return file;
  }
  if (position.offset !== 0) throw badFile('position: give "next" of the previous response');
  for (const one of await files.table.list())
    if (one.state === 'uploading' && one.loadedBy === loadedBy)
      await store.write(files.table.planDiscard(one));
  return files.create({ interfaceId, format, loadedBy, exportedWallMs });
}

function progressOf({ id: fileId, position: { offset }, records, unreadable }: LoadedFile): LoadedSlice {
  return { next: { offset, fileId }, records, unreadable };
}

/** @throws HIS_NO_SUCH_INTERFACE, HIS_BAD_FILE, HIS_FILES_FULL, HIS_NOT_FOUND, or the errors of the store and the data key. */
export async function loadSlice(
  context: FeatureContext,
  parts: BulkParts,
  request: SliceRequest,
): Promise<LoadedSlice> {
  const { clock, timeZone, isServing } = context;
  const { position, isLast } = request;
  const endMs = clock.monotonicMs() + WORK_MS;
  const slice = Buffer.from(request.base64, 'base64');
  const config = await getConfig(context, parts, request, slice);
  let file = await openFile(context, parts, request, config.kind);
  // The client has missed a response, and learns where to continue.
  if (position.offset < file.position.offset) return progressOf(file);
  if (file.state !== 'uploading' || position.offset > file.position.offset)
    throw badFile('position: the file is complete, or this is not "next" of the previous response');
  await parts.files.table.checkRoom(file);
  const { exportedWallMs, unreadable: earlierProblems } = file;
  const read =
    config.kind === 'hl7'
      ? hl7Reader(parts, config, exportedWallMs, timeZone)
      : fhirReader(parts, config, exportedWallMs);
  for (const group of inGroups(splitRecords(config.kind, slice, file.position, isLast))) {
    const records: ReadRecord[] = [];
    const unreadable: LoadProblem[] = [];
    for (const { line, bytes, problem } of group) {
      const record = bytes === undefined ? problem : read(bytes);
      if (typeof record === 'string') unreadable.push({ line, problem: record });
      else if (record !== undefined) records.push({ line, ...record });
    }
    const next = group.at(-1)?.next ?? file.position;
    const isEnd = isLast && next.offset === position.offset + slice.length;
    const whenComplete = file.records + records.length === 0 ? 'stored' : 'waiting';
    const state = isEnd ? whenComplete : 'uploading';
    file = await parts.files.append({ ...file, position: next, state }, records, unreadable);
    const isEnough = clock.monotonicMs() >= endMs || file.unreadable - earlierProblems >= ENOUGH_PROBLEMS;
    if (isEnd || isEnough || !isServing()) break;
  }
  return progressOf(file);
}
