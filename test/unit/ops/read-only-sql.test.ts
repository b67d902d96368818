import { opensOtherFile } from '#ops/cli/read-only-sql.js';
import { cases } from '#test/support/cases.js';

// rqlite refuses ATTACH itself only from 10.6 on.
cases("root's query opens another file", opensOtherFile, [
  ['with ATTACH', "ATTACH 'file:db.sqlite?mode=rw' AS copy; INSERT INTO copy.note VALUES ('x')", true],
  ['behind another statement and a comment', "SELECT 1;/* ' */attach'x'AS y", true],
  ['with VACUUM INTO', "VACUUM INTO '/tmp/copy'", true],
  ['not in a text or a name', "SELECT * FROM ticket_attachments WHERE kind = 'attach' -- vacuum", false],
]);
