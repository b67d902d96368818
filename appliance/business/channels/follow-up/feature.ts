/** Follow-up plans (docs/developer/follow-up.md). */
import {
  FOLLOW_UP_CALL_CONTRACT,
  FOLLOW_UP_CONTRACT,
  FOLLOW_UP_PAGE_CONTRACT,
} from '#cluster/contracts/follow-up.js';
import { AGAIN, IDLE, type Job } from '#cluster/jobs/job.js';
import { LISTED } from '#cluster/store/store.js';
import type { ContactBar } from '#firmware-config/schema/campaign-states.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import type { SendCheck } from '../../base/send-check.js';
import { agentHandlers } from './agent-calls.js';
import { ContactStore, retryIfChanged } from './contact-store.js';
import { updateEnrolments } from './enrol.js';
import { FollowedPatients } from './followed-patients.js';
import { handleDueContacts } from './invite.js';
import { continueCall } from './keypad.js';
import { serveLinkPage } from './link-page.js';
import type { FollowUpParts, FollowUpServices } from './parts.js';

/** Short, so that a backlog of thousands takes minutes. An idle job only reads its replica. */
const PAUSE_MS = 1000;
const NEXT_DUE = `SELECT iif(EXISTS (SELECT 1 FROM follow_up_checks), 0,
  (SELECT MIN(due_wall_ms) FROM follow_up_contacts WHERE due_wall_ms IS NOT NULL)) AS due`;
const HAS_ENTRIES = `SELECT 1 FROM follow_up_contacts WHERE delivery_id IN ${LISTED} LIMIT 1`;

export class FollowUpFeature implements Feature {
  readonly rpc: FeatureRpc;
  readonly jobs: readonly Job[];
  readonly #parts: FollowUpParts;

  constructor(context: FeatureContext, services: FollowUpServices) {
    const parts: FollowUpParts = {
      ...context,
      ...services,
      contacts: new ContactStore(context),
      patients: new FollowedPatients(context, services.his.outreach),
    };
    this.#parts = parts;
    this.rpc = {
      public: serve(FOLLOW_UP_PAGE_CONTRACT, { followUpPage: (request) => serveLinkPage(parts, request) }),
      calls: serve(FOLLOW_UP_CALL_CONTRACT, {
        continueFollowUpCall: (request) => retryIfChanged(() => continueCall(parts, request)),
      }),
      panel: serve(FOLLOW_UP_CONTRACT, {
        ...agentHandlers(parts),
        patientNames: async ({ refs }) => {
          const patients = await services.his.outreach.findEach(refs);
          return { names: refs.map((ref) => patients.get(ref)?.name ?? '') };
        },
      }),
    };
    this.jobs = [
      {
        name: 'follow-up',
        scope: 'site',
        topics: ['follow_up_checks', 'follow_up_contacts'],
        pauseMs: PAUSE_MS,
        run: () => this.#run(),
      },
    ];
  }

  /** Adds to an outbox's check: an invitation is dropped if its plan has ended or it has been answered meanwhile. */
  async check(entries: Parameters<SendCheck>[0], next: SendCheck): ReturnType<SendCheck> {
    const { store, contacts } = this.#parts;
    const ids = JSON.stringify(entries.map(({ id }) => id));
    const mayBeOurs = entries.some(({ contact }) => contact !== undefined);
    if (!mayBeOurs || (await store.read([HAS_ENTRIES, ids])).length === 0) return next(entries);
    await updateEnrolments(this.#parts);
    const bars = new Map<string, ContactBar>();
    for (const { deliveryId, state, endReason } of await contacts.list(`delivery_id IN ${LISTED}`, ids))
      if (state !== 'open' || endReason !== null) bars.set(deliveryId ?? '', 'followUpEnded');
    return new Map([...bars, ...(await next(entries.filter(({ id }) => !bars.has(id))))]);
  }

  async #run(): Promise<number> {
    const parts = this.#parts;
    const [row] = await parts.store.readReplica([NEXT_DUE]);
    const dueWallMs = Number(row?.['due'] ?? IDLE);
    if (dueWallMs > parts.clock.wallMs()) return dueWallMs;
    if (!(await parts.patients.load())) return IDLE;
    await updateEnrolments(parts);
    await retryIfChanged(() => handleDueContacts(parts));
    return AGAIN;
  }
}
