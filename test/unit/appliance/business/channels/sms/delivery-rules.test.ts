import {
  findDeliveryFault,
  findRetryPauseMs,
  type Outcome,
  type Setback,
} from '#appliance/business/channels/sms/delivery-rules.js';
import { cases } from '#test/support/cases.js';

const FINAL = `isv.MOBILE_NUMBER_ILLEGAL,INVALID_NUMBER,MOBILE_NOT_ON_SERVICE,MOBILE_IN_BLACK,USER_REJECT,
  InvalidParameterValue.IncorrectPhoneNumber,FailedOperation.PhoneNumberParseFail,FailedOperation.PhoneNumberInBlacklist,
  ESME_RINVDSTADR,UNDELIV,CMPP result 13,MK:0001,MN:0001,MK:0004,MK:0005,foreignNumber,noTemplate`.split(
  /,\s*/,
);

cases(
  'the seconds until an SMS is tried again',
  ([setback, attempts, problem = 'a code of next year']: readonly [Setback, number, string?]) =>
    (findRetryPauseMs(setback, problem, attempts) ?? Infinity) / 1000,
  [
    ['after an outage', ['notSent', 1], 5],
    ['in a long outage', ['notSent', 2000], 60],
    ['after a refusal', ['refused', 1], 5],
    ['after three refusals', ['refused', 3], 20],
    ['after many refusals', ['refused', 7], 300],
    ["at the provider's limit for the number", ['refused', 1, 'isv.BUSINESS_LIMIT_CONTROL'], 5],
    ['after a failure on the way', ['undelivered', 1], 300],
    ['after many of those', ['undelivered', 7], 14_400],
    ...FINAL.map((code) => [`never end after ${code}`, ['refused', 1, code], Infinity] as const),
  ],
);

const OUTCOMES: Readonly<Record<string, Outcome>> = {
  '.': { result: 'arrived', problem: null },
  x: { result: 'missing', problem: 'MK:0001' },
  '?': { result: 'missing', problem: null },
  r: { result: 'refused', problem: 'sign' },
};

cases(
  'the alarm for messages that do not arrive',
  (newestFirst: string) =>
    Object.values(findDeliveryFault(Array.from(newestFirst, (one) => OUTCOMES[one]!)) ?? {}).join(' '),
  [
    ['is off without messages', '', ''],
    ['is off for four dead numbers', 'xxxx', ''],
    ['is on for five', 'xxxxx.', '5 6 MK:0001'],
    ['is on at 30%', 'xxxxxx'.padEnd(20, '.'), '6 20 MK:0001'],
    ['is off below', 'xxxxxx'.padEnd(21, '.'), ''],
    ['is on if the only message is refused', 'r', '1 1 sign'],
    ['is on if the others are missing too', 'rx', '2 2 sign'],
    ['is off if another has arrived', 'r.', ''],
    ['is on if five are refused after a good day', 'rrrrr'.padEnd(50, '.'), '5 50 sign'],
    ['is off if the fifth is a dead number', 'rrrrx'.padEnd(50, '.'), ''],
    ['names the most frequent cause', 'rx???x', '6 6 noReceipt'],
    ['stays on after nine have arrived', '.........xxxxxxxxx', '9 18 MK:0001'],
    ['ends after ten', '..........xxxxxxxxx', ''],
  ],
);
