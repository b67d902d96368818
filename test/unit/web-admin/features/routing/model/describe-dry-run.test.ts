import { en } from '../../../../../../web-admin/ui/messages.js';
import {
  tellTrial,
  type Trial,
} from '../../../../../../web-admin/features/routing/model/describe-dry-run.js';
import { speakIn } from '../../../../../support/panel/speak-in.js';
import { assert, spec } from '../../../../../support/spec.js';

const DONE: Trial = { version: 4, state: 'done', calls: 900, emergenciesLost: 0, triggers: undefined };

spec('whoever activates other rules', (it) => {
  const tell = (trial: Trial | undefined): string => tellTrial(trial, 4, speakIn(en, {}));

  it('is told how many emergencies they would have lost, by numbers and by words', () => {
    assert.match(tell({ ...DONE, emergenciesLost: 2, triggers: { emergenciesLost: 1 } }), /900 .* 3 /);
    assert.match(tell(DONE), /900 .*no emergency/);
  });

  it('is told when nobody has tried this very version to the end', () => {
    const untried = tell(undefined);
    assert.match(untried, /has had no dry run/);
    assert.equal([tell({ ...DONE, version: 3 }), tell({ ...DONE, state: 'failed' })], [untried, untried]);
    assert.match(tell({ ...DONE, state: 'running' }), /still/);
  });
});
