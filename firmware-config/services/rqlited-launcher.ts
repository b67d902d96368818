/**
 * Starts rqlited with the identity of the node's epoch (continuity rule 22). The first line of the epoch file names the
 * Raft directory, the peers to recover with, and flags that override the configured ones (cluster/dr/epoch-state.ts).
 * Without the file, rqlited starts as configured. Pure.
 */
import type { Command } from './service-spec.js';

/** The script is one line, because systemd allows no line breaks. */
const SCRIPT = [
  'set -e; file=$1; launched=$2; data=$3; shift 3; folder=; peers=; flags=',
  '[ ! -e "$file" ] || read -r folder peers flags <"$file"',
  // A directory that has left epoch 0 must never meet the nodes of epoch 0 again.
  '[ -n "$folder" ] || [ ! -e "$data/recovered" ] || { echo "the epoch file $file is missing" >&2; exit 1; }',
  'echo "$folder $peers $flags" >"$launched"; chmod 644 "$launched"',
  '[ -n "$folder" ] || exec "$@" "$data"',
  'data=$data/$folder; mkdir -p "$data/raft"',
  // Recover only once per identity: a second recovery would drop the members that have joined since.
  '[ "$peers" = - ] || [ "$peers" = "$(cat "$data/recovered" 2>/dev/null)" ] || { ' +
    '[ ! -e "$data/raft.db" ] || { echo "$peers" >"$data/raft/peers.json"; sync "$data/raft/peers.json" "$data/raft"; }; ' +
    'echo "$peers" >"$data/recovered"; sync "$data/recovered" "$data"; }',
  'exec "$@" $flags "$data"',
].join('; ');

/** @param command rqlited and its arguments, the last of which is the data directory. */
export function launchRqlited(
  files: { readonly epoch: string; readonly launched: string },
  command: Command,
): Command {
  const data = command.at(-1) ?? '';
  return ['/bin/sh', '-c', SCRIPT, 'sh', files.epoch, files.launched, data, ...command.slice(0, -1)];
}
