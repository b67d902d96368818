import {
  StreamFramer,
  type Framed,
  type FramerLimits,
} from '#appliance/sip-engine/transport/stream-framer.js';
import { seededRng } from '#cluster/base/rng.js';
import { assert, spec } from '#test/support/spec.js';
import { message } from './transport-bench.js';

const LIMITS: FramerLimits = { headerBytesMax: 400, bodyBytesMax: 200 };

interface Result {
  readonly messages: string[];
  readonly pings: number;
  readonly fault: string | undefined;
  readonly isPartial: boolean;
}

/** Returns the framer's combined output for a stream that arrives in these chunks. */
function frame(chunks: readonly Buffer[], limits = LIMITS): Result {
  const framer = new StreamFramer(limits);
  const outputs: Framed[] = chunks.map((chunk) => framer.push(chunk));
  return {
    messages: outputs
      .flatMap(({ messages }) => messages)
      .map(({ bytes, problem }) => bytes.toString('latin1') + (problem === undefined ? '' : `<${problem}>`)),
    pings: outputs.reduce((sum, { pings }) => sum + pings, 0),
    fault: outputs.find(({ fault }) => fault !== undefined)?.fault,
    isPartial: framer.isPartial,
  };
}

function whole(text: string): Result {
  return frame([Buffer.from(text, 'latin1')]);
}

function bytewise(text: string): Buffer[] {
  return [...Buffer.from(text, 'latin1')].map((byte) => Buffer.of(byte));
}

const LF_ONLY = 'OPTIONS sip:a SIP/2.0\nl: 3\n\nxyz';
const WITHOUT_LENGTH = 'OPTIONS sip:a SIP/2.0\r\nCall-ID: 1\r\n\r\n';

/** Input streams with their expected results, which must not depend on how the stream is split. */
const STREAMS: Readonly<Record<string, readonly [text: string, expected: Partial<Result>]>> = {
  'one message': [message('a'), { messages: [message('a')] }],
  'three messages, the second with a body': [
    message('a') + message('b', 'v=0\r\n\r\nINVITE ') + message('c'),
    { messages: [message('a'), message('b', 'v=0\r\n\r\nINVITE '), message('c')] },
  ],
  'empty lines before a message': [`\r\n\n\r\n${message('a')}`, { messages: [message('a')] }],
  'a ping alone, between and after messages': [
    `\r\n\r\n${message('a')}\r\n\r\n${message('b')}\r\n\r\n\r\n`,
    { messages: [message('a'), message('b')], pings: 3 },
  ],
  'a ping after a lone CR': ['\r\r\n\r\n\n', { messages: [], pings: 1 }],
  'a single CRLF, which is a pong': ['\r\n', { messages: [], pings: 0 }],
  'lines that end with LF alone': [LF_ONLY + message('a'), { messages: [LF_ONLY, message('a')] }],
  'a folded Content-Length with white space': [
    `OPTIONS sip:a SIP/2.0\r\ncontent-length \t:\r\n  2 \r\n\r\nab${message('b')}`,
    {
      messages: ['OPTIONS sip:a SIP/2.0\r\ncontent-length \t:\r\n  2 \r\n\r\nab', message('b')],
    },
  ],
  'two equal Content-Length headers': [
    `OPTIONS sip:a SIP/2.0\r\nl: 1\r\nContent-Length: 01\r\n\r\na${message('b')}`,
    { messages: ['OPTIONS sip:a SIP/2.0\r\nl: 1\r\nContent-Length: 01\r\n\r\na', message('b')] },
  ],
  'conflicting Content-Length headers': [
    'OPTIONS sip:a SIP/2.0\r\nl: 1\r\nContent-Length: 2\r\n\r\nab',
    {
      messages: [
        'OPTIONS sip:a SIP/2.0\r\nl: 1\r\nContent-Length: 2\r\n\r\n<conflicting Content-Length headers>',
      ],
      fault: 'conflicting Content-Length headers',
    },
  ],
  'no Content-Length': [
    WITHOUT_LENGTH + message('lost'),
    { messages: [`${WITHOUT_LENGTH}<Content-Length is missing>`], fault: 'Content-Length is missing' },
  ],
  'a Content-Length inside the body or another header is ignored': [
    `OPTIONS sip:a SIP/2.0\r\nX: 1\r\n Content-Length: 5\r\n\r\nContent-Length: 5`,
    { fault: 'Content-Length is missing' },
  ],
  'a negative Content-Length': ['A b SIP/2.0\r\nl: -1\r\n\r\n', { fault: 'Content-Length is not a number' }],
  'a body above the limit': [
    `A b SIP/2.0\r\nl: 201\r\n\r\n${'x'.repeat(201)}`,
    { messages: ['A b SIP/2.0\r\nl: 201\r\n\r\n<the body is too large>'], fault: 'the body is too large' },
  ],
  'a header section above the limit': [
    `A b SIP/2.0\r\nX: ${'x'.repeat(400)}\r\nl: 0\r\n\r\n`,
    { messages: [], fault: 'the header section is too large' },
  ],
  'a method that does not begin with a letter (RFC 4475 3.1.1.2)': [
    '!m sip:a SIP/2.0\r\nl: 0\r\n\r\n',
    { messages: ['!m sip:a SIP/2.0\r\nl: 0\r\n\r\n'] },
  ],
  'data that is not SIP': ['\x16\x03\x01\x02\x00', { messages: [], fault: 'not a SIP message' }],
  'an incomplete message': [message('a', 'body').slice(0, -1), { messages: [], isPartial: true }],
};

spec('stream framing', (it) => {
  for (const [name, [text, expected]] of Object.entries(STREAMS)) {
    it(`gives the same result for every split: ${name}`, () => {
      const once = whole(text);
      for (const [key, value] of Object.entries(expected))
        assert.equal(once[key as keyof Result], value, key);
      assert.equal(frame(bytewise(text)), once);
      for (let at = 1; at < text.length; at += 1) {
        const parts = [text.slice(0, at), text.slice(at)].map((part) => Buffer.from(part, 'latin1'));
        assert.equal(frame(parts), once, `split at ${String(at)}`);
      }
    });
  }

  it('accepts a header section of exactly the limit and rejects one byte more', () => {
    const one = message('a');
    const limits = { ...LIMITS, headerBytesMax: one.length };
    assert.equal(frame([Buffer.from(one)], limits).messages, [one]);
    assert.equal(frame(bytewise(one), limits).messages, [one]);
    assert.is(
      frame(bytewise(one), { ...limits, headerBytesMax: one.length - 1 }).fault,
      'the header section is too large',
    );
  });

  it('delivers hundreds of messages from one chunk', () => {
    const names = Array.from({ length: 300 }, (_, index) => `m${String(index)}`);
    const bodies = names.map((name) => message(name, name));
    assert.equal(whole(bodies.join('')).messages, bodies);
  });

  it('keeps a message intact when its chunk is overwritten', () => {
    const framer = new StreamFramer(LIMITS);
    const chunk = Buffer.from(message('a') + message('b'));
    const { messages } = framer.push(chunk);
    chunk.fill(0);
    assert.equal(
      messages.map(({ bytes }) => bytes.toString()),
      [message('a'), message('b')],
    );
  });

  it('never throws on garbage and gives the same result for any chunking', (t) => {
    const rng = seededRng(t.seed);
    const scraps = [
      '\r\n',
      '\n',
      '\r',
      'l:',
      ' 3',
      'Content-Length: ',
      '9',
      'A b SIP/2.0',
      '\0',
      'é',
      ':',
      'xyz',
    ];
    for (let round = 0; round < 2000; round += 1) {
      const parts = Array.from({ length: rng.integer(1, 12) }, () =>
        rng.integer(0, 5) === 0 ? message('m', 'x'.repeat(rng.integer(0, 9))) : rng.pick(scraps),
      );
      const bytes = Buffer.from(parts.join(''), 'latin1');
      if (rng.integer(0, 1) === 1) bytes[rng.integer(0, bytes.length - 1)] = rng.integer(0, 255);
      const once = frame([bytes]);
      const at = rng.integer(0, bytes.length);
      assert.equal(frame([bytes.subarray(0, at), bytes.subarray(at)]), once, bytes.toString('latin1'));
      assert.equal(frame([...bytes].map((byte) => Buffer.of(byte))), once, bytes.toString('latin1'));
    }
  });
});
