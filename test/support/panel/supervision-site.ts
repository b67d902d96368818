/** Staff, seats and CDRs for the tests of the supervisor console and of quality reviews. */
import type { Statement } from '#cluster/store/store-port.js';
import { EXAMPLE_DIRECTORY } from '../browser/example-snapshot.js';
import { SEAT_DEFAULTS, type OpenedPanel } from './open-panel.js';

const AGENTS = [
  ['王芳', ['reception'], []],
  ['李娜', ['reception', 'emergency'], []],
  ['张伟', ['emergency'], []],
  ['刘洋', ['appointments'], ['english']],
  ['陈静', ['appointments', 'reception'], []],
  ['杨帆', ['fever'], []],
  ['赵敏', ['complaints'], []],
] as const;

/** Agents 1001 to 1007. The first account that logs in belongs to `ownId`. */
export function staffDirectory(ownId = '1001') {
  return {
    ...EXAMPLE_DIRECTORY,
    departments: EXAMPLE_DIRECTORY.departments.map((one) => ({
      ...one,
      isEmergency: one.id === 'emergency',
    })),
    reasons: [{ code: '1', names: { zh: '休息', en: 'Break' } }],
    agents: AGENTS.map(([name, departments, skills], at) => {
      const id = String(1001 + at);
      return {
        id,
        name,
        departments,
        skills,
        language: 'zh',
        revision: `r${id}`,
        ...(id === ownId ? { account: 'someone-0' } : {}),
      };
    }),
  };
}

/** Each agent is ready at the extension with the same last digit. */
export const STAFF_SEATS = AGENTS.map(([, departmentIds], at) => ({
  seatId: `seat-${String(8001 + at)}`,
  extension: String(8001 + at),
  agentId: String(1001 + at),
  state: 'ready',
  departmentIds,
  takesEmergencies: false,
  isReachable: true,
  ...SEAT_DEFAULTS,
}));

/** Makes the panel poll its node and its peers once. */
export async function pollOnce({ live, clock }: OpenedPanel): Promise<void> {
  live.start();
  live.stop();
  await clock.advance(1);
}

export async function addStaff(panel: OpenedPanel, ownId?: string): Promise<void> {
  panel.answers.set('directory', staffDirectory(ownId));
  panel.answers.set('seats', STAFF_SEATS);
  await pollOnce(panel);
  await panel.live.refreshDirectory();
}

export interface PastCall {
  readonly callId: string;
  readonly department: string;
  readonly queuedWallMs: number;
  readonly waitMs: number;
  /** Without an agent the caller has abandoned. */
  readonly agent?: string;
  readonly talkedMs?: number;
}

export function planStep(callId: string, wallMs: number, kind: string, detail: object): Statement {
  const sql =
    "INSERT INTO call_steps SELECT ?1, COUNT(*), ?2, ?3, 'a', ?4 FROM call_steps WHERE call_id = ?1";
  return [sql, callId, wallMs, kind, JSON.stringify(detail)];
}

/** Plans the CDR of a call that spent 30 s in the IVR before it was queued. */
export function planCdr({
  callId,
  department,
  queuedWallMs,
  waitMs,
  agent,
  talkedMs = 0,
}: PastCall): Statement[] {
  const leftWallMs = queuedWallMs + waitMs;
  return [
    [
      `INSERT INTO calls (call_id, generation, revision, direction, department, opened_wall_ms, answered_wall_ms,
        ended_wall_ms, talked_ms, agent, end_reason) VALUES (?, 1, 1, 'inbound', ?, ?, ?, ?, ?, ?, ?)`,
      callId,
      department,
      queuedWallMs - 30_000,
      agent === undefined ? null : leftWallMs,
      leftWallMs + talkedMs,
      talkedMs,
      agent ?? null,
      agent === undefined ? 'abandoned' : 'completed',
    ],
    planStep(callId, queuedWallMs, 'queued', { department }),
    ...(agent === undefined ? [] : [planStep(callId, leftWallMs, 'answered', { agent })]),
  ];
}
