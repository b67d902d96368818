/**
 * The background work of tickets: SLA escalation, the owners of complaints, and a ticket for each voicemail message.
 * Every serving node does all three. Each write is one conditional transaction, so it takes effect once
 * however many nodes send it, or die while sending it.
 */
import { MINUTE_MS } from '#cluster/base/durations.js';
import { IDLE, type Job } from '#cluster/jobs/job.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { planEscalation, SLA_STAGES } from './escalation.js';
import { planOpenTicket } from './open-ticket.js';
import { updateParties } from './parties.js';
import { loadSla } from './sla.js';
import { voicemailTicketId } from '#cluster/schema/tickets.js';
import type { Feature, FeatureContext } from '../../base/feature.js';

/** Kept small because a write blocks all others. The rest follows in the next run. */
const BATCH = 100;
/** A message can reach the store this late from the journal of a node that was down. */
const VOICEMAIL_LATE_MS = 7 * 24 * 60 * MINUTE_MS;
/** A message whose call is still open after this time gets its ticket anyway. */
const VOICEMAIL_OPEN_MS = 10 * MINUTE_MS;

const NEW_MESSAGES = `SELECT message.call_id, MIN(message.wall_ms) AS wall_ms /* number */, calls.caller,
    json_extract(message.detail, '$.department') AS department /* string */,
    (SELECT patient_ref FROM his_identity_checks WHERE call_id = message.call_id AND patient_ref IS NOT NULL) AS patient_ref /* string | null */
  FROM call_steps message INDEXED BY call_steps_voicemail JOIN calls ON calls.call_id = message.call_id
  WHERE message.kind = 'voicemailStarted' AND message.wall_ms > ? AND calls.revision > 0
    AND (calls.ended_wall_ms IS NOT NULL OR message.wall_ms < ?)
    AND NOT EXISTS (SELECT 1 FROM tickets WHERE contact_id = message.call_id AND channel = 'voicemail')
    AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = message.call_id AND kind = 'voicemailHandled')
  GROUP BY message.call_id LIMIT ${String(BATCH)}` as const;

export class TicketsFeature implements Feature {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  get jobs(): readonly Job[] {
    return [
      { name: 'ticket-escalation', scope: 'site', topics: ['tickets'], run: () => this.#escalateAll() },
      {
        name: 'ticket-parties',
        scope: 'site',
        topics: ['config_versions'],
        run: () => updateParties(this.#context),
      },
      {
        name: 'voicemail-tickets',
        scope: 'site',
        topics: ['calls', 'tickets'],
        run: () => this.#openVoicemailTickets(),
      },
    ];
  }

  /** @returns The time of the next escalation. */
  async #escalateAll(): Promise<number> {
    const { store, clock } = this.#context;
    const nowWallMs = Math.floor(clock.wallMs());
    let nextWallMs = IDLE;
    for (const stage of SLA_STAGES) {
      const [row] = await store.readReplica([
        `SELECT MIN(${stage.name}_due_wall_ms) AS due /* number | null */ FROM tickets WHERE ${stage.isPending}`,
      ]);
      const dueWallMs = row?.due ?? IDLE;
      if (dueWallMs <= nowWallMs) await store.write(planEscalation(stage, nowWallMs));
      nextWallMs = Math.min(nextWallMs, dueWallMs);
    }
    return nextWallMs;
  }

  async #openVoicemailTickets(): Promise<void> {
    const { store, dataKey, clock } = this.#context;
    if (!dataKey.isLoaded) return;
    const nowWallMs = Math.floor(clock.wallMs());
    const messages = await store.readReplica([
      NEW_MESSAGES,
      nowWallMs - VOICEMAIL_LATE_MS,
      nowWallMs - VOICEMAIL_OPEN_MS,
    ]);
    if (messages.length === 0) return;
    const findDueTimes = await loadSla(this.#context);
    const statements = messages.map((row): Statement =>
      planOpenTicket(dataKey, findDueTimes, {
        ticketId: voicemailTicketId(row.call_id),
        type: 'voicemail',
        priority: 'normal',
        department: row.department,
        channel: 'voicemail',
        contactId: row.call_id,
        patientRef: row.patient_ref ?? undefined,
        phone: decryptForDisplay(dataKey, 'calls.caller', row.caller),
        subject: '',
        description: '',
        createdBy: '',
        createdWallMs: row.wall_ms,
      }),
    );
    await store.write(statements);
  }
}
