import { findFormField, partsOf } from '#web-admin/http/model/field-path.js';
import { assert, spec } from '#test/support/spec.js';

spec('field paths', (it) => {
  it('are parsed in both request and configuration notation', () => {
    assert.equal(partsOf('words[2].action.departmentId'), ['words', 2, 'action', 'departmentId']);
    assert.equal(partsOf('roles.0'), ['roles', 0]);
  });

  it('resolve to the nearest form field', () => {
    const names = [['name'], ['roles'], ['queues', 0, 'ringMs'], ['hospital', 'en']];
    assert.equal(findFormField('roles.0', names), ['roles']);
    assert.equal(findFormField('hospital.en', names), ['hospital', 'en']);
    assert.equal(findFormField('queues[0].ringMs', names), ['queues', 0, 'ringMs']);
    assert.is(findFormField('queues[1].ringMs', names), undefined);
  });

  it("resolve to a field of the row's form when they point into a list row", () => {
    const names = [['account'], ['skills']];
    assert.equal(findFormField('agents[3].account', names), ['account']);
    assert.equal(findFormField('seats[7].skills[0]', names), ['skills']);
    assert.is(findFormField('seats[7].colour', names), undefined);
  });
});
