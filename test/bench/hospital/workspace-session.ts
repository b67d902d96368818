/** Makes the requests that an agent's workspace makes, without a browser. */
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import {
  findServedCall,
  type ServedCall,
} from '#web-admin/features/patients/screen-pop/model/served-call.js';
import type { ApiResponse, ContractKey } from '#web-admin/http/contract.js';
import { findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import { applyTopics } from '#web-admin/site-state/model/page-link.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { TALK_MS } from './plan.js';
import type { Samples } from './samples.js';
import type { WebClient } from './web-client.js';

interface SessionOptions {
  readonly agentId: string;
  readonly client: WebClient;
  readonly samples: Samples;
  readonly clock: Clock;
  /** How often the agent opens the list of tickets, which is not part of the busy hour. */
  readonly listMs: number | undefined;
  /** Receives the text of every message whenever a conversation has been read. */
  readonly onMessage: (text: string, conversationId: string) => void;
}

/** These three intervals are the pages' own. */
const DIRECTORY_MS = 60_000;
const RENEW_MS = 60_000;
const DRAFT_MS = 700;
const DRAFTS_PER_NOTE = 10;
const RETRY_MS = 1000;

export class WorkspaceSession {
  readonly #options: SessionOptions;
  #call: ServedCall | undefined;
  #patientRef = '';

  constructor(options: SessionOptions) {
    this.#options = options;
  }

  /** @param phase From 0 to 1. Keeps the periodic work of the sessions out of step. */
  start(phase: number): void {
    const { clock, samples, listMs } = this.#options;
    const keepUp = (subject: string, follow: () => Promise<never>): void =>
      every(RETRY_MS, { clock, startsNow: true }, () =>
        follow().catch((error: unknown) => samples.fail('apiMs', subject, error)),
      );
    // `every` would bring the sessions into step.
    const repeat = (intervalMs: number, work: () => Promise<unknown>): void => {
      clock.schedule(phase * intervalMs, () => {
        void work();
        setInterval(() => void work(), intervalMs);
      });
    };
    keepUp('GET /api/stream', () => this.#followStream());
    keepUp('GET /api/inbox', () => this.#followInbox());
    repeat(DIRECTORY_MS, () => Promise.all([this.ask('GET /api/settings'), this.ask('GET /api/directory')]));
    repeat(RENEW_MS, () => this.ask('POST /api/session/renew'));
    if (listMs !== undefined) clock.schedule(phase * listMs, () => void this.#openLists(listMs));
    repeat(TALK_MS, () => this.#workOnCall());
  }

  /** Resolves to undefined after a failure, which is recorded. */
  ask<Route extends ContractKey>(
    route: Route,
    params: Readonly<Record<string, string>> = {},
    body?: object,
  ): Promise<ApiResponse<Route> | undefined> {
    const { client, samples } = this.#options;
    const [method = '', path = ''] = route
      .replaceAll(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''))
      .split(' ');
    return samples.time('apiMs', route, client.ask<ApiResponse<Route>>(method, path, body, route));
  }

  /** A user waits for one list before opening the next, so this is not cut short at the samples' time limit. */
  async #openLists(pauseMs: number): Promise<never> {
    const { client, clock } = this.#options;
    for (;;) {
      await client.ask('POST', '/api/tickets/search', {}).catch(() => undefined);
      await clock.sleep(pauseMs);
    }
  }

  async #followStream(): Promise<never> {
    const { client, agentId } = this.#options;
    const input = await client.open('GET', '/api/stream?format=compact&view=seat');
    let snapshot: SiteSnapshot | undefined;
    for await (const line of createInterface({ input })) {
      if (!line.startsWith('data: {')) continue;
      snapshot = applyTopics(snapshot, JSON.parse(line.slice('data: '.length)) as Partial<SiteSnapshot>);
      const seat = findSeatOf(snapshot.seats, agentId);
      const call = seat && findServedCall(snapshot.calls, seat);
      if (call !== undefined && call.callId !== this.#call?.callId) void this.#showPatient(call.callId);
      this.#call = call;
    }
    throw new Error(`the stream has ended with status ${String(input.statusCode)}`);
  }

  async #showPatient(callId: string): Promise<void> {
    this.#patientRef = '';
    const pop = await this.ask('GET /api/calls/:callId/patient', { callId });
    this.#patientRef = pop?.card?.patient.ref ?? '';
    void this.ask('POST /api/calls/:callId/patient/refresh', { callId });
    void this.ask('GET /api/calls/:callId/contacts', { callId });
    void this.ask('GET /api/calls/:callId/tickets', { callId });
  }

  /** Once in a call, the agent looks something up, types a note and sends it to the HIS. */
  async #workOnCall(): Promise<void> {
    if (this.#call?.isAnswered !== true) return;
    const patientRef = this.#patientRef;
    const params = { callId: this.#call.callId, draftId: randomUUID(), patientRef };
    await this.ask('POST /api/articles/search', {}, { text: '门诊时间' });
    let text = '';
    for (let draft = 1; draft <= DRAFTS_PER_NOTE; draft += 1) {
      await this.#options.clock.sleep(DRAFT_MS);
      text += '已告知';
      await this.ask('PUT /api/calls/:callId/note-drafts/:draftId', params, {
        patientRef,
        text,
        isOpen: draft < DRAFTS_PER_NOTE,
      });
    }
    if (patientRef !== '')
      await this.ask('POST /api/calls/:callId/patients/:patientRef/notes', params, { text });
  }

  /** The long poll is not timed, because it waits on purpose. */
  async #followInbox(): Promise<never> {
    const revisions = new Map<string, number>();
    for (let query = ''; ;) {
      const inbox = await this.#options.client.ask<ApiResponse<'GET /api/inbox'>>(
        'GET',
        `/api/inbox${query}`,
      );
      query = `?version=${inbox.version}`;
      for (const { conversationId, revision } of inbox.conversations) {
        if (revisions.get(conversationId) !== revision) void this.#readConversation(conversationId);
        revisions.set(conversationId, revision);
      }
    }
  }

  async #readConversation(conversationId: string): Promise<void> {
    const read = await this.ask('GET /api/conversations/:conversationId', { conversationId });
    for (const { text } of read?.messages ?? []) this.#options.onMessage(text, conversationId);
  }
}
