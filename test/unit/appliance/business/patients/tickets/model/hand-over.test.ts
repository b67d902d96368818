import {
  decideReprioritisedDue,
  officeOf,
  planParties,
} from '#appliance/business/patients/tickets/model/hand-over.js';
import { assert, spec } from '#test/support/spec.js';

spec('the parties of a ticket that is with a ward', (it) => {
  for (const [title, given, [owner, concerned, isInferred, settler]] of [
    ['The office owns a complaint, which concerns the ward', {}, ['office', 'ward', true, '']],
    ['The office replaces an entered owner', { owner: 'desk' }, ['office', 'ward', true, '']],
    ['An entered department stays', { concerned: 'lab' }, ['office', 'lab', false, '']],
    ['An inferred department stays', { concerned: 'lab', isInferred: true }, ['office', 'lab', true, '']],
    ['The office owns a complaint about itself', { concerned: 'office' }, ['office', 'office', false, '']],
    ['A ward that is the office is not concerned', { office: 'ward' }, ['', '', false, '']],
    [
      'A ward that has become the office is no longer inferred',
      { office: 'ward', concerned: 'ward', isInferred: true },
      ['', '', false, ''],
    ],
    ['Without an office, a supervisor settles a complaint', { office: '' }, ['', 'ward', true, 'supervisor']],
    [
      'Without an office, the entered owner stays',
      { office: '', owner: 'desk' },
      ['desk', 'ward', true, 'supervisor'],
    ],
    ['Another type keeps its owner', { isComplaint: false, owner: 'desk' }, ['desk', '', false, '']],
    ['Another type needs no supervisor', { isComplaint: false, office: '' }, ['', '', false, '']],
    [
      'A department that names itself as the owner has sent nothing',
      { isComplaint: false, owner: 'ward' },
      ['', '', false, ''],
    ],
  ] as const)
    it(title, () => {
      const { isComplaint, office, ...ticket } = {
        isComplaint: true,
        office: 'office',
        department: 'ward',
        owner: '',
        concerned: '',
        isInferred: false,
        ...given,
      };
      assert.equal(planParties(ticket, isComplaint, office), {
        department: 'ward',
        owner,
        concerned,
        isInferred,
        settler,
      });
    });
});

spec("a site's complaints office", (it) => {
  for (const [title, forms, ids, expected] of [
    ['is the complaints department by default', {}, ['desk', 'complaints'], 'complaints'],
    ['is none by default without that department', {}, ['desk'], ''],
    ['is the chosen department', { office: 'desk' }, ['desk', 'complaints'], 'desk'],
    ['is none if the site has chosen none', { office: '' }, ['complaints'], ''],
    ['is none once the chosen department is deleted', { office: 'desk' }, ['complaints'], ''],
  ] as const)
    it(title, () => {
      assert.is(
        officeOf(
          forms,
          ids.map((id) => ({ id })),
        ),
        expected,
      );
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
