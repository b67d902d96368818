import { needsSecondPerson } from '#appliance/business/patients/access/model/reach.js';
import { assert, spec } from '#test/support/spec.js';

spec('a message to patients', (it) => {
  it('needs a second person for any free text, and for any file', () => {
    assert.ok(needsSecondPerson({ isFromFile: false, hasFreeText: true }));
    assert.ok(needsSecondPerson({ isFromFile: true, hasFreeText: false }));
    assert.not(needsSecondPerson({ isFromFile: false, hasFreeText: false }));
  });
});
