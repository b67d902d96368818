import { FileChangeError, IdentityError } from '#appliance/business/patients/connectors/his-adapter.js';
import { ReviewList } from '#appliance/business/patients/patient-index/review/review-list.js';
import type { HeldMessage } from '#appliance/business/patients/patient-index/review/review-store.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';

const CHANGE = { kind: 'phone', patientId: 'A', name: 'Wang', value: '139' } as const;
const EVENTS = [{ kind: 'patient', patient: { id: 'A' } }] as const;
const SOURCE = { events: EVENTS, loadedBy: 'clerk', changes: [CHANGE] };
const CARD = { id: 'A', name: 'Wang' };
const CONTRADICTED = { reason: 'name', content: { text: '', stored: CARD } } as const;

interface Submission {
  readonly events: readonly object[];
  readonly statements: readonly Statement[];
  readonly verdict?: string;
  readonly loadedBy?: string;
  readonly approvedChanges?: readonly object[];
}

/** Ordinarily, a record of a file waits for the approval of a new number. */
interface Given {
  readonly held?: Partial<HeldMessage>;
  readonly action?: string;
  readonly version?: string;
  /** The card that the record contradicts now. */
  readonly contradicts?: typeof CARD;
}

async function open({ held, contradicts }: Given, t: TestContext) {
  const context = await openTableContext(t, ['his_reviews']);
  const stored: string[] = [];
  const submit = async ({ events, statements, verdict, loadedBy, approvedChanges = [] }: Submission) => {
    if (events.length === 0) return context.store.write(statements);
    if (contradicts !== undefined && verdict === undefined)
      throw new IdentityError('name', 'another name', { stated: { id: 'A' }, stored: contradicts });
    if (loadedBy !== undefined && approvedChanges.length === 0) throw new FileChangeError([CHANGE]);
    return stored.push(`stored ${verdict ?? 'as it is'}`);
  };
  const list = new ReviewList(context, {
    keys: { hash: (...words: string[]) => sha256Of(words.join()), patientRef: String },
    ingest: { submit },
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
    const [listed] = (await list.handlers.fileChanges({})).records;
    const decision = {
      id: 'h',
      action: given.action ?? 'approve',
      version: given.version ?? listed?.version,
    };
    const isRefused = await Promise.resolve(list.handlers.resolveReview(decision as never)).then(
      () => false,
      (error: unknown) => (error as { code: string }).code === 'HIS_STILL_REFUSED' || String(error),
    );
    if (stored.length > 0) return stored.join();
    const { reason, source } = await list.table.get('h');
    return [
      isRefused === true ? 'refused' : isRefused || 'kept',
      reason,
      (source as { verdict?: string }).verdict,
    ]
      .join(' ')
      .trim();
  },
  [
    ['stores it with the approval', {}, 'stored as it is'],
    ['needs the version that was listed', { version: 'older' }, 'refused fileChange'],
    ['approves nothing that is held for another reason', { held: CONTRADICTED }, 'refused name'],
    ['is no approval if it is a replay', { action: 'replay' }, 'refused fileChange'],
    [
      "waits for the approval if it is a reviewer's verdict on a file",
      { held: CONTRADICTED, contradicts: CARD, action: 'replace' },
      'kept fileChange replace',
    ],
    [
      'needs no approval for a message of the feed',
      { held: { ...CONTRADICTED, source: { events: EVENTS } }, contradicts: CARD, action: 'replace' },
      'stored replace',
    ],
    [
      'applies that verdict with the approval',
      {
        held: { content: CONTRADICTED.content, source: { ...SOURCE, verdict: 'replace' } },
        contradicts: CARD,
      },
      'stored replace',
    ],
    [
      'does not apply it to a card that has changed since',
      {
        held: { content: CONTRADICTED.content, source: { ...SOURCE, verdict: 'replace' } },
        contradicts: { ...CARD, name: 'Li' },
      },
      'refused name replace',
    ],
    [
      'does not apply it after a refusal for another reason',
      {
        held: { ...CONTRADICTED, source: { events: EVENTS, verdict: 'replace' } },
        contradicts: CARD,
        action: 'replay',
      },
      'refused name replace',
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
