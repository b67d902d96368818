import { findText } from '#appliance/business/patients/connectors/mapped/sql/column-text.js';
import { cases } from '#test/support/cases.js';

const kept = (text: string) => [`${text} is read`, text, text] as const;

cases("a column's value", (value: unknown) => findText(value, { charset: 'gb18030' }), [
  ['is unusable as GBK in latin1', '²â¼×', undefined],
  ['is trimmed', ' 测甲 ', '测甲'],
  ['is decoded from bytes', Buffer.from('b2e2bcd7', 'hex'), '测甲'],
  ['is a bit', Buffer.of(1), '1'],
  ['is one letter as a byte', Buffer.from('F'), 'F'],
  ['is empty for NULL', null, ''],
  ['is a truth value', false, 'false'],
  ['is the largest exact number', 2 ** 53 - 1, '9007199254740991'],
  ['is unusable as a rounded number', -(2 ** 53), undefined],
  ['is unusable as an object', {}, undefined],
  kept('2027-01-06 01:00:00'),
]);

cases(
  'in a database that stores UTC, a time',
  (value: string) =>
    findText(value, { charset: 'utf-8', zones: { database: 'UTC', hospital: 'Asia/Shanghai' } }),
  [
    ['of MySQL or PostgreSQL is converted', '2027-01-06 01:00:00.123', '2027-01-06 09:00:00'],
    ['of Oracle or SQL Server is converted', '2027-01-05T23:30:00', '2027-01-06 07:30:00'],
    ['at midnight is converted', '2027-01-06 00:00:00', '2027-01-06 08:00:00'],
    ...['2027-01-06', '2027-01-06T01:00:00Z', '2027-01-06 09:00:00+08', '0000-00-00 00:00:00'].map(kept),
  ],
);
