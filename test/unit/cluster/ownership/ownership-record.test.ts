import { hasTaken, parseOwnershipRecord } from '#cluster/ownership/ownership-record.js';
import { assert, spec } from '#test/support/spec.js';

spec('ownership record', (it) => {
  it('is read back as it was written', () => {
    const record = {
      generation: 3,
      holder: 'a',
      isHeld: true,
      heartbeat: 9,
      yields: 2,
      offer: 'm1',
      prepared: 'm2',
      wallMs: 1_700_000_000_000,
      partnerAheadMs: -37_000,
    };
    assert.equal(parseOwnershipRecord(JSON.stringify(record)), record);
  });

  it('ignores fields added by a newer release', () => {
    const text = '{"generation":1,"holder":"a","isHeld":false,"heartbeat":4,"yields":0,"mood":"good"}';
    const record = { generation: 1, holder: 'a', isHeld: false, heartbeat: 4, yields: 0 };
    assert.equal(parseOwnershipRecord(text), record);
  });

  it('defaults the heartbeat to 0 for an older release, so that it never advances', () => {
    const record = parseOwnershipRecord('{"generation":1,"holder":"a","isHeld":false}');
    assert.equal([record?.heartbeat, record?.yields], [0, 0]);
  });

  it('shows a takeover when the partner holds the address in an unknown generation', () => {
    const own = parseOwnershipRecord('{"generation":4,"holder":"a","isHeld":true}');
    const partner = (generation: number, isHeld: boolean) =>
      parseOwnershipRecord(JSON.stringify({ generation, holder: 'b', isHeld }));
    assert.is(hasTaken(partner(5, true), own), true);
    assert.is(hasTaken(partner(5, false), own), false);
    assert.is(hasTaken(partner(4, true), own), false);
    assert.is(hasTaken(partner(1, true), undefined), true);
    assert.is(hasTaken(undefined, own), false);
  });

  it('parses invalid input as undefined', () => {
    const bad = [
      undefined,
      '',
      'null',
      '7',
      '{',
      '{}',
      '{"generation":-1,"holder":"a","isHeld":true}',
      '{"generation":1.5,"holder":"a","isHeld":true}',
      '{"generation":1e300,"holder":"a","isHeld":true}',
      '{"generation":1,"holder":1,"isHeld":true}',
      '{"generation":1,"holder":"a"}',
    ];
    for (const text of bad) assert.is(parseOwnershipRecord(text), undefined, text);
  });
});
