/** English UI text for operations and their reports. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'operation.seconds': '{value} s',
  'operation.scheduled': 'Scheduled',
  'operation.runBy': 'Run by node {node}',
  'operation.abort': 'Abort',
  'operation.abortQuestion': 'Abort the operation and undo its steps?',
  'operation.abortedBy': 'Aborted by {name}',
  'operation.reconnecting':
    'The panel is not responding, and may be restarting. The operation continues; this view reconnects by itself.',
  'operationState.running': 'Running',
  'operationState.undoing': 'Undoing',
  'operationState.passed': 'Passed',
  'operationState.failed': 'Failed',
  'operationState.aborted': 'Aborted',
  'stepState.pending': 'Not run',
  'stepState.running': 'Running',
  'stepState.done': 'Passed',
  'stepState.failed': 'Failed',
  'stepState.undone': 'Undone',
  'stepState.undoFailed': 'Could not be undone',
  'findingValue.true': 'yes',
  'findingValue.false': 'no',
  'audit.operationStarted': 'Operation started',
  'audit.operationAborted': 'Operation aborted',
  'audit.operationFinished': 'Operation finished',
  'auditDetail.operationKind': 'Kind: {value}',
  'auditDetail.participants': 'Participants: {value}',
  'auditDetail.operationDigest': 'SHA-256 of the result: {value}',
  'error.OPERATION_UNKNOWN': 'This operation does not exist or is no longer running. Reload the page.',
  'error.OPERATION_IN_PROGRESS':
    'Another drill or operation is running. Wait until it has finished, or abort it. Nothing was changed.',
  'error.OPERATION_NOT_ABORTABLE':
    'The operation has started a step that cannot be undone. Wait until it has finished.',
  'error.OPERATION_STEP_TIMEOUT':
    'The step did not finish within {seconds} s. Check the alarms and the Nodes page, then start again.',
  'error.OPERATION_ABORTED': 'Aborted by {by}.',
};
