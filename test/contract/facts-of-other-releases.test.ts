/**
 * Live state as another release has written it. `facts-of-main` is what node a had of its calls in test/faults/takeover
 * when it died, recorded before facts had versions: whoever changes their shape sees here whether a partner of one release
 * before can still be taken over. The next release is invented.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPastCalls, type PastCalls } from '../../appliance/call-control/failover/adopt-calls.js';
import { adoptCall } from '../../appliance/call-control/calls/model/adopt-call.js';
import type { CallState } from '../../appliance/call-control/calls/model/call-types.js';
import { readSeat } from '../../appliance/call-control/replication/model/decode-live-records.js';
import { parseDialogSnapshot, parseFlow } from '../../appliance/sip-engine/dialog/dialog-snapshot.js';
import { parseTransactionRecord } from '../../appliance/sip-engine/transaction/transaction-record.js';
import type { FactKind } from '../../cluster/live-state/live-records-port.js';
import { parseOwnershipFact } from '../../cluster/ownership/ownership-record.js';
import { projectRoot } from '../support/project-files.js';
import { assert, spec } from '../support/spec.js';

type Fact = Record<string, unknown>;

function recorded(name: string): [string, Fact][] {
  const path = join(projectRoot, 'test/contract/facts-of-main', `${name}.json`);
  const texts = JSON.parse(readFileSync(path, 'utf8')) as Record<string, string>;
  return Object.entries(texts).map(([id, text]) => [id, JSON.parse(text) as Fact]);
}

/** As a release after this one might write it. */
function ofNext(fact: Fact): Fact {
  const name = fact['name'] === 'talking' ? { name: 'talkingWithAssistant' } : {};
  return { ...fact, ...name, v: 99, assistant: { model: 'x', heard: [1, 2] } };
}

const RELEASES = {
  'the release before': (fact: Fact): Fact => fact,
  'an invented next one': ofNext,
};

/** Whoever talks, by the two legs; whoever waits, by his clock. */
function describe({ caller, other, place }: CallState): string {
  if (other !== undefined) return `${caller.legId} talks to ${other.legId}`;
  return `${caller.legId} waits since ${String(place?.arrivedWallMs)}`;
}

function legsOf({ calls }: PastCalls): ReadonlySet<string> {
  return new Set(calls.flatMap(({ caller, other }) => [caller.legId, ...(other ? [other.legId] : [])]));
}

for (const [release, write] of Object.entries(RELEASES)) {
  const facts = {
    all: (kind: FactKind) =>
      Promise.resolve(new Map(recorded(`facts-${kind}`).map(([id, fact]) => [id, write(fact)]))),
  };

  spec(`facts of ${release}`, (it) => {
    it('have every call in them, and it goes on as it was', async () => {
      const past = await readPastCalls(facts);
      const before = recorded('facts-call').map(([, fact]) => describe(fact as unknown as CallState));
      assert.equal(past.calls.map(describe), before);
      const after = past.calls.map((call) => adoptCall(call, legsOf(past), call.openedWallMs + 1000).state);
      assert.equal(after.map(describe), before);
      assert.equal(
        after.map(({ name }) => name),
        after.map(({ other }) => (other === undefined ? 'seeking' : 'talking')),
      );
    });

    it('have every place in the queue with its clock', async () => {
      const { entries } = await readPastCalls(facts);
      const clocks = recorded('facts-queueEntry').map(([id, fact]) => [id, fact['arrivedWallMs']]);
      assert.equal(
        [...entries].map(([id, { arrivedWallMs }]) => [id, arrivedWallMs]),
        clocks,
      );
    });

    it('have who sits at which phone', async () => {
      const seats = [...(await facts.all('seat'))].map(([id, fact]) => readSeat(id, fact));
      const people = seats.flatMap(({ state }) => state.callTakerId ?? []);
      assert.equal(people.toSorted(), ['1001', '1005']);
      assert.ok(seats.every(({ bindings }) => bindings.length === 1));
    });

    it('have every dialog, INVITE and phone of the SIP engine', () => {
      const kinds = new Set<string>();
      for (const [key, record] of recorded('sip-a')) {
        const fact = write(record);
        kinds.add(key.slice(0, 2));
        if (key.startsWith('d/')) assert.match(parseDialogSnapshot(JSON.stringify(fact)).dialog.callId, /./);
        else parseFlow(fact['flow']);
        if (key.startsWith('t/')) assert.match(parseTransactionRecord(fact['record']).kind, /Invite/);
      }
      assert.equal([...kinds].toSorted(), ['b/', 'd/', 't/']);
    });

    it('say who holds which address', () => {
      const holders = recorded('ownership').map(
        ([, fact]) => parseOwnershipFact(JSON.stringify(write(fact)))?.holder,
      );
      assert.equal(holders.toSorted(), ['a', 'b']);
    });
  });
}
