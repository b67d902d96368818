/** Tests the requests that the engine rejects without an application (RFC 3261 8.2.2, RFC 3891 3, RFC 4028 9). */
import { decideRejection } from '#appliance/sip-engine/engine/uas/decide-rejection.js';
import { makeUacDialog, makeUasDialog } from '#appliance/sip-engine/engine/dialogs/make-dialog.js';
import type { Dialog, DialogState } from '#appliance/sip-engine/dialog/dialog.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';
import { assert, spec } from '#test/support/spec.js';
import { FLOW, requestOf, responseOf } from '../sip-text.js';

function refusalOf(request: SipMessage, found?: Dialog, isMerged = false) {
  const policy = { minSe: 90, defaultRefresher: 'none' } as const;
  return decideRejection({
    request,
    isMerged,
    policy,
    findDialog: () => found,
    isOurTag: (tag) => tag === '1',
  });
}

function statusOf(request: SipMessage, found?: Dialog): number | undefined {
  return refusalOf(request, found)?.status;
}

function dialogOf(role: 'uas' | 'uac', state: DialogState, method = 'INVITE'): Dialog {
  const common = { addressId: 'a', state, natDetection: false, appTags: [], wallMs: 0 };
  return role === 'uas'
    ? makeUasDialog({ ...common, request: requestOf(method), source: FLOW, localTag: 't', localContact: '' })
    : makeUacDialog({ ...common, request: requestOf(method), response: responseOf(180, method), flow: FLOW });
}

spec('request screening', (it) => {
  it('passes an ordinary request to an application', () => {
    for (const method of ['INVITE', 'OPTIONS', 'REGISTER', 'FOO'])
      assert.is(statusOf(requestOf(method)), undefined);
  });

  it('rejects a merged request with 482 before any other check', () => {
    assert.is(refusalOf(requestOf('INVITE', { Require: 'what' }), undefined, true)?.status, 482);
  });

  it('rejects unknown required extensions with 420 and lists only those', () => {
    const refusal = refusalOf(requestOf('INVITE', { Require: ['timer, warp', '100rel, time'] }));
    assert.is(refusal?.status, 420);
    assert.equal(refusal?.headers, [{ name: 'Unsupported', value: 'warp, time' }]);
  });

  it('accepts required extensions that the engine supports', () => {
    assert.is(statusOf(requestOf('INVITE', { Require: '100rel, timer, replaces' })), undefined);
  });

  it('rejects a short session interval with 422 and Min-SE if the peer supports timers', () => {
    const headers = { 'Session-Expires': '89', Supported: 'timer' };
    assert.is(statusOf(requestOf('INVITE', headers)), 422);
    assert.is(statusOf(requestOf('UPDATE', headers)), 422);
    assert.equal(refusalOf(requestOf('INVITE', headers))?.headers, [{ name: 'Min-SE', value: '90' }]);
    assert.is(statusOf(requestOf('INVITE', { ...headers, 'Session-Expires': '90' })), undefined);
    assert.is(statusOf(requestOf('INVITE', { 'Session-Expires': '89' })), undefined);
    assert.is(statusOf(requestOf('OPTIONS', headers)), undefined);
  });
});

spec('Replaces (RFC 3891 3)', (it) => {
  const REPLACES = { Replaces: 'c;to-tag=1;from-tag=2' };
  const EARLY_ONLY = { Replaces: 'c;to-tag=1;from-tag=2;early-only' };

  it('rejects Replaces in a request other than INVITE with 400', () => {
    assert.is(statusOf(requestOf('OPTIONS', REPLACES), dialogOf('uas', 'confirmed')), 400);
  });

  it('rejects an unknown or non-INVITE dialog with 481', () => {
    assert.is(statusOf(requestOf('INVITE', REPLACES)), 481);
    assert.is(statusOf(requestOf('INVITE', REPLACES), dialogOf('uas', 'confirmed', 'SUBSCRIBE')), 481);
  });

  it('passes a third-party dialog to the application, which may proxy the request', () => {
    assert.is(statusOf(requestOf('INVITE', { Replaces: 'c;to-tag=3;from-tag=2' })), undefined);
  });

  it('passes a confirmed dialog to the application, or rejects with 486 if early-only is set', () => {
    for (const state of ['confirmed', 'confirmedNoAck'] as const) {
      assert.is(statusOf(requestOf('INVITE', REPLACES), dialogOf('uas', state)), undefined);
      assert.is(statusOf(requestOf('INVITE', EARLY_ONLY), dialogOf('uac', state)), 486);
    }
  });

  it('accepts an early dialog only if the engine initiated it', () => {
    assert.is(statusOf(requestOf('INVITE', REPLACES), dialogOf('uas', 'early')), 481);
    assert.is(statusOf(requestOf('INVITE', REPLACES), dialogOf('uac', 'early')), undefined);
    assert.is(statusOf(requestOf('INVITE', EARLY_ONLY), dialogOf('uac', 'early')), undefined);
  });

  it('rejects a malformed Replaces with 400', () => {
    assert.is(statusOf(requestOf('INVITE', { Replaces: 'c;from-tag=2' })), 400);
  });
});
