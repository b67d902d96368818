/** Two business processes that share a store and a fake HIS with one patient. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import type { IdentityResult, PatientCard } from '#cluster/contracts/business.js';
import type { Appointment, Patient } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { TestContext } from '../spec.js';
import { BusinessNode, resetStore, skipCode } from './business-node.js';
import { FakeHis } from './fake-his.js';

export const DAY_MS = 86_400_000;
export const NUMBER = '+8613800138000';
export const PATIENT: Patient = {
  id: 'P1',
  name: '王珅',
  birthDate: '1980-05-17',
  idNumber: '11010119800517123X',
  phones: ['13800138000'],
};
export const APPOINTMENT: Appointment = {
  id: 'A1',
  startWallMs: Date.now() + DAY_MS,
  department: { code: 'CARD', name: '心内科' },
  status: 'booked',
};
export const INTERFACE = {
  kind: 'hl7',
  id: 'his',
  name: 'HIS',
  deadlineMs: 400,
  uses: ['patients', 'appointments', 'slots', 'booking', 'callNotes'],
  outbound: { host: 'his.example' },
};

export class HisScene {
  readonly his = new FakeHis();
  readonly a: BusinessNode;
  readonly b: BusinessNode;
  readonly #store: StorePort;
  #sequence = 0;

  static async open(t: TestContext, store: StorePort, hasFeed = false): Promise<HisScene> {
    await resetStore(store);
    const scene = new HisScene(t, store, hasFeed);
    const inbound = hasFeed ? { inbound: { isTls: false, sources: ['127.0.0.1'] } } : {};
    await scene.a.panel('putInterface', { config: { ...INTERFACE, ...inbound }, by: 'test' });
    await scene.b.tick();
    return scene;
  }

  private constructor(t: TestContext, store: StorePort, hasFeed: boolean) {
    const open = (): BusinessNode =>
      new BusinessNode(t, store, (config, context) =>
        config.kind === 'fhir' || config.kind === 'soap'
          ? createAdapter(config, context)
          : Promise.resolve(this.his.createAdapter(hasFeed)),
      );
    this.#store = store;
    this.a = open();
    this.b = open();
    this.his.patients = [PATIENT];
    this.his.appointments = [APPOINTMENT];
  }

  /** Sends a new message to the first listener, and waits until it is indexed. */
  async feed(eventWallMs: number, ...events: readonly HisEvent[]): Promise<void> {
    await this.queue(eventWallMs, ...events);
    await this.indexMessages();
  }

  indexMessages(): Promise<void> {
    return (this.a.isServing && this.a.storeState === 'up' ? this.a : this.b).indexMessages();
  }

  /** Sends a new message to the first listener, and waits only for the acknowledgement. */
  queue(eventWallMs: number, ...events: readonly HisEvent[]): Promise<void> {
    const [sink] = this.his.sinks;
    if (sink === undefined) throw new Error('no node is listening');
    return sink.accept({ messageId: this.#nextKey(), type: 'ADT^A08', text: 'MSH|', eventWallMs, events });
  }

  /** Puts a message into the review list. */
  hold(text: string): Promise<void> {
    const [sink] = this.his.sinks;
    return sink!.refuse({
      type: 'ORU^R01',
      text,
      problem: 'PID-3',
      review: { messageId: '', reason: 'ambiguous' },
    });
  }

  verify(callId: string, digits = '19800517', node = this.a, number = NUMBER): Promise<IdentityResult> {
    const proof = digits.length === 8 ? 'birthDate' : 'idDigits';
    return node.call('verifyIdentity', {
      callId,
      requestKey: this.#nextKey(),
      number,
      callerNumber: number,
      proof,
      digits,
    });
  }

  /** Gives the caller the level `verified` at a site without SMS. */
  async verifyFully(callId: string): Promise<void> {
    await this.verify(callId);
    await skipCode(this.#store, callId);
  }

  /** Verifies the caller, and returns a request for the next appointment. */
  async reachAppointment(callId: string): Promise<Readonly<Record<'callId' | 'requestKey' | 'ref', string>>> {
    await this.verifyFully(callId);
    const result = await this.a.call('nextAppointments', { callId });
    const ref = result.outcome === 'ok' ? result.appointments[0]?.ref : undefined;
    if (ref === undefined) throw new Error(`no appointment: ${result.outcome}`);
    return { callId, requestKey: this.#nextKey(), ref };
  }

  /** Reads only the index. */
  async cards(number = NUMBER): Promise<readonly PatientCard[]> {
    return (await this.b.panel('patientCards', { number, refresh: false })).cards;
  }

  #nextKey(): string {
    this.#sequence += 1;
    return `key-${String(this.#sequence)}`;
  }
}
