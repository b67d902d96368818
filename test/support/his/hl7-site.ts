/** Two business processes with the real adapters and default settings. HL7 frames are handed over without a socket. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { receiveFrame, type ReceiverOptions } from '#appliance/business/patients/connectors/hl7/receiver.js';
import type { SiteLocation } from '#appliance/business/patients/patient-index/queue/queued-message.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { readAcknowledgement } from '#appliance/business/base/hl7/acknowledgement.js';
import { decodeMessage } from '#appliance/business/base/hl7/charset.js';
import { frame, FrameReader } from '#appliance/business/base/hl7/mllp-frames.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '../business/business-node.js';
import { assert, type TestContext } from '../spec.js';
import { hl7 } from './hl7-text.js';

export class Hl7Site {
  readonly a: BusinessNode;
  readonly b: BusinessNode;
  readonly #receivers = new Map<'a' | 'b', ReceiverOptions>();
  #minute = 0;

  static async open(t: TestContext, store: StorePort): Promise<Hl7Site> {
    await resetStore(store);
    const site = new Hl7Site(t, store);
    await site.configure({});
    await site.b.tick();
    return site;
  }

  /** Starts two more processes on a store that has its interface. */
  static async join(t: TestContext, store: StorePort, location: SiteLocation): Promise<Hl7Site> {
    const site = new Hl7Site(t, store, location);
    await Promise.all([site.a.tick(), site.b.tick()]);
    return site;
  }

  private constructor(t: TestContext, store: StorePort, location: SiteLocation = 'site') {
    const open = (node: 'a' | 'b'): BusinessNode =>
      new BusinessNode(t, store, {
        location,
        createAdapter: async (config, context) => {
          if (config.kind !== 'hl7') return createAdapter(config, context);
          const { timeZone, tally, clock } = context;
          const { assigningAuthority, patientIdType, charset } = config;
          const dialect = { timestamps: new Timestamps(timeZone), assigningAuthority, patientIdType, tally };
          return {
            listen: async (sink) => void this.#receivers.set(node, { sink, charset, dialect, clock }),
          };
        },
      });
    this.a = open('a');
    this.b = open('b');
  }

  async configure(settings: object): Promise<void> {
    const inbound = { isTls: false, sources: ['127.0.0.1'] };
    await this.a.panel('putInterface', {
      config: { kind: 'hl7', id: 'his', name: 'HIS', inbound, ...settings },
      by: 'test',
    });
  }

  /** Builds a message that is later than all before it. */
  next(type: string, ...segments: readonly string[]): string {
    this.#minute += 1;
    return hl7(this.#minute, type, ...segments);
  }

  /**
   * Delivers a message, and has it indexed.
   * @returns `AA`, or the place of the error after the acknowledgement's code or `held`, such as `AE PID-3`.
   */
  async deliver(message: string, node: 'a' | 'b' = 'a'): Promise<string> {
    const answer = await this.queue(message, node);
    if (answer !== 'AA') return answer;
    await this[node].indexMessages();
    const { id, outcome } = (await this[node].panel('messages', { limit: 1 })).messages[0]!;
    if (outcome !== 'held') return answer;
    const { problem = '' } = await this[node].panel('messageContent', { id });
    return `held ${problem.split(':')[0] ?? ''}`;
  }

  /** Like `deliver`, but returns with the acknowledgement. */
  async queue(message: string, node: 'a' | 'b' = 'a'): Promise<string> {
    const [received] = new FrameReader().read(frame(Buffer.from(message)));
    const reply = await receiveFrame(received!, this.#receivers.get(node)!);
    const { code, text } = readAcknowledgement(decodeMessage(reply, 'utf-8'));
    return `${code} ${text.split(':')[0] ?? ''}`.trim();
  }

  send(type: string, ...segments: readonly string[]): Promise<string> {
    return this.deliver(this.next(type, ...segments));
  }

  async store(type: string, ...segments: readonly string[]): Promise<void> {
    assert.is(await this.send(type, ...segments), 'AA');
  }

  async card(identifier: string): Promise<PatientCard> {
    const [card] = (await this.b.panel('patientCards', { identifier, refresh: false })).cards;
    assert.ok(card, `no card for ${identifier}`);
    return card;
  }

  async idsOf(
    query: { readonly number: string } | { readonly identifier: string },
  ): Promise<readonly string[]> {
    const { cards } = await this.b.panel('patientCards', { ...query, refresh: false });
    return cards.map(({ patient }) => patient.id).toSorted();
  }

  /** Returns each report as its status and its text. */
  async reports(identifier: string): Promise<readonly string[]> {
    const { ref: patientRef, reports } = await this.card(identifier);
    return Promise.all(
      reports.map(
        async ({ ref, status }) =>
          `${status} ${(await this.b.panel('readReport', { patientRef, ref })).text ?? ''}`,
      ),
    );
  }

  async reasons(): Promise<readonly string[]> {
    return (await this.b.panel('reviews')).entries.map(({ reason }) => reason);
  }

  /** Decides about the first entry of the review list, on the node that did not receive it. */
  async resolve(action: 'replay' | 'confirm' | 'assign' | 'replace', patientId?: string): Promise<void> {
    const [entry] = (await this.b.panel('reviews')).entries;
    await this.b.panel('resolveReview', {
      id: entry!.id,
      action,
      ...(patientId === undefined ? {} : { patientId }),
    });
  }

  async counts(): Promise<Readonly<Record<string, number>>> {
    const { counts } = await this.a.panel('inputCounts');
    return Object.fromEntries(counts.map(({ kind, name, count }) => [name || kind, count]));
  }
}
