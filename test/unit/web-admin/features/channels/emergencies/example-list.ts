/** A panel's list with one emergency, `e`, which came from a caller of the department `er`. */
import type { EmergencyReport } from '#cluster/schema/emergencies.js';
import type { Row } from '#cluster/store/store-port.js';
import { OpenEmergencies } from '#web-admin/features/channels/emergencies/open-emergencies.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { openTableContext } from '#test/support/business/table-context.js';
import type { TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows } from '#test/support/store/test-tables.js';

export const NOW_MS = 1_700_000_000_000;
export const NUMBER = '+8613800138000';
export const ROW = {
  id: 'e',
  contact_id: 'e',
  channel: 'call',
  reason: 'emergency',
  department: 'er',
  created_wall_ms: NOW_MS,
  phone: dataKey.encrypt('emergencies.phone', NUMBER),
};
export const WAITING = {
  callId: 'e',
  node: 'a',
  state: 'waiting',
  emergency: {},
  waitingSinceWallMs: NOW_MS,
  caller: { kind: 'trunk', number: '13800138000' },
};
export const TALKING = {
  ...WAITING,
  state: 'talking',
  waitingSinceWallMs: null,
  other: { kind: 'seat', seatId: 's1' },
};
export const CALLBACK = { ...WAITING, callId: 'entry', ofCallId: 'e', callback: 'waiting' };
export const OWN_NODE = { nodeId: 'a', location: 'site', isControlReachable: true };

export interface Scene {
  /** Null if the store lacks the entry. */
  readonly row?: Row | null;
  readonly otherRows?: readonly Row[];
  readonly calls?: readonly object[];
  readonly reports?: readonly EmergencyReport[];
  readonly nodes?: readonly object[];
  /** The senders of the messages of a conversation with agent 1. */
  readonly senders?: readonly string[];
}

export async function openList(t: TestContext, scene: Scene) {
  const { row = {}, otherRows = [], calls = [], reports = [], nodes = [OWN_NODE], senders } = scene;
  const directory = { agents: [{ id: '1', name: 'Agent One', account: 'one' }] };
  const context = {
    ...(await openTableContext(t, ['emergencies', 'conversations', 'conversation_messages'])),
    directory: () => directory,
    accounts: { nameOf: (id: string) => `User ${id}` },
  };
  const { port } = context.store;
  if (row !== null) await putRows(port, 'emergencies', { ...ROW, ...row }, ...otherRows);
  if (senders !== undefined) {
    await putRows(port, 'conversations', { id: 'e', state: 'active', agent: '1', emergency_wall_ms: NOW_MS });
    for (const [position, sender] of senders.entries())
      await putRows(port, 'conversation_messages', {
        conversation_id: 'e',
        id: String(position),
        position,
        sender,
      });
  }
  const seats = [
    { seatId: 's2', agentId: '2' },
    { seatId: 's1', agentId: '1' },
  ];
  const siteSnapshot = () =>
    ({ node: 'a', atWallMs: context.clock.wallMs(), nodes, calls, seats }) as unknown as SiteSnapshot;
  const findControlStatus = (nodeId: string) => (nodeId === 'a' ? { emergencies: reports } : undefined);
  const list = new OpenEmergencies({
    context,
    live: { siteSnapshot, directory, findControlStatus },
  } as never);
  await list.refresh();
  return { list, context, siteSnapshot };
}
