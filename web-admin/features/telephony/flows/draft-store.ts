/** The unpublished flows that each account is editing. */
import type { Store } from '#cluster/store/store.js';
import type { FlowsDraft } from './schemas.js';

export async function readDraft(store: Store, accountId: string): Promise<FlowsDraft | null> {
  const sql = 'SELECT json FROM flow_drafts WHERE account_id = ?';
  const [row] = await store.readLatest([sql, accountId]);
  return row === undefined ? null : (JSON.parse(row.json) as FlowsDraft);
}

export function saveDraft(store: Store, accountId: string, draft: FlowsDraft): Promise<void> {
  const sql = 'INSERT OR REPLACE INTO flow_drafts (account_id, json) VALUES (?, ?)';
  return store.writeOnce([[sql, accountId, JSON.stringify(draft)]]);
}

export function deleteDraft(store: Store, accountId: string): Promise<void> {
  return store.writeOnce([['DELETE FROM flow_drafts WHERE account_id = ?', accountId]]);
}
