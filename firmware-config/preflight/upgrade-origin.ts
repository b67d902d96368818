/**
 * Refuses a machine that has release 1.0, or that still relies on a mode which 1.1 kept for 1.0 (docs/adr/0096).
 * Releases 1.0 and 1.1 show the last 600 characters of a refusal, so the texts are short.
 */
import { existsSync } from 'node:fs';
import { readlink } from 'node:fs/promises';
import { basename } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { defineErrors } from '#cluster/base/errors.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import { panelFiles } from '../paths/panel-files.js';
import { rqlitedFiles, storeLogin } from '../paths/store-files.js';
import type { NodeConfig } from '../schema/node.js';

export const originErrors = defineErrors({
  UPGRADE_RELEASE_TOO_OLD: {
    message: 'this machine has Wardline 1.0, and upgrades start at 1.1',
    action: 'Upgrade the site to 1.1 first. Nothing was changed.',
    retryable: false,
    note: '[Upgrade to 1.1 first](administrator/upgrade.md#upgrades-start-at-11).',
  },
  UPGRADE_LEFTOVERS: {
    message: 'the upgrade from 1.0 is unfinished: {steps}',
    action: 'Do this on release 1.1, then upgrade again.',
    retryable: false,
  },
});

/** Release 1.0 had no store user for the business process. */
export async function hasStoreUsersOf10(node: NodeConfig): Promise<boolean> {
  return (await findFileText(rqlitedFiles(node).users))?.includes('"business') === false;
}

async function isRelease10(node: NodeConfig): Promise<boolean> {
  const active = basename(await readlink(node.paths.wardline).catch(() => ''));
  const { accountsCache, sealedRows } = panelFiles(node);
  // On a site that was installed by hand, the link may already name the new release.
  return active.startsWith('1.0.') || (existsSync(accountsCache) && !existsSync(sealedRows));
}

async function areRowsUnsealed(node: NodeConfig, clock: Clock): Promise<boolean> {
  const { folder, sealedRows } = panelFiles(node);
  const path = `${sealedRows}/state.json`;
  return existsSync(path) && (await runAsOwner(folder, ['cat', path], { clock })).includes('"phase":"open"');
}

async function findLeftovers(node: NodeConfig, clock: Clock): Promise<readonly string[]> {
  const { folder, hospitalCertificate } = panelFiles(node);
  const password = await findFileText(storeLogin(node, 'business').password);
  const checks = [
    [await areRowsUnsealed(node, clock), 'start every panel and wait until the accounts are sealed'],
    [
      password?.startsWith('calls:') === true || (await hasStoreUsersOf10(node)),
      'start every machine and wait for the new store logins',
    ],
    [
      existsSync(`${folder}/hospital-certificate.pem`) && !existsSync(hospitalCertificate),
      `install the panel's certificate as ${hospitalCertificate}`,
    ],
  ] as const;
  return checks.filter(([isLeft]) => isLeft).map(([, step]) => step);
}

/**
 * Passes on a machine that has never run Wardline.
 * @param findMore Returns further steps that the site must take first.
 * @throws UPGRADE_RELEASE_TOO_OLD, UPGRADE_LEFTOVERS
 */
export async function assertUpgradable(
  node: NodeConfig,
  clock: Clock,
  findMore?: () => Promise<readonly string[]>,
): Promise<void> {
  if (await isRelease10(node)) throw originErrors.UPGRADE_RELEASE_TOO_OLD();
  const steps = [...(await findLeftovers(node, clock)), ...((await findMore?.()) ?? [])];
  if (steps.length > 0) throw originErrors.UPGRADE_LEFTOVERS({ steps: steps.join('; ') });
}
