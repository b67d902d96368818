/** One day of calls, of which every day of a seeded past is a copy. The product's roll-up derives its report tables. */
import type { Directory } from '#appliance/business/base/directory.js';
import { RollUp } from '#appliance/business/workforce/reports/roll-up.js';
import { RealClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { firstIdAt } from '#cluster/base/ids.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { Store } from '#cluster/store/store.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import type { FileStore } from './file-store.js';

export const ZONE = 'Asia/Shanghai';
/**
 * Midnight in UTC, which is 08:00 in the hospital. The times of this day begin with the bytes 01 93 F0 to 01 93 F5, which
 * nothing else in its files does (day-image.ts).
 */
export const TEMPLATE_WALL_MS = Date.UTC(2024, 11, 23);
/** The part of each ID that follows its time. */
export const NODE_FIELD = 'a-------';
/** Each caller calls once in this many days, so a search by number over a year finds 18 or 19 calls. */
export const CALLER_CYCLE_DAYS = 20;
const OPEN_MS = 10 * HOUR_MS;
const AGENTS = 65;
const DISPOSITIONS = ['answered', 'booked', 'transferred', 'complaint'];

const DIRECTORY: Directory = {
  departments: exampleRouting.departments.map(({ id, names }) => ({ id, names, isEmergency: false })),
  seats: [],
  agents: [],
  trunks: [],
  reasons: [],
  dispositions: [],
  enquiries: [],
  hospital: { zh: '', en: '' },
};

export interface TemplateCall {
  readonly wallMs: number;
  /** The end of the call's ID, after its time. Its last eight digits are the call's position in the day. */
  readonly idEnding: string;
  readonly agent: string;
}

/** @param position The call's position in its day. */
export function callerNumberOf(daysAgo: number, position: number): string {
  const ending = String((position * 48_271) % 100_000_000).padStart(8, '0');
  return `${String(130 + (daysAgo % CALLER_CYCLE_DAYS))}${ending}`;
}

/** Returns for each call of a day the columns `caller`, `dialled`, `number_hashes` and `party_hash`. */
export function numberColumnsOf(dataKey: DataKeyPort, daysAgo: number, calls: number): readonly string[][] {
  return Array.from({ length: calls }, (_, position) => {
    const number = callerNumberOf(daysAgo, position);
    const { caller, dialled, number_hashes } = encryptCallNumbers(dataKey, number, '01065129000');
    return [caller, dialled, number_hashes!, partyHashes(dataKey, number)[0]!];
  });
}

/** These read the table `planned`, which has a row for each call. */
const ROWS = [
  `INSERT INTO call_steps SELECT call_id, step.key, at + (step.value ->> 1) + (step.value ->> 2) * wait, step.value ->> 0, 'a',
      json_patch('{}', json_object(
        'trunk', iif(step.key = 0, 'main', NULL),
        'flow', iif(step.key IN (1, 2), 'main-menu', NULL),
        'department', iif(step.key IN (2, 3), department, NULL),
        'agent', iif(step.key IN (4, 5, 6), agent, NULL),
        'seat', iif(step.key IN (4, 5, 6), seat, NULL),
        'reason', iif(step.key = 7, 'completed', NULL)))
    FROM planned, json_each('[["opened", 0, 0], ["ivrStep", 500, 0], ["ivrExit", 9000, 0], ["queued", 10000, 0],
      ["offered", 8000, 1], ["answered", 10000, 1], ["held", 70000, 1], ["ended", 160000, 1]]') step`,
  `INSERT INTO agent_states SELECT at + (state.value ->> 1), seat, at + (state.value ->> 2), agent, state.value ->> 0, NULL,
      iif(state.key = 2, call_id, NULL)
    FROM planned, json_each('[["ready", 1, 40000], ["talking", 40000, 190000], ["wrapUp", 190000, 210000]]') state`,
  `INSERT INTO calls (call_id, node, generation, revision, direction, caller, dialled, number_hashes, party_hash, department, agent,
      seat, mos, recording, opened_wall_ms, answered_wall_ms, ended_wall_ms, waited_ms, talked_ms, end_reason, disposition)
    SELECT call_id, 'a', 1, at, 'inbound', caller, dialled, number_hashes, party_hash, department, agent, seat,
      3.5 + n % 10 / 10.0, 1, at, at + 10000 + wait, at + 160000 + wait, wait, 150000, 'completed', disposition
    FROM planned`,
  `INSERT INTO recording_parts SELECT part_id, call_id, 'a', 'outpatient', at + 10000 + wait, at + 160000 + wait, 150000, 2400000,
    lower(hex(randomblob(32))) FROM planned`,
  `INSERT INTO recording_copies SELECT part_id, node.value FROM planned, json_each('["a", "b", "d"]') node`,
  `INSERT INTO recording_keys SELECT part_id, vault.value, lower(hex(printf('%32s', vault.value)))
    FROM planned, json_each('["v", "w"]') vault`,
];

function addCalls({ database }: FileStore, dataKey: DataKeyPort, calls: readonly TemplateCall[]): void {
  const { departments } = DIRECTORY;
  const numbers = numberColumnsOf(dataKey, 0, calls.length);
  database.exec(`CREATE TEMP TABLE planned (n, at, call_id, part_id, agent, seat, department, disposition, wait,
    caller, dialled, number_hashes, party_hash); BEGIN`);
  for (const [index, { wallMs, idEnding, agent }] of calls.entries()) {
    const callId = firstIdAt(wallMs) + idEnding;
    const round = Math.floor(index / AGENTS);
    database.run(
      'INSERT INTO planned VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
      index,
      wallMs,
      callId,
      callId.replace('-000', '-001'),
      agent,
      agent.replace('1', '8'),
      // Each agent serves two departments.
      departments[((index % AGENTS) + (round % 2)) % departments.length]!.id,
      DISPOSITIONS[Math.floor(round / 2) % DISPOSITIONS.length]!,
      2000 + ((index * 7919) % 28_000),
      ...numbers[index]!,
    );
  }
  database.exec(`${ROWS.join('; ')}; COMMIT`);
}

/** Writes the day into an empty store. */
export async function writeTemplateDay(
  file: FileStore,
  dataKey: DataKeyPort,
  callsPerDay: number,
): Promise<readonly TemplateCall[]> {
  const calls = Array.from({ length: callsPerDay }, (_, index) => ({
    wallMs: TEMPLATE_WALL_MS + Math.floor((index * OPEN_MS) / callsPerDay),
    idEnding: `${NODE_FIELD}000${String(index).padStart(8, '0')}`,
    agent: String(1001 + (index % AGENTS)),
  }));
  addCalls(file, dataKey, calls);
  const clock = new RealClock();
  const store = new Store(file, clock);
  const rollUp = new RollUp({ store, clock, dataKey, timeZone: ZONE, directory: () => DIRECTORY });
  while (await rollUp.step());
  return calls;
}
