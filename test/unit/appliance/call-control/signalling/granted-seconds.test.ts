import { grantedSeconds } from '#appliance/call-control/signalling/sip-values.js';
import { assert, spec } from '#test/support/spec.js';

const OURS = 'sip:+861065129000@10.77.0.11:5060';
const PARTNER = 'sip:+861065129000@10.77.0.12:5060';
const REWRITTEN = 'sip:+861065129000@192.0.2.8:31022;Dpt=7f2a';

/** Each response answers a request for 600 s. */
const CASES: readonly (readonly [
  name: string,
  seconds: number,
  contact?: string | undefined,
  expires?: string,
])[] = [
  ['our Contact', 120, `<${OURS}>;expires=120`],
  ['our Contact after that of the partner', 120, `<${PARTNER}>;expires=7, <${OURS}>;expires=120`],
  ['a rewritten Contact (pjproject 534)', 12, `<${REWRITTEN}>;expires=12;q=1`],
  ['several rewritten ones', 45, `<${REWRITTEN}>;expires=300,<sip:a@192.0.2.9>;EXPIRES = "45"`],
  ['a rewritten Contact and a longer Expires', 12, `<${REWRITTEN}>;expires=12`, '600'],
  ['our Contact and a shorter Expires', 30, `<${OURS}>;expires=600`, '30'],
  ['our Contact without a parameter (JsSIP 482)', 90, `<${OURS}>;reg-id=1`, '90'],
  ['no Contact', 60, undefined, ' 60'],
  ['neither header', 600],
  ['an Expires that is a date', 600, undefined, 'Thu, 01 Dec 2044 16:00:00 GMT'],
  ['a Contact without brackets', 40, 'sip:a@192.0.2.8;expires=40'],
  ['a display name with a comma', 50, `"a;expires=1, b" <${OURS}>;expires=50`],
  ['a URI parameter named expires', 50, `<${OURS};expires=900>;expires=50`],
  [
    'ours without its port (baresip/re 581)',
    80,
    `<${PARTNER}>;expires=7,<sip:%2B861065129000@10.77.0.11;transport=UDP>;expires=80`,
  ],
  ['a port that begins like ours', 20, `<${OURS}1>;expires=500, <${REWRITTEN}>;expires=20`],
  ['a long list', 15, `${`<${PARTNER}>;expires=500,`.repeat(20)}<${REWRITTEN}>;expires=15`],
  ['more than was asked for (SIP.js 868)', 600, `<${REWRITTEN}>;expires=3600`],
  ['more than a timer can hold', 600, `<${OURS}>;expires=4294967295`],
  ['a removed binding beside a live one', 70, `<${PARTNER}>;expires=0, <${REWRITTEN}>;expires=70`],
  ['a removed binding beside ours', 600, `<${PARTNER}>;expires=0, <${OURS}>`],
  ['our Contact and an Expires of 0', 70, `<${OURS}>;expires=70`, '0'],
  ['our binding removed', 0, `<${PARTNER}>;expires=500, <${OURS}>;expires=0`, '600'],
  ['the only binding removed', 0, `<${REWRITTEN}>;expires=0`],
  ['only an Expires of 0', 0, undefined, '0'],
];

spec('the expiry that a registrar has granted', (it) => {
  for (const [name, seconds, Contact, Expires] of CASES)
    it(`is ${String(seconds)} s with ${name}`, () => {
      const headers: Record<string, string | undefined> = { Contact, Expires };
      const response = {
        has: (header: string) => headers[header] !== undefined,
        get: (header: string) => headers[header]!,
      };
      assert.is(grantedSeconds(response, OURS, 600), seconds);
    });
});
