/** Applies the rule of the complaints office (docs/adr/0187) to new, changed and stored tickets. */
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import { ticketForms } from './forms.js';
import { isComplaintType, officeOf, planParties, type Parties } from './model/hand-over.js';
import { orNull, type NewTicket } from './open-ticket.js';
import { readHospital } from './sla.js';
import { planEvent, type TicketRow } from './ticket-store.js';

/** Kept small because a write blocks all others. The rest follows in the next run. */
const BATCH = 100;

type Entered = Pick<NewTicket, 'type' | 'department' | 'owner' | 'concerned' | 'isInferred'>;
type PartyColumns = Pick<TicketRow, 'owner' | 'concerned' | 'is_inferred' | 'settler'>;

export interface PartyRule {
  /** Empty if the site has no complaints office. */
  readonly office: string;
  readonly partiesOf: (ticket: Entered) => Parties;
  readonly columnsOf: (row: Pick<TicketRow, 'type' | 'department'> & PartyColumns) => PartyColumns;
}

/** @param read A user's request must see an office that was saved a moment ago. */
export async function loadParties(
  context: DataContext,
  read: 'readReplica' | 'readLatest' = 'readReplica',
): Promise<PartyRule> {
  const [{ settings: forms }, { departments }] = await Promise.all([
    read === 'readLatest' ? ticketForms.read(context) : ticketForms.readReplica(context),
    readHospital(context, read),
  ]);
  const office = officeOf(forms, departments);
  const partiesOf = ({
    type,
    department,
    owner = '',
    concerned = '',
    isInferred = false,
  }: Entered): Parties =>
    planParties({ department, owner, concerned, isInferred }, isComplaintType(forms, type), office);
  return {
    office,
    partiesOf,
    columnsOf(row) {
      const { owner, concerned, isInferred, settler } = partiesOf({
        ...row,
        owner: row.owner ?? '',
        concerned: row.concerned ?? '',
        isInferred: row.is_inferred === 1,
      });
      return {
        owner: orNull(owner),
        concerned: orNull(concerned),
        is_inferred: Number(isInferred),
        settler: orNull(settler),
      };
    },
  };
}

/**
 * Brings the unclosed tickets under the rule: those of release 1.4, and all complaints after a change of the office.
 * @returns The job's next due time.
 */
export async function updateParties(context: DataContext): Promise<number> {
  const { store, dataKey } = context;
  if (!dataKey.isLoaded) return IDLE;
  const { columnsOf } = await loadParties(context);
  const rows = await store.readReplica([
    `SELECT ticket_id, revision, status, type, department, owner, concerned, is_inferred, settler
      FROM tickets INDEXED BY tickets_unclosed WHERE status <> 'closed'`,
  ]);
  const stale = rows
    .map((row) => ({ row, next: columnsOf(row) }))
    .filter(({ row, next }) =>
      (['owner', 'concerned', 'settler'] as const).some((name) => row[name] !== next[name]),
    );
  const statements = stale.slice(0, BATCH).flatMap(({ row, next }): Statement[] => {
    const { ticket_id: ticketId, revision } = row;
    const shown = (['owner', 'concerned'] as const).filter((name) => row[name] !== next[name]);
    const detail = Object.fromEntries(shown.map((name) => [name, next[name] ?? '']));
    const event = { eventId: `parties-${String(revision)}`, actor: '', kind: 'changed', detail } as const;
    // The time of the change hardly moves, so that a user's later edit wins at a failback.
    const update = `UPDATE tickets SET owner = ?, concerned = ?, is_inferred = ?, settler = ?, revision = revision + 1,
      changed_wall_ms = changed_wall_ms + 1 WHERE ticket_id = ? AND revision = ?`;
    // A department that has answered a complaint remains the one concerned.
    const isInferred = row.status === 'resolved' ? 0 : next.is_inferred;
    return [
      ...(shown.length === 0 ? [] : [planEvent(context, ticketId, event, ['revision = ?', revision])]),
      [update, next.owner, next.concerned, isInferred, next.settler, ticketId, revision],
    ];
  });
  if (statements.length > 0) await store.write(statements);
  return stale.length > BATCH ? AGAIN : IDLE;
}
