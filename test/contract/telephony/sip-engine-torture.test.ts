/**
 * Sends the torture messages of RFC 4475 and RFC 5118 to a running engine over UDP and TCP. No application is
 * connected, so an accepted request gets 503 (or 481 in a dialog) and can be distinguished from a rejected one, which
 * gets 400.
 */
import { EngineProcess } from '#test/support/sip/engine-process.js';
import { RawDialog } from '#test/support/sip/raw-dialog.js';
import { RawSipPeer, type PeerProtocol } from '#test/support/sip/raw-sip-peer.js';
import type { CorpusMessage } from '#test/support/sip-corpus/corpus-message.js';
import { RFC4475 } from '#test/support/sip-corpus/rfc4475.js';
import { RFC5118 } from '#test/support/sip-corpus/rfc5118.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** The default port for a response whose Via names none (RFC 3261 18.2.2). */
const SIP_PORT = 5060;
/**
 * How long to wait before concluding that a message was not answered, as expected for responses and discarded messages.
 */
const SILENCE_MS = 300;
/** Messages whose Via names another port, to which the UDP response is sent. */
const ANSWERED_ELSEWHERE = new Set(['quotbal', 'mpart01', 'mult-ip-in-header', 'ipv4-mapped-ipv6']);

let engine: EngineProcess;

/**
 * Returns the permitted statuses (an empty set means no response), 'accepted' if the message must be accepted, or
 * 'anything' if the RFC leaves the outcome open.
 */
function allowedStatuses({
  prescribed,
  bytes,
}: CorpusMessage): ReadonlySet<number> | 'anything' | 'accepted' {
  const isResponse = bytes.subarray(0, 7).toString('latin1') === 'SIP/2.0';
  if (isResponse || prescribed === 'discard') return new Set();
  if (prescribed.startsWith('accept;') || prescribed === 'accept') return 'accepted';
  const isOpen = / or (accept|ignore|infer)|^accept,|may be accepted/.test(prescribed);
  return isOpen ? 'anything' : new Set([...prescribed.matchAll(/\d{3}/g)].map(([digits]) => Number(digits)));
}

/**
 * Returns whether Content-Length is present and matches the body, which a stream transport needs to find the end of the
 * message.
 */
function isWholeOnStream({ bytes }: CorpusMessage): boolean {
  const text = bytes.toString('latin1');
  const end = text.indexOf('\r\n\r\n');
  const stated = /^(?:content-length|l)[ \t]*:[ \t]*(\d+)/im.exec(text.slice(0, end))?.[1];
  return stated !== undefined && end + 4 + Number(stated) === bytes.length;
}

/**
 * Makes the Via branch unique. Many corpus messages share a branch, and some also a host, so a server would treat them
 * as retransmissions of one another on any transport.
 */
function withOwnBranch(bytes: Buffer, suffix: string): Buffer {
  const text = bytes.toString('latin1').replaceAll(/branch=z9hG4bK(kdjuw|as3-111)/g, `$&${suffix}`);
  return Buffer.from(text, 'latin1');
}

async function send(t: TestContext, message: CorpusMessage, index: number, protocol: PeerProtocol) {
  // Use a separate source address per message, so that none looks like a retransmission and responses can be
  // attributed.
  const address = `127.0.${protocol === 'udp' ? '1' : '2'}.${String(index + 1)}`;
  const peer = await RawSipPeer.open({
    protocol,
    address,
    ...(protocol === 'udp' ? { port: SIP_PORT } : {}),
  });
  t.defer(() => peer.close());
  peer.send(withOwnBranch(message.bytes, `${protocol}${String(index)}`), engine.at(protocol));
  return peer;
}

/**
 * Checks the engine's response to a message.
 * @returns A description of the mismatch, or undefined if the response is permitted.
 */
async function findMismatch(message: CorpusMessage, peer: RawSipPeer): Promise<string | undefined> {
  const allowed = allowedStatuses(message);
  if (allowed === 'anything') return undefined;
  const isSilent = allowed !== 'accepted' && allowed.size === 0;
  if (isSilent) {
    const first = peer.received[0];
    return first === undefined ? undefined : `${message.name}: ${first.startLine} instead of silence`;
  }
  const final = await waitFor(
    `${message.name} is answered`,
    () =>
      peer.received.find(({ status }) => status >= 200) ?? notYet(peer.received.map((one) => one.startLine)),
  );
  const isRight = allowed === 'accepted' ? ![400, 505].includes(final.status) : allowed.has(final.status);
  return isRight ? undefined : `${message.name} (${message.prescribed}): ${final.startLine}`;
}

async function startEngine(t: TestContext): Promise<void> {
  engine = await EngineProcess.start({ listen: ['udp:127.0.0.1:0', 'tcp:127.0.0.1:0'] });
  t.defer(() => engine.kill());
}

async function assertAlive(t: TestContext, protocol: PeerProtocol): Promise<void> {
  const peer = await RawSipPeer.open({ protocol });
  t.defer(() => peer.close());
  await RawDialog.calling({ peer, engine: engine.at(protocol) }).exchange('OPTIONS', 503);
  assert.is(engine.exit, undefined);
}

async function checkMessages(
  t: TestContext,
  messages: readonly CorpusMessage[],
  protocol: PeerProtocol,
): Promise<void> {
  const peers = await Promise.all(messages.map((message, index) => send(t, message, index, protocol)));
  await new Promise((resolve) => setTimeout(resolve, SILENCE_MS));
  const judged = messages.map((message, index) => ({ message, peer: peers[index]! }));
  const answerable = judged.filter(({ message }) =>
    protocol === 'udp' ? !ANSWERED_ELSEWHERE.has(message.name) : isWholeOnStream(message),
  );
  const results = await Promise.allSettled(
    answerable.map(({ message, peer }) => findMismatch(message, peer)),
  );
  const wrong = results.map((one) => (one.status === 'rejected' ? String(one.reason) : one.value));
  assert.equal(
    wrong.filter((description) => description !== undefined),
    [],
  );
  await assertAlive(t, protocol);
}

for (const protocol of ['udp', 'tcp'] as const) {
  // Use a separate engine per transport: the same request on both would count as a retransmission.
  spec(`torture messages over ${protocol}`, { deadlineMs: 20_000 }, (it, before) => {
    before((t) => startEngine(t));
    it('answers the RFC 4475 messages as specified', (t) => checkMessages(t, RFC4475, protocol));
    it('answers the RFC 5118 messages as specified', (t) => checkMessages(t, RFC5118, protocol));
  });
}

spec('fragmented and truncated torture messages', { deadlineMs: 20_000 }, (it, before) => {
  before((t) => startEngine(t));

  it('answers a message that arrives one byte at a time over TCP', async (t) => {
    const message = RFC4475.find(({ name }) => name === 'longreq')!;
    const peer = await RawSipPeer.open({ protocol: 'tcp' });
    t.defer(() => peer.close());
    for (const byte of message.bytes) peer.send(Buffer.of(byte), engine.at('tcp'));
    assert.is(await findMismatch(message, peer), undefined);
  });

  it('survives a message truncated at many lengths over UDP', async (t) => {
    const peer = await RawSipPeer.open();
    t.defer(() => peer.close());
    const message = RFC4475.find(({ name }) => name === 'wsinv')!;
    for (let length = 1; length < message.bytes.length; length += 3) {
      peer.send(message.bytes.subarray(0, length), engine.at());
    }
    await assertAlive(t, 'udp');
  });
});
