import { cases } from '#test/support/cases.js';
import { decideOutcome } from '#web-admin/auth/model/change-outcome.js';

cases(
  'an approved change',
  ([code, isUsed = false]: [string | undefined, boolean?]) =>
    decideOutcome(code === undefined ? undefined : { code }, isUsed),
  [
    ['is applied if its request succeeds', [undefined], 'applied'],
    ["is applied if the requester's own repetition came first", ['PANEL_CONFLICT', true], 'applied'],
    ['lapses with a stale revision', ['PANEL_CONFLICT'], 'lapsed'],
    ["lapses with a stale revision of call control's", ['CONFIG_CONFLICT'], 'lapsed'],
    ['lapses if its subject is now another', ['PANEL_APPROVAL_REQUIRED'], 'lapsed'],
    ['lapses if it now weakens more', ['CONFIG_WEAKENS_CHECK'], 'lapsed'],
    ['waits while the panel is overloaded', ['PANEL_BUSY'], undefined],
    ['fails for any other error', ['OUTBOUND_REFUSED'], 'failed'],
  ],
);
