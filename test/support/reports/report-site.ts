/** In-memory panels on a test store, with the demo hospital's directory, for the tests of reports. */
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { Directory } from '#appliance/business/base/directory.js';
import { parseExampleCalls } from '../example-calls.js';
import { WALL_MS, type OpenedPanel, type PanelSetup } from '../panel/open-panel.js';
import { planStep } from '../panel/supervision-site.js';
import type { TestContext } from '../spec.js';
import { openTestStore } from '../store/test-store.js';
import { dataKey } from '../store/test-data-key.js';
import { openTicketPanel, type TicketPanel } from '../tickets/ticket-site.js';

export const STORE_MS = 30_000;
const { routing, telephony } = parseExampleCalls(parseSite(exampleSite()));

export const REPORT_DIRECTORY: Directory = {
  departments: routing.departments.map(({ id, names }) => ({ id, names, isEmergency: id === 'emergency' })),
  seats: [],
  agents: telephony.agents.map(({ id, name, departments, skills, language }) => ({
    id,
    name,
    departments,
    skills,
    language,
    revision: '1',
  })),
  trunks: telephony.trunks.map(({ id, kind, host, port, transport, callsMax }) => ({
    id,
    kind,
    host,
    port,
    transport,
    callsMax,
    isEmergencyTrunk: true,
    callerId: '',
    drWay: 'overflow',
  })),
  reasons: [],
  dispositions: telephony.dispositions,
  enquiries: routing.keywords.flatMap(({ id, names }) => (names === undefined ? [] : { code: id, names })),
  hospital: { zh: '示范医院', en: 'Example Hospital' },
};

export async function startStore(t: TestContext): Promise<StorePort> {
  const client = await openTestStore(t);
  await applyMigrations(client, { nowWallMs: WALL_MS, deadlineMs: STORE_MS });
  return client;
}

export async function setDirectory(panel: OpenedPanel, directory = REPORT_DIRECTORY): Promise<void> {
  panel.answers.set('directory', directory);
  await panel.live.refreshDirectory();
}

export async function openReportPanel(
  t: TestContext,
  store: StorePort,
  setup: PanelSetup = {},
): Promise<TicketPanel> {
  const panel = await openTicketPanel(t, store, setup);
  await setDirectory(panel);
  return panel;
}

/** Adds an e-mail channel for a mail server on loopback. @returns Its ID. */
export function addMailServer({ alerts }: OpenedPanel, port: number): Promise<string> {
  return alerts.channels.save({
    name: 'mail.hospital.example',
    kind: 'email',
    language: 'zh',
    severity: 'critical',
    isEnabled: false,
    host: '127.0.0.1',
    port,
    security: 'none',
    from: 'wardline@hospital.example',
    to: ['duty@hospital.example'],
  });
}

export interface QueuedCall {
  readonly id: string;
  /** With a UTC offset. */
  readonly at: string;
  readonly waitSeconds: number;
  readonly department?: string;
  readonly caller?: string;
  /** Without an agent the caller has abandoned. */
  readonly agent?: string;
  readonly talkSeconds?: number;
}

/** Plans a CDR whose row comes before its steps, as when two nodes have written it. */
export function planCall(call: QueuedCall): Statement[] {
  const { id, at, waitSeconds, department = 'reception', caller = '', agent, talkSeconds = 0 } = call;
  const wallMs = Date.parse(at);
  const leftWallMs = wallMs + waitSeconds * 1000;
  const numbers = encryptCallNumbers(dataKey, caller, '01065129000');
  return [
    [
      `INSERT INTO calls (call_id, generation, revision, direction, department, opened_wall_ms, ended_wall_ms, agent,
        end_reason, caller, dialled, number_hashes, party_hash) VALUES (?, 1, 1, 'inbound', ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      id,
      department,
      wallMs,
      leftWallMs + talkSeconds * 1000,
      agent ?? null,
      agent === undefined ? 'abandoned' : 'completed',
      numbers.caller,
      numbers.dialled,
      numbers.number_hashes,
      partyHashes(dataKey, caller)[0] ?? null,
    ],
    planStep(id, wallMs, 'opened', { trunk: 'main' }),
    planStep(id, wallMs, 'queued', { department }),
    ...(agent === undefined ? [] : [planStep(id, leftWallMs, 'answered', { agent })]),
  ];
}
