import { findPlace, partsOf } from '../../../../../web-admin/http/model/field-path.js';
import { assert, spec } from '../../../../support/spec.js';

spec('paths of fields', (it) => {
  it('are read as the requests and as the documents write them', () => {
    assert.equal(partsOf('words[2].action.departmentId'), ['words', 2, 'action', 'departmentId']);
    assert.equal(partsOf('roles.0'), ['roles', 0]);
  });

  it('lead to the nearest field of a form', () => {
    const names = [['name'], ['roles'], ['queues', 0, 'ringMs'], ['hospital', 'en']];
    assert.equal(findPlace('roles.0', names), ['roles']);
    assert.equal(findPlace('hospital.en', names), ['hospital', 'en']);
    assert.equal(findPlace('queues[0].ringMs', names), ['queues', 0, 'ringMs']);
    assert.is(findPlace('queues[1].ringMs', names), undefined);
  });

  it('of a row lead to the field of the form for that row', () => {
    const names = [['account'], ['skills']];
    assert.equal(findPlace('callTakers[3].account', names), ['account']);
    assert.equal(findPlace('seats[7].skills[0]', names), ['skills']);
    assert.is(findPlace('seats[7].colour', names), undefined);
  });
});
