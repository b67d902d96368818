import { isAssumed } from '#appliance/business/patients/patient-index/assumed-items.js';
import { cases } from '#test/support/cases.js';

const ASKED_WALL_MS = 1_000_000;

interface Given {
  /** When the item was stored, after the last question of release 1.3. */
  readonly storedMs?: number;
  /** How long before that its event was. */
  readonly ageMs?: number;
  readonly isNewSite?: true;
  readonly ownedMs?: number;
}

cases<Given>(
  'an item',
  ({ storedMs = 300, ageMs = 60_301, isNewSite, ownedMs }) =>
    isAssumed(
      { changedWallMs: ASKED_WALL_MS + storedMs, eventWallMs: ASKED_WALL_MS + storedMs - ageMs },
      isNewSite ? undefined : ASKED_WALL_MS,
      ownedMs && ASKED_WALL_MS + ownedMs,
    ),
  [
    ['is hidden if it came with the last answer to release 1.3', {}, true],
    ['is hidden if it came with an earlier one', { storedMs: -500_000 }, true],
    ['is hidden if that answer took a minute', { storedMs: 60_000, ageMs: 120_000 }, true],
    ['is hidden if a later answer has lacked it', { ownedMs: 301 }, true],
    ['is hidden if release 1.3 has asked again after a rollback', { ownedMs: -1 }, true],
    ['is shown if a later answer has repeated it', { ownedMs: 300 }, false],
    ['is shown if it was stored later', { storedMs: 60_001 }, false],
    ['is shown if release 1.3 has never asked', { isNewSite: true }, false],
    ['is shown if a feed has sent it at once', { ageMs: 40 }, false],
    ['is shown if a feed has sent it late', { ageMs: 120_001 }, false],
    ['is shown if Wardline has booked it', { ageMs: 60_000 }, false],
  ],
);
