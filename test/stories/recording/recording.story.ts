import { assertRejects } from '#test/support/assert.js';
import { CARRIER_HZ } from '#test/support/box/call-lab.js';
import { channelsOf, mainToneOf, RecordingClient } from '#test/support/panel/recording-client.js';
import { EMERGENCY_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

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

story('a recorded call is played only with a grant, and the audit log proves who heard it', async (site) => {
  const phone = await site.logInAgent('8001');
  const call = await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800130601'));
  const panel = await RecordingClient.open(site.box, site.addressOf(site.otherNode));
  await site.lab.waitForTwoWayAudio(call.caller, call.agent);
  await site.lab.trunk.command({ do: 'hangUp', call: call.callerLeg });
  const callId = await panel.untilReplicated('13800130601');

  await assertRejects(panel.openPlayback(callId), /answered 403/);
  const request = await panel.request({ callId });
  await assertRejects(panel.openPlayback(callId), /answered 403/);
  assert.equal(await listeners(panel, callId, 0), []);

  await panel.approve(request);
  const { body } = await panel.readAudio(await panel.openPlayback(callId));
  const { caller, callee } = channelsOf(body);
  assert.equal([mainToneOf(caller), mainToneOf(callee)], [CARRIER_HZ, phone.hz]);
  assert.equal(await listeners(panel, callId, 1), ['demo-complianceOfficer']);
});
