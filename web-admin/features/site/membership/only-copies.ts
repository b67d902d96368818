/**
 * Finds what the site would give up with a machine (docs/adr/0128). The machine is off and the store may have no quorum,
 * so this reads the local replica and asks the other machines. One that does not respond has no copy.
 */
import { fillText } from '#cluster/base/formats.js';
import { sum } from '#cluster/base/lists.js';
import type { TextTable } from '#cluster/base/text-table.js';
import { LISTED } from '#cluster/store/store.js';
import { DIGITS } from '#ops/backup/target/file-objects.js';
import type { ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';
import { membershipErrors } from '#ops/membership/errors.js';
import type { Params } from '#ops/runner/plan.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import type { Parts } from './feature.js';
import { messages } from './messages.js';
import type { OnlyCopy } from './schemas.js';
import { findExports } from './vault-recovery.js';

/** The queries scan the whole index of the recordings. */
const DEADLINE_MS = 30_000;
/** Without a quorum, a recorder cannot index its latest copies. It is asked about this many parts instead. */
const ASKED_PARTS_MAX = 100;

const UNCOPIED_PARTS = `SELECT part_id AS partId, call_id AS callId, COUNT(*) OVER () AS total /* number */
  FROM recording_parts part
  WHERE EXISTS (SELECT 1 FROM recording_copies WHERE part_id = part.part_id AND holder = ?)
    AND NOT EXISTS (SELECT 1 FROM recording_copies WHERE part_id = part.part_id AND holder IN ${LISTED})
  ORDER BY part_id DESC LIMIT ?` as const;
const UNDECRYPTABLE_PARTS = `SELECT COUNT(*) AS total FROM recording_keys own WHERE vault_id = ?
  AND NOT EXISTS (SELECT 1 FROM recording_keys WHERE part_id = own.part_id AND +fingerprint IN ${LISTED})` as const;

export function collectionsOf({ hooks }: Parts): readonly ImmutableFiles[] {
  return hooks.flatMap(({ backedUpFiles }) => backedUpFiles?.() ?? []);
}

function otherRecorders({ archives }: Parts, hostId: string): Parts['archives']['all'] {
  return archives.all.filter(({ id, status }) => id !== hostId && status !== undefined);
}

async function countRecordings(parts: Parts, hostId: string): Promise<number> {
  // The index still lists the copies of a replaced disk until its successor has copied its first recording.
  const recorders = otherRecorders(parts, hostId).filter(({ status }) => status?.disk.usedBytes !== 0);
  const holders = JSON.stringify(['s3', ...recorders.map(({ id }) => id)]);
  const newest = await parts.store
    .within(DEADLINE_MS)
    .readReplica([UNCOPIED_PARTS, hostId, holders, ASKED_PARTS_MAX]);
  let count = newest[0]?.total ?? 0;
  for (const { callId, partId } of newest) {
    const answers = await Promise.all(recorders.map(({ ask }) => ask('parts', { callId })));
    // A copy that was closed because its recorder fell silent may lack the end.
    const isCopied = answers
      .flatMap((answer) => answer.parts)
      .some(
        ({ manifest }) =>
          manifest.partId === partId && (manifest.endReason ?? 'interrupted') !== 'interrupted',
      );
    if (isCopied) count -= 1;
  }
  return count;
}

type Vault = Vaults['all'][number];

/** Returns the fingerprints of the keys that a vault has now, or undefined if only its exports can tell. */
function findLiveKeys({ status }: Vault): readonly string[] | undefined {
  const isWhole =
    status !== undefined &&
    status.keys.length > 0 &&
    !status.alarms.some(({ code }) => code === 'vaultTokenMissing' || code === 'vaultKeyMissing');
  return isWhole
    ? status.keys.flatMap((key) => (key.destroyedWallMs === null ? key.fingerprint : []))
    : undefined;
}

/**
 * Lists the vaults that outlast a machine, each with the keys that it is known to have. Pure.
 * @param own The machine's vault.
 */
export function listRemainingVaults(
  vaults: readonly Vault[],
  recorders: readonly { readonly id: string; readonly location: string }[],
  own: Vault,
  isRemoval: boolean,
): readonly { readonly id: string; readonly keys?: readonly string[] | undefined }[] {
  // A location's vault goes with its last node, so its export could not be restored anywhere.
  const isKept =
    !isRemoval || recorders.some(({ id, location }) => id !== own.hostId && location === own.location);
  const others = vaults
    .filter((vault) => vault !== own)
    .map((vault) => ({ id: vault.id, keys: findLiveKeys(vault) }));
  return isKept ? [...others, { id: own.id }] : others;
}

async function countUndecryptable(parts: Parts, hostId: string, isRemoval: boolean): Promise<number> {
  const { vaults, archives, store } = parts;
  const own = vaults.all.find((vault) => vault.hostId === hostId);
  if (own === undefined) return 0;
  const listExported = async (id: string) => [
    ...new Set((await findExports(parts, id)).flatMap(({ liveKeys }) => liveKeys)),
  ];
  const keysByVault = await Promise.all(
    listRemainingVaults(vaults.all, archives.all, own, isRemoval).map(
      async ({ id, keys }) => keys ?? listExported(id),
    ),
  );
  const [row] = await store
    .within(DEADLINE_MS)
    .readReplica([UNDECRYPTABLE_PARTS, own.id, JSON.stringify(keysByVault.flat())]);
  const archived = ((await store.port.archive?.list({ series: 'calls' })) ?? []).map(({ tallies }) => {
    const decryptable = keysByVault.map((keys) => sum(keys.map((key) => tallies[key] ?? 0)));
    return Math.max(0, (tallies['parts'] ?? 0) - Math.max(0, ...decryptable));
  });
  return (row?.total ?? 0) + sum(archived);
}

async function countFiles(parts: Parts, collection: ImmutableFiles, hostId: string): Promise<number> {
  const { peers, settings } = parts;
  const { kind } = collection;
  const local = await collection.listLocal();
  const peerIds = new Set(otherRecorders(parts, hostId).map(({ id }) => id));
  peerIds.delete(settings.node);
  // A node that is about to be reset asks about its own files. Otherwise a local copy settles the question.
  const isInDoubt = (sha256: string): boolean => local.has(sha256) === (hostId === settings.node);
  let count = 0;
  for (const firstDigit of DIGITS) {
    const files = await collection.list(firstDigit);
    const unconfirmed = new Set(
      files.flatMap(({ sha256, removedWallMs }) =>
        removedWallMs === null && isInDoubt(sha256) ? sha256 : [],
      ),
    );
    for (const peerId of peerIds) {
      if (unconfirmed.size === 0) break;
      const held = await peers
        .command(peerId, 'admin', 'listLocalFiles', { kind, firstDigit })
        .catch(() => undefined);
      if (held === undefined) peerIds.delete(peerId);
      for (const sha256 of held ?? []) unconfirmed.delete(sha256);
    }
    count += unconfirmed.size;
  }
  return count;
}

/** @throws STORE_... */
export async function findUncopiedFiles(parts: Parts, hostId: string): Promise<readonly OnlyCopy[]> {
  if (!parts.archives.all.some(({ id }) => id === hostId)) return [];
  const counted = collectionsOf(parts).map(async (collection) => ({
    kind: collection.kind,
    count: await countFiles(parts, collection, hostId),
  }));
  return (await Promise.all(counted)).filter(({ count }) => count > 0);
}

/** @throws STORE_..., and the errors of a recorder that fails meanwhile. */
export async function findOnlyCopies(parts: Parts, hostId: string, isRemoval: boolean): Promise<OnlyCopy[]> {
  const { archives, vaults, store } = parts;
  await Promise.all([archives.refresh(), vaults.refresh()]);
  const unmerged = await store.readReplica([
    "SELECT epoch FROM site_merges WHERE node_id = ? AND state = 'pending'",
    hostId,
  ]);
  return [
    { kind: 'keys', count: await countUndecryptable(parts, hostId, isRemoval) },
    { kind: 'recordings', count: await countRecordings(parts, hostId) },
    ...(await findUncopiedFiles(parts, hostId)),
    { kind: 'unmerged', count: unmerged.length },
  ].filter(({ count }) => count > 0);
}

/**
 * @returns The parameter that puts an accepted loss into the operation's audit entry.
 * @throws HOST_HAS_ONLY_COPY, also if the check fails.
 */
export async function checkCopies(
  parts: Parts,
  hostId: string,
  isRemoval: boolean,
  acceptsLoss = false,
): Promise<Params> {
  const copies = await findOnlyCopies(parts, hostId, isRemoval).catch((error: unknown) => {
    parts.log.warn({ err: error, hostId }, 'cannot tell whether a machine has the only copy of anything');
    return [{ kind: 'unknown', count: 1 }];
  });
  if (copies.length === 0) return {};
  const texts: TextTable = messages;
  const list = copies
    .map(({ kind, count }) =>
      fillText((texts[`onlyCopy.${kind}`] ?? messages['onlyCopy.unknown']).en, { count: String(count) }),
    )
    .join('; ');
  if (!acceptsLoss) throw membershipErrors.HOST_HAS_ONLY_COPY({ hostId, list });
  return { acceptedLoss: list };
}
