/** The list of emergencies from end to end: simulated calls on real call control, its journal, a real store and a panel. */
import type { EmergencyList } from '#appliance/business/channels/emergencies/schemas.js';
import { adminMethods, type AdminParts } from '#appliance/call-control/api/admin-methods.js';
import { OutboxCdrs } from '#appliance/call-control/cdr/outbox-cdrs.js';
import { OutboxEmergencies } from '#appliance/call-control/cdr/outbox-emergencies.js';
import {
  combineCallStatements,
  planCallStatements,
} from '#appliance/call-control/cdr/plan-call-statements.js';
import { openLog } from '#cluster/base/log.js';
import { Outbox } from '#cluster/store/outbox.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { resetStore } from '../business/business-node.js';
import { FakeJournalFiles } from '../fakes/fake-journal-files.js';
import { EMPTY_CONTROL } from '../panel/open-panel.js';
import { EmergencySites, type ModelLeg } from '../sim/emergency-sites.js';
import { assert, type TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { openTicketPanel } from '../tickets/ticket-site.js';

const log = openLog({ name: 'test', level: 'silent' });
export const EMERGENCY_NUMBER = '01065129120';

export async function openListScene(t: TestContext, store: StorePort) {
  await resetStore(store);
  await store.execute([['DELETE FROM queue_entries']], 30_000);
  const sites = new EmergencySites();
  const { clock } = sites;
  const faults = { isStoreDown: false };
  const refuse = () => Promise.reject(new Error('the store is down'));
  const database: StorePort = {
    execute: (...request) => (faults.isStoreDown ? refuse() : store.execute(...request)),
    query: (...request) => (faults.isStoreDown ? refuse() : store.query(...request)),
  };
  const panel = await openTicketPanel(t, database, { clock });
  const control = () => sites.holderOf('a')!.control;
  const methods = () =>
    adminMethods({
      control: control(),
      clock,
      runtimeConfig: { telephony: sites.nodes.a.telephony },
    } as unknown as AdminParts);
  for (const name of ['directory', 'closeEmergency'])
    panel.answers.set(name, (params: never) => methods()[name]!(params));
  await panel.live.refreshDirectory();
  panel.live.start();
  t.defer(() => {
    panel.live.stop();
  });

  const files = new FakeJournalFiles();
  const openJournal = async () => {
    const outbox = await Outbox.open({ files, clock, log });
    const liveCallIds = () => new Set(control().calls.states.map(({ callId }) => callId));
    const emergencies = new OutboxEmergencies({ outbox, dataKey, liveCallIds, clock });
    return { outbox, emergencies, records: new OutboxCdrs({ outbox, dataKey, node: 'a', clock, log }) };
  };
  let journal = await openJournal();

  /** Passes on what call control has reported, and lets the panel read it. */
  async function sync(): Promise<void> {
    const { outbox, emergencies, records } = journal;
    for (const node of Object.values(sites.nodes)) {
      for (const record of node.callbackRecords.splice(0)) records.callback({ generation: 1, ...record });
      for (const report of node.emergencyReports.splice(0)) emergencies.put(report);
    }
    await clock.advance(100);
    const entries = faults.isStoreDown ? [] : await outbox.take(10_000, Infinity);
    const statements = combineCallStatements(entries.flatMap(planCallStatements));
    // A write whose response is lost is sent again.
    if (entries.length > 0) await store.execute([...statements, ...statements], 30_000);
    outbox.acknowledge(entries.at(-1)?.seq ?? 0);
    for (const name of ['calls', 'queue', 'seats']) panel.answers.set(name, await methods()[name]!({}));
    panel.answers.set('status', {
      ...(EMPTY_CONTROL['status'] as object),
      emergencies: emergencies.listRecent(),
    });
    panel.live.pollNow('a');
    await clock.advance(1);
    await panel.runTask('open-emergencies').catch((error: unknown) => {
      if (!faults.isStoreDown) throw error;
    });
  }

  async function list(roles = ['dutyManager'], departments: string[] = [], page = 0): Promise<EmergencyList> {
    await sync();
    const answer = await (
      await panel.user(roles, departments)
    )<EmergencyList>('GET', `emergencies?page=${String(page)}`);
    assert.is(answer.httpStatus, 200, JSON.stringify(answer));
    return answer;
  }

  async function dial(number: string): Promise<ModelLeg> {
    const leg = sites.dial('a', number, EMERGENCY_NUMBER);
    await clock.advance(100);
    return leg;
  }

  return {
    sites,
    panel,
    faults,
    sync,
    list,
    dial,
    states: async () => (await list()).open.map(({ state }) => state),
    outcomes: async () => (await list()).closed.map(({ outcome }) => outcome),
    /** Places an emergency call that hangs up unanswered, and returns its ID. */
    abandon: async (number: string): Promise<string> => {
      const leg = await dial(number);
      sites.hangUp(leg);
      await clock.advance(100);
      return leg.legId.replace(/-0$/, '');
    },
    /** Lets a connected call talk, and end normally. */
    finish: async (leg: ModelLeg): Promise<void> => {
      await clock.advance(15_000);
      sites.hangUp(leg);
      await clock.advance(100);
    },
    /** Returns the alarms of the list after seven seconds. */
    alarms: async () => {
      await sync();
      await clock.advance(7000);
      return panel.live
        .siteSnapshot()
        .alarms.filter(({ code }) => /^emergency(Open|OutcomeDue|Rejected)$/.test(code));
    },
    restartJournal: async (): Promise<void> => {
      await journal.outbox.close();
      journal = await openJournal();
    },
    countRecent: () => journal.emergencies.listRecent().length,
  };
}
