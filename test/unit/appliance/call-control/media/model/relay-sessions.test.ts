import { readSessions } from '#appliance/call-control/media/model/relay-sessions.js';
import { assert, spec } from '#test/support/spec.js';

/** Sample output of rtpengine 10.5.3. */
const PRINTED = [
  'callid:                         a-1-0f0f | deletionmark:  no | created:  1797521122 | proxy:127.0.0.1:42412 | redis_keyspace:1 | foreign:no',
  'callid:                         b-7-1e1e | deletionmark:  no | created:  1797521122 | proxy:127.0.0.1:42412 | redis_keyspace:2 | foreign:yes',
  '',
].join('\n');

spec('readSessions', (it) => {
  it("separates own sessions from replicas of the partner's", () => {
    assert.equal(readSessions(PRINTED), { own: ['a-1-0f0f'], replicas: ['b-7-1e1e'] });
  });

  it('reads the format of rtpengine 12.5', () => {
    const printed = [
      'ID:   a-1-0f0f | del:n | creat:  1797521122 | prx:127.0.0.1:42412 | redis: 1 | frgn:n | rec:y',
      'ID:   b-7-1e1e | del:n | creat:  1797521122 | prx:127.0.0.1:42412 | redis: 2 | frgn:y | rec:n',
    ];
    assert.equal(readSessions(printed.join('\n')), { own: ['a-1-0f0f'], replicas: ['b-7-1e1e'] });
  });

  it('returns empty lists when there are no sessions', () => {
    assert.equal(readSessions('No sessions on this media relay.\n'), { own: [], replicas: [] });
  });
});
