/** The jobs that keep the phones' message lamps and the missed calls up to date, and the routes of the standing grants. */
import { checkMissedCalls, listWaiting } from '#appliance/business/patients/voicemail/index.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Parts } from './feature.js';
import { addRenewalAlarm, grantRoutes } from './grant-routes.js';

/** Call control keeps the list only in memory, so it is sent again for as long as it is not empty. */
function scheduleLamps({ store, commands, schedule }: Parts): void {
  let isCleared = false;
  const update = async (): Promise<number> => {
    const voicemails = await listWaiting(store);
    if (isCleared && voicemails.length === 0) return IDLE;
    isCleared = false;
    await commands.ask('calls', 'setVoicemails', { voicemails });
    isCleared = voicemails.length === 0;
    // Call control forgets the lamps when it restarts.
    return isCleared ? IDLE : AGAIN;
  };
  schedule({
    name: 'message-lamps',
    topics: ['tickets'],
    run: update,
  });
}

export function setUp(parts: Parts): void {
  scheduleLamps(parts);
  // Every node runs this, because the node that is responsible for the site may still have the previous release.
  parts.schedule({
    name: 'missed-calls',
    topics: ['missed_calls'],
    pauseMs: 200,
    run: async () => ((await checkMissedCalls(parts.context)) ? AGAIN : IDLE),
  });
  addRenewalAlarm(parts);
}

export const routes = grantRoutes;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
