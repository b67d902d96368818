import type { CallState } from '../../calls/model/call-types.js';
import type { QueueEntry } from './queue-entry.js';

/** Whom a node must serve: its calls, and the queue entries of its callback requests. */
export interface Callers {
  readonly calls: readonly CallState[];
  readonly entries: readonly QueueEntry[];
}
