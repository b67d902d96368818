/**
 * Adds and changes consent forms. Every change is conditional on the version that was read, so any node may
 * make it. A change brings an archived form back into the store.
 */
import { randomUUID } from 'node:crypto';
import type { Consent, ConsentEvent, ConsentSummary } from '#cluster/contracts/consents.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import type { Statement } from '#cluster/store/store-port.js';
import { STATES_BEFORE, type ConsentState } from '#cluster/schema/consent-types.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { FeatureContext } from '../../base/feature.js';
import { consentErrors } from './errors.js';
import { findArchived, openConsent, SELECT_ONE } from './read-consents.js';

export type Change = Omit<ConsentEvent, 'kind' | 'wallMs'> & { readonly kind: keyof typeof STATES_BEFORE };

const ATTEMPTS = 3;

const STAGES: Readonly<Record<ConsentState, number>> = {
  sent: 0,
  expired: 0,
  signed: 1,
  pending: 2,
  complete: 3,
  cancelled: 4,
  declined: 4,
  withdrawn: 5,
};
const STATE_AFTER: Readonly<Partial<Record<Change['kind'], ConsentState>>> = {
  signed: 'signed',
  declined: 'declined',
  countersigned: 'pending',
  cancelled: 'cancelled',
  withdrawn: 'withdrawn',
};
/** The panel audits what staff do. */
const PATIENT_ACTIONS: Readonly<Partial<Record<Change['kind'], string>>> = {
  signed: 'consentSignedByPatient',
  declined: 'consentDeclinedByPatient',
  withdrawn: 'consentWithdrawnByPatient',
};

const IS_APPLIED = 'EXISTS (SELECT 1 FROM consents WHERE id = ? AND change_id = ?)';

/** Completes a form whose PDF has been stored earlier in the same transaction, unless it has been withdrawn. */
export function planComplete(id: string, nowWallMs: number): Statement {
  const sql = `UPDATE consents SET state = 'complete', stage = ?, changed_wall_ms = ?, change_id = change_id || '+'
    WHERE id = ? AND state = 'pending' AND EXISTS (SELECT 1 FROM consent_documents
      WHERE consent_id = consents.id AND kind = 'consent' AND signed_wall_ms IS NOT NULL)`;
  return [sql, STAGES.complete, nowWallMs, id];
}

/** Puts an archived row into the store, unless that has the same version or a later one. */
function planRecall(row: TableRow<'consents'>): readonly Statement[] {
  const [columns, values] = [Object.keys(row), Object.values(row)];
  const version = [row.id, row.stage, row.changed_wall_ms];
  return [
    ['DELETE FROM consents WHERE id = ? AND (stage, changed_wall_ms) < (?, ?)', ...version],
    [
      `INSERT OR IGNORE INTO consents (${columns.join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`,
      ...values,
    ],
  ];
}

export function summaryOf(consent: ConsentSummary): ConsentSummary {
  const { id, state, patientRef, callId, createdWallMs, expiresWallMs } = consent;
  const { titles, patientName, sender, clinician, isDemo } = consent;
  return {
    id,
    state,
    patientRef,
    callId,
    createdWallMs,
    expiresWallMs,
    titles,
    patientName,
    sender,
    clinician,
    isDemo,
  };
}

export class ConsentStore {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  planAdd(consent: Consent): Statement {
    const { dataKey } = this.#context;
    const { id, kind, templateId, patientRef, callId, sender, clinician, createdWallMs, expiresWallMs } =
      consent;
    return [
      `INSERT INTO consents (id, kind, template_id, patient_ref, call_id, sender, clinician, state, stage, change_id,
        created_wall_ms, changed_wall_ms, expires_wall_ms, summary, sealed)
        VALUES (?, ?, ?, ?, ?, ?, ?, 'sent', 0, '', ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
      id,
      kind,
      templateId,
      patientRef,
      callId,
      sender.accountId,
      clinician.accountId,
      createdWallMs,
      createdWallMs,
      expiresWallMs,
      dataKey.encrypt('consents.summary', JSON.stringify(summaryOf(consent))),
      dataKey.encrypt('consents.sealed', JSON.stringify(consent)),
    ];
  }

  /**
   * Records an event, together with the document and the audit entry that it causes.
   * @throws CONSENT_NOT_FOUND, CONSENT_WRONG_STATE
   */
  async change(
    id: string,
    change: Change,
    fields: Partial<Pick<Consent, 'signature' | 'expiresWallMs' | 'phone'>> = {},
  ): Promise<Consent> {
    const { store } = this.#context;
    const event: ConsentEvent = { ...change, wallMs: this.#nowWallMs };
    for (let attempt = 0; ; attempt += 1) {
      const [current] = await store.read([SELECT_ONE, id]);
      const archived = await findArchived(this.#context, id, current);
      const row = archived ?? current;
      const consent = openConsent(this.#context, row);
      const { state, events } = consent;
      if (events.some((one) => JSON.stringify(one) === JSON.stringify(event))) return consent;
      if (!STATES_BEFORE[change.kind].includes(state) || attempt === ATTEMPTS)
        throw consentErrors.CONSENT_WRONG_STATE({ state });
      const stored = STATE_AFTER[change.kind] ?? row?.state ?? state;
      const next = { ...consent, ...fields, state: stored, events: [...events, event] };
      await store.write([
        ...(archived === undefined ? [] : planRecall(archived)),
        ...this.#planChange(next, change, String(row?.change_id)),
      ]);
    }
  }

  #planChange(next: Consent, { kind, staff }: Change, readChangeId: string): readonly Statement[] {
    const { nodeId, dataKey } = this.#context;
    const { id, state, expiresWallMs, patientRef, events } = next;
    const [changeId, wallMs] = [randomUUID(), this.#nowWallMs];
    const encrypted = dataKey.encrypt('consents.sealed', JSON.stringify(next));
    const statements: Statement[] = [
      [
        `UPDATE consents SET state = ?, stage = ?, change_id = ?, changed_wall_ms = ?, expires_wall_ms = ?, sealed = ?
          WHERE id = ? AND change_id = ?`,
        state,
        STAGES[state],
        changeId,
        wallMs,
        expiresWallMs,
        encrypted,
        id,
        readChangeId,
      ],
    ];
    if (kind !== 'resent' && events.some((one) => one.kind === 'countersigned')) {
      const sql = `INSERT OR IGNORE INTO consent_documents (consent_id, kind, created_wall_ms, due_wall_ms)
        SELECT ?, ?, ?, 0 WHERE ${IS_APPLIED}`;
      statements.push([sql, id, kind === 'withdrawn' ? 'withdrawal' : 'consent', wallMs, id, changeId]);
    }
    const action = staff === undefined ? PATIENT_ACTIONS[kind] : undefined;
    if (action === undefined) return statements;
    const detail = { patient: patientRef };
    return [
      ...statements,
      auditStatement({
        entryId: changeId,
        node: nodeId,
        wallMs,
        actor: '',
        action,
        subject: id,
        outcome: 'done',
        detail,
      }),
      [`DELETE FROM audit_inbox WHERE entry_id = ? AND NOT ${IS_APPLIED}`, changeId, id, changeId],
    ];
  }

  get #nowWallMs(): number {
    return Math.floor(this.#context.clock.wallMs());
  }
}
