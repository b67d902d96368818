/** The requests that a carrier receives, through call control and a real SIP engine. */
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { EMERGENCY_NUMBER, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { ReceivedSip } from '#test/support/sip/raw-sip-peer.js';
import { headerOf, responseHeaders, writeSipText, type SipText } from '#test/support/sip/sip-text.js';
import { assert, spec } from '#test/support/spec.js';

const MOBILE = '+8613900000077';
const ACCOUNT = { kind: 'registering', user: '+861065129000', password: 'secret' } as const;
const IMS = {
  ...ACCOUNT,
  domain: 'ims.carrier.example',
  login: '861065129000@ims.carrier.example',
  forwardedCallerId: 'diversion',
} as const;
const VARYING = /^(Via|Call-ID|CSeq|Content-Length|User-Agent):/i;

/** Returns the lines of the request's head, without what differs from run to run. */
function linesOf({ daemons: { engine, carrier } }: SipLab, request: SipText): string[] {
  const [head = ''] = request.text.split('\r\n\r\n');
  return head
    .replaceAll(`127.0.0.1:${String(engine.at().port)}`, 'WARDLINE')
    .replaceAll(`127.0.0.1:${String(carrier.port)}`, 'CARRIER')
    .replaceAll(/;tag=\S+/g, '')
    .split('\r\n')
    .filter((line) => !VARYING.test(line));
}

/** @returns The Authorization header of the retry. */
async function challenge({ daemons: { carrier } }: SipLab, request: ReceivedSip): Promise<string> {
  const digest = ['WWW-Authenticate', 'Digest realm="carrier", nonce="1"'] as const;
  request.reply(writeSipText('SIP/2.0 401 Unauthorized', [...responseHeaders(request, 'c'), digest]));
  const isRetry = (one: SipText): boolean =>
    one.startLine === request.startLine && headerOf(one, 'Authorization') !== '';
  return headerOf(await carrier.expect('the retry', isRetry), 'Authorization');
}

/** Has the trunk probe, register, call out for a seat and forward an emergency. */
async function collect(lab: SipLab, trunk: Partial<TelephonyTrunk>) {
  const { carrier } = lab.daemons;
  // Another interval starts the probes afresh.
  lab.setTrunk({ ...trunk, optionsEverySeconds: 3600 });
  const isProbe = ({ method, uri }: SipText): boolean =>
    method === 'OPTIONS' && uri.includes(trunk.domain ?? '');
  const probe = await carrier.expect('a probe', isProbe);
  const register = await carrier.expectRequest('REGISTER');
  const login = await challenge(lab, register);
  const rtp = await lab.openRtp({ hz: 450 });
  lab.callIn(rtp, EMERGENCY_NUMBER);
  const forwarded = await lab.ringsAt('13900000077', rtp);
  lab.callOut(rtp, '8005', '13900000042');
  const own = await lab.ringsAt('13900000042', rtp);
  return {
    requests: [probe, register, own.invite!, forwarded.invite!].map((one) => linesOf(lab, one)),
    logins: [login, await challenge(lab, own.invite as ReceivedSip)].map(
      (one) => /username="(.*?)"/.exec(one)?.[1],
    ),
  };
}

/** Recorded with the call control and SIP engine that had no SIP domain or caller-ID policy. */
const OF_RELEASE_1_2 = [
  ['OPTIONS sip:CARRIER SIP/2.0', 'Max-Forwards: 70', 'From: <sip:WARDLINE>', 'To: <sip:CARRIER>'],
  [
    'REGISTER sip:CARRIER SIP/2.0',
    'Max-Forwards: 70',
    'From: <sip:+861065129000@127.0.0.1>',
    'To: <sip:+861065129000@127.0.0.1>',
    'Contact: <sip:+861065129000@WARDLINE>',
    'Expires: 600',
  ],
  [
    'INVITE sip:13900000042@CARRIER SIP/2.0',
    'Max-Forwards: 70',
    'From: <sip:01065129000@WARDLINE>',
    'To: <sip:13900000042@CARRIER>',
    'Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE, PRACK, REFER, NOTIFY',
    'Supported: replaces, 100rel',
    'P-Asserted-Identity: <sip:01065129000@WARDLINE>',
    'Contact: <sip:01065129000@WARDLINE>',
    'Content-Type: application/sdp',
  ],
  [
    'INVITE sip:13900000077@CARRIER SIP/2.0',
    'Max-Forwards: 70',
    'From: <sip:13800010000@WARDLINE>',
    'To: <sip:13900000077@CARRIER>',
    'Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE, PRACK, REFER, NOTIFY',
    'Supported: replaces, 100rel',
    'P-Asserted-Identity: <sip:01065129000@WARDLINE>',
    'Contact: <sip:13800010000@WARDLINE>',
    'Content-Type: application/sdp',
  ],
];

spec('the requests of a trunk', { deadlineMs: 60_000 }, (it) => {
  it('stay the same unless an optional setting is used', async (t) => {
    const lab = await SipLab.open(t, { externalNumber: MOBILE });
    const { requests, logins } = await collect(lab, { ...ACCOUNT, numberFormat: 'national' });
    assert.equal(requests, OF_RELEASE_1_2);
    assert.equal(logins, [ACCOUNT.user, ACCOUNT.user]);
  });

  it('name the domain and identity of an IMS account, and go to its proxy with its login name', async (t) => {
    const lab = await SipLab.open(t, { externalNumber: MOBILE });
    const { requests, logins } = await collect(lab, IMS);
    const identity = '<sip:+861065129000@ims.carrier.example>';
    assert.equal(
      requests.map((lines) => lines.filter((line) => line.includes('sip:')).toSorted()),
      [
        [`From: ${identity}`, 'OPTIONS sip:ims.carrier.example SIP/2.0', 'To: <sip:ims.carrier.example>'],
        [
          'Contact: <sip:+861065129000@WARDLINE>',
          `From: ${identity}`,
          'REGISTER sip:ims.carrier.example SIP/2.0',
          `To: ${identity}`,
        ],
        [
          'Contact: <sip:+861065129000@WARDLINE>',
          `From: ${identity}`,
          'INVITE sip:+8613900000042@ims.carrier.example SIP/2.0',
          `P-Asserted-Identity: ${identity}`,
          'To: <sip:+8613900000042@ims.carrier.example>',
        ],
        [
          'Contact: <sip:+8613800010000@WARDLINE>',
          `Diversion: ${identity};reason=unconditional;counter=1`,
          'From: <sip:+8613800010000@ims.carrier.example>',
          `INVITE sip:${MOBILE}@ims.carrier.example SIP/2.0`,
          `P-Asserted-Identity: ${identity}`,
          `To: <sip:${MOBILE}@ims.carrier.example>`,
        ],
      ],
    );
    assert.equal(logins, [IMS.login, IMS.login]);
  });

  it('refresh a rewritten Contact in time, and follow the Service-Route by way of the server', async (t) => {
    const lab = await SipLab.open(t, { externalNumber: MOBILE });
    const { carrier } = lab.daemons;
    const hops = [
      '<sip:192.0.2.8:5070;lr;Dpt=7f2a>',
      '<sip:orig@scscf.ims.carrier.example;lr>',
      '<sip:as;lr>',
    ];
    const grant = (request: ReceivedSip, seconds: number): void =>
      request.reply(
        writeSipText('SIP/2.0 200 OK', [
          ...responseHeaders(request, 'c'),
          ['Contact', '<sip:+861065129000@192.0.2.8:31000>;expires=500'],
          ['Contact', `<sip:+861065129000@192.0.2.8:31022;Dpt=7f2a>;expires=${String(seconds)};q=1`],
          ['Path', '<sip:term@192.0.2.8;lr>'],
          ['Service-Route', `${hops[0]!}, "a, b" ${hops[1]!}`],
          ['Service-Route', hops[2]!],
        ]),
      );
    const routeOf = (request: SipText): string[] =>
      linesOf(lab, request).flatMap((line) => /^Route: (.*)/.exec(line)?.[1]?.split(/, ?/) ?? []);
    lab.setTrunk(IMS);
    const first = await carrier.expectRequest('REGISTER');
    grant(first, 2);
    const refresh = await carrier.expect(
      'the refresh',
      (one) => one.method === 'REGISTER' && headerOf(one, 'CSeq') !== headerOf(first, 'CSeq'),
    );
    grant(refresh, 600);

    const rtp = await lab.openRtp({ hz: 450 });
    lab.callIn(rtp, EMERGENCY_NUMBER);
    const forwarded = await lab.ringsAt('13900000077', rtp);
    lab.callOut(rtp, '8005', '13900000042');
    const own = (await lab.ringsAt('13900000042', rtp)).invite as ReceivedSip;
    await challenge(lab, own);
    const ack = await carrier.expect(
      'the ACK of the challenge',
      (one) => one.method === 'ACK' && headerOf(one, 'Call-ID') === headerOf(own, 'Call-ID'),
    );
    const tested = lab.process.control.tests.runToSite(undefined);
    const test = await carrier.expect('a test call', (one) => headerOf(one, 'User-to-User') !== '');
    test.reply(writeSipText('SIP/2.0 486 Busy Here', responseHeaders(test, 'c')));
    await tested;
    assert.equal([refresh, forwarded.invite!, own, ack, test].map(routeOf), [[], hops, hops, hops, hops]);
    assert.is(lab.control.registrar.list()[0]?.listsOthers, true);

    lab.setTrunk({ ...IMS, optionsEverySeconds: 3600 });
    const probe = await carrier.expect(
      'a probe',
      (one) => one.method === 'OPTIONS' && routeOf(one).length > 0,
    );
    assert.equal(routeOf(probe), hops);
  });

  it("have the department's number when a patient is transferred to a mobile", async (t) => {
    const lab = await SipLab.open(t);
    const departmentCallerIds = [{ departmentId: 'reception', number: '+861065129001' }];
    lab.setTrunk({ forwardedCallerId: 'diversion', identityHeader: 'preferred', departmentCallerIds });
    const [, agent] = await lab.connect({ hz: 450 }, { hz: 1100 });
    await agent.refer('13900000077');
    const { invite } = await lab.ringsAt(MOBILE, agent.rtp);
    assert.equal(
      linesOf(lab, invite!)
        .filter((line) => /^(From|P-|Diversion)/.test(line))
        .toSorted(),
      [
        'Diversion: <sip:+861065129001@WARDLINE>;reason=unconditional;counter=1',
        'From: <sip:+8613800010000@WARDLINE>',
        'P-Preferred-Identity: <sip:+861065129001@WARDLINE>',
      ],
    );
  });
});
