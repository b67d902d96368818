/** Tests the serialisation of dialogs for the partner node. */
import {
  parseDialogSnapshot,
  SNAPSHOT_VERSION,
  writeDialogSnapshot,
} from '#appliance/sip-engine/dialog/dialog-snapshot.js';
import { assert, spec } from '#test/support/spec.js';
import { dialogOf } from './dialog-fixture.js';

const SUCCESS = { bytes: 'SIP/2.0 200 OK', flow: dialogOf().flow, transactionId: 'tx-1' };

type Json = Record<string, unknown>;

function changed(change: (record: Json, dialog: Json) => void): string {
  const record = JSON.parse(writeDialogSnapshot(dialogOf(), 3, SUCCESS)) as Json;
  change(record, record['dialog'] as Json);
  return JSON.stringify(record);
}

spec('dialog snapshot', (it) => {
  it('round-trips every field except the node-local connection ID', () => {
    const dialog = dialogOf();
    const { gen, v, dialog: read } = parseDialogSnapshot(writeDialogSnapshot(dialog, 3, undefined));
    const { connectionId, ...flow } = dialog.flow;
    assert.is(connectionId, 7);
    assert.equal(read, { ...dialog.toFields(), flow });
    assert.equal([gen, v], [3, SNAPSHOT_VERSION]);
  });

  it('round-trips without the optional fields', () => {
    const nothing = {
      sessionTimer: undefined,
      localSdp: undefined,
      remoteSdp: undefined,
      remoteSeq: undefined,
    };
    const dialog = dialogOf({ ...nothing, routeSet: [], appTags: [], payload: '' });
    const { dialog: read } = parseDialogSnapshot(writeDialogSnapshot(dialog, 1, undefined));
    assert.equal(
      [read.sessionTimer, read.localSdp, read.remoteSeq, read.routeSet],
      [undefined, undefined, undefined, []],
    );
  });

  it('includes a 2xx that awaits its ACK', () => {
    const { success } = parseDialogSnapshot(writeDialogSnapshot(dialogOf(), 1, SUCCESS));
    assert.equal([success?.bytes, success?.transactionId], [SUCCESS.bytes, 'tx-1']);
    assert.is(success?.flow.connectionId, undefined);
  });

  it('ignores unknown fields from a newer engine', () => {
    const text = changed((record, dialog) => {
      record['extra'] = 1;
      dialog['extra'] = { a: 1 };
      delete dialog['payload'];
    });
    assert.is(parseDialogSnapshot(text).dialog.payload, '');
  });

  it('treats an unknown state from a newer version as confirmed', () => {
    const text = changed((record, dialog) => {
      record['v'] = SNAPSHOT_VERSION + 1;
      dialog['state'] = 'parked';
    });
    assert.is(parseDialogSnapshot(text).dialog.state, 'confirmed');
  });

  const mandatory = [
    'id',
    'kind',
    'role',
    'addressId',
    'callId',
    'localTag',
    'localParty',
    'createdWallMs',
    'state',
    'remoteTag',
    'remoteParty',
    'localSeq',
    'inviteSeq',
    'remoteTarget',
    'localContact',
    'routeSet',
    'flow',
    'appTags',
  ];
  for (const field of mandatory) {
    it(`rejects a missing or mistyped ${field} and names the field`, () => {
      for (const value of [undefined, true, [1]]) {
        const text = changed((_record, dialog) => {
          dialog[field] = value;
        });
        assert.throws(() => parseDialogSnapshot(text), new RegExp(`"${field}"|"protocol"`));
      }
    });
  }

  it('rejects invalid field values', () => {
    for (const [field, value] of [
      ['kind', 'REFER'],
      ['role', 'proxy'],
      ['remoteSeq', '20'],
      ['localSeq', null],
      ['sessionTimer', 1],
      ['localSdp', { body: 1 }],
      ['payload', 7],
    ] as const) {
      const text = changed((_record, dialog) => {
        dialog[field] = value;
      });
      assert.throws(() => parseDialogSnapshot(text), TypeError);
    }
  });

  it('rejects an incomplete 2xx and text that is not a JSON object', () => {
    const text = changed((record) => {
      record['success'] = { bytes: 'x' };
    });
    assert.throws(() => parseDialogSnapshot(text), /transactionId/);
    for (const bad of ['', '{', 'null', '7', '"x"', '[]']) assert.throws(() => parseDialogSnapshot(bad));
  });
});
