/**
 * Gives a joining machine the site's release (ADR 62). The link to the active release moves last, so after any
 * interruption the machine's own release starts again and repeats what is left.
 */
import { appendFile, rm, stat } from 'node:fs/promises';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { hashFile } from '#cluster/base/sha256.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { ReleaseOffer } from '../membership/contract.js';
import { membershipErrors } from '../membership/errors.js';
import { applicantOf, connectToSponsor, type ApplicantOptions } from '../membership/join-client.js';
import { parseToken } from '../membership/token.js';
import { updateAppliance } from '../upgrade/debian-updates.js';
import { installPackage, replaceLink } from '../upgrade/install-package.js';
import { verifyPackage } from '../upgrade/upgrade-files.js';
import type { ReleaseProgress } from './contract.js';

export interface AdoptOptions extends ApplicantOptions {
  /** What the site must answer, from `siteProofOf`. */
  readonly siteProof: string;
  readonly node: NodeConfig;
  /** For the download. What an earlier attempt has left there is continued. */
  readonly path: string;
  /** @throws COMMAND_FAILED */
  readonly run: (...command: [string, ...string[]]) => Promise<string>;
  readonly onProgress: (progress: ReleaseProgress) => void;
}

type ReadChunk = (offset: number) => Promise<{ readonly base64: string }>;

async function download(offer: ReleaseOffer, read: ReadChunk, options: AdoptOptions): Promise<void> {
  const { version, bytes, sha256 } = offer;
  const { path, onProgress } = options;
  const keptBytes = (await stat(path).catch(() => undefined))?.size ?? 0;
  for (let offset = keptBytes; offset < bytes;) {
    onProgress({ version, percent: Math.floor((100 * offset) / bytes) });
    const chunk = Buffer.from((await read(offset)).base64, 'base64');
    if (chunk.length === 0) break;
    await appendFile(path, chunk, { mode: 0o600 });
    offset += chunk.length;
  }
  if ((await hashFile(path)) === sha256) return;
  await rm(path);
  if (keptBytes === 0) throw new Error('the package changed during the download');
  // The kept part was of another release, or a power cut has damaged it.
  await download(offer, read, options);
}

async function install(version: string, { node, path, run, onProgress }: AdoptOptions): Promise<void> {
  onProgress({ version, percent: 100 });
  // A site with a dead node cannot upgrade, so a newer spare must step back.
  const problem = await verifyPackage(node, path, { mayBeOlder: true }).then(
    (signed) => (signed === version ? undefined : `the package is of release ${signed}`),
    describeErrorChain,
  );
  if (problem !== undefined) throw membershipErrors.JOIN_RELEASE_REFUSED({ version, problem });
  const release = `${node.paths.wardline}-releases/${version}`;
  await installPackage(path, run);
  await updateAppliance(release, run);
  // A release that cannot run here would leave the machine without a wizard.
  await run(`${release}/bin/wardline`, '--help');
  await replaceLink(node.paths.wardline, release);
  await rm(path);
}

/**
 * Downloads, verifies, installs and activates the site's release, unless the machine has it.
 * @returns Whether the active release has changed. The caller must then restart.
 * @throws JOIN_..., PKI_PEER_UNREACHABLE
 */
export async function adoptRelease(options: AdoptOptions): Promise<boolean> {
  const sponsor = await connectToSponsor(parseToken(options.token));
  const offer = await sponsor('offerRelease', applicantOf(options));
  if (offer === null) return false;
  if (offer.siteProof !== options.siteProof)
    throw membershipErrors.JOIN_TOKEN_INVALID({ problem: 'it does not lead to the site of this join key' });
  try {
    await download(offer, (offset) => sponsor('readRelease', { ...applicantOf(options), offset }), options);
    await install(offer.version, options);
  } catch (error) {
    if (isOperatingError(error) && error.code !== 'COMMAND_FAILED') throw error;
    throw membershipErrors.JOIN_RELEASE_FAILED(
      { version: offer.version, problem: describeErrorChain(error) },
      error,
    );
  }
  return true;
}
