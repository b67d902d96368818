import type { CountedContact } from '#cluster/contracts/sms.js';
import type { ContactBar } from '#cluster/schema/campaign-states.js';

/** The problem of an entry that its campaign or plan has taken back, usually to replace it with a current one. */
export const WITHDRAWN = 'withdrawn by its campaign';

export type SendBar = ContactBar | typeof WITHDRAWN;

/**
 * The check that an outbox makes between claiming its entries and sending them (campaigns/contact-check.ts).
 * @returns The reason for each entry that must not be sent, keyed by ID.
 * @throws The errors of the store. The entries must then wait.
 */
export type SendCheck = (
  entries: readonly {
    readonly id: string;
    readonly number: string;
    readonly contact?: CountedContact | undefined;
  }[],
) => Promise<ReadonlyMap<string, SendBar>>;
