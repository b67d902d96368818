import { answerOnce } from '../../../../../appliance/call-control/signalling/answer-challenge.js';
import { assert, spec } from '../../../../support/spec.js';

function message(status: number, headers: Readonly<Record<string, string>>) {
  return {
    status,
    body: undefined,
    getParsedHeader: () => undefined,
    uri: 'sip:house@carrier',
    _originalParams: { options: { uri: 'sip:placeholder' } },
    get: (name: string) => headers[name] ?? '',
    has: (name: string) => name in headers,
  };
}

const ASKED = 'Digest realm="carrier", nonce="1", qop="auth"';
const SAID = 'Digest username="house",realm="carrier",nonce="0"';

type Message = ReturnType<typeof message>;

function answer(request: Message, response: Message): string {
  let said = '';
  answerOnce({ username: 'house', password: 'secret' })(request, response, (error, ...who) => {
    said = error?.message ?? who.join(' ');
  });
  return said;
}

spec('a carrier that asks who we are', (it) => {
  it('is told, by the header in which it asks', () => {
    assert.is(answer(message(0, {}), message(401, { 'WWW-Authenticate': ASKED })), 'house secret');
    const request = message(0, { Authorization: SAID });
    assert.is(answer(request, message(407, { 'Proxy-Authenticate': ASKED })), 'house secret');
  });

  it('is told so of the address that the request went to, also within a call (RFC 7616 3.4.6)', () => {
    const request = message(0, {});
    answer(request, message(401, { 'WWW-Authenticate': ASKED }));
    assert.is(request._originalParams.options.uri, 'sip:house@carrier');
  });

  it('is not told again what it has refused', () => {
    const request = message(0, { Authorization: SAID });
    assert.match(answer(request, message(401, { 'WWW-Authenticate': ASKED })), /were refused/);
    assert.is(
      answer(request, message(401, { 'WWW-Authenticate': `${ASKED}, stale=TRUE` })),
      'house secret',
      'the nonce was too old',
    );
    const other = ASKED.replace('carrier', 'gateway');
    assert.is(answer(request, message(401, { 'WWW-Authenticate': other })), 'house secret', 'another asks');
  });
});
