import { scrub } from '#ops/host/scrub.js';
import { assert, spec } from '#test/support/spec.js';

/** Each line, and the parts of it that must not survive. */
const LEAKS: readonly (readonly [string, ...string[]])[] = [
  ['INVITE sip:+8613800138000@10.77.0.11 SIP/2.0', '13800138000'],
  ['From: "Zhang Wei" <sip:95120;phone-context=x@carrier>;tag=1', 'Zhang', '95120'],
  ['{"msg":"sent","text":"To: \\"Li Na\\" <tel:120999>\\r\\nCSeq: 1"}', 'Li Na', '120999'],
  ['no route for 138-0013-8000, 010 6512 9000 or id:11010519491231002X', '0013', '6512', '1949'],
  ['患者 王小明 来电', '王小明'],
  ['a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:d0RmdmcmVCspeEc3QGZiNWpV', 'd0Rmdmcm'],
  ['Authorization: Digest username="8001", response="6629fae4"', '6629fae4'],
  [
    '{"password":"correct horse","trunkSecret":"s3\\"cret","callerName":"Wang"}',
    'horse',
    '"cret',
    'Wang',
    's3',
  ],
  ['redis = hunter2@127.0.0.1:6379/1, https://admin:swordfish@host/', 'hunter2', 'swordfish'],
  ['create the first one with the one-time code ABCD-EFGH-2345', 'EFGH'],
  ['DEBUG: [crypto] --- key: q2VzcmV0a2V5MTIzNDU2Nw==, salt c2FsdHNhbHRzYWx0c2E=', 'q2Vz', 'c2Fs'],
  ['dialled *11*1005*4005#', '4005'],
  ['DTMF event 7 received, code=7', '7'],
  [`derived ${'9f86d081884c7d65'.repeat(4)}`, '9f86d081'],
  ['-----BEGIN PRIVATE KEY-----\nMC4CAQAw\n-----END PRIVATE KEY-----', 'MC4CAQAw'],
];

spec('scrubbing of logs', (it) => {
  it('removes numbers, names and secrets', () => {
    for (const [line, ...parts] of LEAKS)
      for (const part of parts)
        assert.not.ok(scrub(line).includes(part), `${part} is left in ${scrub(line)}`);
  });

  it('keeps what a diagnosis needs', () => {
    for (const line of [
      '{"time":"2026-12-26T08:15:02.123Z","callId":"01hf7yat00a-------0001234567x","msg":"call ended"}',
      '[raft] 2026/12/26 08:15:02 failed to contact 10.77.0.2:4002 (sip:10.77.0.12:5060)',
      'at load (/opt/wardline/artefacts/programs/calls.js:120:7)',
    ])
      assert.is(scrub(line), line);
  });
});
