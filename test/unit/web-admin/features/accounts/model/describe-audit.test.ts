import { en, zh, type TextKey } from '../../../../../../web-admin/ui/messages.js';
import { tellAudit } from '../../../../../../web-admin/features/accounts/model/describe-audit.js';
import { speakIn } from '../../../../../support/panel/speak-in.js';
import { assert, spec } from '../../../../../support/spec.js';

const [ZH, EN] = [speakIn(zh, { reception: '总机' }), speakIn(en, {})];

spec('an entry of the audit tells', (it) => {
  it('which right was given, and what was there before', () => {
    const detail = { roles: 'supervisor auditor', rolesBefore: 'callTaker', departments: 'reception' };
    assert.equal(tellAudit(detail, ZH), ['角色：坐席 → 坐席主管, 审计员', '科室：总机']);
    const closed = { state: 'disabled', stateBefore: 'enabled', departments: '', departmentsBefore: 'x y' };
    assert.equal(tellAudit(closed, EN), ['Departments: x, y → none', 'Disabled']);
  });

  it('what two persons have decided on, and why', () => {
    const detail = { kind: 'endIsland', subject: 'a', sentence: 's', reason: 'a fire', requestedBy: 'Li Na' };
    const [sentence = '', ...others] = tellAudit(detail, EN);
    assert.match(sentence, /^Restore full operation on node a/);
    assert.equal(others, ['Reason: a fire', 'Requested by Li Na']);
    assert.equal(tellAudit({ kind: 'ofLater', sentence: 'as it was written' }, EN), ['as it was written']);
  });

  it('by what somebody has logged in, and nothing that it does not know', () => {
    assert.equal(tellAudit({ factor: 'totp', colour: 'red' }, EN), ['Authenticator app']);
    const texts: Readonly<Record<TextKey, string>> = en;
    const kept = { from: 'a', to: 'b', kept: '3', lost: '0', tookMs: '80' };
    assert.equal(tellAudit(kept, speakIn(texts, {})), ['a → b: calls preserved 3, dropped 0, 80 ms']);
  });
});
