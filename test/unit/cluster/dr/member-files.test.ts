import { readFileSync, writeFileSync } from 'node:fs';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { cases } from '#test/support/cases.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const MEMBER = { raftId: 'a.1.0123abcd', tag: '0123abcd', isLearner: false };

cases(
  'an order for a Raft member applies',
  async ({ order, ...later }: Partial<typeof MEMBER> & { order?: 'accept' | 'rebuild' }, t) => {
    const files = new MemberFiles({ epoch: `${makeFolder(t)}/epoch`, launched: '' });
    if (order !== undefined) await files.order(order, MEMBER);
    return files.hasOrder({ ...MEMBER, ...later });
  },
  [
    ['to rebuild that member', { order: 'rebuild' }, true],
    ['never to rebuild its successor', { order: 'rebuild', tag: '99999999' }, false],
    ['to accept a learner', { order: 'accept', isLearner: true }, true],
    ['not to accept a member again', { order: 'accept' }, false],
    ['not before it is given', { isLearner: true }, false],
  ],
);

cases(
  "the launcher's report",
  (line: string | undefined, t) => {
    const launched = `${makeFolder(t)}/launched`;
    if (line !== undefined) writeFileSync(`${launched}.member`, line);
    return new MemberFiles({ epoch: '', launched }).find();
  },
  [
    ['names a member', 'a.1.0123abcd 0123abcd member\n', MEMBER],
    ['names a learner', 'a.1.0123abcd 0123abcd learner\n', { ...MEMBER, isLearner: true }],
    ['is absent before the first start', undefined, undefined],
    ['is not the end of another file', 'root:x\na 0123abcd member\n', undefined],
    ['is not the start of another file', 'a 0123abcd member\nroot:x\n', undefined],
  ],
);

cases(
  'the mark that keeps an empty node from founding a second store',
  async (earlier: string | undefined, t) => {
    const folder = makeFolder(t);
    if (earlier !== undefined) writeFileSync(`${folder}/founded`, earlier);
    await new MemberFiles({ epoch: `${folder}/epoch`, launched: '' }).markFounded();
    return readFileSync(`${folder}/founded`, 'utf8');
  },
  [
    ['is an empty file', undefined, ''],
    ['is written once', 'earlier', 'earlier'],
  ],
);

cases(
  "the launcher's report on the snapshots",
  (line: string | undefined, t) => {
    const launched = `${makeFolder(t)}/launched`;
    if (line !== undefined) writeFileSync(`${launched}.snapshot`, line);
    return new MemberFiles({ epoch: '', launched }).findSnapshotReport();
  },
  [
    ['dates a repair', 'repaired 1700\n', { state: 'repaired', wallMs: 1700 }],
    ['names a damaged one', 'membersUnknown 2-9-1\n', { state: 'membersUnknown', snapshotId: '2-9-1' }],
    ['is empty if all is well', '\n', undefined],
    ['is absent before the first start', undefined, undefined],
    ['puts no command into the console', 'unrepairable 2-9-1\n;reboot\n', undefined],
    ['is not the end of another file', 'root:x\nrepaired 1\n', undefined],
  ],
);
