/** Tests how dialogs are created from messages (RFC 3261 12.1) and updated by later ones (12.2). */
import {
  findContact,
  learnFromResponse,
  makeNotifiedDialog,
  makeUacDialog,
  makeUasDialog,
  refreshTarget,
} from '#appliance/sip-engine/engine/dialogs/make-dialog.js';
import type { Dialog } from '#appliance/sip-engine/dialog/dialog.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';
import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';
import { assert, spec } from '#test/support/spec.js';
import { FLOW, requestOf, responseOf } from '../sip-text.js';

const COMMON = { addressId: 'a', state: 'early', appTags: ['desk'], wallMs: 5 } as const;
const ROUTES = ['<sip:p1;lr>, <sip:p2;lr>', '<sip:p3;lr>'];

function uas(request: SipMessage, source: SipFlow = FLOW, natDetection = true): Dialog {
  return makeUasDialog({
    ...COMMON,
    request,
    source,
    natDetection,
    localTag: 'ours',
    localContact: '<sip:us>',
  });
}

function uac(response: SipMessage, request = requestOf('INVITE', {}, 'v=0')): Dialog {
  return makeUacDialog({ ...COMMON, request, response, flow: FLOW, natDetection: true });
}

spec('UAS dialog (12.1.1)', (it) => {
  it('takes the remote party from From and the local party from To, without tags', () => {
    const dialog = uas(requestOf('INVITE', {}, 'v=0'));
    assert.equal([dialog.remoteParty, dialog.remoteTag], ['"Alice" <sip:alice@hospital.example>', 'from-1']);
    assert.equal([dialog.localParty, dialog.localTag], ['<sip:100@hospital.example>', 'ours']);
    assert.equal([dialog.role, dialog.kind, dialog.callId], ['uas', 'INVITE', 'call-1']);
    assert.equal([dialog.remoteSeq, dialog.inviteSeq, dialog.localSeq], [7, 7, 0]);
    assert.is(dialog.remoteTarget, 'sip:alice@10.77.1.50');
    assert.is(dialog.remoteSdp?.body, 'v=0');
    assert.equal(dialog.appTags, ['desk']);
  });

  it('keeps the Record-Route order', () => {
    const dialog = uas(requestOf('INVITE', { 'Record-Route': ROUTES }));
    assert.equal(dialog.routeSet, ['<sip:p1;lr>', '<sip:p2;lr>', '<sip:p3;lr>']);
  });

  it('is a subscription if created by SUBSCRIBE', () => {
    assert.is(uas(requestOf('SUBSCRIBE')).kind, 'SUBSCRIBE');
  });
});

spec('UAC dialog (12.1.2)', (it) => {
  it('takes the local party from From, the remote party from To and the target from Contact', () => {
    const dialog = uac(responseOf(180, 'INVITE', { Contact: '<sip:bob@10.77.1.60>' }, 'v=1'));
    assert.equal([dialog.localParty, dialog.localTag], ['"Alice" <sip:alice@hospital.example>', 'from-1']);
    assert.equal([dialog.remoteParty, dialog.remoteTag], ['<sip:100@hospital.example>', 'to-1']);
    assert.equal([dialog.localSeq, dialog.inviteSeq, dialog.remoteSeq], [7, 7, undefined]);
    assert.is(dialog.remoteTarget, 'sip:bob@10.77.1.60');
    assert.equal([dialog.localSdp?.body, dialog.remoteSdp?.body], ['v=0', 'v=1']);
    assert.is(dialog.localContact, '<sip:alice@10.77.1.50>');
  });

  it('reverses the Record-Route order', () => {
    const dialog = uac(responseOf(200, 'INVITE', { 'Record-Route': ROUTES }));
    assert.equal(dialog.routeSet, ['<sip:p3;lr>', '<sip:p2;lr>', '<sip:p1;lr>']);
  });

  it('records UPDATE support from the Allow header', () => {
    assert.is(uac(responseOf(200, 'INVITE', { Allow: 'ACK,UPDATE' })).supportsUpdate, true);
    assert.is(uac(responseOf(200, 'INVITE', { Allow: 'ACK, BYE' })).supportsUpdate, false);
  });

  it('uses the Request-URI as target if the response has no Contact', () => {
    assert.is(uac(responseOf(180, 'INVITE', { Contact: undefined })).remoteTarget, 'sip:100@10.77.0.11');
  });

  it('replaces the route set and target of the 180 with those of the 2xx (13.2.2.4)', () => {
    const dialog = uac(responseOf(180, 'INVITE', { 'Record-Route': ROUTES }, 'v=1'));
    learnFromResponse(dialog, responseOf(200, 'INVITE', { Contact: '<sip:bob@10.77.1.61>' }), true);
    assert.equal(dialog.routeSet, []);
    assert.is(dialog.remoteTarget, 'sip:bob@10.77.1.61');
    assert.is(dialog.remoteSdp?.body, 'v=1');
  });

  it('takes the peer and the unreversed route set from a NOTIFY that creates it (RFC 6665 4.1.2.4)', () => {
    const headers = { To: '<sip:100@x>;tag=ours', 'Record-Route': ROUTES, Contact: '<sip:n@10.77.1.62>' };
    const notify = requestOf('NOTIFY', headers);
    const request = requestOf('SUBSCRIBE');
    const dialog = makeNotifiedDialog({ ...COMMON, request, notify, flow: FLOW, natDetection: false });
    assert.equal([dialog.remoteTag, dialog.state, dialog.kind], ['from-1', 'confirmed', 'SUBSCRIBE']);
    assert.equal(dialog.routeSet, ['<sip:p1;lr>', '<sip:p2;lr>', '<sip:p3;lr>']);
    assert.is(dialog.remoteTarget, 'sip:n@10.77.1.62');
  });
});

spec('NAT detection', (it) => {
  const isNated = (
    contact: string,
    more: Record<string, string> = {},
    flow: Partial<SipFlow> = {},
  ): boolean => uas(requestOf('INVITE', { Contact: contact, ...more }), { ...FLOW, ...flow }).isNated;

  it('detects a Contact host that differs from the source address', () => {
    assert.is(isNated('<sip:a@192.168.1.2>'), true);
    assert.is(isNated('<sip:a@10.77.1.50:5062>'), false);
    assert.is(isNated('<sip:a@10.77.1.50>'), false);
    assert.is(isNated('<sip:a@10.77.1.50:5060>'), false);
  });

  it('does not apply behind a proxy, over TCP or when disabled', () => {
    assert.is(isNated('<sip:a@192.168.1.2>', { 'Record-Route': '<sip:p;lr>' }), false);
    assert.is(isNated('<sip:a@192.168.1.2>', {}, { protocol: 'tcp', isReliable: true }), false);
    assert.is(uas(requestOf('INVITE', { Contact: '<sip:a@192.168.1.2>' }), FLOW, false).isNated, false);
  });

  it('compares IPv6 addresses in normalised form', () => {
    const flow = { remoteAddress: '2001:db8::1' };
    assert.is(isNated('<sip:a@[2001:DB8:0::1]>', {}, flow), false);
    assert.is(isNated('<sip:a@[2001:db8::2]>', {}, flow), true);
  });
});

spec('target refresh (12.2.1.2, 12.2.2)', (it) => {
  it('updates the target and keeps the route set', () => {
    const dialog = uas(requestOf('INVITE', { 'Record-Route': ROUTES }));
    const before = dialog.routeSet;
    refreshTarget(dialog, requestOf('INVITE', { Contact: '<sip:a@10.77.1.51>' }), FLOW, true);
    assert.is(dialog.remoteTarget, 'sip:a@10.77.1.51');
    assert.equal(dialog.routeSet, before);
  });

  it('changes nothing without a Contact', () => {
    const dialog = uas(requestOf('INVITE'));
    refreshTarget(dialog, requestOf('UPDATE', { Contact: undefined }), { ...FLOW, remotePort: 9 }, true);
    assert.equal([dialog.remoteTarget, dialog.flow.remotePort], ['sip:alice@10.77.1.50', 5060]);
  });

  it('adopts the new flow, as when a phone has reconnected', () => {
    const dialog = uas(requestOf('INVITE'));
    const again = requestOf('INVITE', { Contact: '<sip:alice@192.168.1.2>' });
    refreshTarget(dialog, again, { ...FLOW, remotePort: 40_000 }, true);
    assert.equal([dialog.flow.remotePort, dialog.isNated], [40_000, true]);
  });
});

spec('findContact', (it) => {
  it('returns the first Contact, or undefined for * or a missing header', () => {
    assert.is(findContact(requestOf('INVITE', { Contact: '<sip:a@b>, <sip:c@d>' }))?.uri, 'sip:a@b');
    assert.is(findContact(requestOf('REGISTER', { Contact: '*' })), undefined);
    assert.is(findContact(requestOf('INFO', { Contact: undefined })), undefined);
  });
});
