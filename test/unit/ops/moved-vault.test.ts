import { hasTakenOver } from '#ops/membership/moved-vault.js';
import { cases } from '#test/support/cases.js';

const STATUS = {
  state: 'unsealed',
  alarms: [{ code: 'vaultConsolePin' }],
  keys: [{ fingerprint: 'older' }, { fingerprint: 'newest' }],
};

cases(
  'a node may erase the keys of its former vault',
  (status: object | undefined) => hasTakenOver(status && ({ ...STATUS, ...status } as never), 'newest'),
  [
    ['once the new host has unlocked them', {}, true],
    ['not while that host is silent', undefined, false],
    ['not while it is locked', { state: 'sealed' }, false],
    ['not if it has restored an older export', { keys: [{ fingerprint: 'older' }] }, false],
    ['not if its token lacks a key', { alarms: [{ code: 'vaultKeyMissing' }] }, false],
    ['not if its journal fails', { alarms: [{ code: 'vaultJournalFailed' }] }, false],
  ],
);
