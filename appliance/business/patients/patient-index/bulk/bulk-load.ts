/** Reads the slices of an upload into a waiting file (cluster/contracts/his-bulk.ts). It writes nothing to the index. */
import type { ParamsOf } from '#cluster/base/contract.js';
import {
  SLICE_BYTES,
  type HisBulkContract,
  type LoadedSlice,
  type LoadProblem,
} from '#cluster/contracts/his-bulk.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import { TooLargeError } from '../../connectors/his-adapter.js';
import type { FileInput } from '../../connectors/read-file.js';
import { readInWorker } from '../../connectors/worker/threads.js';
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

/** One part of the file, and about one transaction of the index. */
const GROUP_RECORDS = 150;
const GROUP_BYTES = 256 * 1024;
/** Lets the client stop early if a setting is wrong. */
const ENOUGH_PROBLEMS = 100;
const CLOCK_MARGIN_MS = 60_000;
const FORMAT_NAMES = { hl7: 'HL7 v2 messages', fhir: 'FHIR NDJSON, with one resource on each line' };

const badFile = (problem: string): Error => businessErrors.HIS_BAD_FILE({ problem });

/** Reads in a worker thread, since a record of a file can be as costly as a message (ADR 151). */
async function readGroup(
  { keys, counts, directory, files }: BulkParts,
  group: readonly FileRecord[],
  { timeZone, ...input }: Omit<FileInput, 'records'> & { readonly timeZone: string },
): Promise<{ records: ReadRecord[]; unreadable: LoadProblem[] }> {
  const { id: interfaceId } = input.config;
  // A copy, or the whole slice would be sent with each group.
  const sent = group.map(({ bytes }) => bytes && Uint8Array.from(bytes));
  const context = { timeZone, tally: counts.tallyOf(interfaceId) };
  const results = await readInWorker(files, 'readFile', { ...input, records: sent }, context).catch(
    (error: unknown) => {
      if (!(error instanceof TooLargeError)) throw error;
      const lines = `${String(group[0]?.line)} to ${String(group.at(-1)?.line)}`;
      throw badFile(
        `a record that starts in lines ${lines} takes too much time or memory to read; remove it`,
      );
    },
  );
  const records: ReadRecord[] = [];
  const unreadable: LoadProblem[] = [];
  for (const [index, { line, problem }] of group.entries()) {
    const read = results[index] ?? problem;
    if (read === undefined) continue;
    if (typeof read === 'string') unreadable.push({ line, problem: read });
    else if ('patient' in read) {
      const events = [directory.eventOf(read.patient)];
      const digest = keys.hash('events', interfaceId, JSON.stringify(events));
      records.push({ line, events, eventWallMs: read.eventWallMs, digest });
    } else {
      const digest = keys.hash('message', interfaceId, read.messageId, read.text);
      records.push({ line, ...read.content, digest });
    }
  }
  return { records, unreadable };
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
  for (const group of inGroups(splitRecords(config.kind, slice, file.position, isLast))) {
    const { records, unreadable } = await readGroup(parts, group, { config, exportedWallMs, timeZone });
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
