/** What each provider's words mean for a patient's message: it was sent, may be tried again, or must not be. */
import type { HttpProvider } from '#appliance/business/channels/sms/gateways/http-gateway.js';
import { ALIYUN } from '#appliance/business/channels/sms/providers/aliyun.js';
import { createCmpp } from '#appliance/business/channels/sms/providers/cmpp.js';
import { PLAIN_HTTP } from '#appliance/business/channels/sms/providers/http.js';
import { MAS } from '#appliance/business/channels/sms/providers/mas.js';
import { TENCENT } from '#appliance/business/channels/sms/providers/tencent.js';
import { cases } from '#test/support/cases.js';

const tencent = (Code: string) => ({ Response: { SendStatusSet: [{ Code, SerialNo: 'g' }] } });

cases(
  "a provider's response",
  ([provider, body, status = 200]: readonly [HttpProvider, object | string, number?]) => {
    const request = { id: 'own', settings: { successText: 'Accepted' } } as never;
    const result = provider.readResponse(
      typeof body === 'string' ? body : JSON.stringify(body),
      status,
      request,
    );
    return result?.outcome === 'sent' ? `sent ${result.gatewayIds.join()}` : result?.outcome;
  },
  [
    ['from Aliyun is a success', [ALIYUN, { Code: 'OK', BizId: 'g' }], 'sent g'],
    ['from Aliyun allows a retry after throttling', [ALIYUN, { Code: 'Throttling.User' }], 'notSent'],
    ['from Aliyun allows a retry without credit', [ALIYUN, { Code: 'isv.AMOUNT_NOT_ENOUGH' }], 'notSent'],
    ['from Aliyun refuses a number', [ALIYUN, { Code: 'isv.MOBILE_NUMBER_ILLEGAL' }], 'refused'],
    ['from Aliyun leaves an internal error open', [ALIYUN, { Code: 'InternalError' }], 'unknown'],
    ['from Aliyun asks for another call', [ALIYUN, { Code: 'isp.SYSTEM_ERROR' }], 'undelivered'],
    ['from Aliyun is unavailable', [ALIYUN, { Code: 'ServiceUnavailable' }, 503], 'notSent'],
    ['from Tencent is unavailable', [TENCENT, tencent('ServiceUnavailable'), 503], 'notSent'],
    [
      'from Tencent refuses a wrong time',
      [TENCENT, tencent('InternalError.RequestTimeException')],
      'refused',
    ],
    ['from Aliyun leaves a server error open', [ALIYUN, { Code: 'Throttling' }, 500], 'unknown'],
    ['from a proxy before Aliyun says nothing', [ALIYUN, '<html>'], undefined],
    ['from Tencent is a success', [TENCENT, tencent('Ok')], 'sent g'],
    [
      'from Tencent allows a retry with a wrong key',
      [TENCENT, { Response: { Error: { Code: 'AuthFailure.SignatureFailure' } } }],
      'notSent',
    ],
    [
      'from Tencent allows a retry without credit',
      [TENCENT, tencent('FailedOperation.InsufficientBalanceInSmsPackage')],
      'notSent',
    ],
    [
      'from Tencent refuses a number',
      [TENCENT, tencent('InvalidParameterValue.IncorrectPhoneNumber')],
      'refused',
    ],
    ['from Tencent leaves an internal error open', [TENCENT, tencent('InternalError.Timeout')], 'unknown'],
    ['from Tencent leaves a server error open', [TENCENT, tencent('AuthFailure'), 500], 'unknown'],
    ['from a proxy before Tencent says nothing', [TENCENT, '<html>'], undefined],
    ['from MAS is a success', [MAS, { rspcod: 'success', mgsGroup: 'g' }], 'sent g'],
    ['from MAS allows a retry with a wrong password', [MAS, { rspcod: 'InvalidUsrOrPwd' }], 'notSent'],
    ['from MAS refuses a message', [MAS, { rspcod: 'InvalidMessage' }], 'refused'],
    ['from a proxy before MAS says nothing', [MAS, '<html>'], undefined],
    ['over HTTP is a success with its text', [PLAIN_HTTP, '0: Accepted', 299], 'sent own'],
    ['over HTTP is none without it', [PLAIN_HTTP, 'Denied'], 'undelivered'],
    ['over HTTP is none with a redirect', [PLAIN_HTTP, 'Accepted', 300], undefined],
  ],
);

cases(
  "a provider's callback",
  ([provider, fields]: readonly [HttpProvider, Record<string, string>]) =>
    Object.values(provider.readEvent(fields)).join(' ').trim(),
  [
    [
      'from Aliyun reports a delivery',
      [ALIYUN, { biz_id: 'g', success: 'true', phone_number: '138' }],
      'receipt g DELIVRD 138',
    ],
    [
      'from Aliyun reports a failure',
      [ALIYUN, { biz_id: 'g', success: 'false', err_code: 'MK:0001' }],
      'receipt g MK:0001',
    ],
    [
      'from Aliyun is a reply',
      [ALIYUN, { phone_number: '138', content: '胸痛', send_time: 't', sequence_id: '1' }],
      'reply 138 胸痛 t1',
    ],
    ['from Aliyun needs a result', [ALIYUN, { biz_id: 'g', phone_number: '138' }], 'unreadable'],
    [
      'from Tencent reports a delivery',
      [TENCENT, { mobile: '138', sid: 'g', report_status: 'SUCCESS' }],
      'receipt g DELIVRD +86138',
    ],
    [
      'from Tencent reports a failure',
      [TENCENT, { mobile: '138', sid: 'g', report_status: 'FAIL', errmsg: 'MN:0001' }],
      'receipt g MN:0001 +86138',
    ],
    [
      'from Tencent is a reply from abroad',
      [TENCENT, { nationcode: '44', mobile: '77', text: '胸痛', time: 't' }],
      'reply +4477 胸痛 t',
    ],
    ['from Tencent needs a result', [TENCENT, { mobile: '138', sid: 'g' }], 'unreadable'],
    [
      'from MAS reports a delivery',
      [MAS, { msgGroup: 'g', mobile: '138', reportStatus: 'CM:0000' }],
      'receipt g DELIVRD 138',
    ],
    [
      'from MAS reports a failure in its error code',
      [MAS, { msgGroup: 'g', reportStatus: 'CM:0000', errorCode: 'MK:0001' }],
      'receipt g MK:0001',
    ],
    [
      'from MAS is a reply',
      [MAS, { mobile: '138', smsContent: '胸痛', sendTime: 't', msgGroup: 'g' }],
      'reply 138 胸痛 t',
    ],
    ['over HTTP reports a delivery', [PLAIN_HTTP, { id: 'g', status: '1' }], 'receipt g DELIVRD'],
    ['over HTTP is not final for an accepted message', [PLAIN_HTTP, { id: 'g', status: '8' }], 'receipt g'],
    ['over HTTP is not final for a buffered message', [PLAIN_HTTP, { id: 'g', status: '4' }], 'receipt g'],
    ['over HTTP reports a failure', [PLAIN_HTTP, { id: 'g', status: '2' }], 'receipt g FAILED'],
    ['over HTTP is not guessed from an unknown number', [PLAIN_HTTP, { id: 'g', status: '0' }], 'unreadable'],
    [
      'over HTTP is not guessed from an unknown word',
      [PLAIN_HTTP, { id: 'g', status: '成功' }],
      'unreadable',
    ],
    [
      'from Aliyun is no failure if the carrier has not reported',
      [ALIYUN, { biz_id: 'g', success: 'false', err_code: 'REQUEST_SUCCESS' }],
      'receipt g',
    ],
    [
      'from MAS is no failure with a zero',
      [MAS, { msgGroup: 'g', reportStatus: 'CM:0000', errorCode: '0' }],
      'receipt g',
    ],
    ['over HTTP is a reply', [PLAIN_HTTP, { id: 'm', from: '138', text: '胸痛' }], 'reply 138 胸痛 m'],
  ],
);

const CMPP = createCmpp(2);
const HEADER = '000000000000000500000001';

cases(
  "a CMPP gateway's response",
  (body: string) => CMPP.readSubmitResponse(Buffer.from(HEADER + body, 'hex')).outcome,
  [
    ['is a success', '010203040506070800', 'sent'],
    ['allows a retry after flow control', '010203040506070808', 'notSent'],
    ['refuses a message', '010203040506070804', 'refused'],
    ['leaves the outcome open if it is malformed', '0102', 'unknown'],
  ],
);

cases(
  "the answer to a patient's message over CMPP",
  async (outcome: 'stored' | 'unreadable' | 'later') =>
    (
      await CMPP.answer(Buffer.from(`${HEADER}0102030405060708`, 'hex'), async () => outcome, {} as never)
    )?.at(-1),
  [
    ['is a success once it is stored', 'stored', 0],
    ['is an error if it is unreadable', 'unreadable', 1],
    ['is none until it can be stored, so that it comes again', 'later', undefined],
  ],
);
