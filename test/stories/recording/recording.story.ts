import { CARRIER_HZ } from '../../support/box/call-lab.js';
import { SERVICE_ADDRESSES } from '../../support/box/test-box.js';
import { mainToneOf, RecordingClient } from '../../support/panel/recording-client.js';
import { EMERGENCY_NUMBER, story } from '../../support/site/story.js';
import { assert } from '../../support/spec.js';
import { notYet, waitFor } from '../../support/wait.js';

interface Accesses {
  readonly accesses: readonly { readonly actor: string }[];
  readonly report: { readonly isComplete: boolean } | null;
}

/** Waits until the audit logs prove who has accessed a recording. @returns Their account IDs. */
function listeners(panel: RecordingClient, callId: string, count: number): Promise<readonly string[]> {
  return waitFor(
    `the audit logs prove ${String(count)} accesses`,
    async () => {
      const found = await panel.call<Accesses>('complianceOfficer', `audit/accesses/${callId}`);
      const isProven = found.report?.isComplete === true && found.accesses.length === count;
      return isProven ? found.accesses.map(({ actor }) => actor) : notYet(found);
    },
    { deadlineMs: 30_000, intervalMs: 300 },
  );
}

/** Waits until the call's recording is on all three nodes. @returns The call ID. */
function findRecording(panel: RecordingClient, number: string): Promise<string> {
  return waitFor(
    `the recording of ${number} is on every node`,
    async () => {
      const [found] = await panel.search({ number });
      return found?.copies.length === 3 ? found.callId : notYet(found);
    },
    { deadlineMs: 30_000, intervalMs: 300 },
  );
}

story('a recorded call is played only with a grant, and the audit log proves who heard it', async (site) => {
  const phone = await site.logInAgent('8001');
  const call = await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800130601'));
  const panel = await RecordingClient.open(site.box, SERVICE_ADDRESSES.b);
  await site.lab.waitForTwoWayAudio(call.caller, call.agent);
  await site.lab.trunk.command({ do: 'hangUp', call: call.callerLeg });
  const callId = await findRecording(panel, '13800130601');

  assert.match(await panel.openPlayback(callId).then(JSON.stringify, String), 'answered 403');
  assert.equal(await listeners(panel, callId, 0), []);

  const { caller, callee } = await panel.listen(callId);
  assert.equal([mainToneOf(caller), mainToneOf(callee)], [CARRIER_HZ, phone.hz]);
  assert.equal(await listeners(panel, callId, 1), ['demo-complianceOfficer']);
});
