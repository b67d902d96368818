/** The clients that create records: each sends one kind of request, finds its records again, and can damage one. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import type { Slot } from '#cluster/contracts/patient.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { countBy } from '../hospital/count.js';
import type { Outcome, Received } from './checker.js';
import type { RecordClient, Request } from './client-log.js';
import type { SiteAccess } from './site-access.js';

/** Damages the site on purpose, to show that `collect` notices. */
export interface PlantingClient extends RecordClient {
  plantLoss(key: string): Promise<unknown>;
  plantDuplicate(key: string): Promise<unknown>;
}

/** The node that the collectors ask. */
const READER = 'a';
const FIRST_PATIENT = { hl7: 100_000, booking: 200_000 };
const FIRST_NUMBER = { sms: 13_500_000_000, optOut: 13_600_000_000 };
const SLOT_DAYS = 15;
const LOOKUPS_AT_ONCE = 8;

const acknowledged = (): Outcome => 'acknowledged';

async function lookUpEach<T, R>(items: readonly T[], lookUp: (item: T) => Promise<R>): Promise<readonly R[]> {
  const results: R[] = [];
  for (let index = 0; index < items.length; index += LOOKUPS_AT_ONCE)
    results.push(...(await Promise.all(items.slice(index, index + LOOKUPS_AT_ONCE).map(lookUp))));
  return results;
}

function register(site: SiteAccess, index: number): Promise<null> {
  return site.peers('register', { from: index, count: 1, connections: 1 });
}

async function findCards(
  site: SiteAccess,
  patientId: string,
  node = READER,
): Promise<readonly PatientCard[]> {
  return (await site.business(node)('patientCards', { identifier: patientId, refresh: false })).cards;
}

/** Counts the registrations that the message log shows as applied, by patient ID. */
async function countApplied(site: SiteAccess): Promise<ReadonlyMap<string, number>> {
  const ask = site.business(READER);
  const ids: number[] = [];
  for (let beforeId: number | undefined = Number.MAX_SAFE_INTEGER; beforeId !== undefined;) {
    const page: { beforeId: number; limit: number } = { beforeId, limit: 200 };
    const { messages } = await ask('messages', page);
    ids.push(
      ...messages.flatMap(({ id, type, outcome }) => (type === 'ADT^A04' && outcome === 'ok' ? id : [])),
    );
    beforeId = messages.at(-1)?.id;
  }
  const contents = await lookUpEach(ids, (id) => ask('messageContent', { id }));
  return countBy(contents, ({ request }) => /PID\|1\|\|(\w+)/.exec(request)?.[1] ?? '');
}

/** The HIS registers a patient. It chooses the node itself, and repeats the message until it is answered. */
function hl7Client(site: SiteAccess): PlantingClient {
  return {
    kind: 'hl7',
    canRetry: false,
    prepare: (index) => ({
      key: demoPatient(FIRST_PATIENT.hl7 + index).id,
      send: () => register(site, FIRST_PATIENT.hl7 + index).then(acknowledged),
    }),
    async collect(keys) {
      await site.business(READER)('indexMessages');
      // A merge brings the cards and not the message log, so the log can only show a duplicate.
      const applied = await countApplied(site);
      return lookUpEach(keys, async (key) => {
        const { length } = await findCards(site, key);
        return { key, copies: length === 0 ? 0 : Math.max(length, applied.get(key) ?? 0) };
      });
    },
    plantLoss: async (key) =>
      site.execute(['DELETE FROM his_patients WHERE ref = ?', (await findCards(site, key))[0]!.ref]),
    plantDuplicate: (key) => register(site, Number(key.slice(1))),
  };
}

/** An agent books a slot for a new patient. */
function bookingClient(site: SiteAccess): PlantingClient {
  /**
   * The HIS gives each patient two more appointments, which a node learns when it checks an unknown outcome. Other
   * departments have slots at those times, but the appointments' own departments have none.
   */
  const chosenVisits = new Set<string>();
  const visitOf = ({ startWallMs, department }: Pick<Slot, 'startWallMs' | 'department'>): string =>
    `${String(startWallMs)} ${department?.code ?? ''}`;
  const prepareBooking = async (key: string, index: number, node: string): Promise<Request> => {
    const period = { fromWallMs: 0, toWallMs: Date.now() + SLOT_DAYS * DAY_MS };
    await site.business(node)('indexMessages');
    const { slots } = await site.business(node)('findSlots', period);
    const [card] = await findCards(site, key, node);
    const slot = slots[index % slots.length];
    if (card === undefined || slot === undefined) throw new Error('there is no card or no free slot');
    chosenVisits.add(visitOf(slot));
    const booking = {
      callId: key,
      requestKey: key,
      channel: 'call',
      patientRef: card.ref,
      slotRef: slot.ref,
    } as const;
    const send = async (to: string): Promise<Outcome> => {
      const { outcome } = await site.business(to)('changeAppointment', booking);
      if (outcome === 'done') return 'acknowledged';
      return outcome === 'unknown' ? 'unknown' : 'refused';
    };
    return { key, send };
  };
  return {
    kind: 'booking',
    canRetry: true,
    async prepare(index, node) {
      // Neighbouring patients may share a number, whose two notices would look like one that was sent twice.
      const patient = demoPatient(FIRST_PATIENT.booking + 2 * index);
      await register(site, patient.index);
      return prepareBooking(patient.id, index, node);
    },
    collect: (keys) =>
      lookUpEach(keys, async (key) => {
        const appointments = (await findCards(site, key)).flatMap((card) => card.appointments);
        return { key, copies: appointments.filter((one) => chosenVisits.has(visitOf(one))).length };
      }),
    plantLoss: async (key) =>
      site.execute(['DELETE FROM his_items WHERE patient_ref = ?', (await findCards(site, key))[0]!.ref]),
    plantDuplicate: async (key) => (await prepareBooking(key, 0, READER)).send(READER),
  };
}

function ticketClient(site: SiteAccess): PlantingClient {
  const open = (node: string, subject: string, requestKey: string) =>
    site.panel(node, 'dutyManager', 'tickets', {
      requestKey,
      subject,
      type: 'complaint',
      department: 'reception',
    });
  const list = async () => {
    type Page = ApiResponse<'POST /api/tickets/search'>;
    const all: Page['tickets'][number][] = [];
    for (;;) {
      const filter = { offset: all.length, limit: 100 };
      const { tickets } = await site.panel<Page>(READER, 'dutyManager', 'tickets/search', filter);
      if (tickets.length === 0) return all;
      all.push(...tickets);
    }
  };
  return {
    kind: 'ticket',
    canRetry: true,
    prepare(index) {
      const key = `ticket-${String(index)}`;
      return { key, send: (node) => open(node, key, key).then(acknowledged) };
    },
    collect: async () =>
      [...countBy(await list(), ({ subject }) => subject)].map(([key, copies]) => ({ key, copies })),
    async plantLoss(key) {
      const { ticketId } = (await list()).find(({ subject }) => subject === key)!;
      await site.execute(['DELETE FROM tickets WHERE ticket_id = ?', ticketId]);
    },
    plantDuplicate: (key) => open(READER, key, 'planted'),
  };
}

function optOutClient(site: SiteAccess): PlantingClient {
  const list = (filter: { number?: string }) => site.runService(READER, 'listOptOuts', filter);
  const findWallMs = async (number: string) => (await list({ number }))[0]!.wallMs;
  return {
    kind: 'optOut',
    canRetry: true,
    prepare(index) {
      const body = { number: String(FIRST_NUMBER.optOut + index), isOptedOut: true };
      return {
        key: body.number,
        send: (node) => site.panel(node, 'dutyManager', 'sms/opt-outs', body).then(acknowledged),
      };
    },
    async collect(keys) {
      // The search is what a sender sees. Only the list of the latest 200 shows a row under another hash.
      const listed = countBy(await list({}), ({ number }) => number.replace('+86', ''));
      return lookUpEach(keys, async (key) => {
        const { length } = await list({ number: key });
        return { key, copies: length === 0 ? 0 : Math.max(length, listed.get(key) ?? 0) };
      });
    },
    plantLoss: async (key) =>
      site.execute(['DELETE FROM sms_opt_outs WHERE wall_ms = ?', await findWallMs(key)]),
    plantDuplicate: async (key) =>
      site.execute([
        `INSERT INTO sms_opt_outs SELECT 'planted' || number_hash, is_opted_out, changed_by, wall_ms, sealed
          FROM sms_opt_outs WHERE wall_ms = ?`,
        await findWallMs(key),
      ]),
  };
}

function holdClient(site: SiteAccess): PlantingClient {
  const place = (node: string, caseNumber: string) =>
    site.panel(node, 'complianceOfficer', 'retention/holds', {
      caseNumber,
      reason: 'lawsuit',
      fromWallMs: 0,
      toWallMs: DAY_MS,
    });
  return {
    kind: 'hold',
    canRetry: false,
    prepare(index) {
      const key = `case-${String(index)}`;
      return { key, send: (node) => place(node, key).then(acknowledged) };
    },
    // Each panel remembers the holds that it has seen, so a hold must be in the store and in every panel.
    async collect(keys) {
      const inStore = await site.query('SELECT case_number FROM legal_holds WHERE released_wall_ms IS NULL');
      const inPanels = await lookUpEach(site.nodes, (node) =>
        site.panel<ApiResponse<'GET /api/retention/holds'>>(node, 'complianceOfficer', 'retention/holds'),
      );
      const views = [
        countBy(inStore, String),
        ...inPanels.map((holds) => countBy(holds, ({ caseNumber }) => caseNumber)),
      ];
      return keys.map((key) => {
        const counts = views.map((view) => view.get(key) ?? 0);
        return { key, copies: counts.includes(0) ? 0 : Math.max(...counts) };
      });
    },
    plantLoss: (key) => site.execute(['DELETE FROM legal_holds WHERE case_number = ?', key]),
    plantDuplicate: (key) => place(READER, key),
  };
}

function smsClient(site: SiteAccess): PlantingClient {
  const queue = (node: string, number: string, key: string) =>
    site.panel(node, 'dutyManager', 'sms/messages', { key, number, values: { text: '请按时复诊' } });
  const list = (number: string) => site.runService(READER, 'listMessages', { number });
  return {
    kind: 'sms',
    canRetry: true,
    prepare(index) {
      const key = String(FIRST_NUMBER.sms + index);
      return { key, send: (node) => queue(node, key, key).then(acknowledged) };
    },
    collect: (keys) =>
      lookUpEach(keys, async (key) => {
        const entries = await list(key);
        // The claim of a node that has failed becomes `unknown` only after two minutes.
        const isUncertain = entries.some(({ state }) => state === 'unknown' || state === 'sending');
        return { key, copies: entries.length, isUncertain };
      }),
    plantLoss: async (key) =>
      site.execute(['DELETE FROM sms_messages WHERE id = ?', (await list(key))[0]!.id]),
    plantDuplicate: (key) => queue(READER, key, 'planted'),
  };
}

export function createRecordClients(site: SiteAccess): readonly PlantingClient[] {
  return [hl7Client, bookingClient, ticketClient, optOutClient, holdClient, smsClient].map((create) =>
    create(site),
  );
}

/** Reads the logs of the HIS and the SMS centre. */
export async function collectReceived({ peers }: SiteAccess): Promise<readonly Received[]> {
  const bookings = (await peers('received')).filter(({ type }) => type === 'SRM^S01');
  return [
    ...bookings.map(({ patientId, type }): Received => ({ kind: 'booking', key: patientId, text: type })),
    ...(await peers('smsReceived')).map(({ to, text }): Received => ({ kind: 'sms', key: to, text })),
  ];
}
