/** Standing grants, voicemail tickets and missed calls, on a test store with real vaults. */
import type { TicketView } from '#appliance/business/patients/tickets/schemas.js';
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { signManifest } from '#cluster/recording/manifest.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { channelsOf } from '#test/support/panel/recording-client.js';
import {
  decide,
  requestSigned,
  startRecordingSite,
  type RecordingSite,
  type User,
} from '#test/support/panel/recording-site.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';

const BASE = Date.now() - 3_600_000;
const minute = (count: number): number => BASE + count * 60_000;

spec('voicemail and missed calls', { deadlineMs: 120_000 }, (it, before) => {
  let site: RecordingSite;
  let manager: User;
  let agent: User;
  let officer: User;

  function addCall(callId: string, at: number, number: string, columns: object = {}): Promise<void> {
    const row = {
      call_id: callId,
      generation: 1,
      revision: 1,
      direction: 'inbound',
      department: 'reception',
      opened_wall_ms: minute(at),
      ended_wall_ms: minute(at + 1),
      end_reason: 'abandoned',
      party_hash: partyHashes(dataKey, number)[0] ?? null,
      ...('direction' in columns
        ? encryptCallNumbers(dataKey, '8001', number)
        : encryptCallNumbers(dataKey, number, '9000')),
      ...columns,
    };
    const names = Object.keys(row);
    return site.execute([
      `INSERT INTO calls (${names.join()}) VALUES (${names.map(() => '?').join()})`,
      ...Object.values(row),
    ]);
  }

  async function addMessage(callId: string, at: number, number = ''): Promise<void> {
    await addCall(callId, at, number, { end_reason: 'closed' });
    const sql = `INSERT INTO call_steps VALUES (?, 1, ?, 'voicemailStarted', 'a', '{"department":"reception"}')`;
    await site.execute([sql, callId, minute(at)]);
  }

  async function grant(signer: User, changes: object = {}): Promise<void> {
    const request = await requestSigned(
      signer,
      { listenerIds: [agent.accountId] },
      'voicemail-grants/reception/requests',
    );
    await decide(officer, { ...request, grant: { ...request.grant, ...changes } }, 'approve');
  }

  /** Returns the length of the audio in seconds, or the error. */
  async function play(user: User, callId: string): Promise<string> {
    const { statusCode, rawPayload } = await user.send('POST', `voicemails/${callId}/audio`);
    return statusCode === 200 ? String(channelsOf(rawPayload).caller.length / 8000) : rawPayload.toString();
  }

  before(async (t) => {
    site = await startRecordingSite(t);
    manager = await site.logIn('dutyManager', ['reception']);
    officer = await site.logIn('complianceOfficer');
    agent = await site.logIn('agent', ['reception']);
    await Promise.all([site.panel.vaults.refresh(), site.panel.live.refreshDirectory()]);
  });

  it('plays only the message of a call, only to listeners, and only while the grant is in force', async () => {
    await addMessage('mixed', 0);
    await site.addPart('mixed', minute(0), 3);
    await site.addPart('mixed', minute(0) + 20_000, 2, 2, 'reception');
    assert.match(await play(agent, 'mixed'), 'VOICEMAIL_NO_GRANT');
    await grant(manager);
    assert.is(await play(agent, 'mixed'), '0.4');
    assert.match(await play(manager, 'mixed'), 'VOICEMAIL_NO_GRANT');
    assert.match(await play(await site.logIn('dutyManager'), 'mixed'), 'VOICEMAIL_NO_GRANT');
    assert.match(await play(await site.logIn('agent', ['pharmacy']), 'mixed'), 'PANEL_NOT_FOUND');
    const sql =
      "SELECT DISTINCT actor FROM audit_entries WHERE action = 'recordingAccessed' AND subject = 'mixed'";
    await waitFor(
      'the access is in the audit log',
      async () => (await site.store.query([sql], 'weak', 5000)).length > 0,
    );
    assert.equal(await site.store.query([sql], 'weak', 5000), [{ actor: agent.accountId }]);
    await manager.send('DELETE', 'voicemail-grants/reception');
    assert.match(await play(agent, 'mixed'), 'VOICEMAIL_NO_GRANT');
  });

  it("is refused by the vault for a conversation or another department's message that the panel takes for its own", async () => {
    await grant(manager);
    for (const [callId, mailbox] of [
      ['talk', undefined],
      ['other', 'pharmacy'],
    ] as const) {
      await addMessage(callId, 1);
      const partId = await site.addPart(callId, minute(1), 1, 1, mailbox);
      assert.match(await play(agent, callId), 'VOICEMAIL_NO_AUDIO');
      for (const { parts } of site.recorders) {
        const part = parts.get(partId)!;
        const manifest = { ...part.stored.manifest, mailbox: 'reception' };
        part.stored = {
          ...part.stored,
          manifest,
          signature: signManifest(site.issue('recorder.a'), manifest),
        };
      }
      assert.match(await play(agent, callId), "not part of the department's voicemail");
    }
  });

  it('is refused by the vault if the stored grant is not the one that was signed', async () => {
    await grant(manager, { mailbox: 'pharmacy' });
    assert.match(await play(agent, 'mixed'), 'the signature does not match the grant');
  });

  it('opens one ticket per message, lights the lamp until it is resolved, and handles both together', async (t) => {
    await addMessage('first', 5, '+8613800130901');
    const workers = [0, 1].map(() => new BusinessNode(t, site.store, () => ({}) as never));
    await Promise.all(workers.map((node) => node.tick()));
    const lit = async (): Promise<readonly string[]> => {
      await site.panel.tasks.find(({ name }) => name === 'message-lamps')!.run();
      const { voicemails } = site.panel.commands.findLast(({ method }) => method === 'setVoicemails')!.params;
      return (voicemails as { callId: string }[]).map(({ callId }) => callId).sort();
    };
    assert.equal(await lit(), ['first', 'mixed', 'other', 'talk']);
    const ticket = await manager.call<TicketView>('tickets/voicemail-first');
    assert.equal(
      [ticket.phone, ticket.department, ticket.createdWallMs],
      ['+8613800130901', 'reception', minute(5)],
    );
    await agent.call('tasks/voicemail.talk/result', { result: 'handled' });
    await agent.send('PATCH', 'tickets/voicemail-first', { revision: 1, change: { status: 'resolved' } });
    assert.equal(await lit(), ['mixed', 'other']);
    const { tasks } = await agent.call<TaskList>('tasks?list=done');
    assert.equal(tasks.map(({ id }) => id).sort(), ['voicemail.first', 'voicemail.talk']);
  });

  it('lists a missed caller until the caller gets through, is called back, or is dismissed', async () => {
    const read = async (user: User) =>
      (await user.call<TaskList>('tasks')).tasks.filter(({ id }) => id.startsWith('missedCall'));
    const list = async (): Promise<readonly string[]> =>
      (await read(agent)).map(({ parts: [part] }) => {
        const countOf = (name: string) =>
          part?.facts.find(({ text }) => text === `missedCalls.${name}`)?.values?.['count'];
        return [part?.id, countOf('calls') ?? 1, countOf('attempts') ?? 0].join(' ');
      });
    const dismiss = (callId: string) =>
      agent.send('POST', `tasks/missedCall.${callId}/result`, { result: 'handled' });
    await addCall('earlier', 9, '+8613900000001', { answered_wall_ms: minute(9) });
    await addCall('a1', 10, '+8613900000001');
    await addCall('a2', 11, '13900000001', { end_reason: 'maxWait' });
    await addCall('b', 12, '+861065120002', { end_reason: 'closed' });
    await addCall('c', 13, '+8613900000003');
    await addCall('promised', 13, '+8613900000004', { end_reason: 'callback' });
    await site.execute([
      "INSERT INTO queue_entries (entry_id, call_id, node, generation, revision, department, priority, number, arrived_wall_ms, state, attempts, changed_wall_ms) VALUES ('e', 'promised', 'a', 1, 1, 'reception', 0, '', 0, 'waiting', 0, 0)",
    ]);
    await addCall('withheld', 14, '');
    await addCall('elsewhere', 14, '+8613900000005', { department: 'pharmacy' });
    await addCall('attempt', 15, '01065120002', { direction: 'outbound', end_reason: 'noAnswer' });
    assert.equal(await list(), ['a2 2 0', 'b 1 1', 'c 1 0']);
    assert.is((await read(agent))[2]?.number, '+86139****0003');
    assert.is((await dismiss('elsewhere')).statusCode, 404);
    await addCall('through', 20, '+8613900000001', { answered_wall_ms: minute(20) });
    await addCall('back', 20, '01065120002', { direction: 'outbound', answered_wall_ms: minute(20) });
    await dismiss('c');
    await site.execute(["UPDATE queue_entries SET state = 'givenUp'"]);
    assert.equal(await list(), ['promised 1 0']);

    await addCall('urgent', 21, '+8613900000006', { is_emergency: 1 });
    await addCall('unselected', 21, '+8613900000007');
    await agent.call('tasks/dismiss', {
      seen: ['promised', 'urgent', 'elsewhere'].map((id) => `missedCall.${id}`),
    });
    assert.equal(await list(), ['urgent 1 0', 'unselected 1 0']);
    const audited =
      "SELECT 1 FROM audit_entries WHERE action = 'missedCallDismissed' AND subject = 'promised'";
    await waitFor(
      'the dismissal is audited',
      async () => (await site.store.query([audited], 'weak', 5000)).length > 0,
    );
    assert.ok((await read(manager)).some(({ id }) => id === 'missedCall.elsewhere'));
  });
});
