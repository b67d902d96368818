/** What the vault's rules need, without a token, a disk or a server. */
import { Approvers } from '#appliance/key-vault/access/approvers.js';
import type { VaultEvent } from '#appliance/key-vault/journal/events.js';
import type { Journal } from '#appliance/key-vault/journal/journal.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { TestApprover } from './test-approver.js';

export function createVaultParts(wallMs: number, ...pinned: readonly TestApprover[]) {
  const clock = new FakeClock({ wallMs, monotonicMs: 7_000_000 });
  const events: VaultEvent[] = [];
  const listeners: Parameters<Journal['subscribe']>[0][] = [];
  const journal = {
    subscribe: (listener: (typeof listeners)[number]) => void listeners.push(listener),
    append: (event: VaultEvent) => {
      journal.ensureWritable();
      events.push(event);
      for (const listener of listeners) listener(event, clock.wallMs());
    },
    ensureWritable: (): void => undefined,
  } as unknown as Journal;
  const approvers = new Approvers(journal, false);
  for (const { credential } of pinned) {
    approvers.enrol(credential, []);
    journal.append({ type: 'approverPinned', credentialId: credential.credentialId, by: [] });
  }
  events.length = 0;
  return { siteId: 'test', vaultId: 'v', clock, journal, approvers, events };
}
