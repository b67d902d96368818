import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { FakeClock } from '#cluster/base/clock.js';
import { localFiles, type FolderFiles } from '#ops/backup/target/folder-files.js';
import { cases } from '#test/support/cases.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const append = (files: FolderFiles, offset: number, finalPath?: string, path = 'day/part') =>
  files('append', { path, offset, data: Buffer.from('new'), ...(finalPath !== undefined && { finalPath }) });

cases(
  'the backups in a folder',
  async (work: (files: FolderFiles, root: string) => Promise<unknown>, t) => {
    const root = makeFolder(t);
    mkdirSync(`${root}/target/day`, { recursive: true });
    for (const path of ['outside', 'target/day/one', 'target/day/two'])
      writeFileSync(`${root}/${path}`, 'old');
    const outcome = await work(localFiles(`${root}/target`, new FakeClock()), root).then(
      () => 'done',
      () => 'failed',
    );
    const paths = [...readdirSync(`${root}/target/day`).map((name) => `target/day/${name}`), 'outside'];
    return [
      outcome,
      ...paths.map((path) => `${path.split('/').at(-1)}=${readFileSync(`${root}/${path}`, 'utf8')}`),
    ].join(' ');
  },
  [
    [
      'lose only the one that is removed',
      (files) => files('remove', { path: 'day/one' }),
      'done two=old outside=old',
    ],
    [
      'cannot be removed as a whole',
      (files) => files('remove', { path: 'day' }),
      'failed one=old two=old outside=old',
    ],
    [
      'lead to no other file',
      (files) => files('remove', { path: 'day/../../outside' }),
      'failed one=old two=old outside=old',
    ],
    [
      'replace no other file',
      (files) => append(files, 0, '../outside'),
      'failed one=old two=old outside=old',
    ],
    [
      'stay until their successor is complete',
      (files) => append(files, 0),
      'done one=old part=new two=old outside=old',
    ],
    [
      'are replaced then',
      (files) => append(files, 0).then(() => append(files, 3, 'day/one')),
      'done one=newnew two=old outside=old',
    ],
    [
      'are not replaced by a file with a gap',
      (files) => append(files, 0).then(() => append(files, 4, 'day/one')),
      'failed one=old two=old outside=old',
    ],
    [
      'are not written through a link',
      (files, root) => {
        symlinkSync(`${root}/outside`, `${root}/target/day/part`);
        return append(files, 3, 'day/one');
      },
      'failed one=old two=old outside=old',
    ],
  ],
);
