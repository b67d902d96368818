/**
 * The join tokens that were created on this node. The panel can create a token and admit its machine, but the machine
 * must also know the site's join key, which the panel never sees. Calls must not overlap.
 */
import { randomBytes } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { findFileText } from '#cluster/base/durable-file.js';
import type { Clock } from '#cluster/base/clock.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import { hashFile, sha256Of } from '#cluster/base/sha256.js';
import type { InvitationRequest, InvitationStatus } from '#cluster/contracts/membership.js';
import { getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { findActivePackage, readPackageChunk } from '../release/package-files.js';
import type { Admission, JoinContract, ReleaseOffer, Versions } from './contract.js';
import { membershipErrors } from './errors.js';
import { admitHost, planSite } from './grow-site.js';
import { isClaimProven, siteProofOf, type JoinClaim } from './join-key.js';
import {
  fingerprintOfPem,
  getFullState,
  mapKeys,
  StateFile,
  stateFile,
  stateFor,
  toPublicPem,
  type FullState,
  type HostKeys,
} from './state-files.js';
import { formatToken, pinOf, verificationWords, type SponsorIdentity } from './token.js';

type Applicant = ParamsOf<JoinContract['join']>;

interface Invitation extends Omit<InvitationStatus, 'takesKeys'> {
  readonly request: InvitationRequest;
  readonly secretHash: string;
  /** The keys of the machine that has used the token. */
  readonly publicKeys?: HostKeys;
  readonly versions?: Versions;
}

export interface InvitationsOptions {
  readonly node: NodeConfig;
  readonly readVersions: () => Promise<Versions>;
  /** Whether the host service of an admitted host responds. */
  readonly isRunning: (hostId: string) => Promise<boolean>;
  readonly clock: Clock;
}

/** The files in the config folder that a new full node starts from. */
export const SEED_FILES = ['telephony.json', 'routing.json', 'trunk-password'];

const VALID_MS = 30 * 60_000;
/** An expired token is remembered for this long, so that its user gets a precise error. */
const REMEMBERED_MS = 86_400_000;
const RENEWAL_INTERVAL_MS = 60_000;
const CLOCK_TOLERANCE_MS = 60_000;

export class Invitations {
  readonly #options: InvitationsOptions;
  readonly #file: StateFile<readonly Invitation[]>;

  constructor(options: InvitationsOptions) {
    this.#options = options;
    this.#file = new StateFile(options.node, 'invitations');
  }

  /** Includes those that expired recently. */
  async list(): Promise<readonly InvitationStatus[]> {
    return (await this.#read()).map(({ invitationId, kind, host, state, expiresWallMs, words, request }) => ({
      invitationId,
      kind,
      host,
      state,
      expiresWallMs,
      words,
      ...(request.takesKeys === true && { takesKeys: true }),
    }));
  }

  async identity(): Promise<SponsorIdentity> {
    const { node } = this.#options;
    const { secrets, publicKeys } = await getFullState(node);
    const fingerprint = fingerprintOfPem(publicKeys[node.nodeId]?.host ?? '');
    return { hostId: node.nodeId, ca: secrets.ca.certificate, fingerprint };
  }

  /**
   * Creates a token, and withdraws any earlier one for the same host.
   * @throws CONFIG_INVALID, JOIN_HOST_RUNNING, SITE_NOT_MANAGED
   */
  async create(
    request: InvitationRequest,
  ): Promise<{ invitationId: string; token: string; expiresWallMs: number }> {
    const { node, clock } = this.#options;
    const { site } = await getFullState(node);
    const { id, location, role, address } = getHost(await planSite(site, request), request.hostId);
    if (request.kind === 'replacement') await this.#assertOff(id);
    const secret = randomBytes(16).toString('hex');
    const invitation: Invitation = {
      invitationId: randomBytes(8).toString('hex'),
      kind: request.kind,
      host: { id, location, role, address },
      state: 'issued',
      expiresWallMs: Math.floor(clock.wallMs()) + VALID_MS,
      words: '',
      request,
      secretHash: sha256Of(secret),
    };
    await this.#save(invitation);
    const own = getHost(site, node.nodeId);
    const pin = pinOf(await this.identity());
    const token = formatToken({ address: own.address, port: site.ports.host, secret, pin });
    return { invitationId: invitation.invitationId, token, expiresWallMs: invitation.expiresWallMs };
  }

  async remove(invitationId: string): Promise<void> {
    await this.#file.write((await this.#read()).filter((one) => one.invitationId !== invitationId));
  }

  /** @throws The errors of `join`, with JOIN_NO_PACKAGE instead of JOIN_VERSION_MISMATCH. */
  async offerRelease(applicant: Applicant): Promise<ReleaseOffer | null> {
    const { state, claim } = await this.#authenticate(applicant);
    const { wardline: version } = await this.#options.readVersions();
    if (applicant.versions.wardline === version) return null;
    const path = await this.#getPackage();
    return {
      version,
      bytes: (await stat(path)).size,
      sha256: await hashFile(path),
      siteProof: siteProofOf(state.secrets.joinVerifier, claim),
    };
  }

  /** @throws The errors of `offerRelease`. */
  async readRelease(applicant: Applicant, offset: number): Promise<{ readonly base64: string }> {
    const { invitation } = await this.#authenticate(applicant);
    // A download over a slow WAN must not use up the token's time.
    const expiresWallMs = Math.floor(this.#options.clock.wallMs()) + VALID_MS;
    if (expiresWallMs - invitation.expiresWallMs > RENEWAL_INTERVAL_MS)
      await this.#save({ ...invitation, expiresWallMs });
    return readPackageChunk(await this.#getPackage(), offset);
  }

  /** @throws The errors of `join`, and CONFIG_INVALID if the site has changed since the token was created. */
  async preview(applicant: Applicant): Promise<{ hostId: string; site: Site }> {
    const { invitation, state } = await this.#authenticate(applicant);
    await this.#assertRelease(applicant.versions);
    const site = isAdmitted(state, invitation) ? state.site : await planSite(state.site, invitation.request);
    return { hostId: invitation.host.id, site };
  }

  /** @throws JOIN_TOKEN_..., JOIN_KEY_WRONG, JOIN_VERSION_MISMATCH, JOIN_DEBIAN_MISMATCH, JOIN_CLOCK_WRONG */
  async join(applicant: Applicant): Promise<Admission | null> {
    const { node, clock } = this.#options;
    const { invitation, state, publicKeys } = await this.#authenticate(applicant);
    await this.#assertRelease(applicant.versions);
    // The site may have been upgraded while the machine was waiting, and the machine has followed it.
    const hasFollowed =
      invitation.state === 'waiting' && invitation.versions?.wardline !== applicant.versions.wardline;
    if (invitation.state === 'issued' || hasFollowed) {
      const words = verificationWords(invitation.secretHash, publicKeys);
      await this.#save({ ...invitation, state: 'waiting', words, publicKeys, versions: applicant.versions });
    }
    if (invitation.state !== 'released') return null;
    // The machine may have been replaced in its turn.
    if (!isAdmitted(state, invitation)) throw membershipErrors.JOIN_TOKEN_EXPIRED();
    const seeds: Record<string, string> = {};
    for (const name of invitation.host.role === 'full' ? SEED_FILES : []) {
      const content = await findFileText(`${node.paths.config}/${name}`);
      if (content !== undefined) seeds[name] = content;
    }
    const vault = findVault(state.site, invitation.host.id);
    const inheritsVault =
      vault !== undefined && (invitation.kind === 'replacement' || vault.vaultId !== undefined);
    return { state: stateFor(state, invitation.host.id, clock.wallMs()), seeds, inheritsVault };
  }

  /**
   * @returns The release that the machine and this node run.
   * @throws JOIN_NOT_WAITING, JOIN_TOKEN_EXPIRED, JOIN_HOST_RUNNING, JOIN_HOST_DOWN, JOIN_VERSION_MISMATCH, CONFIG_INVALID
   */
  async check(invitationId: string): Promise<string> {
    const invitation = await this.#getWaiting(invitationId);
    const state = await getFullState(this.#options.node);
    await this.#assertDebian(invitation.versions);
    await this.#assertRelease(invitation.versions);
    if (isAdmitted(state, invitation)) return invitation.versions.wardline;
    await planSite(state.site, invitation.request);
    if (invitation.kind === 'replacement') await this.#assertOff(invitation.host.id);
    // Another voter raises the quorum, which the site might then lack.
    else
      for (const { id: hostId } of hostsOf(state.site))
        if (!(await this.#options.isRunning(hostId))) throw membershipErrors.JOIN_HOST_DOWN({ hostId });
    return invitation.versions.wardline;
  }

  /** @throws JOIN_NOT_WAITING, JOIN_TOKEN_EXPIRED, CONFIG_INVALID */
  async admit(invitationId: string, words: string): Promise<void> {
    const { node, clock } = this.#options;
    const invitation = await this.#getWaiting(invitationId);
    if (invitation.words !== words) throw membershipErrors.JOIN_NOT_WAITING();
    const state = await getFullState(node);
    if (!isAdmitted(state, invitation))
      await stateFile(node).write(await admitHost(state, invitation.request, invitation.publicKeys));
    if (invitation.state === 'waiting')
      await this.#save({
        ...invitation,
        state: 'admitted',
        expiresWallMs: Math.floor(clock.wallMs()) + VALID_MS,
      });
  }

  /** @throws JOIN_NOT_WAITING unless the machine is admitted. */
  async release(invitationId: string): Promise<void> {
    const invitation = await this.#getWaiting(invitationId);
    if (invitation.state === 'waiting') throw membershipErrors.JOIN_NOT_WAITING();
    await this.#save({ ...invitation, state: 'released' });
  }

  async #read(): Promise<readonly Invitation[]> {
    const sinceWallMs = this.#options.clock.wallMs() - REMEMBERED_MS;
    return ((await this.#file.find()) ?? []).filter(({ expiresWallMs }) => expiresWallMs > sinceWallMs);
  }

  async #save(invitation: Invitation): Promise<void> {
    const others = (await this.#read()).filter(({ host }) => host.id !== invitation.host.id);
    await this.#file.write([...others, invitation]);
  }

  async #getWaiting(invitationId: string): Promise<Required<Invitation>> {
    const invitation = (await this.#read()).find((one) => one.invitationId === invitationId);
    if (invitation?.publicKeys === undefined || invitation.versions === undefined)
      throw membershipErrors.JOIN_NOT_WAITING();
    this.#assertValid(invitation);
    return { ...invitation, publicKeys: invitation.publicKeys, versions: invitation.versions };
  }

  #assertValid({ expiresWallMs }: Invitation): void {
    if (expiresWallMs <= this.#options.clock.wallMs()) throw membershipErrors.JOIN_TOKEN_EXPIRED();
  }

  async #assertOff(hostId: string): Promise<void> {
    if (await this.#options.isRunning(hostId)) throw membershipErrors.JOIN_HOST_RUNNING({ hostId });
  }

  async #getPackage(): Promise<string> {
    const { node, readVersions } = this.#options;
    const { wardline: version } = await readVersions();
    const path = await findActivePackage(node, version);
    if (path === undefined) throw membershipErrors.JOIN_NO_PACKAGE({ hostId: node.nodeId, version });
    return path;
  }

  async #assertRelease({ wardline: found }: Versions): Promise<void> {
    const { wardline: wanted } = await this.#options.readVersions();
    if (found !== wanted) throw membershipErrors.JOIN_VERSION_MISMATCH({ found, wanted });
  }

  /** The site's package cannot mend this difference, so it is reported before any download. */
  async #assertDebian(versions: Versions): Promise<void> {
    const own = await this.#options.readVersions();
    for (const name of ['redis', 'rtpengine'] as const)
      if (versions[name] !== own[name])
        throw membershipErrors.JOIN_DEBIAN_MISMATCH({ name, found: versions[name], wanted: own[name] });
  }

  async #authenticate(
    applicant: Applicant,
  ): Promise<{ invitation: Invitation; state: FullState; publicKeys: HostKeys; claim: JoinClaim }> {
    const { node, clock } = this.#options;
    const secretHash = sha256Of(applicant.secret);
    const invitation = (await this.#read()).find((one) => one.secretHash === secretHash);
    if (invitation === undefined)
      throw membershipErrors.JOIN_TOKEN_INVALID({ problem: 'it is unknown or was withdrawn' });
    this.#assertValid(invitation);
    const state = await getFullState(node);
    const publicKeys = mapKeys((service) => applicant.publicKeys[service]);
    const claim = { secret: applicant.secret, pin: pinOf(await this.identity()), publicKeys };
    if (!isClaimProven(state.secrets.joinVerifier, claim, applicant.proof))
      throw membershipErrors.JOIN_KEY_WRONG();
    // A malformed key in the state would stop every later apply.
    for (const key of Object.values(publicKeys)) toPublicPem(key);
    if (
      invitation.publicKeys !== undefined &&
      JSON.stringify(invitation.publicKeys) !== JSON.stringify(publicKeys)
    )
      throw membershipErrors.JOIN_TOKEN_USED();
    await this.#assertDebian(applicant.versions);
    const offsetMs = Math.abs(applicant.wallMs - clock.wallMs());
    if (offsetMs > CLOCK_TOLERANCE_MS)
      throw membershipErrors.JOIN_CLOCK_WRONG({ seconds: Math.round(offsetMs / 1000) });
    return { invitation, state, publicKeys, claim };
  }
}

function isAdmitted({ publicKeys }: FullState, invitation: Invitation): boolean {
  return (
    invitation.publicKeys !== undefined && publicKeys[invitation.host.id]?.host === invitation.publicKeys.host
  );
}
