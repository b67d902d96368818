import { needsSecondPerson } from '#appliance/business/patients/access/model/reach.js';
import { assert, spec } from '#test/support/spec.js';

spec('a message to patients', (it) => {
  it('needs a second person for any free text, and for more than 500 patients', () => {
    assert.ok(needsSecondPerson({ patients: 1, hasFreeText: true }));
    assert.ok(needsSecondPerson({ patients: 501, hasFreeText: false }));
    assert.not(needsSecondPerson({ patients: 500, hasFreeText: false }));
  });
});
