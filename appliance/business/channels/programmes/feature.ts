/** Programmes (docs/developer/programmes.md). */
import {
  PROGRAMME_CALL_CONTRACT,
  PROGRAMME_CONTRACT,
  PROGRAMME_PAGE_CONTRACT,
} from '#cluster/contracts/programmes.js';
import { AGAIN, IDLE, type Job } from '#cluster/jobs/job.js';
import { LISTED } from '#cluster/store/store.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { WITHDRAWN, type SendBar, type SendCheck } from '../../base/send-check.js';
import type { CallListSupplier } from '../call-lists/supplier.js';
import { questionnaireHandlers, supplyContacts } from './agent-calls.js';
import { continueCall } from './call/continue-call.js';
import { ContactStore } from './contact-store.js';
import { enrolListed } from './enrol-listed.js';
import { listCurrent, updateEnrolments } from './enrol.js';
import { FollowedPatients } from './followed-patients.js';
import { handleDueContacts, INVITATION_KEY } from './invite.js';
import { serveLinkPage } from './link-page.js';
import type { ProgrammeParts, ProgrammeServices } from './parts.js';
import { tallyAnswers } from './tally.js';

/** Short, so that a backlog of thousands takes minutes. An idle job only reads its replica. */
const PAUSE_MS = 1000;
/** How often the job looks whether the hold after a promotion or a restore has ended. */
const HELD_MS = 15_000;
const NEXT_DUE = `SELECT iif(EXISTS (SELECT 1 FROM follow_up_checks UNION ALL SELECT 1 FROM programme_untallied), 0,
  (SELECT MIN(due_wall_ms) FROM follow_up_contacts WHERE due_wall_ms IS NOT NULL)) AS due`;

export class ProgrammeFeature implements Feature {
  readonly rpc: FeatureRpc;
  readonly jobs: readonly Job[];
  readonly callLists: CallListSupplier;
  readonly parts: ProgrammeParts;

  constructor(context: FeatureContext, services: ProgrammeServices) {
    const parts: ProgrammeParts = {
      ...context,
      ...services,
      contacts: new ContactStore(context),
      patients: new FollowedPatients(context, services.his.outreach),
    };
    this.parts = parts;
    this.callLists = supplyContacts(parts);
    this.rpc = {
      public: serve(PROGRAMME_PAGE_CONTRACT, { followUpPage: (request) => serveLinkPage(parts, request) }),
      calls: serve(PROGRAMME_CALL_CONTRACT, {
        continueFollowUpCall: (request) => retryIfChanged(() => continueCall(parts, request)),
      }),
      panel: serve(PROGRAMME_CONTRACT, {
        ...questionnaireHandlers(parts),
        enrolPatients: enrolListed(parts),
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
        topics: ['follow_up_checks', 'follow_up_contacts', 'survey_responses'],
        pauseMs: PAUSE_MS,
        run: () => this.#run(),
      },
    ];
  }

  /** Adds to an outbox's check: an invitation is dropped if its plan has ended, or it has been answered or replaced. */
  async check(entries: Parameters<SendCheck>[0], next: SendCheck): ReturnType<SendCheck> {
    const invitations = entries.flatMap(({ id, contact }) =>
      contact?.key.startsWith(INVITATION_KEY) === true ? { id, contactId: contact.key.split(' ')[1] } : [],
    );
    if (invitations.length === 0) return next(entries);
    await this.parts.his.outreach.indexMessages();
    const contactIds = JSON.stringify(invitations.map(({ contactId }) => contactId));
    const contacts = await listCurrent(this.parts, `c.id IN ${LISTED}`, contactIds);
    const bars = new Map<string, SendBar>();
    for (const { id, contactId } of invitations) {
      const contact = contacts.find((one) => one.id === contactId);
      if (contact?.state !== 'open' || contact.endReason !== null) bars.set(id, 'followUpEnded');
      else if (contact.deliveryId !== id) bars.set(id, WITHDRAWN);
    }
    return new Map([...bars, ...(await next(entries.filter(({ id }) => !bars.has(id))))]);
  }

  async #run(): Promise<number> {
    const parts = this.parts;
    const [row] = await parts.store.readReplica([NEXT_DUE]);
    const dueWallMs = Number(row?.due ?? IDLE);
    if (dueWallMs > parts.clock.wallMs()) return dueWallMs;
    // A survey after a call or chat needs no patient index.
    if (!(await parts.patients.load())) return (await tallyAnswers(parts, false)) ? AGAIN : IDLE;
    await updateEnrolments(parts);
    const wereDue = await retryIfChanged(() => handleDueContacts(parts));
    const hasTallied = await tallyAnswers(parts, true);
    // The replica may not have the latest work yet, so only an overdue contact that is left alone counts as held.
    return wereDue || hasTallied || dueWallMs === 0 ? AGAIN : parts.clock.wallMs() + HELD_MS;
  }
}
