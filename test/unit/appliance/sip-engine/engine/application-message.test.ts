/**
 * Tests the parsing of messages from an application. The application is trusted, but values that it forwards are not.
 */
import {
  findApplicationHeader,
  parseApplicationMessage,
} from '#appliance/sip-engine/engine/application-message.js';
import { assert, spec } from '#test/support/spec.js';

spec('application message parsing', (it) => {
  it('parses the method, URI, headers and body of a request', () => {
    const text = 'INVITE sip:a@b SIP/2.0\r\nSubject: x\r\nContent-Type: text/plain\r\n\r\nHello\r\n\r\nagain';
    const { method, uri, status, headers, body } = parseApplicationMessage(text);
    assert.equal([method, uri, status], ['INVITE', 'sip:a@b', 0]);
    assert.equal(headers, [
      { name: 'Subject', value: 'x' },
      { name: 'Content-Type', value: 'text/plain' },
    ]);
    assert.is(body.toString(), 'Hello\r\n\r\nagain');
  });

  it('parses the status and optional reason of a response', () => {
    const { method, status, reason } = parseApplicationMessage('SIP/2.0 486 Busy Here\r\n\r\n');
    assert.equal([method, status, reason], ['', 486, 'Busy Here']);
    assert.equal(parseApplicationMessage('SIP/2.0 486\r\n').status, 486);
  });

  it('accepts a message without headers, body or line ending', () => {
    const { method, headers, body } = parseApplicationMessage('BYE sip:placeholder SIP/2.0');
    assert.equal([method, headers.length, body.length], ['BYE', 0, 0]);
  });

  it('never throws on malformed input', () => {
    for (const text of [
      '',
      '\r\n',
      ':',
      'SIP/2.0',
      'SIP/2.0 abc',
      'X',
      '\r\n\r\n\r\n',
      'A B C\r\n: x\r\n:\r\n',
    ]) {
      parseApplicationMessage(text);
    }
    assert.ok(Number.isNaN(parseApplicationMessage('SIP/2.0 abc').status));
  });

  it('normalises compact and mixed-case header names but keeps X- names as written', () => {
    const lines = [
      'f: <sip:a@b>',
      'i: 1',
      'CONTACT: <sip:c@d>',
      'custom-thing: 1',
      'x-Custom-thing: 2',
      'l: 7',
    ];
    const { headers } = parseApplicationMessage(`OPTIONS sip:a@b SIP/2.0\r\n${lines.join('\r\n')}\r\n\r\n`);
    const names = ['From', 'Call-ID', 'Contact', 'Custom-Thing', 'x-Custom-thing'];
    assert.equal(
      headers.map(({ name }) => name),
      names,
    );
  });

  it('drops headers that the engine controls, in any spelling', () => {
    const lines = [
      'Via: x',
      'v: x',
      'Route: x',
      'ROUTE: x',
      'RSeq: 1',
      'record-route: x',
      'Content-Length: 9',
    ];
    assert.equal(parseApplicationMessage(`BYE sip:a SIP/2.0\r\n${lines.join('\r\n')}\r\n\r\n`).headers, []);
  });

  it('keeps repeated headers in order', () => {
    const { headers } = parseApplicationMessage('BYE sip:a SIP/2.0\r\nX-A: 2\r\nX-B: 0\r\nX-A: 1\r\n\r\n');
    assert.equal(
      headers.map(({ name, value }) => `${name}=${value}`),
      ['X-A=2', 'X-B=0', 'X-A=1'],
    );
    assert.is(findApplicationHeader({ headers }, 'X-A'), '2');
    assert.is(findApplicationHeader({ headers }, 'X-C'), undefined);
  });

  it('prevents line injection through a value, a reason or a header name', () => {
    const text =
      'SIP/2.0 486 Bu\nsy\r\nX-A: 1\nX-B: 2\r\nX-C: 3\rX-D: 4\r\nX-\nE: 5\r\nX-F: \u0000\u007f6\r\n\r\n';
    const { reason, headers } = parseApplicationMessage(text);
    assert.is(reason, 'Bu sy');
    assert.equal(
      headers.map(({ name, value }) => `${name}=${value}`),
      ['X-A=1 X-B: 2', 'X-C=3 X-D: 4', 'X-F=6'],
    );
  });

  it('accepts colons, spaces and empty strings as values', () => {
    const { headers } = parseApplicationMessage(
      ['BYE sip:a SIP/2.0', 'X-A :  a: b ', 'X-B:', '', ''].join('\r\n'),
    );
    assert.equal(
      headers.map(({ value }) => value),
      ['a: b', ''],
    );
  });

  it('encodes headers and body as UTF-8', () => {
    const { headers, body } = parseApplicationMessage('BYE sip:a SIP/2.0\r\nX-A: ü\r\n\r\nü');
    assert.is(headers[0]?.value, Buffer.from('ü').toString('latin1'));
    assert.is(body.length, 2);
  });
});
