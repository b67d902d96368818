/** Which logs of a snapshot may be applied to its database (docs/adr/0161). */
import { inflateSync } from 'node:zlib';
import { parseWal } from '#cluster/store/snapshots/wal.js';
import { cases } from '#test/support/cases.js';

/** What SQLite 3.40.1 wrote with pages of 512 bytes for `CREATE TABLE t(n)` (two frames) and one `INSERT` (one frame). */
const WAL = inflateSync(
  Buffer.from(
    'eNozr2drYtB9JMHAwMQAAqZHj71MW6Wdtm/iCY87072CgUKMyOLscsd+6Nr+swgO9MksSVVIyy/KTSxRMAbqZmJicFBQYIAYBDEMAkD6WdD4hAATg14yIy9IMeN9' +
      'BiAaBfQF8oxs4vz8jPoliUk5qSUlTM5Bro4hrgohjk4+rgolGnmasHiGpYsHlmYfQ7KnHuRlQIv9UTDSAEq6aJizzF7a29QDkpf/MADRKBhpCYKRiRMA7WU1FQ==',
    'base64',
  ),
);
const frameStart = (frame: number): number => 32 + frame * (24 + 512);
const flip = (at: number): Buffer => Buffer.from(WAL.map((byte, place) => (place === at ? byte ^ 1 : byte)));

function describe(wal: Buffer): string {
  const changes = parseWal(wal);
  if (changes === undefined) return 'refused';
  const pages = changes.pages.map(({ position, content }) => `${position}+${content.length}`);
  return `${String(changes.pages[0]?.content.subarray(0, 6))} ${pages.join(' ')} of ${changes.bytes}`;
}

cases('a write-ahead log', describe, [
  ['gives its pages and the size of the database', WAL, 'SQLite 0+512 512+512 512+512 of 1024'],
  ['may end at any commit', WAL.subarray(0, frameStart(2)), 'SQLite 0+512 512+512 of 1024'],
  ['must not end inside a transaction', WAL.subarray(0, frameStart(1)), 'refused'],
  ['must not end inside a frame', WAL.subarray(0, -8), 'refused'],
  ['must have a frame', WAL.subarray(0, frameStart(0)), 'refused'],
  ['must not be zeros', Buffer.alloc(WAL.length), 'refused'],
  ['is refused for a damaged header', flip(13), 'refused'],
  ['is refused for a damaged page number', flip(frameStart(1) + 3), 'refused'],
  ['is refused for a damaged page', flip(WAL.length - 1), 'refused'],
  ['is refused for a damaged checksum', flip(frameStart(2) + 16), 'refused'],
]);
