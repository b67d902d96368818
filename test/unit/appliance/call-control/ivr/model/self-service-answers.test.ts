import { answerLookup, type ItemList } from '#appliance/call-control/ivr/model/self-service-answers.js';
import type { Variables } from '#cluster/rules/flows/model/run-types.js';
import { assert, spec } from '#test/support/spec.js';

/** @param refs Each is a letter and the item's time, such as `a5`. */
function select(
  name: ItemList['name'],
  refs: readonly string[],
  previous?: Variables,
): Variables | undefined {
  const items = refs.map((ref) => ({ wallMs: Number(ref.slice(1)), fields: { ref } }));
  return answerLookup({ name, items }, previous, (minutes) => ({ date: '2027-01-05', weekday: 2, minutes }))
    .variables;
}

function walk(name: ItemList['name'], refs: readonly string[]): unknown[] {
  const seen = [];
  for (let item = select(name, refs); item !== undefined; item = select(name, refs, item))
    seen.push(item[`${name}.ref`]);
  return seen;
}

spec('lookups of an IVR flow', (it) => {
  it('visits every item once, also those with the same time', () => {
    assert.equal(walk('slot', ['a5', 'b5', 'c9']), ['a5', 'b5', 'c9']);
    assert.equal(walk('report', ['a9', 'b5', 'c5']), ['a9', 'b5', 'c5']);
  });

  it('continues after an appointment that the caller has cancelled', () => {
    const first = select('appointment', ['a545', 'b600', 'c700']);
    assert.is(first?.['appointment.time'], '09:05');
    assert.is(select('appointment', ['b600', 'c700'], first)?.['appointment.ref'], 'b600');
  });
});
