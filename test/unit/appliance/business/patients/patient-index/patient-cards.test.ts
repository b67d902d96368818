import { PatientCards, referenced } from '#appliance/business/patients/patient-index/patient-cards.js';
import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';

interface Given {
  /** What the index has under the identifier. */
  readonly indexed?: object;
  readonly query?: object;
  readonly isDown?: true;
}

const patientOf = (ref: string, patient: object) => ({ ref, patient, mergedRefs: [], changedWallMs: 0 });

cases(
  "an agent's search",
  async ({ indexed, query, isDown }: Given) => {
    const cards = new PatientCards(
      { clock: new FakeClock() } as never,
      {
        keys: { isReady: true, patientRef: String, idNumberKeys: () => [] },
        directory: {
          replica: { find: async () => indexed && patientOf('indexed', indexed) },
          latest: { find: async () => (isDown ? undefined : patientOf('fetched', {})) },
          fetchByIdentifier: async () => !isDown,
          listItems: async () => ({ items: [] }),
        },
      } as never,
    );
    const found = await cards.find({ identifier: 'P1', isSearch: true, refresh: false, ...query });
    return [...found.cards.map(({ ref }) => ref), ...(found.isStale ? ['stale'] : [])];
  },
  [
    ['asks the HIS for an unknown patient', {}, ['fetched']],
    ['is no "not found" while the HIS is down', { isDown: true }, ['stale']],
    ['uses a card with a date of birth', { indexed: { birthDate: '1980-05-17' } }, ['indexed']],
    ['uses a card with an ID number', { indexed: { idNumber: '11010519491231002X' } }, ['indexed']],
    ['asks for a card against which no caller can be checked', { indexed: { name: 'Wang' } }, ['fetched']],
    ['does not ask for a blank identifier', { query: { identifier: ' ' } }, []],
    ['does not ask to filter a list', { query: { isSearch: false } }, []],
  ],
);

cases(
  'an item on a card',
  (item: { id: string; title: string; marks?: object }) => referenced({ ref: 'r', item }),
  [
    [
      "lacks the HIS's ID and a report's marks",
      { id: 'L1', title: 'CBC', marks: {} },
      { ref: 'r', title: 'CBC' },
    ],
  ],
);
