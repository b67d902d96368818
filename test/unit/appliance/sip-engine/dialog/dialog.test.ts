/** Tests in-dialog request routing (RFC 3261 12.2.1.1), CSeq numbering and the dialog table. */
import { planRoute } from '#appliance/sip-engine/dialog/dialog.js';
import { DialogTable } from '#appliance/sip-engine/dialog/dialog-table.js';
import { assert, spec } from '#test/support/spec.js';
import { requestOf, responseOf } from '../engine/sip-text.js';
import { dialogOf } from './dialog-fixture.js';

const TARGET = 'sip:bob@10.77.1.60';

spec('in-dialog request routing', (it) => {
  it('sends directly to the remote target without a route set', () => {
    assert.equal(planRoute(TARGET, []), { requestUri: TARGET, routes: [], nextHop: TARGET });
  });

  it('keeps the target as Request-URI and sends to the first loose router', () => {
    const routes = ['<sip:p1;lr>', '<sip:p2>'];
    assert.equal(planRoute(TARGET, routes), { requestUri: TARGET, routes, nextHop: 'sip:p1;lr' });
  });

  it('uses a strict router as Request-URI and appends the target to the routes', () => {
    const { requestUri, routes, nextHop } = planRoute(TARGET, ['<sip:p1;maddr=10.0.0.1>', '<sip:p2;lr>']);
    assert.is(requestUri, 'sip:p1;maddr=10.0.0.1');
    assert.equal(routes, ['<sip:p2;lr>', `<${TARGET}>`]);
    assert.is(nextHop, 'sip:p1;maddr=10.0.0.1');
  });

  it('strips components that a Request-URI may not contain (19.1.1)', () => {
    assert.is(planRoute(TARGET, ['<sip:p1?Subject=x>']).requestUri, 'sip:p1');
  });

  it('recognises other spellings of lr and routes with a display name', () => {
    for (const route of ['<sip:p1;lr=on>', '"P one" <sip:p1;LR>', '<sip:p1;transport=tcp;lr>;x=1']) {
      assert.is(planRoute(TARGET, [route]).requestUri, TARGET, route);
    }
    // An `lr` header parameter does not count as the URI parameter.
    assert.is(planRoute(TARGET, ['<sip:p1>;lr']).requestUri, 'sip:p1');
  });
});

spec('local CSeq', (it) => {
  it('increments by one, or jumps to a higher number requested by the application', () => {
    const dialog = dialogOf({ localSeq: 10 });
    assert.equal([dialog.nextSeq(), dialog.takeSeq(undefined), dialog.takeSeq(20)], [11, 12, 20]);
    assert.equal([dialog.takeSeq(20), dialog.takeSeq(5), dialog.nextSeq()], [21, 22, 23]);
  });
});

spec('DialogTable', (it) => {
  it('finds a dialog by ID, by request and by response', () => {
    const table = new DialogTable();
    const dialog = dialogOf({ callId: 'call-1', localTag: 'to-1', remoteTag: 'from-1' });
    table.add(dialog);
    assert.is(table.findById(dialog.id), dialog);
    const to = '<sip:x>;tag=to-1';
    assert.is(table.findOfRequest(requestOf('BYE', { To: to })), dialog);
    assert.is(table.findOfRequest(requestOf('BYE')), undefined);
    assert.is(table.findOfRequest(requestOf('BYE', { To: to, 'Call-ID': 'call-2' })), undefined);
    const ours = dialogOf({ callId: 'call-1', localTag: 'from-1', remoteTag: 'to-1', role: 'uac' });
    table.add(ours);
    assert.is(table.findOfResponse(responseOf(200, 'INVITE')), ours);
    assert.equal(table.countByKind(), { uas: 1, uac: 1 });
  });

  it('removes one of two dialogs with the same ID and keeps the other', () => {
    const table = new DialogTable();
    const one = dialogOf({ remoteTag: '1' });
    const other = dialogOf({ remoteTag: '2' });
    table.add(one);
    table.add(other);
    table.add(one);
    table.remove(one);
    table.remove(one);
    assert.is(table.findById(one.id), other);
    assert.equal([table.sizeOf('INVITE'), table.sizeOf('SUBSCRIBE')], [1, 0]);
    table.remove(other);
    assert.is(table.findById(one.id), undefined);
  });

  it('resolves a shared ID to the older dialog after the newer is removed', () => {
    const table = new DialogTable();
    const one = dialogOf({ remoteTag: '1' });
    const other = dialogOf({ remoteTag: '2' });
    table.add(one);
    table.add(other);
    table.remove(other);
    assert.is(table.findById(one.id), one);
  });
});
