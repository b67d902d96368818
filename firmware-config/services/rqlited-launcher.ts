/**
 * Starts rqlited with the identity of the node's epoch (continuity rule 22). The first line of the epoch file names the
 * Raft directory, the peers to recover with, and flags that override the configured ones (cluster/dr/epoch-state.ts).
 * Its third line has the flags of a learner. Without the file, rqlited starts as configured.
 * It runs only while its disk has room (docs/adr/0088). Pure.
 */
import { FAULTY_RQLITED, FULL_SNAPSHOT_FLAG } from '#cluster/base/snapshot-fault.js';
import { STORE_RESERVE } from '#cluster/base/store-reserve.js';
import type { Command } from './service-spec.js';

/**
 * Asks a faulty rqlited for a full snapshot whenever it logs a failed one. This races with the next snapshot, so it does
 * not make those versions fit for production. The log goes through a FIFO, so that rqlited stays the main process, and
 * the reader ignores signals, so that rqlited can log until it has stopped.
 */
const GUARD = [
  `"$1" -version 2>&1 | grep -Eq "${FAULTY_RQLITED.source}" || return 0`,
  'log=$launched.log; rm -f "$log"; mkfifo "$log"',
  '(set +e; trap "" HUP INT PIPE TERM; while IFS= read -r line; do case $line in *"nothing new"*) ;; ' +
    `*"failed to take snapshot"*) true >"$data/${FULL_SNAPSHOT_FLAG}" ;; esac; ` +
    'printf "%s" "$line"; echo; done <"$log" >&2) & exec 2>"$log"',
  'rm "$log"',
].join('; ');

/** Succeeds if the free space is at least the given percentage of the reserve. Leaves the disk's figures in variables. */
const HAS_ROOM = [
  'set -- "$1" $(stat -f -c "%a %b %S" "$data")',
  'blocks=$3; unit=$4',
  `reserve=$(($3 * $4 * ${String(STORE_RESERVE.percent)} / 100))`,
  `[ $reserve -lt ${String(STORE_RESERVE.bytesMax)} ] || reserve=${String(STORE_RESERVE.bytesMax)}`,
  '[ $(($2 * $4)) -ge $((reserve * $1 / 100)) ]',
].join('; ');

/**
 * Calls statfs(2) twice a second, and returns as soon as there is anything for `has_room` to look at. The shell would start two
 * programs for each measurement, which costs ten times as much. Every Debian system has Perl (package perl-base).
 *
 * Only `has_room` decides. This fails at once on an architecture that it does not know, and returns after one pause if its
 * size of the disk differs from that of `has_room`, so it cannot hide a full disk by misreading the result.
 */
const AWAIT_CHANGE = [
  '($pid, $path, $blocks, $least) = @ARGV',
  '$statfs = { x86_64 => 137, aarch64 => 43 }->{$Config{archname} =~ s/-.*//r} or exit 1',
  '$result = " " x 256',
  'do { select undef, undef, undef, 0.5',
  'kill(0, $pid) && syscall($statfs, $path, $result) == 0 or exit',
  '($total, $free) = unpack "x16 Q x8 Q", $result } while $total == $blocks && $free > $least',
].join('; ');

/**
 * Waits for free space, and kills rqlited as soon as that runs low or can no longer be measured. A clean stop could take a
 * snapshot, which would make a skipped write permanent. The next start applies the Raft log again.
 */
const WATCH_DISK = [
  'has_room 150 || { echo "the disk of the store is almost full; waiting for free space in $data" >&2; ' +
    'until has_room 150; do sleep 0.5; done; }',
  `(trap 'kill -KILL $$ 2>&-' EXIT; while has_room 100; do ` +
    `perl -MConfig -e '${AWAIT_CHANGE}' $$ "$data" $blocks $((reserve / unit)) || sleep 0.5; ` +
    'kill -0 $$ 2>&- || exit; done; ' +
    'echo "the disk of the store is almost full; stopping rqlited" >&2) & :',
].join('; ');

/**
 * From 8.30.0 on, each rqlited gathers statistics for the query planner by itself. Replicas would then differ in their schema
 * and in their plans, and so in the rows that a write with a LIMIT changes. Earlier versions reject the flag.
 */
const NO_STATISTICS = '! "$1" -h 2>&1 | grep -q auto-optimize-int || flags="$flags -auto-optimize-int=0h"';

/**
 * The Raft ID ends in a random tag that is kept in the Raft directory, so a store that has lost its state has lost its
 * ID too (docs/adr/0126). Unless the site is being founded, it starts as a learner. cluster/dr/member-files.ts writes the
 * orders. The new tag is written after the old files have been moved, so a power cut in between repeats the move.
 */
const CHOOSE_MEMBER = [
  'orders=${file%/*}; tag=$(cat "$data/tag" 2>/dev/null || echo original)',
  'is_ordered() { [ "$(cat "$orders/$1" 2>/dev/null)" = "$tag" ]; }',
  'new_tag() { tag=$(od -An -N4 -tx4 /dev/urandom | tr -d " "); echo "$tag" >"$data/tag.new"',
  'sync "$data/tag.new" "$data"; mv "$data/tag.new" "$data/tag"; sync "$data"; }',
  'is_lost() { [ ! -s "$data/raft.db" ] && { [ -n "$folder" ] || [ -e "$orders/founded" ]; }; }',
  'if [ "$learner" != - ] && { is_ordered rebuild || is_lost; }',
  // Only the last unverified copy is kept, because a learner may be rebuilt many times.
  'then aside=$root/set-aside/$tag; [ ! -e "$data/learner" ] || { aside=$root/set-aside/learner; rm -rf "$aside"; }',
  'for entry in "$data"/*; do case ${entry##*/} in "*"|tag|learner|raft|epoch-*|set-aside|lost+found) ;; ' +
    '*) mkdir -p "$aside"; mv --backup=numbered "$entry" "$aside/" ;; esac; done',
  'rm -f "$data/raft/peers.json"; true >"$data/learner"; new_tag',
  'elif [ ! -s "$data/raft.db" ] && [ ! -e "$data/rsnapshots" ]; then new_tag; fi',
  '! is_ordered accept || rm -f "$data/learner"',
  // Bootstrapping ends without a join if a last heartbeat for the replaced member arrives, which leaves the node without a vote.
  'if is_ordered accept && [ -z "$folder" ] && [ "$learner" != - ]',
  'then case "$*" in *" -bootstrap-expect"*) flags=${learner#*-raft-non-voter} ;; esac; fi',
  'role=member; [ ! -e "$data/learner" ] || role=learner',
  '[ $role = member ] || [ -n "$learner" ] || { echo "waiting for the node service to update $file" >&2; exit 1; }',
  '[ $role = member ] || [ "$learner" = - ] || flags="$flags $learner"',
].join('; ');

/** If a flag is repeated, its last value counts. */
const READ_IDENTITY = [
  'last=; join=; id=; address=',
  'for word in "$@" $flags; do case $last in -join|-node-id|-raft-adv-addr) word=$last=$word ;; esac; last=$word',
  'case $word in -join=*) join=$word ;; -node-id=*) id=$word ;; -raft-adv-addr=*) address=$word ;; esac; done',
  '[ "$tag" = original ] || { [ -n "$folder" ] || id=$id.0; id=$id.$tag; flags="$flags $id"; }',
  'echo "${id#*=} $tag $role" >"$launched.new"; chmod 644 "$launched.new"; mv "$launched.new" "$launched.member"',
].join('; ');

/**
 * Makes the node the sole voter, once in each epoch: a second recovery would drop the members that have joined since. The
 * peers are therefore compared only up to their first comma, which leaves out the address.
 */
const RECOVER = [
  'recovered=$(cat "$data/recovered" 2>/dev/null || true)',
  'if [ "${peers:--}" != - ] && [ "${peers%%,*}" != "${recovered%%,*}" ]',
  'then if [ -s "$data/raft.db" ] && [ $role = member ]',
  `then printf '[{"id":"%s","address":"%s","non_voter":false}]' "\${id#*=}" "\${address#*=}" >"$data/raft/peers.json"`,
  'sync "$data/raft/peers.json" "$data/raft"; fi',
  'echo "$peers" >"$data/recovered"; sync "$data/recovered" "$data"; fi',
].join('; ');

/**
 * From 8.37.1 on, the only member of a cluster exits if it is started with `-join`, as the first node is when its site grows.
 * A node that has run without `-join` is a member under that ID and address, so it never needs to join under them.
 */
const NO_NEEDLESS_JOIN = [
  'if [ "$id $address" = "$(cat "$data/sole-member" 2>/dev/null)" ] && [ -e "$data/raft.db" ]',
  'then flags="$flags -bootstrap-expect=0 -join="',
  'elif [ -z "$join" ] || [ "$join" = -join= ]',
  'then echo "$id $address" >"$data/sole-member"; sync "$data/sole-member" "$data"',
  'else rm -f "$data/sole-member"; fi',
].join('; ');

/**
 * A stop in the middle of a snapshot can leave files that rqlited cannot start with (docs/adr/0161). The repair runs unless there is
 * just one finished snapshot, and nothing is kept of an earlier repair. V8 must not compile, because the unit forbids executable memory.
 */
const REPAIR_SNAPSHOTS = [
  'is_tidy() { set -- "$data"/rsnapshots/[0-9]*; [ ! -e "$1" ] || ' +
    `{ [ $# = 2 ] && [ -s "$1.db" ] && grep -qs '"Size":[1-9][0-9]*}' "$1/meta.json"; }; }`,
  'kept=$root/set-aside/snapshots; confirmed=$(cat "$orders/sole-voter" 2>/dev/null || true); report=',
  '{ is_tidy && [ ! -e "$kept" ]; } || ' +
    'report=$("$node" --jitless "$repair" "$data" "$kept" "${id#*=}" "${address#*=}" "$confirmed") || true',
  'echo "$report" >"$launched.new"; chmod 644 "$launched.new"; mv "$launched.new" "$launched.snapshot"',
  // rqlited would start from the database alone, and lack those changes.
  'for wal in "$data"/rsnapshots/*.db-wal; do [ ! -s "$wal" ] || [ ! -e "${wal%-wal}" ] || ' +
    '{ echo "the changes in $wal could not be applied" >&2; exit 1; }; done',
].join('; ');

/**
 * rqlited 8 never flushes the data of a snapshot, so a power cut would take rows that the Raft log no longer replays. Files inherit
 * the attribute that makes their writes synchronous. That is slow for a whole database, so a learner, which can be rebuilt, does without
 * it, and a recovery, which a promotion waits for, is flushed when it has ended.
 */
const SYNC_SNAPSHOTS = [
  '[ ! -e "$data/raft/peers.json" ] || chattr -S "$data/rsnapshots" 2>/dev/null || true',
  '([ $role = member ] || exit; until [ -d "$data/rsnapshots" ] && [ ! -e "$data/raft/peers.json" ]',
  'do sleep 0.5; kill -0 $$ 2>&- || exit; done',
  'chattr +S "$data/rsnapshots" 2>/dev/null || echo "the file system cannot protect the snapshots from a power cut" >&2',
  'set +e; chattr +S "$data"/rsnapshots/*.db 2>/dev/null; sync "$data"/rsnapshots/*.db 2>/dev/null) & :',
].join('; ');

/** The script is one line, because systemd allows no line breaks. */
const SCRIPT = [
  'set -e; file=$1; launched=$2; root=$3; data=$3; learner=$4; node=$5; repair=$6; shift 6; folder=; peers=; flags=',
  `guard() { ${GUARD}; }; has_room() { ${HAS_ROOM}; }`,
  '[ ! -e "$file" ] || { read -r folder peers flags; read -r state || true; [ -z "$folder" ] || read -r learner || true; } <"$file"',
  // A directory that has left epoch 0 must never meet the nodes of epoch 0 again.
  '[ -n "$folder" ] || [ ! -e "$data/recovered" ] || { echo "the epoch file $file is missing" >&2; exit 1; }',
  'echo "$folder $peers $flags" >"$launched"; chmod 644 "$launched"; mkdir -p "$data"',
  // A recovery would replay the log on top of what an interrupted one has left. The others are copies that only take up room.
  'for name in recovery.db rqlite-restore- rqlite-backup- rqlite-boot- rqlite-vacuum-; do rm -f "$data/$folder/$name"*; done',
  WATCH_DISK,
  '[ -z "$folder" ] || { data=$data/$folder; mkdir -p "$data/raft"; }',
  CHOOSE_MEMBER,
  READ_IDENTITY,
  REPAIR_SNAPSHOTS,
  RECOVER,
  SYNC_SNAPSHOTS,
  NO_STATISTICS,
  NO_NEEDLESS_JOIN,
  'guard "$1"; exec "$@" $flags "$data"',
].join('; ');

export interface LauncherFiles {
  readonly epoch: string;
  readonly launched: string;
  /** Node.js, and the program of cluster/store/snapshots/repair-main.ts. */
  readonly node: string;
  readonly repair: string;
}

/**
 * @param command rqlited and its arguments, the last of which is the data directory.
 * @param learnerFlags The result of `renderLearnerFlags` for the first epoch.
 */
export function launchRqlited(files: LauncherFiles, command: Command, learnerFlags = '-'): Command {
  const data = command.at(-1) ?? '';
  return [
    '/bin/sh',
    '-c',
    SCRIPT,
    'sh',
    files.epoch,
    files.launched,
    data,
    learnerFlags,
    files.node,
    files.repair,
    ...command.slice(0, -1),
  ];
}
