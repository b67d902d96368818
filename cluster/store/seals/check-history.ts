/**
 * History has no seal, so any store writer can make it up. It is listed beside the valid rows, and must neither pass for
 * one of them nor make the list fail. Pure.
 */
import { grant } from '../../contracts/key-vault.js';
import * as schema from '../../base/params.js';
import type { Row } from '../store-port.js';
import type { SealedTable } from './sealed-tables.js';

const { array, integer, object, oneOf, optional, string } = schema;
const ms = schema.number(0, 8e15);

const APPROVAL = object({
  approvalId: string,
  revision: integer(0),
  kind: string,
  summary: string,
  reason: string,
  details: object({}),
  requestedBy: string,
  requestedWallMs: ms,
  expiresWallMs: ms,
  state: oneOf('pending', 'approved', 'refused', 'withdrawn'),
  decidedBy: schema.anyValue,
  decidedWallMs: schema.anyValue,
  decisionNote: schema.anyValue,
});

/** The details of a request for recordings that hold JSON. */
const JSON_DETAILS = new Map<string, schema.Schema>([
  ['grant', grant],
  ['signature', object({})],
  ['approval', object({})],
  ['departments', array(string)],
  ['recordedWallMs', ms],
]);

/** An unfinished operation would be resumed. */
const FINISHED_OPERATION = object({
  operationId: string,
  kind: string,
  params: object({}),
  participants: array(string),
  state: oneOf('passed', 'failed', 'aborted'),
  abortedBy: optional(string),
  nodeId: string,
  term: integer(0),
  revision: integer(0),
  startedWallMs: ms,
  endedWallMs: optional(ms),
  steps: array(
    object({
      id: string,
      state: string,
      startedWallMs: optional(ms),
      durationMs: optional(ms),
      findings: optional(object({})),
      failure: optional(object({})),
    }),
  ),
});

function findValid<T>(shape: schema.Schema<T>, json: unknown): T | undefined {
  try {
    const value: unknown = JSON.parse(String(json));
    return schema.findInvalidParam(shape, value) === undefined ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}

function isValidDetail([name, value]: readonly [string, unknown]): boolean {
  const shape = JSON_DETAILS.get(name);
  return typeof value === 'string' && (shape === undefined || findValid(shape, value) !== undefined);
}

function isExpiredApproval(row: Row, nowWallMs: number): boolean {
  const record = findValid(APPROVAL, row['json']);
  if (record === undefined) return false;
  const { approvalId, decidedBy, decidedWallMs, decisionNote } = record;
  const details: Row = record.details;
  return (
    approvalId === row['approval_id'] &&
    approvalId === (findValid(grant, details['grant'])?.grantId ?? approvalId) &&
    record.requestedWallMs === row['requested_wall_ms'] &&
    record.expiresWallMs <= nowWallMs &&
    Number.isFinite(decidedWallMs ?? 0) &&
    [decidedBy, decisionNote].every((value) => value === null || typeof value === 'string') &&
    Object.entries(details).every(isValidDetail)
  );
}

/** Returns true if the row's record is well-formed, has ended, and has the ID of its row. */
export function isHarmlessHistory(table: SealedTable, row: Row, nowWallMs: number): boolean {
  if (table === 'approvals') return isExpiredApproval(row, nowWallMs);
  if (table !== 'operations') return true;
  const operation = findValid(FINISHED_OPERATION, row['record']);
  return operation !== undefined && operation.operationId === row['operation_id'];
}
