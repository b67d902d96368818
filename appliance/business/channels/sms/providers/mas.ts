/** China Mobile's 云MAS: the HTTP interface for ordinary and template messages, status reports and replies. */
import { createHash } from 'node:crypto';
import { findJsonBody } from '#cluster/outbound/http.js';
import { withSignature } from '#cluster/rules/sms/model/sms-text.js';
import { fieldsOf, type HttpProvider } from '../gateways/http-gateway.js';
import { DELIVERED, findFinalStatus, gatewayNumber, safeCode } from '../gateways/sms-gateway.js';

/** These errors concern the account, so the other messages wait too. */
const NOT_PROCESSED = ['IllegalMac', 'IllegalSignId', 'InvalidUsrOrPwd', 'NoSignId'];
const SUCCESSES = [DELIVERED, 'CM:0000'];

export const MAS: HttpProvider = {
  planRequest({ settings, signature, content: { number, text, providerId, values = {} } }) {
    const {
      enterpriseName: ecName,
      account: apId,
      secret,
      signCode: sign,
      extension: addSerial = '',
    } = settings;
    const mobiles = gatewayNumber(number, '86');
    // The platform adds the sender name that belongs to `sign`.
    const prefix = withSignature('', signature);
    const params = Object.values(values);
    // The order of the members is that of the MAC.
    const message =
      providerId === undefined
        ? { mobiles, content: text.startsWith(prefix) ? text.slice(prefix.length) : text }
        : { templateId: providerId, mobiles, params: JSON.stringify(params.length === 0 ? [''] : params) };
    const signed = [ecName, apId, secret, Object.values(message).join(''), sign, addSerial].join('');
    const mac = createHash('md5').update(signed).digest('hex');
    const url = new URL(settings.url ?? '');
    if (url.pathname === '/') url.pathname = '/sms/norsubmit';
    return {
      method: 'POST',
      url: providerId === undefined ? url : new URL('tmpsubmit', url),
      headers: { 'content-type': 'application/json; charset=utf-8' },
      body: Buffer.from(JSON.stringify({ ecName, apId, ...message, sign, addSerial, mac })).toString(
        'base64',
      ),
    };
  },

  readResponse(body, _status, { id }) {
    // Clients of the platform read the batch number under either spelling.
    const { rspcod: code, msgGroup, mgsGroup } = fieldsOf(findJsonBody(body));
    if (code === undefined) return undefined;
    if (code === 'success') return { outcome: 'sent', gatewayIds: [msgGroup ?? mgsGroup ?? id] };
    return { outcome: NOT_PROCESSED.includes(code) ? 'notSent' : 'refused', problem: safeCode(code) };
  },

  readEvent({ mobile, smsContent: text, sendTime, msgGroup, reportStatus = '', errorCode = '' }) {
    if (mobile !== undefined && text !== undefined)
      return { kind: 'reply', from: mobile, text, stamp: sendTime };
    if (msgGroup === undefined) return { kind: 'unreadable' };
    const code = reportStatus === DELIVERED || errorCode === '' ? reportStatus : errorCode;
    const status = SUCCESSES.includes(code) ? DELIVERED : findFinalStatus(code);
    return { kind: 'receipt', gatewayId: msgGroup, status, recipient: mobile };
  },

  acknowledgement: { success: true },
};
