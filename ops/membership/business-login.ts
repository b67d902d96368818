/**
 * Moves the business process to its own store login after an upgrade from 1.0, where it shared call control's. The
 * leader checks a forwarded request against its own users, so the new login is safe only once no node runs 1.0 or can
 * roll back to it. Until then, the process borrows call control's password.
 */
import { findFileText } from '#cluster/base/durable-file.js';
import { isUnsettled } from '#cluster/contracts/upgrade.js';
import { rqlitedFiles, storeLogin } from '#firmware-config/paths/store-files.js';
import type { RenderedFile } from '#firmware-config/render/render-node.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { attemptFile, StateFile } from './state-files.js';

/** Precedes the borrowed password in its file (see `readLogin`). */
const BORROWED = 'calls:';

export const mustBorrowFile = (node: NodeConfig): StateFile<boolean> => new StateFile(node, 'borrowed-login');

/** Whether this host's store users were issued by 1.0. */
export async function lacksBusinessUser(node: NodeConfig): Promise<boolean> {
  return (await findFileText(rqlitedFiles(node).users))?.includes('"business') === false;
}

/** Whether this node's rqlited has the user, and no rollback can take it away. */
export async function acceptsBusinessLogin(node: NodeConfig): Promise<boolean> {
  const attempt = await attemptFile(node).find();
  const mayRollBack = attempt !== undefined && (isUnsettled(attempt) || attempt.phase === 'confirmed');
  return !mayRollBack && !(await lacksBusinessUser(node));
}

export async function isLoginBorrowed(node: NodeConfig): Promise<boolean> {
  return (await findFileText(storeLogin(node, 'business').password))?.startsWith(BORROWED) === true;
}

/** Returns a host's issued files, with the login that the business process must use now. */
export async function withBusinessLogin(
  node: NodeConfig,
  files: readonly RenderedFile[],
): Promise<readonly RenderedFile[]> {
  const lent = files.find(({ path }) => path === storeLogin(node, 'calls').password);
  if (lent === undefined || (await mustBorrowFile(node).find()) !== true) return files;
  const { password } = storeLogin(node, 'business');
  return files.map((file) => (file.path === password ? { ...file, content: BORROWED + lent.content } : file));
}
