import { cases } from '#test/support/cases.js';
import { deriveCallerId, deriveSources } from '#web-admin/features/telephony/trunks/model/complete-trunk.js';

const PLAN = {
  countryCode: '86',
  areaCode: '10',
  nationalPrefix: '0',
  internationalPrefix: '00',
  shortDigitsMax: 6,
};

cases('the sources of a trunk', (host: string) => deriveSources(host), [
  ['are its address', '10.79.5.1', ['10.79.5.1']],
  ['are not derived from a name', 'sbc.carrier.example', []],
  ['are not derived from a name that starts like an address', '10.79.5.1.carrier.example', []],
]);

cases(
  'the caller ID of a trunk',
  (typed: Parameters<typeof deriveCallerId>[0]) => deriveCallerId(typed, PLAN),
  [
    ['is its account', { user: '+861065129000' }, '+861065129000'],
    ['is its account in the national format', { callerId: '', user: '075583211234' }, '+8675583211234'],
    [
      'is what was typed, as it is printed',
      { callerId: '010-6512 9001', user: '+861065129000' },
      '+861065129001',
    ],
    ['is not an account that only looks like a local number', { user: '80012345' }, undefined],
    ['is not an account with letters', { user: 'hospital01' }, undefined],
    ['stays as typed if it is no number, for the server to refuse', { callerId: '总机' }, '总机'],
  ],
);
