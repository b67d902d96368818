import { CARRIER_HZ, type Phone } from '#test/support/box/call-lab.js';
import { DR_ADDRESSES, isStoreReady } from '#test/support/box/test-box.js';
import { closeOpenEntry, leaveOpenEntry } from '#test/support/emergencies/open-entry.js';
import { mainToneOf, RecordingClient } from '#test/support/panel/recording-client.js';
import { operateDrSite, readSealFindings } from '#test/support/site/operations.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, story, type StorySite } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENCE = { deadlineMs: 40_000, intervalMs: 500 };

/** Stands for the carrier's overflow, whose timer a busy machine would trigger. The carrier returns the promotion's test call. */
async function sendCallsTo({ lab }: StorySite, address: string): Promise<void> {
  await lab.trunk.command({ do: 'close', agent: 'carrier' });
  await lab.openCarrier({
    server: { address, port: 5060 },
    policy: { kind: 'return', prefix: '+861065129' },
  });
}

async function talk(site: StorySite, phone: Phone, number: string, callerNumber: string): Promise<void> {
  const { callerLeg } = await site.answer(phone, await site.dial(number, callerNumber));
  await site.lab.untilConversations();
  await site.lab.trunk.command({ do: 'hangUp', call: callerLeg });
}

/** The power is back and nobody has failed back yet. The only emergency agent's phone knows only the DR site. */
async function answerEmergencyAtFencedNode(site: StorySite): Promise<void> {
  const { box, lab } = site;
  const phone = await site.logInAgent('8002', 'a', { server: { address: DR_ADDRESSES.d, port: 5061 } });
  await waitFor(
    'node A is fenced and handles calls',
    async () => {
      const [{ isFenced }, status] = [await box.nodeStatus('a'), await box.requestCallControl('a', 'status')];
      return (isFenced && status.isEngineConnected) || notYet([isFenced, status]);
    },
    PATIENCE,
  );
  await sendCallsTo(site, site.addressOf('a'));
  await talk(site, phone, EMERGENCY_NUMBER, '13800137401');
  await lab.dialCode(phone, '*12');
  const { alarms = [] } = await box.requestCallControl('a', 'status');
  assert.not.ok(
    alarms.some(({ code }) => code === 'tieUnencrypted'),
    'the tie trunk has used TLS and SRTP',
  );
  await sendCallsTo(site, DR_ADDRESSES.d);
}

async function operate(site: StorySite, action: 'promote' | 'failback'): Promise<void> {
  const [operator, manager] = await Promise.all([
    site.panel('operations', 'd'),
    site.panel('dutyManager', 'd'),
  ]);
  const { participants } = await operateDrSite(operator, manager, action);
  assert.equal(participants, ['demo.operations', 'demo.duty-manager']);
}

story(
  'the DR site is promoted, answers calls, also an emergency at a fenced node, and fails back with every CDR',
  { needs: 'dr' },
  async (site) => {
    const { box, lab } = site;
    const phone = await site.logInAgent('8005', 'a', {
      fallbacks: [{ address: DR_ADDRESSES.d, port: 5061 }],
    });
    const recordings = await RecordingClient.open(box, site.addressOf('d'));
    const emergencyPhone = await site.logInAgent('8001');
    const entryId = await leaveOpenEntry(site, '13800137391');
    await talk(site, emergencyPhone, EMERGENCY_NUMBER, '13800137301');
    const callId = await recordings.untilReplicated('13800137301');
    await site.endReasons('13800137301');
    await lab.dialCode(emergencyPhone, '*12');
    await waitFor('the store has the remaining login', async () => {
      const rows = await lab.query("SELECT agent_id FROM seat_logins WHERE agent_id IN ('1001', '1005')");
      return rows.join() === '1005' || notYet(rows);
    });
    await waitFor('the DR replica has caught up', () => isStoreReady(box, site.addressOf('d')), PATIENCE);

    await Promise.all(site.nodes.map((id) => box.kill(id)));
    await sendCallsTo(site, DR_ADDRESSES.d);
    await operate(site, 'promote');
    await closeOpenEntry(await site.panel('dutyManager', 'd'), entryId);

    await talk(site, phone, MAIN_NUMBER, '13800137302');
    assert.is(mainToneOf((await recordings.listen(callId)).caller), CARRIER_HZ);

    for (const id of site.nodes) await box.powerOn(id);
    await answerEmergencyAtFencedNode(site);
    // Stands for the phone's next refresh.
    await lab.phones.register(emergencyPhone.extension);
    await operate(site, 'failback');

    await sendCallsTo(site, site.addressOf('a'));
    // Stands for the phone's next refresh.
    await lab.phones.register(phone.extension);
    await talk(site, phone, MAIN_NUMBER, '13800137303');
    const cdrs = await lab.closedRecords('1380013730', 3, 'b');
    assert.equal(
      cdrs.map(([, endReason]) => endReason),
      ['completed', 'completed', 'completed'],
    );
    assert.equal(await lab.query(`SELECT outcome FROM emergencies WHERE id = '${entryId}'`), [['helped']]);
    assert.equal(await readSealFindings(await site.panel('operations')), []);
  },
);
