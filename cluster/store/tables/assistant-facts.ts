/** What the assistant has established in a call or a chat, for the agent who takes it over. */
import { defineTables } from '../table-rules.js';

export const ASSISTANT_FACTS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE assistant_facts (
  contact_id TEXT NOT NULL PRIMARY KEY,
  wall_ms INTEGER NOT NULL,
  facts TEXT NOT NULL)`,
    'CREATE INDEX assistant_facts_wall ON assistant_facts (wall_ms)',
  ],
  tables: {
    assistant_facts: {
      content: 'data',
      retention: { expire: [{ days: 2, after: 'wall_ms' }] },
      merge: { order: 335, since: 'wall_ms >= ?', version: ['wall_ms'] },
      restore: 'records',
      encrypted: ['assistant_facts.facts'],
    },
  },
});
