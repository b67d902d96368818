/** Routes of the hospital's phone book. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, SavedVersion, strict } from '#appliance/business/base/schemas.js';
import { listPhoneBook, phoneBook as book } from '#appliance/business/telephony/phone-book/index.js';
import { phoneBookHints } from '#appliance/business/telephony/phone-book/model/hints.js';
import { findEntryProblems } from '#appliance/business/telephony/phone-book/model/listings.js';
import { readEntry } from '#appliance/business/telephony/phone-book/model/read-entry.js';
import {
  ENTRIES_MAX,
  PhoneBookEntry,
  WrittenEntry,
} from '#appliance/business/telephony/phone-book/schemas.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { importEndpoint } from '#web-admin/http/run-import.js';
import { importEntries } from './import.js';
import { messages } from './messages.js';

const NEEDS = ['commands', 'context', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;
const route = routeWith<Parts>();

const ListedEntry = Type.Object({
  ...PhoneBookEntry.properties,
  state: Type.Enum(['open', 'closed', 'unknown']),
});

function auditOf({ name, number, outsideNumber = '', isPublic }: PhoneBookEntry) {
  const action = isPublic === true ? 'phoneBookEntryPublished' : 'phoneBookEntrySaved';
  return [action, `${name} ${number} ${outsideNumber}`.trim()] as const;
}

const routes = {
  'GET /api/phone-book': route({
    summary: 'List the wards and offices of the phone book, and whether each is open now',
    access: [...OPERATOR_ROLES, 'supervisor', 'agent', 'auditor'],
    priority: 'interactive',
    response: Type.Object({ version: Type.Integer(), entries: Type.Array(ListedEntry) }),
    handle: ({ context }) => listPhoneBook(context),
  }),
  'POST /api/phone-book/import': route({
    summary: 'Preview or import a sheet of wards and offices; each changed entry is audited',
    access: OPERATOR_ROLES,
    ...importEndpoint(SavedVersion),
    handle: ({ parts, workers, job, account, body, audit }) =>
      importEntries(parts, { workers, job, body }, account.name, (entry) => {
        audit(...auditOf(entry));
      }),
  }),
  'POST /api/phone-book/entry': route({
    summary: 'Add or change an entry; `replaces` names the one to change; audited',
    access: OPERATOR_ROLES,
    body: editedSettings(
      Type.Object({ ...WrittenEntry.properties, replaces: Type.Optional(PhoneBookEntry.properties.name) }),
    ),
    response: SavedVersion,
    async handle({ context, commands, account, body: { version, replaces, ...written }, audit }) {
      const entry = readEntry(written, (field, fix) => {
        throw badField(field, 'is not valid', fix);
      });
      const { name, number } = entry;
      const reach = await commands.ask('calls', 'reachNumbers', { numbers: [number] });
      if (reach[number] === 'none') throw badField('number', 'has no route', phoneBookHints.noRoute.en);
      const before = await book.read(context);
      // The checks below would blame the user for a colleague's change.
      if (version !== before.version) throw requestErrors.PANEL_CONFLICT({ what: 'the phone book' });
      const known = before.settings.entries;
      const entries =
        replaces === undefined
          ? [...known, entry]
          : known.map((one) => (one.name === replaces ? entry : one));
      if (!entries.includes(entry))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'entry', id: replaces ?? name });
      if (entries.some((one) => one !== entry && one.name === name))
        throw badField('name', 'is listed twice', phoneBookHints.takenName.en);
      if (entries.length > ENTRIES_MAX) throw badField('name', 'does not fit', phoneBookHints.full.en);
      // Making an entry private must always work.
      const [problem] = entry.isPublic === true || name !== replaces ? findEntryProblems(entries)(entry) : [];
      if (problem !== undefined) throw badField(problem.field, 'is not allowed', problem.fix);
      const saved = await book.save(context, { settings: { entries }, version, by: account.name });
      if (replaces !== undefined && replaces !== name) audit('phoneBookEntryDeleted', replaces);
      audit(...auditOf(entry));
      return { version: saved };
    },
  }),
  'POST /api/phone-book/delete': route({
    summary: 'Delete the entry with this name; safe to repeat; audited',
    access: OPERATOR_ROLES,
    body: Type.Object({ name: PhoneBookEntry.properties.name }, strict),
    async handle({ context, account, body, audit }) {
      await book.change(context, account.name, ({ version, settings }) => ({
        version,
        settings: { entries: settings.entries.filter(({ name }) => name !== body.name) },
      }));
      audit('phoneBookEntryDeleted', body.name);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

export const phoneBook = defineFeature(NEEDS, { routes, messages });
