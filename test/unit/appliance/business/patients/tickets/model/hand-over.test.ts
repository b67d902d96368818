import { decideReprioritisedDue, planParties } from '#appliance/business/patients/tickets/model/hand-over.js';
import { assert, spec } from '#test/support/spec.js';

spec('the parties of a ticket that is with a ward', (it) => {
  for (const [title, given, [owner, concerned, isInferred]] of [
    ['A complaint that was sent there concerns the ward', { owner: 'office' }, ['office', 'ward', true]],
    ['Another type concerns no department', { owner: 'office', isComplaint: false }, ['office', '', false]],
    ['A complaint that was not sent has no department concerned', {}, ['', '', false]],
    ['A department that names itself as the owner has sent nothing', { owner: 'ward' }, ['', '', false]],
    [
      "A complaint for a handler is owned by the user's department",
      { isForHandler: true },
      ['desk', 'ward', true],
    ],
    ['An entered department stays', { owner: 'office', concerned: 'lab' }, ['office', 'lab', false]],
    [
      'An inferred department follows the complaint',
      { owner: 'office', concerned: 'lab', isInferred: true },
      ['office', 'ward', true],
    ],
    [
      'An inferred department stays until the next is asked',
      { concerned: 'lab', isInferred: true },
      ['', 'lab', true],
    ],
    ['The department concerned does not own it', { concerned: 'ward' }, ['desk', 'ward', false]],
    ['A sender that is concerned gives it up', { owner: 'desk', concerned: 'desk' }, ['', 'desk', false]],
    [
      'It has no owner if there is no other department',
      { concerned: 'ward', owners: ['ward'] },
      ['', 'ward', false],
    ],
  ] as const)
    it(title, () => {
      const ticket = { department: 'ward', owner: '', concerned: '', isInferred: false, ...given };
      const circumstances = { isComplaint: true, isForHandler: false, owners: ['ward', 'desk'], ...given };
      assert.equal(planParties(ticket, circumstances), { department: 'ward', owner, concerned, isInferred });
    });
});

spec('a deadline after a change of priority at the time 100', (it) => {
  for (const [title, priority, dueWallMs, newDueWallMs, expected] of [
    ['comes sooner with a higher priority', 'urgent', 500, 200, 200],
    ['is not postponed by a higher priority', 'high', 150, 200, 150],
    ['comes later with a lower priority', 'low', 150, 900, 900],
    ['stays missed with a lower priority', 'low', 100, 900, 100],
  ] as const)
    it(title, () => {
      assert.is(decideReprioritisedDue(['normal', priority], dueWallMs, newDueWallMs, 100), expected);
    });
});
