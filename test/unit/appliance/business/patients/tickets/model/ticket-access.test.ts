import {
  actionsOfChange,
  decideAccess,
  listActions,
} from '#appliance/business/patients/tickets/model/ticket-access.js';
import { assert, spec } from '#test/support/spec.js';

const accountOf = (roles: string) => ({ roles: roles.split(' '), departments: ['own'] });

spec('access to a ticket', (it) => {
  for (const [roles, department, owner, type, expected] of [
    ['handler', 'own', null, 'complaint', 'handle'],
    ['handler', 'own', 'other', 'repair', 'handle'],
    ['handler', 'other', null, 'complaint', 'none'],
    ['handler', 'other', 'own', 'complaint', 'none'],
    ['handler', 'own', null, 'voicemail', 'none'],
    ['handler', 'own', null, 'riskCase', 'none'],
    ['handler operations', 'other', null, 'complaint', 'none'],
    ['handler operations', 'own', null, 'voicemail', 'none'],
    ['handler integration', 'other', 'own', 'complaint', 'none'],
    ['handler complianceOfficer', 'other', null, 'complaint', 'read'],
    ['handler complianceOfficer', 'own', null, 'complaint', 'handle'],
    ['handler agent', 'own', null, 'voicemail', 'manage'],
    ['agent', 'own', null, 'complaint', 'manage'],
    ['agent', 'own', 'other', 'repair', 'handle'],
    ['dutyManager', 'own', 'other', 'complaint', 'handle'],
    ['dutyManager', 'other', 'third', 'complaint', 'manage'],
    ['agent', 'other', 'own', 'complaint', 'manage'],
    ['agent', 'other', 'third', 'complaint', 'none'],
    ['dutyManager', 'other', null, 'complaint', 'manage'],
    ['complianceOfficer', 'own', null, 'complaint', 'read'],
    ['clinician', 'own', null, 'complaint', 'none'],
  ] as const)
    it(`is ${expected} for ${roles}: a ${type} of ${department}, owned by ${String(owner)}`, () => {
      assert.is(decideAccess(accountOf(roles), { department, owner, type }), expected);
    });

  for (const [departments, department, owner, concerned, expected] of [
    ['ward', 'ward', null, 'ward', 'handle'],
    ['ward', 'office', null, 'ward', 'read'],
    ['ward', 'finance', 'office', 'ward', 'read'],
    ['ward office', 'ward', 'office', 'ward', 'handle'],
    ['ward office', 'ward', 'office', null, 'manage'],
    ['office', 'ward', 'office', 'ward', 'manage'],
  ] as const)
    it(`is ${expected} for a duty manager of ${departments}: about ${String(concerned)}, with ${department}, owned by ${String(owner)}`, () => {
      const account = { roles: ['dutyManager'], departments: departments.split(' ') };
      assert.is(decideAccess(account, { type: 'complaint', department, owner, concerned }), expected);
    });

  for (const [roles, department, owner, expected] of [
    ['dutyManager', 'other', null, 'manage'],
    ['dutyManager', 'own', null, 'handle'],
    ['supervisor', 'other', 'own', 'manage'],
    ['supervisor', 'other', null, 'none'],
    ['agent', 'other', 'own', 'read'],
    ['agent', 'own', null, 'handle'],
  ] as const)
    it(`is ${expected} for ${roles} on a site without an office: a complaint of ${department}, owned by ${String(owner)}`, () => {
      const ticket = { type: 'complaint', department, owner, concerned: 'lab', settler: 'supervisor' };
      assert.is(decideAccess(accountOf(roles), ticket), expected);
    });

  it('never lets a handler close a complaint, or a ticket about its own department', () => {
    const ticket = { type: 'repair', department: 'own', owner: null, status: 'resolved' } as const;
    for (const change of [{ type: 'complaint' }, { concerned: 'own' }])
      assert.equal(listActions(accountOf('handler'), { ...ticket, ...change }), []);
  });

  it('is none for the agent whom its survey has rated', () => {
    const ticket = { department: 'own', owner: null, type: 'complaint', rated: 'lina' };
    const accessOf = (name: string) => decideAccess({ ...accountOf('agent'), name }, ticket);
    assert.equal(['lina', 'wang'].map(accessOf), ['none', 'manage']);
  });

  for (const [roles, rated, expected] of [
    ['dutyManager', '["ward","own"]', 'none'],
    ['complianceOfficer', '["own"]', 'none'],
    ['handler', '["own"]', 'none'],
    ['dutyManager', '["ward"]', 'manage'],
    ['dutyManager', '["owner"]', 'manage'],
  ] as const)
    it(`is ${expected} for ${roles} of the department "own" if the ticket's survey rates ${rated}`, () => {
      const ticket = { department: 'own', owner: null, type: 'complaint', rated_departments: rated };
      assert.is(decideAccess(accountOf(roles), ticket), expected);
    });

  for (const [roles, status, owner, expected] of [
    ['handler', 'open', null, 'take reply'],
    ['handler', 'inProgress', 'other', 'take reply return'],
    ['handler', 'resolved', 'other', ''],
    ['handler', 'resolved', null, 'close'],
    ['handler', 'resolved', '', 'close'],
    ['handler', 'closed', null, ''],
    ['agent', 'open', null, 'take dispatch resolve close edit'],
    ['agent', 'inProgress', 'other', 'take reply return'],
    ['agent', 'resolved', 'other', ''],
    ['agent', 'inProgress', 'own', 'take dispatch reply return resolve close edit'],
    ['agent', 'resolved', 'own', 'dispatch close reopen edit'],
    ['agent', 'closed', null, 'reopen edit'],
    ['complianceOfficer', 'open', null, ''],
    ['clinician', 'open', null, ''],
  ] as const)
    it(`lets ${roles} do "${expected}" when it is ${status} and owned by "${String(owner)}"`, () => {
      const ticket = { type: 'repair', department: owner === 'own' ? 'other' : 'own', status, owner };
      assert.is(listActions(accountOf(roles), ticket).join(' '), expected);
    });

  for (const [change, expected] of [
    [{ status: 'inProgress', assignee: 'a' }, 'take take'],
    [{ status: 'closed', rating: 5 }, 'close close'],
    [{ status: 'resolved' }, 'resolve'],
    [{ status: 'open' }, 'edit'],
    [{ status: 'inProgress', concerned: '' }, 'take edit'],
  ] as const)
    it(`reads ${JSON.stringify(change)} as ${expected}`, () => {
      assert.is(actionsOfChange(change).join(' '), expected);
    });
});
