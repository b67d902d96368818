/**
 * One limit for the contacts with a patient, across campaigns, surveys and follow-up plans (docs/adr/0082).
 *
 * A feature gives each SMS or automated call a `contact`. The outbox then admits it at the moment of sending, or cancels
 * it with the problem `contactLimit`. To defer a contact instead, call `admitContacts` before queueing it.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { CountedContact } from '#cluster/contracts/sms.js';
import type { Statement } from '#cluster/store/store-port.js';
import { findSettings } from '#cluster/store/config/proven-settings.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import type { DataContext } from '../../base/context.js';
import { defineSettings } from '../../base/settings.js';
import type { ContactLimit } from './schemas.js';
import { contactLimitHints } from './model/hints.js';

/** `number` is in E.164 form. */
type Addressed = CountedContact & { readonly number: string };

const contactLimit = defineSettings<ContactLimit>({
  kind: 'contact-limit',
  initial: { perDay: 5, perWeek: 20 },
  findProblems: ({ perDay, perWeek }) =>
    perWeek < perDay
      ? [{ path: 'perWeek', problem: 'is below the daily limit', fix: contactLimitHints.weeklyLimit.en }]
      : [],
});

/** Families share numbers, so the number decides only if one of the two contacts has no known patient. */
const OTHER_CONTACTS = `counted_contacts other WHERE other.id <> given.value ->> 'key'
  AND (other.patient_ref = given.value ->> 'patientRef'
    OR (other.number_hash IN (SELECT value FROM json_each(given.value, '$.hashes'))
      AND (+other.patient_ref IS NULL OR given.value ->> 'patientRef' IS NULL)))`;

/** Returns SQL for the wall time from which the limit has room for the contact `given`. */
function freeFrom({ perDay, perWeek }: ContactLimit): string {
  const after = (count: number, periodMs: number): string =>
    `IFNULL((SELECT other.wall_ms + ${String(periodMs)} FROM ${OTHER_CONTACTS}
      ORDER BY +other.wall_ms DESC LIMIT 1 OFFSET ${String(count - 1)}), 0)`;
  return `MAX(${after(perDay, DAY_MS)}, ${after(perWeek, 7 * DAY_MS)})`;
}

/** A statement does not see the rows that it adds, so the contacts of one patient or number go into separate rounds. */
function splitIntoRounds(contacts: readonly Addressed[]): readonly (readonly Addressed[])[] {
  const rounds: Addressed[][] = [];
  const nextRounds = new Map<string, number>();
  for (const contact of contacts) {
    const names = [contact.number, contact.patientRef ?? contact.number];
    const round = Math.max(...names.map((name) => nextRounds.get(name) ?? 0));
    (rounds[round] ??= []).push(contact);
    for (const name of names) nextRounds.set(name, round + 1);
  }
  return rounds;
}

/** Until the limit is saved, a lower daily limit in the SMS settings applies. */
export async function readContactLimit(context: DataContext): Promise<ContactLimit & { version: number }> {
  const limit = await contactLimit.readLatest(context);
  const sms = limit.version === 0 ? await findSettings(context.store, context.dataKey, 'sms') : undefined;
  if (sms === undefined) return limit;
  const { perNumberPerDay } = (JSON.parse(sms.json) as { settings: SmsSettings }).settings;
  return { ...limit, perDay: Math.min(limit.perDay, perNumberPerDay) };
}

export const saveContactLimit = contactLimit.save;

/**
 * Counts the contacts for which the limit has room, in the given order. The store decides in one transaction, so nodes
 * that ask at once cannot exceed the limit together. Safe to repeat: a key counts once, at its latest admission.
 * @returns For each contact that is held back, the wall time from which there is room, keyed by the contact's key.
 * @throws The errors of the store.
 */
export async function admitContacts(
  context: DataContext,
  contacts: readonly Addressed[],
): Promise<ReadonlyMap<string, number>> {
  if (contacts.length === 0) return new Map();
  const { store, dataKey, clock } = context;
  const free = freeFrom(await readContactLimit(context));
  const nowWallMs = nowOf(clock);
  const rounds = splitIntoRounds(contacts).map((round) =>
    round.map(({ key, number, patientRef }) => ({
      key,
      patientRef,
      hashes: dataKey.hashes(number),
      sealed: dataKey.encrypt('counted_contacts.sealed', JSON.stringify({ number })),
    })),
  );
  await store.write(
    rounds.map((round): Statement => [
      `INSERT INTO counted_contacts (id, number_hash, patient_ref, wall_ms, sealed)
        SELECT given.value ->> 'key', given.value ->> '$.hashes[0]', given.value ->> 'patientRef', ?1, given.value ->> 'sealed'
        FROM json_each(?2) given WHERE ${free} <= ?1
        ON CONFLICT (id) DO UPDATE SET wall_ms = MAX(wall_ms, excluded.wall_ms)`,
      nowWallMs,
      JSON.stringify(round),
    ]),
  );
  const held = await store.read([
    `SELECT given.value ->> 'key' AS key /* string */, ${free} AS freeWallMs /* number */ FROM json_each(?2) given
      WHERE NOT EXISTS (SELECT 1 FROM counted_contacts own WHERE own.id = given.value ->> 'key' AND own.wall_ms >= ?1)`,
    nowWallMs,
    JSON.stringify(rounds.flat(), ['key', 'patientRef', 'hashes']),
  ]);
  return new Map(held.map(({ key, freeWallMs }) => [key, freeWallMs]));
}
