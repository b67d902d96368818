import { IdentityError } from '#appliance/business/patients/connectors/his-adapter.js';
import { ReviewList } from '#appliance/business/patients/patient-index/review/review-list.js';
import type { HeldMessage } from '#appliance/business/patients/patient-index/review/review-store.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';

const EVENTS = [{ kind: 'patient', patient: { id: 'A' } }] as const;
const SOURCE = { events: EVENTS, loadedBy: 'clerk' };
const CARD = { id: 'A', name: 'Wang' };
const CONTRADICTED = { reason: 'name', content: { text: '', stored: CARD } } as const;
const FROM_FEED = { ...CONTRADICTED, source: { events: EVENTS } };

interface Submission {
  readonly events: readonly object[];
  readonly statements: readonly Statement[];
  readonly verdict?: string;
}

/** Ordinarily, release 1.3.0 has held a record of a file, which is replayed. */
interface Given {
  readonly held?: Partial<HeldMessage>;
  readonly action?: string;
  /** The card that the record contradicts now. */
  readonly contradicts?: typeof CARD;
}

async function open({ held, contradicts }: Given, t: TestContext) {
  const context = await openTableContext(t, ['his_reviews']);
  const stored: string[] = [];
  const submit = async ({ events, statements, verdict }: Submission) => {
    if (events.length === 0) return context.store.write(statements);
    if (contradicts !== undefined && verdict === undefined)
      throw new IdentityError('name', 'another name', { stated: { id: 'A' }, stored: contradicts });
    return stored.push(`stored ${verdict ?? 'as it is'}`);
  };
  const list = new ReviewList(context, {
    keys: { hash: (...words: string[]) => sha256Of(words.join()), patientRef: String },
    ingest: { submit },
    files: {
      adopt: async ({ loadedBy }: { loadedBy: string }) => stored.push(`waits in a file of ${loadedBy}`),
    },
    messages: { planInsert: () => ['SELECT 1'] },
    configs: { readAtLeader: async () => true },
  } as never);
  const entry = {
    id: 'h',
    interfaceId: 'his',
    type: 'ADT^A08',
    problem: '',
    wallMs: 1,
    content: { text: '' },
  };
  await context.store.write([
    list.table.planPut({ ...entry, reason: 'fileChange', source: SOURCE, ...held }),
  ]);
  return { list, stored };
}

cases(
  'a decision about a held record',
  async (given: Given, t) => {
    const { list, stored } = await open(given, t);
    const decision = { id: 'h', action: given.action ?? 'replay' };
    const isRefused = await Promise.resolve(list.handlers.resolveReview(decision as never)).then(
      () => false,
      (error: unknown) => (error as { code: string }).code === 'HIS_STILL_REFUSED' || String(error),
    );
    if (stored.length > 0) return stored.join();
    return isRefused === true ? `refused ${(await list.table.get('h')).reason}` : isRefused;
  },
  [
    ['passes it on to a second person', {}, 'waits in a file of clerk'],
    ['does so whatever it was held for', { held: CONTRADICTED }, 'waits in a file of clerk'],
    ['does not if its loader is unknown', { held: { source: { events: EVENTS } } }, 'refused fileChange'],
    [
      'does not if only its export time shows that it came from a file',
      { held: { ...CONTRADICTED, source: { hl7: '', exportedWallMs: 1 } } },
      'refused name',
    ],
    [
      "takes no reviewer's verdict on it",
      { held: CONTRADICTED, contradicts: CARD, action: 'replace' },
      'refused name',
    ],
    ['stores a message of the feed', { held: FROM_FEED }, 'stored as it is'],
    [
      'applies a verdict to that',
      { held: FROM_FEED, contradicts: CARD, action: 'replace' },
      'stored replace',
    ],
    ['applies none in a replay', { held: FROM_FEED, contradicts: CARD }, 'refused name'],
    [
      'applies none to a card that has changed since',
      { held: FROM_FEED, contradicts: { ...CARD, name: 'Li' }, action: 'replace' },
      'refused name',
    ],
  ],
);

cases(
  'a held message may be a report',
  async ([type, reason = 'name', isDiscarded]: readonly [string, HeldMessage['reason']?, true?], t) => {
    const { list } = await open({ held: { type, reason } }, t);
    if (isDiscarded) await list.handlers.discardReview({ id: 'h' });
    return (await list.table.listPossibleReports()).length === 1;
  },
  [
    ['if it is a result', ['ORU^R01'], true],
    ['if it has been polled', ['pollReports'], true],
    ['not once it is discarded', ['ORU^R01', 'name', true], false],
    ['not if it is a registration', ['ADT^A08'], false],
    ['not if it is an appointment', ['SIU^S12'], false],
    ['not if it is a prescription', ['RDE^O11'], false],
    ['if it is an unsupported ORU', ['ORU^R30', 'unsupported'], true],
    ['if it is an unsupported OUL', ['OUL^R22', 'unsupported'], true],
    ['if it is an unsupported MDM', ['MDM^T02', 'unsupported'], true],
    ['not if it is any other unsupported type', ['DFT^P03', 'unsupported'], false],
  ],
);
