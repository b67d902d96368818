/** Tests a share from every full node that responds, because a server admits its clients one by one. */
import { badField } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { ShareLocation } from '#cluster/contracts/share.js';
import { backupHints } from '#ops/backup/hints.js';
import { testShare } from '#ops/backup/share/share-target.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import type { Parts } from './feature.js';

/** @throws PANEL_BAD_REQUEST, also from a node whose release knows no shares. */
export async function checkShare(
  { peers }: Parts,
  services: TargetServices,
  location: ShareLocation,
): Promise<void> {
  const { nodeId } = services.host;
  const isSmb = location.kind === 'smb';
  // One after the other, so that a wrong password is tried only once and does not lock the account.
  for (const id of [nodeId, ...(await services.copies.describePeers()).keys()]) {
    const { failure } = await (id === nodeId
      ? testShare(services, location)
      : peers.command(id, 'admin', 'testShare', { location }));
    if (failure === undefined) continue;
    const values = { node: id.toUpperCase() };
    const fixes = {
      unreachable: fillHint(backupHints.shareUnreachable, values),
      unsupported: fillHint(backupHints.shareUnsupported, values),
      denied: isSmb ? fillHint(backupHints.shareLogin, values) : fillHint(backupHints.shareExport, values),
      missing: fillHint(backupHints.shareMissing, values),
      unwritable: fillHint(backupHints.shareUnwritable, values),
    };
    throw badField(
      isSmb && failure.cause === 'denied' ? 'password' : 'share',
      failure.detail,
      fixes[failure.cause],
    );
  }
}
