/** What the routes need to find that the agent Li is handling the conversation `c`. */
import { FakeClock } from '#cluster/base/clock.js';

export const AGENT = { accountId: 'li', name: 'li', roles: ['agent'], departments: [] };
export const CALL = {
  account: AGENT,
  callId: 'c',
  number: '138',
  openedWallMs: 0,
  isAnswered: true,
  chosenBy: 'patient',
  isFromPatient: true,
};

export function createContactParts() {
  return {
    clock: new FakeClock(),
    settings: { zone: 'UTC' },
    live: { directory: { agents: [], seats: [] }, siteSnapshot: () => ({ calls: [], seats: [], nodes: [] }) },
    hooks: [
      { findHandledConversation: async () => ({ id: 'c', phone: '138', createdWallMs: 0, channel: 'chat' }) },
    ],
  };
}
