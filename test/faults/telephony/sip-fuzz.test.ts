/**
 * Long-running tests of the SIP engine's message handling: random inputs are checked against the parser contract, and
 * crafted inputs against a CPU budget. One SIP thread serves all calls, so an input that costs a second stalls every
 * call for a second.
 */
import { canonicalText } from '#appliance/sip-engine/message/canonical-text.js';
import { checkMalformed, checkMessage } from '#appliance/sip-engine/message/check-message.js';
import { HEADER } from '#appliance/sip-engine/message/header-names.js';
import { MessageBuilder } from '#appliance/sip-engine/message/message-builder.js';
import { parseSipMessage } from '#appliance/sip-engine/message/parse-sip-message.js';
import { readAllAsApplication } from '#test/support/sip-corpus/drachtio-srf-reader.js';
import { fuzz } from '#test/support/sip-corpus/fuzz.js';
import { NASTY_TOKENS } from '#test/support/fuzz/mutate.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, spec } from '#test/support/spec.js';

const INPUTS = 100_000;
const DATAGRAM_BYTES_MAX = 65_535;
/** CPU budget for one input, engine and drachtio-srf together, on an idle machine. */
const CPU_MS_MAX = 50;

const LINES = [
  'Via: SIP/2.0/UDP h;branch=z9hG4bKa',
  'From: <sip:a@b>;tag=f',
  'To: <sip:c@d>',
  'Call-ID: i',
  'CSeq: 7 INVITE',
  'Contact: <sip:a@b>',
];

interface Costly {
  readonly what: string;
  readonly bytes: Buffer;
}

interface Cost {
  readonly engineMs: number;
  readonly applicationMs: number;
}

/** Builds an INVITE with the named header replaced by `lines`, truncated to the maximum datagram size. */
function requestWith(name: string, lines: readonly string[], body = ''): Buffer {
  const others = LINES.filter((line) => !line.startsWith(`${name}:`));
  const text = ['INVITE sip:c@d SIP/2.0', ...lines, ...others, '', body].join('\r\n');
  return Buffer.from(text.slice(0, DATAGRAM_BYTES_MAX), 'latin1');
}

/** Prefixes for each header family that lead the parser to the repeated token. */
const BEGINNINGS: Readonly<Record<string, readonly string[]>> = {
  via: ['SIP/2.0/UDP h', 'SIP/2.0/UDP h;branch=', 'SIP/2.0/UDP h;a="'],
  address: ['<sip:a@b>', '<sip:', 'sip:a@b', '"', '"" <sip:a@b>;x="', 'x ', '<sip:a@b;x'],
  credentials: ['Digest a="', 'Digest a=b', 'Digest '],
  text: ['', '7 '],
};

const ENDINGS: Readonly<Record<string, readonly string[]>> = {
  via: ['', '"', 'x'],
  address: ['', '>', '" <sip:a@b>', '"', '<sip:a@b>'],
  credentials: ['', '"', 'x'],
  text: [''],
};

function familyOf(form: string): string {
  if (form === 'addresses') return 'address';
  return form === 'authenticationInfo' ? 'credentials' : form;
}

function repeatedTo(piece: string, bytes: number): string {
  return piece.repeat(Math.max(1, Math.floor(bytes / piece.length)));
}

/**
 * Builds worst-case inputs for one header: a single line that fills a datagram, and lines as long as validation allows.
 */
function costlyHeaders(name: string, form: string): Costly[] {
  const family = familyOf(form);
  const found: Costly[] = [];
  for (const piece of NASTY_TOKENS) {
    for (const start of BEGINNINGS[family] ?? []) {
      for (const end of ENDINGS[family] ?? []) {
        const line = (bytes: number): string => `${name}: ${start}${repeatedTo(piece, bytes)}${end}`;
        const what = JSON.stringify([name, start, piece, end]);
        found.push({ what: `${what} once`, bytes: requestWith(name, [line(64_000)]) });
        if (form === 'address')
          found.push({ what: `${what} at maximum length`, bytes: requestWith(name, [line(3900)]) });
        for (const [count, bytes] of [
          [1, 2000],
          [3, 3900],
          [7, 2000],
        ] as const) {
          const lines = new Array<string>(count).fill(line(bytes));
          found.push({ what: `${what} in ${String(count)} lines`, bytes: requestWith(name, lines) });
        }
      }
    }
  }
  return found;
}

function costlyOthers(): Costly[] {
  const bodies = NASTY_TOKENS.flatMap((piece) => [
    { piece, body: `--x\r\nContent-Type:${repeatedTo(piece, 60_000)}` },
    { piece, body: `--x\r\n${repeatedTo(`Content-Type:${piece}`, 60_000)}` },
  ]);
  return [
    ...bodies.map(({ piece, body }) => ({
      what: `body of ${JSON.stringify(piece)}`,
      bytes: requestWith('Content-Type', ['Content-Type: multipart/mixed;boundary=x'], body),
    })),
    ...NASTY_TOKENS.map((piece) => ({
      what: `bytes of ${piece}`,
      bytes: Buffer.from(repeatedTo(piece, 65_000), 'latin1'),
    })),
    { what: 'folded lines', bytes: requestWith('Subject', [`Subject: a${'\r\n b'.repeat(16_000)}`]) },
    { what: 'folded Via', bytes: requestWith('Via', [`Via: SIP/2.0/UDP h${'\r\n ;a'.repeat(10_000)}`]) },
    { what: 'empty lines of a header', bytes: requestWith('Subject', new Array<string>(20_000).fill('s:')) },
    { what: 'parameters', bytes: requestWith('From', [`From: <sip:a@b>${manyParams(3900)}`]) },
    { what: 'parameters of a URI', bytes: requestWith('From', [`From: <sip:a@b${manyParams(3900)}>`]) },
    { what: 'a Request-URI', bytes: Buffer.from(`INVITE sip:a@b${manyParams(60_000)} SIP/2.0\r\n\r\n`) },
  ];
}

function manyParams(bytes: number): string {
  let text = '';
  for (let index = 0; text.length < bytes; index += 1) text += `;p${String(index)}`;
  return text;
}

/** CPU time used by this process, in milliseconds. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function costOf(bytes: Buffer): Cost {
  const startMs = cpuMs();
  const parsed = parseSipMessage(bytes);
  if (parsed.kind === 'malformed') checkMalformed(parsed);
  const message = parsed.kind === 'message' && checkMessage(parsed.message).kind === 'good' && parsed.message;
  if (message === false) return { engineMs: cpuMs() - startMs, applicationMs: 0 };
  MessageBuilder.from(message).build();
  const canonical = canonicalText(message);
  const engineMs = cpuMs() - startMs;
  readAllAsApplication(canonical);
  return { engineMs, applicationMs: cpuMs() - startMs - engineMs };
}

/** Takes the best of up to three runs, to exclude noise from garbage collection and other processes. */
function leastCostOf(bytes: Buffer): Cost {
  let least = costOf(bytes);
  for (let round = 0; round < 2 && least.engineMs + least.applicationMs > 1; round += 1) {
    const { engineMs, applicationMs } = costOf(bytes);
    least = {
      engineMs: Math.min(least.engineMs, engineMs),
      applicationMs: Math.min(least.applicationMs, applicationMs),
    };
  }
  return least;
}

function worstOf(inputs: readonly Costly[]): { readonly what: string; readonly cost: Cost } {
  let worst = { what: 'none', cost: { engineMs: 0, applicationMs: 0 } };
  for (const { what, bytes } of inputs) {
    const cost = leastCostOf(bytes);
    if (cost.engineMs + cost.applicationMs > worst.cost.engineMs + worst.cost.applicationMs)
      worst = { what, cost };
  }
  return worst;
}

spec('SIP message fuzzing (long run)', { deadlineMs: 240_000 }, (it) => {
  it('never throws on a mutated message, and every reader parses it identically', (t) => {
    const startMs = cpuMs();
    const counts = fuzz(INPUTS, t.rng);
    const eachUs = ((cpuMs() - startMs) * 1000) / INPUTS;
    process.stdout.write(`\n  seed ${t.seed}: ${JSON.stringify(counts)}, ${eachUs.toFixed(0)} us CPU each\n`);
    assert.ok(counts.good > INPUTS / 8, JSON.stringify(counts));
  });

  it(`processes any datagram within ${String(CPU_MS_MAX)} ms of CPU time`, () => {
    const headers = Object.values(HEADER).flatMap(({ name, form }) => [worstOf(costlyHeaders(name, form))]);
    const worsts = [...headers, worstOf(costlyOthers())];
    worsts.sort((a, b) => b.cost.engineMs + b.cost.applicationMs - a.cost.engineMs - a.cost.applicationMs);
    for (const { what, cost } of worsts.slice(0, 5)) {
      process.stdout.write(
        `\n  ${what}: engine ${cost.engineMs.toFixed(1)} ms, drachtio-srf ${cost.applicationMs.toFixed(1)} ms`,
      );
    }
    const [worst] = worsts;
    assert.ok(
      worst !== undefined && worst.cost.engineMs + worst.cost.applicationMs < scaledMs(CPU_MS_MAX),
      worst?.what,
    );
  });
});
