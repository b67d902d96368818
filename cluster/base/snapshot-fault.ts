/**
 * Before 8.30.5, rqlited empties its write-ahead log for a snapshot even if it then cannot save that snapshot, as happens
 * while it sends one to a slow node. Later snapshots lack those pages, so the next restart loses acknowledged rows
 * (rqlite pull request 1905). A full snapshot repairs this, as long as rqlited has not restarted. Pure.
 */

/** Matches `rqlited -version` of the affected releases, also as a POSIX ERE. The build from npm reports only "8". */
export const FAULTY_RQLITED = /rqlited v?([0-7][. ]|8 |8[.][12]?[0-9][.]|8[.]30[.][0-4][^0-9])/;

/** While this file exists in the Raft directory, the next snapshot is a full one. rqlited then deletes it. */
export const FULL_SNAPSHOT_FLAG = 'rsnapshots/FULL_NEEDED';
