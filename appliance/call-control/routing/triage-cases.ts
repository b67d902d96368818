/**
 * Reports the misses and false alarms of triage for a clinician's review. A caller's last sentences stay in memory, and
 * leave it only with such a report.
 */
import type { Client } from '#cluster/base/contract.js';
import type { Log } from '#cluster/base/log.js';
import {
  CASE_SENTENCES_MAX,
  type TriageCaseKind,
  type TriageCasesContract,
} from '#cluster/contracts/triage-cases.js';
import type { CallSession } from '../calls/call-session.js';

export interface TriageCasesOptions {
  readonly business: Client<TriageCasesContract>;
  readonly mainDepartment: () => string;
  readonly log: Log;
}

export class TriageCases {
  readonly #options: TriageCasesOptions;
  /** The sentences that would explain a case of each kind. */
  readonly #sentences = {
    miss: new WeakMap<CallSession, readonly string[]>(),
    falseAlarm: new WeakMap<CallSession, readonly string[]>(),
  };

  constructor(options: TriageCasesOptions) {
    this.#options = options;
  }

  note(call: CallSession, text: string, isAlarming: boolean): void {
    const sentences = this.#sentences[isAlarming ? 'falseAlarm' : 'miss'];
    sentences.set(call, [...new Set([...(sentences.get(call) ?? []), text])].slice(-CASE_SENTENCES_MAX));
  }

  /** Does not wait. The CDR has the escalation even if the report fails. */
  report(call: CallSession, kind: TriageCaseKind, department = call.state.departmentId): void {
    const { business, mainDepartment, log } = this.#options;
    const { callId, recording } = call.state;
    const hasDeclined = recording?.consent?.answer === 'declined';
    business('addTriageCase', {
      contactId: callId,
      kind,
      department: department ?? mainDepartment(),
      sentences: hasDeclined ? [] : (this.#sentences[kind].get(call) ?? []),
    }).catch((error: unknown) => {
      log.warn({ err: error, call: callId, kind }, 'cannot report the call for the triage review');
    });
  }
}
