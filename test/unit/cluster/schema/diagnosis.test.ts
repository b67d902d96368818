import { describeRefusal } from '#appliance/call-control/cdr/model/findings.js';
import {
  diagnoseAudio,
  diagnoseHangUp,
  diagnoseRefusal,
  estimateMos,
  POOR_MOS,
  type Diagnosis,
  type Refusal,
} from '#cluster/schema/diagnosis.js';
import { assert, spec } from '#test/support/spec.js';

type Sample = readonly [response: string, expected: Diagnosis, known?: Partial<Refusal>];
const REGISTER = { method: 'REGISTER' } as const;

/** Responses from public bug reports and from carriers' documentation. */
const REPORTED: readonly Sample[] = [
  // Flexisip (issue 152, and pyVoIP issue 231)
  ['403 Domain forbidden', 'domain'],
  ['403 Domain forbidden', 'domain', REGISTER],
  // Kamailio's IMS core (open5gs issue 471, docker_open5gs issue 484)
  ['403 Forbidden - Domain not served', 'domain', { isRegistered: true }],
  ['403 Forbidden - HSS User Unknown', 'account', REGISTER],
  // webrtc2sip issue 9
  ['403 Relaying Forbidden', 'domain', REGISTER],
  // Telnyx's list of response codes
  ['403 Caller Origination Number is Invalid D35', 'callerId'],
  ['403 User channel limit exceeded D1', 'congestion'],
  ['403 Destination Number 1390000 is invalid D11', 'number'],
  ['403 Destination Number 13900000042 is not allowed for service plan x D12', 'barred'],
];

const CONSTRUCTED: readonly Sample[] = [
  ['401 Unauthorized', 'password', REGISTER],
  ['403 Forbidden', 'password', { ...REGISTER, wasAuthenticated: true }],
  ['403 Forbidden', 'domain', REGISTER],
  ['404 Not Found', 'account', { ...REGISTER, wasAuthenticated: true }],
  ['403 Forbidden\n399 sbc.domain.example "Authentication Failure"', 'password', REGISTER],
  ['403 Forbidden', 'forbidden'],
  ['403 Forbidden\nQ.850;cause=21', 'callerId', { isRegistered: true }],
  ['403 Forbidden', 'forwardedCallerId', { isForwarded: true }],
  ['403 Forbidden', 'notRegistered', { isRegistered: false, isForwarded: true }],
  ['403 IP not authorized', 'sourceAddress'],
  ['480 User not registered', 'noAnswer'],
  ['484 Address Incomplete', 'number'],
  ['500 Error\nSIP;cause=500, Q.850 ;text="a;cause=1" ;cause=17', 'busy'],
  ['503 Service Unavailable', 'carrierFault'],
  ['503 Service Unavailable', 'unreachable', { isLocal: true }],
  ['408', 'unreachable'],
  ['408', 'noAnswer', { hasRung: true }],
  ['408', 'unreachable', { hasRung: true, isLocal: true }],
  ['488 Not Acceptable Here', 'codec'],
  ['420 Bad Extension', 'rejected'],
];

spec('diagnosis', (it) => {
  it("names the cause of a carrier's refusal", () => {
    for (const [response, expected, known] of [...REPORTED, ...CONSTRUCTED]) {
      const refusal = { status: Number(response.slice(0, 3)), text: response.slice(4), ...known };
      assert.is(diagnoseRefusal({ method: 'INVITE', ...refusal }), expected, response);
    }
  });

  it("explains a refused call by the trunk's refused registration", () => {
    const diagnose = (lastStatus: number): string =>
      describeRefusal('main', { status: 403 }, [
        { trunkId: 'other', isRegistered: true, lastStatus: 200 },
        { trunkId: 'main', isRegistered: lastStatus === 200, lastStatus },
      ]).diagnosis;
    assert.equal([401, 404, 403, 200].map(diagnose), ['password', 'domain', 'notRegistered', 'callerId']);
  });

  it('tells a hang-up from a dropped call', () => {
    const reasons = [
      'Q.850;cause=31',
      'Q.850;cause=38',
      'Q.850;cause=102',
      'SIP;cause=604;text="MEDIA_TIMEOUT"',
    ];
    assert.equal(
      reasons.map((text) => diagnoseHangUp({ text, isAbnormal: true })),
      [undefined, 'dropped', 'sessionLost', 'mediaTimeout'],
    );
    assert.is(diagnoseHangUp({}), undefined);
  });

  it('rates audio, and gives no MOS without a figure for the loss', () => {
    assert.equal(
      [{ lossPercent: 0 }, { lossPercent: 0, codec: 'G729' }, { lossPercent: 10 }, {}].map(estimateMos),
      [4.4, 4.1, 2.3, undefined],
    );
    const poor = [{ lossPercent: 4 }, { lossPercent: 0, jitterMs: 90 }, { lossPercent: 0, roundTripMs: 800 }];
    assert.equal(poor.map(diagnoseAudio), ['packetLoss', 'jitter', 'delay']);
    assert.ok(poor.every((figures) => estimateMos(figures)! < POOR_MOS));
    assert.is(diagnoseAudio({ packets: 500, rejectedPackets: 3, lossPercent: 1, jitterMs: 10 }), undefined);
  });
});
