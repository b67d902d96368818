import { cases } from '#test/support/cases.js';
import { haveCopiesFollowed } from '#web-admin/features/recording/keys/model/copies-follow.js';

const RECORDER = { alarms: [{ code: 'recordingDiskLow' }], backlog: [{ parts: 0, oldestAgeMs: 9000 }] };
const TARGET = { failure: null, checkedWallMs: 1001, kinds: [{ oldestWallMs: null }] };
const behind = (oldestAgeMs: number) => ({ backlog: [...RECORDER.backlog, { parts: 1, oldestAgeMs }] });
const waiting = (oldestWallMs: number) => ({ kinds: [...TARGET.kinds, { oldestWallMs }] });

cases(
  'every copy has the present key packets',
  ({ recorder = {}, target = {} }: { recorder?: object | null; target?: object | null }) =>
    haveCopiesFollowed({
      recorders: [RECORDER, recorder === null ? undefined : { ...RECORDER, ...recorder }],
      target: target === null ? undefined : { ...TARGET, ...target },
      sinceWallMs: 1000,
      nowWallMs: 5000,
    } as never),
  [
    ['if nothing waits', {}, true],
    ['also on a site without a backup target', { target: null }, true],
    ['not while a recorder is silent', { recorder: null }, false],
    ['not while a recorder is silent on a site without a target', { recorder: null, target: null }, false],
    ['not while the index is behind', { recorder: { alarms: [{ code: 'recordingIndexBehind' }] } }, false],
    ["not while a node's backlog is as old as the last change", { recorder: behind(4000) }, false],
    ["if a node's backlog began later", { recorder: behind(3999) }, true],
    ['not while the target fails', { target: { failure: {} } }, false],
    ['not until the target has been checked since', { target: { checkedWallMs: 1000 } }, false],
    ["not while the target's backlog is as old as the last change", { target: waiting(1000) }, false],
    ["if the target's backlog began later", { target: waiting(1001) }, true],
  ],
);
