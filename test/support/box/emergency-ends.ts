/** Ends emergency calls in the lab. One that is hung up at once, or without audio, stays open and is called back (ADR 89). */
import type { Box } from '#ops/tooling/lab/box.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { notYet, waitFor } from '../wait.js';

async function listUnconfirmed(box: Box, nodeIds: readonly string[]) {
  const lists = nodeIds.map(async (nodeId) => {
    // A node that is off or stalled has no call to finish.
    const calls = box.isOn(nodeId) ? await box.requestCallControl(nodeId, 'calls').catch(() => []) : [];
    return calls.flatMap(({ callId, isUnconfirmed }) => (isUnconfirmed === true ? { nodeId, callId } : []));
  });
  return (await Promise.all(lists)).flat();
}

function nodeIdsOf(box: Box): readonly string[] {
  return box.site.nodes.map(({ id }) => id);
}

/** Waits until a hang-up would finish each connected emergency: for 2 s of two-way audio, or 10 s in a callback. */
export async function untilConversations(box: Box, nodeIds = nodeIdsOf(box)): Promise<void> {
  const probe = async () => {
    const unconfirmed = await listUnconfirmed(box, nodeIds);
    return unconfirmed.length === 0 || notYet(unconfirmed);
  };
  await waitFor('each emergency call is a conversation', probe, { deadlineMs: 20_000, intervalMs: 100 });
}

/** Has the same effect without the wait, by recording an outcome as a user of the panel does. */
export async function confirmConversations(box: Box, nodeIds = nodeIdsOf(box)): Promise<void> {
  for (const { nodeId, callId } of await listUnconfirmed(box, nodeIds))
    await box.requestCallControl(nodeId, 'closeEmergency', { call: callId, endsCall: false });
}

/** Presses `##` at the agent's phone, which ends the call. The keys go by INFO, so the phone needs no RTP. */
export async function pressClose(phones: UaFarm, call: string): Promise<void> {
  const headers = [['Content-Type', 'application/dtmf-relay']] as const;
  const key = { do: 'ask', call, method: 'INFO', headers, body: 'Signal=#\r\nDuration=100\r\n' } as const;
  await phones.command(key);
  await phones.command(key);
}

/** Sends a second of audio from a phone that sends none otherwise. A seat that is never heard gets its colleagues rung. */
export async function greet(phones: UaFarm, call: string): Promise<void> {
  await phones.command({ do: 'say', call, audio: Buffer.alloc(8000, 0xff).toString('base64') });
}
