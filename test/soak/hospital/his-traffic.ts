/** The HIS registers patients, and the site writes call notes to it. The IVR's queries come from the calls. */
import { DataKey } from '#cluster/store/data-key.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import type { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { clock } from '#test/support/box/test-box.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { countBy } from './count.js';
import { SLOW, type Day, type Traffic } from './day.js';

const REGISTRATION_INTERVAL_MS = 3000;
const NOTE_INTERVAL_MS = 10_000;
/** One for each time that a site node stops. */
const DEAD_LETTERS_MAX = 3;
/** No caller is one of these patients. */
const FIRST_PATIENT = 100_000;
const NOTE_PATIENTS = 5;

export class HisTraffic implements Traffic {
  readonly name = 'HIS messages';
  /** The ID of each note in the site's outbox, keyed by its text. */
  readonly #notes = new Map<string, string>();
  /** The IDs of the patients whose registration the site has acknowledged. */
  readonly #registered: string[] = [];
  readonly #day: Day;
  readonly #his: LabHis;
  #running: Promise<unknown> = Promise.resolve();

  constructor(day: Day, his: LabHis) {
    this.#day = day;
    this.#his = his;
  }

  async start(): Promise<void> {
    const day = this.#day;
    await this.#his.ask('feed', { patients: NOTE_PATIENTS });
    this.#running = Promise.all([
      day.repeat('registration', REGISTRATION_INTERVAL_MS, async (index) => {
        await this.#his.ask('register', { from: FIRST_PATIENT + index, count: 1, connections: 1 });
        this.#registered.push(demoPatient(FIRST_PATIENT + index).id);
      }),
      day.repeat('call note', NOTE_INTERVAL_MS, (index) => this.#writeNote(index)),
    ]);
  }

  count(): number {
    return this.#registered.length;
  }

  async finish(): Promise<void> {
    await this.#running;
    await this.#his.untilIndexed();
    const isEmpty = async () => {
      const open = await this.#day.query(
        "SELECT id, state FROM his_outbox WHERE state IN ('waiting', 'sending')",
      );
      return open.length === 0 || notYet(open);
    };
    await waitFor('the outbox is empty', isEmpty, SLOW);
  }

  async check(): Promise<void> {
    const day = this.#day;
    const requests = await this.#his.ask('received');
    const documents = requests.filter(({ type }) => type === 'MDM^T02');
    const receivedNotes = countBy(documents, ({ text }) => /note-\d+-end/.exec(text)?.[0] ?? '');
    day.expectRate('hisMessages', this.#registered.length, 15);
    day.expectRate('callNotes', receivedNotes.size, 5);
    day.expectAtLeast('patient queries', requests.length - documents.length, 1);
    const stored = await this.#countRegistrations();
    day.expectNone(
      'registrations that were not stored exactly once',
      this.#registered.filter((patientId) => stored.get(patientId) !== 1),
    );
    // A note that was being sent when its node failed becomes a dead letter, whether it has arrived or not.
    const states = new Map(
      (await day.query('SELECT id, state FROM his_outbox')).map(([id, state]) => [id, state]),
    );
    const notes = [...this.#notes].map(([text, id]) => ({
      text,
      state: states.get(id),
      received: receivedNotes.get(text) ?? 0,
    }));
    const done = notes.filter(({ state }) => state === 'done');
    day.expectAtLeast('call notes that are done', done.length, notes.length - DEAD_LETTERS_MAX);
    day.expectNone(
      'call notes that were lost or doubled',
      notes.filter(({ state, received }) => received > 1 || (received === 0 && state !== 'unknown')),
    );
  }

  /** Counts the applied messages of each patient, by the ID in PID-3. */
  async #countRegistrations(): Promise<ReadonlyMap<string, number>> {
    const dataKey = DataKey.parse(this.#day.box.dataKey);
    const rows = await this.#day.query(
      "SELECT sealed FROM his_messages WHERE direction = 'in' AND outcome = 'ok'",
    );
    const texts = rows.map(([encrypted]) => dataKey.decrypt('his_messages.sealed', String(encrypted)));
    return countBy(texts, (text) => /PID\|1\|\|(\w+)/.exec(text)?.[1] ?? '');
  }

  async #writeNote(index: number): Promise<void> {
    const { box } = this.#day;
    const [number = ''] = demoPatient(index % NOTE_PATIENTS).phones;
    const text = `note-${String(index)}-end`;
    const nowWallMs = Math.floor(clock.wallMs());
    const note = { callId: text, callWallMs: nowWallMs, writtenWallMs: nowWallMs, author: '王芳', text };
    const { id } = await this.#day.askAnyNode('the note is accepted', async (node) => {
      const { cards } = await box.requestBusiness(node, 'patientCards', { number, refresh: false });
      return box.requestBusiness(node, 'writeCallNote', {
        requestKey: text,
        patientRef: cards[0]?.ref ?? '',
        note,
      });
    });
    this.#notes.set(text, id);
  }
}
