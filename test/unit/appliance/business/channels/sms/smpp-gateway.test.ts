/** The SMPP client against a broken or hostile SMS centre. faults/platform/smpp-fuzz.test.ts fuzzes for longer. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { fuzzSmpp, pduOf, RawCentre, withTlv } from '#test/support/fuzz/smpp-centre.js';
import { assert, spec } from '#test/support/spec.js';

const [MESSAGE_PAYLOAD, MESSAGE_STATE] = [0x04_24, 0x04_27];
const REJECTED = 0x65;
const reply = (fields: object): Buffer => pduOf('deliver_sm', { source_addr: '8613800138000', ...fields });

spec('the SMPP client', (it) => {
  it('answers every request among random PDUs, and keeps the session', async (t) => {
    const { stored, unreadable } = await fuzzSmpp(t.rng, 200);
    assert.ok(stored > 100 && unreadable > 10, `${stored} stored, ${unreadable} unreadable`);
  });

  it('rejects and counts a message that it cannot read, and stores the one behind it', async () => {
    const centre = await new RawCentre().bind();
    const broken = withTlv(reply({ short_message: 'x' }), MESSAGE_STATE, Buffer.alloc(0));
    const responses = await centre.send(broken, reply({ sequence_number: 2, short_message: 'help' }));
    assert.equal([responses.get(1), responses.get(2), centre.unreadable], [REJECTED, 0, 1]);
    assert.is(centre.received[0]?.text, 'help');
  });

  it('keeps the beginning of a payload of the greatest length', async () => {
    const centre = await new RawCentre().bind();
    await centre.send(withTlv(reply({}), MESSAGE_PAYLOAD, Buffer.alloc(65_535, 'a')));
    assert.is(centre.received[0]?.text, `${'a'.repeat(2000)}…`);
  });

  it('ends the session at once after an impossible length, and binds again', async () => {
    const centre = new RawCentre();
    for (const length of [0, 1, 3, 4, 15, 100_000, 2 ** 32 - 1]) {
      await centre.bind();
      const bytes = pduOf('enquire_link');
      bytes.writeUInt32BE(length);
      await centre.send(bytes);
      assert.ok(centre.socket.destroyed, String(length));
    }
  });

  it('does not take the response to another command for the acceptance of a message', async () => {
    for (const command of ['enquire_link_resp', 'generic_nack']) {
      const centre = await new RawCentre().bind();
      const result = centre.gateway.submit('id', { number: '+8613800138000', text: 'x' });
      await nextTurn();
      await centre.send(pduOf(command, { sequence_number: centre.written.at(-1)!.readUInt32BE(12) }));
      centre.socket.destroy();
      assert.is((await result).outcome, 'unknown', command);
    }
  });
});
