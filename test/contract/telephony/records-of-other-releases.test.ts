/**
 * Reads live state written by other releases. `records-of-main` holds node a's records at the moment of its failure in
 * test/system/takeover, captured before records had versions. After a format change, these tests show whether a partner
 * on the previous release can still be taken over. The next release is simulated.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPastCalls, type PastCalls } from '#appliance/call-control/failover/adopt-calls.js';
import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { readSeat } from '#appliance/call-control/replication/model/decode-live-records.js';
import { parseDialogSnapshot, parseFlow } from '#appliance/sip-engine/dialog/dialog-snapshot.js';
import { parseTransactionRecord } from '#appliance/sip-engine/transaction/transaction-record.js';
import type { LiveRecordKind } from '#cluster/live-state/live-records-port.js';
import { parseOwnershipRecord } from '#cluster/ownership/ownership-record.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

type LiveRecord = Record<string, unknown>;

function recorded(name: string): [string, LiveRecord][] {
  const path = join(projectRoot, 'test/contract/records-of-main', `${name}.json`);
  const texts = JSON.parse(readFileSync(path, 'utf8')) as Record<string, string>;
  return Object.entries(texts).map(([id, text]) => [id, JSON.parse(text) as LiveRecord]);
}

/** Rewrites a record as a future release might write it. */
function ofNext(record: LiveRecord): LiveRecord {
  const name = record['name'] === 'talking' ? { name: 'talkingWithAssistant' } : {};
  return { ...record, ...name, v: 99, assistant: { model: 'x', heard: [1, 2] } };
}

const RELEASES = {
  'the previous release': (record: LiveRecord): LiveRecord => record,
  'a hypothetical next release': ofNext,
};

/** Describes a connected call by its two legs, and a waiting call by its arrival time. */
function describe({ caller, other, queuePosition }: CallState): string {
  if (other !== undefined) return `${caller.legId} talks to ${other.legId}`;
  return `${caller.legId} waits since ${String(queuePosition?.arrivedWallMs)}`;
}

function legsOf({ calls }: PastCalls): ReadonlySet<string> {
  return new Set(calls.flatMap(({ caller, other }) => [caller.legId, ...(other ? [other.legId] : [])]));
}

for (const [release, write] of Object.entries(RELEASES)) {
  const attributes = {
    all: (kind: LiveRecordKind) =>
      Promise.resolve(new Map(recorded(`records-${kind}`).map(([id, record]) => [id, write(record)]))),
  };

  spec(`live-state records of ${release}`, (it) => {
    it('restore every call in its previous state', async () => {
      const past = await readPastCalls(attributes);
      const before = recorded('records-call').map(([, record]) => describe(record as unknown as CallState));
      assert.equal(past.calls.map(describe), before);
      const after = past.calls.map((call) => adoptCall(call, legsOf(past), call.openedWallMs + 1000).state);
      assert.equal(after.map(describe), before);
      assert.equal(
        after.map(({ name }) => name),
        after.map(({ other }) => (other === undefined ? 'waiting' : 'talking')),
      );
    });

    it('restore every queue entry with its arrival time', async () => {
      const { entries } = await readPastCalls(attributes);
      const clocks = recorded('records-queueEntry').map(([id, record]) => [id, record['arrivedWallMs']]);
      assert.equal(
        [...entries].map(([id, { arrivedWallMs }]) => [id, arrivedWallMs]),
        clocks,
      );
    });

    it('restore the agent at each seat', async () => {
      const seats = [...(await attributes.all('seat'))].map(([id, record]) => readSeat(id, record));
      const agents = seats.flatMap(({ state }) => state.agentId ?? []);
      assert.equal(agents.toSorted(), ['1001', '1005']);
      assert.ok(seats.every(({ bindings }) => bindings.length === 1));
    });

    it("restore the SIP engine's dialogs, INVITE transactions and bindings", () => {
      const kinds = new Set<string>();
      for (const [key, record] of recorded('sip-a')) {
        const liveRecord = write(record);
        kinds.add(key.slice(0, 2));
        if (key.startsWith('d/'))
          assert.match(parseDialogSnapshot(JSON.stringify(liveRecord)).dialog.callId, /./);
        else parseFlow(liveRecord['flow']);
        if (key.startsWith('t/')) assert.match(parseTransactionRecord(liveRecord['record']).kind, /Invite/);
      }
      assert.equal([...kinds].toSorted(), ['b/', 'd/', 't/']);
    });

    it('identify the holder of each address', () => {
      const holders = recorded('ownership').map(
        ([, record]) => parseOwnershipRecord(JSON.stringify(write(record)))?.holder,
      );
      assert.equal(holders.toSorted(), ['a', 'b']);
    });
  });
}
