/**
 * The contract of the panel's local socket, `<run>/admin/admin.sock`, which only root and the panel can open. Features
 * add the methods that start their operations (`Operations.addCommands`).
 */
import { method } from '#cluster/base/contract.js';
import { text } from '#cluster/base/params.js';
import type { Operation, StepRecord } from './plan.js';

/** A step in the reader's language. */
export interface StepText {
  readonly id: string;
  readonly state: StepRecord['state'];
  readonly title: string;
  /** Empty until the step has finished. */
  readonly duration: string;
  readonly findings: readonly string[];
  /** One line for each problem. Empty unless the step or its undo failed. */
  readonly failure: string;
}

export interface DescribedOperation {
  readonly operation: Operation;
  readonly title: string;
  readonly steps: readonly StepText[];
}

export const OPERATIONS_CONTRACT = {
  /** Returns an operation with English texts. */
  operation: method({ operationId: text(64) }).returns<DescribedOperation>(),
  /** Aborts an operation on whichever node runs it. */
  abort: method({ operationId: text(64), by: text(200) }).returns<{ readonly done: boolean }>(),
  /** Aborts an operation of this node on behalf of another node's panel, which writes the audit entry. */
  abortHere: method({ operationId: text(64), by: text(200) }).returns<{ readonly done: boolean }>(),
};

export type OperationsContract = typeof OPERATIONS_CONTRACT;
