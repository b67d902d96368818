import {
  diversionsOf,
  redirectsIn,
  asUser,
  authenticatedUser,
  callerOf,
  displayName,
  isUnreadable,
  dtmfDigitOfInfo,
  listeningPortOf,
  readContacts,
  replacedBy,
  replacedIn,
  sdpIn,
  sinceTimeOfDay,
  userOf,
} from '#appliance/call-control/signalling/sip-values.js';
import { assert, spec } from '#test/support/spec.js';

spec('SIP header parsing', (it) => {
  it('extracts the user part from any form of URI', () => {
    const users: readonly (readonly [uri: string, user: string])[] = [
      ['sip:8001@10.0.0.1:5060;transport=tcp', '8001'],
      ['"Zhang" <sip:%2B8613800138000;phone-context=x@host>;tag=1', '+8613800138000'],
      ['tel:+8610-65129000;isub=1', '+8610-65129000'],
      ['sips:a:secret@host', 'a'],
      ['sip:host', ''],
      ['', ''],
      ['sip:%zz@host', '%zz'],
    ];
    for (const [uri, user] of users) assert.is(userOf(uri), user, uri);
    assert.ok(userOf(`sip:${'9'.repeat(100_000)}@host`).length <= 256);
  });

  it('prefers P-Asserted-Identity to From and detects privacy', () => {
    const [from, asserted] = ['"Li" <sip:4711@pbx>;tag=1', '<sip:+8613800138000@carrier>'];
    assert.equal(callerOf(from, undefined, undefined), { claimedNumber: '4711', isPrivate: false });
    const known = { claimedNumber: '+8613800138000', isPrivate: false };
    for (const privacy of [undefined, 'none', 'session', 'history', 'identity'])
      assert.equal(callerOf(from, asserted, privacy), known, privacy);
    for (const privacy of ['id', 'user;critical', 'Header', 'session ; id'])
      assert.equal(callerOf(from, asserted, privacy), { ...known, isPrivate: true }, privacy);
  });

  it('detects an anonymous caller with or without an asserted identity', () => {
    for (const from of [
      '"Anonymous" <sip:anonymous@anonymous.invalid>;tag=1',
      'sip:Anonymous@carrier',
      '<sip:x@anonymous.invalid>',
    ]) {
      assert.equal(callerOf(from, undefined, 'id'), { claimedNumber: '', isPrivate: true }, from);
      const asserted = { claimedNumber: '120', isPrivate: true };
      assert.equal(callerOf(from, '<sip:120@carrier>', undefined), asserted, from);
    }
  });

  it('escapes a user part so that it cannot inject other text', () => {
    assert.is(asUser('+8613800138000'), '+8613800138000');
    assert.is(asUser(userOf('sip:John%20Doe@10.0.0.1')), 'John%20Doe');
    assert.is(userOf('sip:8001%0D%0AAlert-Info:%20auto@10.0.0.1'), '8001Alert-Info');
    assert.is(asUser('a@b <x>\ud800'), 'a%40b%20%3Cx%3E');
  });

  it('extracts the SDP from a multipart body', () => {
    const sdp = 'v=0\r\nc=IN IP4 10.0.0.1\r\nm=audio 4000 RTP/AVP 8\r\n';
    const isup = '--x\r\nContent-Type: application/isup\r\n\r\n\u0001\u0002\r\n';
    assert.is(sdpIn(sdp), sdp);
    assert.is(sdpIn(`${isup}--x\r\nContent-Type: application/sdp\r\n\r\n${sdp}\r\n--x--\r\n`), sdp);
    assert.equal([sdpIn(''), sdpIn(`${isup}--x--`)], ['', '']);
    assert.equal(
      [sdp, '', '\r\n', `${isup}--x--`].map((body) => isUnreadable(body)),
      [false, false, false, true],
    );
    const optional = 'signal;handling=optional';
    assert.is(isUnreadable('\u0001\u0002', optional), false);
    assert.is(isUnreadable(isup.replace('\r\n\r\n', `\r\nContent-Disposition: ${optional}\r\n\r\n`)), false);
  });

  it("reads the sender's listening port from Via", () => {
    const ports: readonly (readonly [via: string, port: number])[] = [
      ['SIP/2.0/TCP 10.0.0.1:5070;branch=z9hG4bK1, SIP/2.0/UDP 10.0.0.2:9;branch=z9hG4bK2', 5070],
      ['SIP / 2.0 / TCP sbc.example ;branch=z9hG4bK1', 5060],
      ['SIP/2.0/TLS [2001:db8::1]:5091;branch=z9hG4bK1', 5091],
      ['SIP/2.0/TLS 10.0.0.1;branch=z9hG4bK1:7', 5061],
      ['', 5060],
    ];
    for (const [via, port] of ports) assert.is(listeningPortOf(via), port, via);
  });

  it('reads the authenticated user', () => {
    assert.is(authenticatedUser('Digest username="8001", realm="x"'), '8001');
    assert.is(authenticatedUser('Digest realm="username=\\"1\\"", username="80\\"01"'), '80"01');
    assert.is(authenticatedUser(undefined), undefined);
    assert.is(authenticatedUser('Digest realm="x"'), undefined);
  });

  it('reads contacts with their instance IDs', () => {
    const parsed = [
      { uri: 'sip:8001@a', params: { expires: '60', '+sip.instance': '"<urn:uuid:1>"', 'reg-id': '2' } },
    ];
    assert.equal(readContacts(parsed), [
      { uri: 'sip:8001@a', expiresSeconds: 60, instance: '<urn:uuid:1>', regId: 2 },
    ]);
    assert.equal(readContacts(undefined), []);
    assert.is(readContacts([{ uri: 7 }]), undefined);
    assert.is(readContacts(['x']), undefined);
  });

  it('reads the replaced dialog from Refer-To', () => {
    assert.equal(replacedBy('<sip:8002@h?Replaces=c%40x%3Bto-tag%3Dt%3Bfrom-tag%3Df>'), {
      sipCallId: 'c@x',
      toTag: 't',
      fromTag: 'f',
    });
    assert.is(replacedBy('<sip:8002@h>'), undefined);
    assert.equal(replacedBy('<sip:8002@h?Replaces=%zz>')?.toTag, '');
    assert.equal(replacedIn('c@x ;from-tag=f ;to-tag=t'), { sipCallId: 'c@x', toTag: 't', fromTag: 'f' });
  });

  it('reads the DTMF digit of an INFO', () => {
    const keys = [
      'Signal=5\r\nDuration=160',
      'signal = *',
      '7',
      'Signal=10',
      'Signal=11\r\n',
      'Signal=d',
    ].map(dtmfDigitOfInfo);
    assert.is(keys.join(''), '5*7*#D');
    assert.equal(
      ['', undefined, 'Signal=x', 'Signal=16', 'Signal=123'].map(dtmfDigitOfInfo).filter(Boolean),
      [],
    );
  });

  it('sanitises a display name', () => {
    assert.is(displayName('a"b\\c\r\nVia: x'), 'abcVia: x');
  });

  it('computes the time since the engine received a request, also across midnight', () => {
    const nowMs = Date.UTC(2026, 11, 17, 0, 0, 0, 250);
    assert.is(sinceTimeOfDay('23:59:59.750000', nowMs), 500);
    assert.is(sinceTimeOfDay('00:00:00.250000', nowMs), 0);
    assert.is(sinceTimeOfDay('00:00:00.300000', nowMs), 0);
    assert.is(sinceTimeOfDay('soon', nowMs), 0);
  });
});

spec('diversions and redirects', (it) => {
  const read = (...headers: Parameters<typeof diversionsOf>): string =>
    diversionsOf(...headers)
      .map(({ number, isPrivate }) => `${number}${isPrivate ? ' private' : ''}`)
      .join();

  it('lists the originally dialled number first, from either header', () => {
    assert.is(
      read('"Desk, <2>" <sip:222@c>;reason="no-answer", <tel:+111>;privacy=off, <sip:voicemail@c>'),
      '+111,222',
    );
    assert.is(
      read(undefined, '<sip:111@c?Reason=SIP%3Bcause%3D302>;index=1,<sip:222@c;cause=302>;index=1.1;mp=1'),
      '111',
    );
    assert.is(read('sip:111@c;counter=1'), '111');
  });

  it('honours every way of requesting privacy', () => {
    const history = '<sip:111@c>;index=1,<sip:222@c>;index=1.1';
    for (const headers of [
      ['<sip:111@c>;privacy="full"'],
      ['<sip:111@c>;privacy=uri'],
      [undefined, history, 'history'],
      ['<sip:111@c>', history.replace('@c', '@c?Privacy=history')],
    ] as Parameters<typeof diversionsOf>[])
      assert.is(read(...headers), '111 private');
  });

  it('orders the contacts of a 3xx by preference', () => {
    assert.equal(redirectsIn('<tel:+111>;q=0.1, <sip:222@c:5080;user=phone>, sip:d:99999;q=0.5'), [
      { number: '222', host: 'c', port: 5080 },
      { number: '', host: 'd', port: undefined },
      { number: '+111', host: '', port: undefined },
    ]);
  });
});
