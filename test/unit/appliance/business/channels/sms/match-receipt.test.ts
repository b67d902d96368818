import {
  matchReceipt,
  normaliseId,
  type Spelling,
  type Submission,
} from '#appliance/business/channels/sms/match-receipt.js';
import { assert, spec } from '#test/support/spec.js';

const sent = (messageId: string, id: string, more: Partial<Submission> = {}): Submission => ({
  messageId,
  gatewayId: normaliseId(id),
  numberHash: messageId,
  wallMs: 0,
  status: null,
  ...more,
});

function match(id: string, submissions: readonly Submission[], usual?: Spelling, ...numberHashes: string[]) {
  return matchReceipt({ gatewayId: normaliseId(id), numberHashes, wallMs: 10 }, submissions, usual)
    ?.submission.messageId;
}

spec('matching a receipt', (it) => {
  it('accepts any spelling of the ID', () => {
    for (const [response, receipt] of [
      ['1A2B3C4D', '0439041101'],
      ['439041101', '1a2b3c4d'],
      ['0x00FF', ' ff\0'],
      ['FFFFFFFFFFFFFFFE', '18446744073709551614'],
      ['FFFFFFFE', '-2'],
      ['0123abcd000000000000000000000001', '{0123ABCD-0000-0000-0000-000000000001}'],
      ['7', '007'],
    ] as const)
      assert.is(match(receipt, [sent('other', 'FFFFFFFFFFFFFFFF'), sent('a', response)]), 'a', receipt);
  });

  it('decides between two readings by the number or the usual spelling, and otherwise not at all', () => {
    const both = [sent('a', '10'), sent('b', '16')];
    assert.equal(
      [
        match('16', both),
        match('16', both, 'decimal'),
        match('16', both, 'same'),
        match('16', both, 'same', 'a'),
      ],
      [undefined, 'a', 'b', 'a'],
    );
  });

  it('does not give a repeated or stray receipt to another message', () => {
    assert.is(match('16', [sent('a', '10'), sent('b', '16', { status: 'DELIVRD' })]), undefined);
    assert.is(match('16', [sent('a', '10')], 'same'), undefined);
    assert.is(match('16', [sent('a', '16')], 'same', 'b'), undefined);
    assert.is(match('16', [sent('later', '16', { wallMs: 11 })]), undefined);
  });

  it('tells the messages of a reused ID apart, or leaves both open', () => {
    const both = [sent('a', 'x1'), sent('b', 'x1')];
    assert.equal([match('x1', both), match('x1', both, 'same', 'a')], [undefined, 'a']);
    assert.is(match('x1', [sent('a', 'x1', { status: 'DELIVRD' }), sent('b', 'x1')]), 'b');
  });
});
