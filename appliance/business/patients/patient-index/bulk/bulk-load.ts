/**
 * Stores the records of a file by the rules of live messages (cluster/contracts/his-bulk.ts). They stay out of the message
 * log, from which one file would push every live message.
 */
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
import { FileChangeError, HisError, IdentityError } from '../../connectors/his-adapter.js';
import { describeType, readEvents } from '../../connectors/hl7/read-events.js';
import { messageIdOf } from '../../connectors/hl7/receiver.js';
import { describeRefusal } from '../../connectors/hl7/refusals.js';
import type { CopyOf } from '../../../base/settings.js';
import type { storedInterfaces } from '../../connectors/interfaces/stored-interfaces.js';
import type { IndexIngest } from '../index-ingest.js';
import type { IndexKeys } from '../index-keys.js';
import type { PatientDirectory } from '../patient-directory.js';
import type { InputCounts } from '../review/input-counts.js';
import type { ReviewList } from '../review/review-list.js';
import { splitRecords, startsAs, type FileRecord } from './split-records.js';

export interface BulkParts {
  readonly configs: CopyOf<typeof storedInterfaces>;
  readonly keys: IndexKeys;
  readonly ingest: IndexIngest;
  readonly reviews: ReviewList;
  readonly counts: InputCounts;
  readonly directory: PatientDirectory;
}

type SliceRequest = ParamsOf<HisBulkContract['loadSlice']>;
/** Resolves to undefined once the record is stored. It must submit before its first `await`, to keep the file's order. */
type StoreRecord = (bytes: Buffer) => Promise<Omit<LoadProblem, 'line'> | undefined>;

/** About one transaction. A live message waits for at most two groups. */
const GROUP_RECORDS = 150;
/** The panel waits 10 s for the result. */
const WORK_MS = 3000;
/** Lets the client stop before a wrong setting has put a whole file into the review list. */
const ENOUGH_PROBLEMS = 100;
const CLOCK_MARGIN_MS = 60_000;
const FORMAT_NAMES = { hl7: 'HL7 v2 messages', fhir: 'FHIR NDJSON, with one resource on each line' };

const badFile = (problem: string): Error => businessErrors.HIS_BAD_FILE({ problem });

function hl7Loader(
  { keys, ingest, reviews, counts }: BulkParts,
  config: InterfaceOfKind<'hl7'>,
  { exportedWallMs, by: loadedBy = '' }: SliceRequest,
  timeZone: string,
): StoreRecord {
  const { id: interfaceId, charset, assigningAuthority, patientIdType } = config;
  const dialect = {
    timestamps: new Timestamps(timeZone),
    assigningAuthority,
    patientIdType,
    isHistory: true,
    tally: counts.tallyOf(interfaceId),
  };
  return async (record) => {
    const bytes = withoutAttachments(record);
    const envelope = readEnvelope(bytes, charset);
    const [text, messageId] = [decodeText(bytes, envelope.charset), messageIdOf(envelope)];
    try {
      const change = {
        ...readEvents(decodeMessage(bytes, charset, envelope), dialect, exportedWallMs),
        loadedBy,
      };
      const id = keys.hash('message', interfaceId, messageId, text);
      return await ingest.submit({ ...change, interfaceId, digest: id }).then(
        () => undefined,
        async (error: unknown) => {
          if (!(error instanceof FileChangeError)) throw error;
          await reviews.holdForApproval(
            { id, interfaceId, type: describeType(envelope.head), content: { text } },
            change,
            error,
          );
          return { isHeld: true, problem: error.message };
        },
      );
    } catch (cause) {
      if (!(cause instanceof Hl7Error || cause instanceof IdentityError)) throw cause;
      const { error, ...doubt } = describeRefusal(cause);
      const isHeld = doubt.reason !== 'invalid' && doubt.reason !== 'unsupported';
      const review = { ...doubt, messageId, bytes, exportedWallMs, loadedBy };
      if (isHeld)
        await reviews.hold(interfaceId, {
          type: describeType(envelope.head),
          text,
          problem: error.message,
          review,
        });
      return { isHeld, problem: error.message };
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

function fhirLoader(
  { reviews, counts, directory }: BulkParts,
  config: InterfaceOfKind<'fhir'>,
  { exportedWallMs, by: loadedBy = '' }: SliceRequest,
): StoreRecord {
  const interfaceId = config.id;
  return async (bytes) => {
    try {
      const resource = parseResource('Patient', parseLine(bytes));
      const patient = readPatient(
        resource,
        { ...config, nowWallMs: exportedWallMs },
        counts.tallyOf(interfaceId),
      );
      if (patient === undefined)
        return {
          isHeld: false,
          problem: 'Patient.active or Patient.link: the record is inactive or replaced',
        };
      const updated = resource.meta?.lastUpdated;
      const eventWallMs = Math.min(
        exportedWallMs,
        updated === undefined ? Infinity : parseTime('Patient.meta.lastUpdated', updated),
      );
      const doubt = await reviews.submitOrHold('Patient', {
        interfaceId,
        events: [directory.eventOf(patient)],
        eventWallMs,
        loadedBy,
      });
      return doubt && { isHeld: true, problem: doubt.message };
    } catch (error) {
      if (!(error instanceof HisError)) throw error;
      const problem = error.message.replace('the response', 'the line');
      if (!(error instanceof IdentityError)) return { isHeld: false, problem };
      await reviews.hold(interfaceId, {
        type: 'Patient',
        text: bytes.toString(),
        problem,
        review: { messageId: '', reason: error.reason },
      });
      return { isHeld: true, problem };
    }
  };
}

function* inGroups(records: Iterable<FileRecord>): Generator<readonly FileRecord[]> {
  const group: FileRecord[] = [];
  for (const record of records) if (group.push(record) === GROUP_RECORDS) yield group.splice(0);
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

/** @throws HIS_NO_SUCH_INTERFACE, HIS_BAD_FILE, or the errors of the store and the data key. */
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
  const store =
    config.kind === 'hl7' ? hl7Loader(parts, config, request, timeZone) : fhirLoader(parts, config, request);
  const problems: LoadProblem[] = [];
  let [next, stored] = [position, 0];
  const load = async ({ line, bytes, problem }: FileRecord): Promise<void> => {
    if (problem !== undefined) problems.push({ line, isHeld: false, problem });
    if (bytes === undefined) return;
    const refusal = await store(bytes);
    if (refusal === undefined) stored += 1;
    else problems.push({ line, ...refusal });
  };
  let writing: Promise<unknown> = Promise.resolve();
  for (const group of inGroups(splitRecords(config.kind, slice, position, isLast))) {
    // One group is parsed while the store writes the one before. The pause lets that request leave first.
    await clock.sleep(1);
    const previous = writing;
    writing = Promise.all(group.map(load));
    writing.catch(() => undefined);
    await previous;
    next = group.at(-1)?.next ?? next;
    if (clock.monotonicMs() >= endMs || problems.length >= ENOUGH_PROBLEMS || !isServing()) break;
  }
  await writing;
  return { next, stored, problems: problems.toSorted((a, b) => a.line - b.line) };
}
