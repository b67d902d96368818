/** Reads a message that a platform has pushed, and writes its acknowledgement. */
import { randomUUID } from 'node:crypto';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import { HisError, type AdapterContext, type HisEvent, type InboundMessage } from '../his-adapter.js';
import { present } from '../records.js';
import { readInWorker } from '../worker/threads.js';
import { parseJsonMessage } from './json.js';
import { MappedRecord, type ReadContext } from './mapped-record.js';
import { readDoubt, readRows } from './read-records.js';
import { escapeJson, fillTemplate, renderRequest } from './template.js';
import { textAt, unwrap, type Message } from './transport.js';
import { findWrittenTime } from '#cluster/base/written-time.js';
import { parseXmlMessage } from './xml.js';

export type PushConfig = InterfaceOfKind<'push'>;

/** Keeps one message from holding up the store. */
const RECORDS_MAX = 100;
/** The ID is repeated in the acknowledgement. */
const ID_LENGTH_MAX = 1000;

export interface PushedInput {
  readonly text: string;
  readonly config: PushConfig;
  readonly receivedWallMs: number;
}

export interface PushedMessage extends Required<
  Pick<InboundMessage, 'messageId' | 'type' | 'events' | 'eventWallMs'>
> {
  /** Why the message, or the first of its unusable records, cannot be read. */
  readonly problem: string | undefined;
  /** Puts the appointments of the unusable records in doubt, if the index has them. */
  readonly doubts?: readonly HisEvent[];
}

/** @throws HisError */
export function parsePushed(text: string, { format, payloadPath }: PushConfig): Message {
  const parse = format === 'xml' ? parseXmlMessage : parseJsonMessage;
  return unwrap(parse(text), payloadPath, parse);
}

export const describeProblem = ({ message }: Error): string => message.replace('the response', 'the message');

function unreadable(error: unknown, eventWallMs: number, messageId = ''): PushedMessage {
  if (!(error instanceof HisError)) throw error;
  return { messageId, type: 'unknown', events: [], eventWallMs, problem: describeProblem(error) };
}

/** Runs in a worker thread. */
export function readPushed(
  { text, config, receivedWallMs }: PushedInput,
  context: ReadContext,
): PushedMessage {
  let messageId = '';
  try {
    const message = parsePushed(text, config);
    messageId = textAt(message, config.idPath).slice(0, ID_LENGTH_MAX);
    const records = config.operations.flatMap((operation) =>
      message.items(operation.itemsPath).map((item) => new MappedRecord(item, operation, context)),
    );
    const type = records[0]?.operation.name;
    if (type === undefined)
      throw new HisError('refused', 'the message has nothing at the path of any mapped records');
    if (records.length > RECORDS_MAX)
      throw new HisError('refused', `the message has more than ${String(RECORDS_MAX)} records`);
    const { rows, errors, unusable } = readRows(records);
    const doubts = unusable
      .flatMap((record) => readDoubt(record).events)
      .flatMap((event) => {
        if (event.kind !== 'appointment') return [];
        const { id, status, doubt } = event.appointment;
        return { ...event, appointment: { id, ...present({ status, doubt }) } };
      });
    const created = findWrittenTime(textAt(message, config.timePath), context.timeZone);
    return {
      messageId,
      type,
      events: rows.flat(),
      // The end of its second, so that it does not look older than a change earlier in that second.
      eventWallMs: Math.min(receivedWallMs, created?.hasTime === true ? created.wallMs + 999 : Infinity),
      problem: errors.map(describeProblem)[0],
      ...(doubts.length > 0 && { doubts }),
    };
  } catch (error) {
    return unreadable(error, receivedWallMs, messageId);
  }
}

/** @param lane Its messages are read one at a time. */
export function readPushedInWorker(
  lane: object,
  input: PushedInput,
  context: ReadContext,
): Promise<PushedMessage> {
  return readInWorker(lane, 'readPushed', input, context).catch((error: unknown) =>
    unreadable(error, input.receivedWallMs),
  );
}

export function renderReply(
  { format, envelope = '{{messageXml}}', reply, successCode, failureCode }: PushConfig,
  outcome: { readonly isStored: boolean; readonly requestId: string; readonly problem: string | undefined },
  { timeZone, clock }: AdapterContext,
): string {
  const { isStored, ...stated } = outcome;
  const values = {
    ...stated,
    code: isStored ? successCode : failureCode,
    messageId: randomUUID(),
    now: clock.wallMs(),
  };
  const timestamps = new Timestamps(timeZone);
  return format === 'xml'
    ? renderRequest(envelope, reply, values, timestamps)
    : fillTemplate(reply, values, timestamps, escapeJson);
}
