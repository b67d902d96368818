/** Imports a sheet with one ward or office in each row. A row replaces the entry with the same name. */
import { isDeepStrictEqual } from 'node:util';
import { phoneBook } from '#appliance/business/telephony/phone-book/index.js';
import { phoneBookHints } from '#appliance/business/telephony/phone-book/model/hints.js';
import { findEntryProblems } from '#appliance/business/telephony/phone-book/model/listings.js';
import { readEntry } from '#appliance/business/telephony/phone-book/model/read-entry.js';
import {
  ENTRIES_MAX,
  WrittenEntry,
  type PhoneBookEntry,
} from '#appliance/business/telephony/phone-book/schemas.js';
import { runImport, type ImportCall } from '#web-admin/http/run-import.js';
import type { Parts } from './feature.js';
import { messages } from './messages.js';

const FIELDS = {
  name: { title: messages['phoneBook.name'], aliases: ['科室', '部门', '病区', 'ward'], isUnique: true },
  number: {
    title: { en: 'Number', zh: '号码' },
    aliases: ['分机', '分机号', '内线', '短号', '电话', 'extension', 'phone'],
  },
  otherNames: { title: messages['phoneBook.otherNames'], aliases: ['简称', '俗称'] },
  hours: { title: messages['phoneBook.hours'], aliases: ['上班时间', '开放时间'] },
  isPublic: { title: messages['phoneBook.isPublic'], aliases: ['公开'] },
  outsideNumber: { title: messages['phoneBook.outsideNumber'], aliases: ['外线'] },
};

export async function importEntries(
  { context, commands }: Parts,
  call: ImportCall,
  by: string,
  audit: (entry: PhoneBookEntry) => void,
) {
  const { version, settings } = await phoneBook.read(context);
  const entries = new Map(settings.entries.map((entry) => [entry.name, entry]));
  return runImport(call, {
    schema: WrittenEntry,
    fields: FIELDS,
    subjects: ['科室', '部门', '病区', '院内', '联系'],
    rowsMax: ENTRIES_MAX,
    async plan(written, report) {
      const rows = written.map(({ line, value }) => ({
        line,
        value: readEntry(value, report.bind(null, line)),
      }));
      const numbers = rows.flatMap(({ value }) => value.number || []);
      const reach = await commands.ask('calls', 'reachNumbers', { numbers });
      const after = new Map([...entries, ...rows.map(({ value }) => [value.name, value] as const)]);
      const check = findEntryProblems([...after.values()]);
      return rows.map(({ line, value }) => {
        for (const { field, fix } of check(value)) report(line, field, fix);
        const known = entries.get(value.name);
        if (reach[value.number] === 'none') report(line, 'number', phoneBookHints.noRoute.en);
        if (entries.set(value.name, value).size > ENTRIES_MAX) report(line, '', phoneBookHints.full.en);
        if (known === undefined) return 'add';
        return isDeepStrictEqual(known, value) ? 'unchanged' : 'change';
      });
    },
    async apply(rows) {
      const edit = { settings: { entries: [...entries.values()] }, version, by };
      const saved = await phoneBook.save(context, edit);
      for (const { value } of rows) audit(entries.get(value.name) ?? value);
      return { version: saved };
    },
  });
}
