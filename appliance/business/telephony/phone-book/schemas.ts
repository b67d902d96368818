/** An entry of the phone book, as it is stored. */
import Type, { type Static } from 'typebox';
import { flag, text } from '../../base/schemas.js';
import { phoneBookHints } from './model/hints.js';

export const ENTRIES_MAX = 1000;

export const PhoneBookEntry = Type.Object({
  name: text(40, phoneBookHints.name.en, 2),
  number: Type.String({ pattern: '^\\+?\\d{3,20}$', description: phoneBookHints.number.en }),
  otherNames: Type.Optional(text(200, phoneBookHints.otherNames.en)),
  hours: Type.Optional(text(200, phoneBookHints.hours.en)),
  isPublic: Type.Optional(flag),
  /** What the assistant tells instead of `number`. */
  outsideNumber: Type.Optional(
    Type.String({ pattern: '^\\+?\\d{5,20}$', description: phoneBookHints.number.en }),
  ),
  /** What is dialled after `outsideNumber`, or without that after `number`. */
  extension: Type.Optional(Type.String({ pattern: '^\\d{1,6}$', description: phoneBookHints.number.en })),
  /** For agents only, such as a second number. */
  remark: Type.Optional(text(500, phoneBookHints.remark.en)),
});
export type PhoneBookEntry = Static<typeof PhoneBookEntry>;

const writtenNumber = text(100, phoneBookHints.number.en);
/** An entry as a form or a sheet gives it. */
export const WrittenEntry = Type.Object({
  ...PhoneBookEntry.properties,
  number: writtenNumber,
  outsideNumber: Type.Optional(writtenNumber),
  remark: Type.Optional(text(250, phoneBookHints.remark.en)),
});
