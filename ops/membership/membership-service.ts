/**
 * Keeps a host's copy of the site's membership current. It takes newer revisions from the full nodes, has them applied,
 * renews the host's certificates, and serves the other hosts and the machines that join.
 */
import type { Server } from 'node:https';
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import type { Log } from '#cluster/base/log.js';
import { implement, type Client, type Handlers } from '#cluster/base/contract.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type {
  MembershipContract,
  MembershipStatus,
  RotationRequest,
  SyncStatus,
} from '#cluster/contracts/membership.js';
import type { InvalidParam } from '#cluster/base/params.js';
import type { Credentials, ServiceName } from '#cluster/pki/credentials.js';
import { pkiErrors } from '#cluster/pki/errors.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { getHost, hostsOf } from '#firmware-config/derive/site-nodes.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { opsErrors } from '../errors.js';
import { JOIN_CONTRACT, PEER_CONTRACT, type HostPeerContract, type Versions } from './contract.js';
import { membershipErrors } from './errors.js';
import { findHeld } from './held-restarts.js';
import { Invitations } from './invitations.js';
import { isErasureDue } from './moved-vault.js';
import { checkRemoval, removeHost } from './removals.js';
import {
  describeRotation,
  digestOf,
  enterPhase,
  isNextPhase,
  leaderOf,
  mustWaitForTurn,
} from './rotate-keys.js';
import {
  getFullState,
  isRenewalDue,
  outcomeFile,
  proposalFile,
  revokedFile,
  stateFile,
  stateFor,
  type FullState,
  type SiteState,
} from './state-files.js';
import { acceptState, restrictMethods } from './vault-host.js';

export interface MembershipOptions {
  readonly node: NodeConfig;
  readonly isVaultHost?: boolean;
  /** Undefined if the site is not managed. */
  readonly credentials: Credentials | undefined;
  /** Starts `wardline apply` unless it is running, and does not wait for it. */
  readonly startApply: () => Promise<void>;
  /** Lets an address reach this service for a short while. */
  readonly openFirewall: (address: string) => Promise<void>;
  readonly readVersions: () => Promise<Versions>;
  readonly clock: Clock;
  readonly log: Log;
}

const PEER_DEADLINE_MS = 3000;
/** Enough for half a MiB over a slow WAN. */
const CHUNK_DEADLINE_MS = 60_000;
/** After a failed apply, and while a renewal is due. */
const RETRY_MS = 60_000;

export function invalidParam({ field, expected }: InvalidParam): Error {
  return opsErrors.HOST_BAD_COMMAND({ field, problem: `expected ${expected}` });
}

export class MembershipService {
  readonly #options: MembershipOptions;
  readonly #invitations: Invitations;
  readonly #clients = new Map<string, Client<HostPeerContract>>();
  readonly #inTurn = createSerialQueue();
  #retriedMs = -Infinity;

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#invitations = new Invitations({ ...options, isRunning: (hostId) => this.#isRunning(hostId) });
  }

  /** The methods for the panel. */
  get handlers(): Handlers<MembershipContract> {
    const invitations = this.#invitations;
    const done = (work: () => Promise<void>): Promise<null> => this.#inTurn(work).then(() => null);
    const removal = { ...this.#options, isRunning: (hostId: string) => this.#isRunning(hostId) };
    return {
      membership: () => this.#status(),
      invite: async (request) => {
        const created = await this.#inTurn(() => invitations.create(request));
        await this.#openFirewall();
        return created;
      },
      removeInvitation: ({ invitationId }) => done(() => invitations.remove(invitationId)),
      checkAdmission: async ({ invitationId }) => {
        // The next revision must be based on the newest one.
        await this.#fetchFromAll(undefined, true);
        return { release: await invitations.check(invitationId) };
      },
      admit: ({ invitationId, words }) => done(() => invitations.admit(invitationId, words)),
      releaseInvitation: ({ invitationId }) => done(() => invitations.release(invitationId)),
      checkRemoval: async ({ hostId }) => {
        // The next revision must be based on the newest one.
        await this.#fetchFromAll(undefined, true);
        await checkRemoval(removal, hostId);
        return null;
      },
      removeHost: ({ hostId, keepsServiceAddress }) =>
        done(() => removeHost(removal, hostId, keepsServiceAddress)),
      syncHost: ({ hostId }) => this.#syncHost(hostId),
      rotationStatus: async () => describeRotation(await stateFile(this.#options.node).find()),
      checkRotation: async () => {
        await this.#assertEveryHost(await getFullState(this.#options.node), () => true);
        return null;
      },
      advanceRotation: (request) => this.#advanceRotation(request),
    };
  }

  /** Creates the server for other machines, which is not listening yet. */
  createServer(credentials: Credentials, otherMethods: (hostId: string) => RpcMethods = () => ({})): Server {
    const invitations = this.#invitations;
    const { isVaultHost = false, log } = this.#options;
    const offer = (methods: RpcMethods): RpcMethods => (isVaultHost ? restrictMethods(methods) : methods);
    const anonymousMethods = implement(
      JOIN_CONTRACT,
      {
        identity: () => invitations.identity(),
        offerRelease: (applicant) => invitations.offerRelease(applicant),
        readRelease: (request) => this.#inTurn(() => invitations.readRelease(request, request.offset)),
        preview: (applicant) => invitations.preview(applicant),
        join: (applicant) => this.#inTurn(() => invitations.join(applicant)),
      },
      invalidParam,
    );
    const methodsFor = (peer: ServiceName): RpcMethods =>
      peer.service === 'host'
        ? offer({ ...this.#peerMethods(peer.hostId), ...otherMethods(peer.hostId) })
        : {};
    return createMtlsServer({ credentials, methodsFor, anonymousMethods: offer(anonymousMethods), log });
  }

  /** @throws SITE_NOT_MANAGED, CONFIG_INVALID if the site has no such host. */
  async connect(hostId: string): Promise<Client<HostPeerContract>> {
    return this.#clientOf(await stateFile(this.#options.node).get(), hostId);
  }

  /** False for a host that has been removed or replaced since this process loaded its key. */
  async isMember(hostId: string): Promise<boolean> {
    const state = await stateFile(this.#options.node).get();
    return state.publicKeys[hostId] !== undefined && this.#isPinned(state, hostId);
  }

  /**
   * Writes the next revision, and has the other hosts fetch it before they or this node leave their addresses.
   * @param change Returns undefined if the revision has been written already.
   */
  async revise(change: (state: FullState) => Promise<Partial<FullState> | undefined>): Promise<void> {
    const { node } = this.#options;
    const former = await this.#inTurn(async () => {
      const state = await getFullState(node);
      const changed = await change(state);
      if (changed === undefined) return undefined;
      await stateFile(node).write({
        ...state,
        ...changed,
        revision: state.revision + 1,
        revocation: undefined,
      });
      return state;
    });
    if (former === undefined) return;
    const others = hostsOf(former.site).filter(({ id }) => id !== node.nodeId);
    await Promise.allSettled(
      others.map(({ id }) => this.#clientOf(former, id)('sync', { revision: former.revision + 1 })),
    );
  }

  /** On a witness or vault host, fetches its certificates and passwords again. */
  async refreshIssuedFiles(): Promise<void> {
    if ((await stateFile(this.#options.node).get()).secrets === undefined) await this.#fetchFromAll(0);
  }

  /** Call it every few seconds. */
  async maintain(): Promise<void> {
    const { node, startApply, clock } = this.#options;
    await this.#fetchFromAll();
    if ((await revokedFile(node).find()) === true) return startApply();
    if ((await findHeld(node))?.isReleased === true) await startApply();
    await this.#openFirewall();
    const { site, secrets } = await stateFile(node).get();
    const { problem } = await this.#ensureApplied();
    if (clock.monotonicMs() - this.#retriedMs < RETRY_MS) return;
    const isDue = await isRenewalDue(site, node, clock.wallMs());
    if (problem === undefined && !isDue && !(await isErasureDue(site, node))) return;
    this.#retriedMs = clock.monotonicMs();
    if (isDue && secrets === undefined) await this.#fetchFromAll(0);
    await startApply();
  }

  async #status(): Promise<MembershipStatus> {
    const state = await stateFile(this.#options.node).find();
    const all = state === undefined ? [] : hostsOf(state.site);
    const summarise = (hosts: typeof all): MembershipStatus['hosts'] =>
      hosts.map(({ id, location, role, address }) => ({ id, location, role, address }));
    const nowWallMs = this.#options.clock.wallMs();
    return {
      isManaged: state !== undefined,
      hosts: summarise(all),
      needsServiceAddress: summarise(all.filter(({ address, serviceAddress }) => address === serviceAddress)),
      invitations: (await this.#invitations.list()).filter(({ expiresWallMs }) => expiresWallMs > nowWallMs),
    };
  }

  async #syncHost(hostId: string): Promise<SyncStatus> {
    const { node } = this.#options;
    const state = await getFullState(node);
    if (hostId === node.nodeId) return this.#ensureApplied();
    return this.#clientOf(state, hostId)('sync', { revision: state.revision });
  }

  async #advanceRotation(request: RotationRequest): Promise<SyncStatus> {
    const { node, clock, log } = this.#options;
    const known = await getFullState(node);
    if (leaderOf(known) !== node.nodeId)
      return this.#clientOf(known, leaderOf(known))('advanceRotation', request);
    await this.#inTurn(async () => {
      const state = await getFullState(node);
      if (!isNextPhase(state, request)) return;
      await this.#assertEveryHost(state, (digest) => digest === digestOf(state));
      await stateFile(node).write(enterPhase(state, request.phase, clock.wallMs()));
      log.info({ rotation: request.rotation, phase: request.phase }, 'key rotation entered its next phase');
    });
    return this.#syncHost(request.hostId);
  }

  /** A missing host may be the stolen one, which could fetch the new keys for as long as it is a member. */
  async #assertEveryHost(state: SiteState, isReady: (digest: string | null) => boolean): Promise<void> {
    await Promise.all(
      hostsOf(state.site).map(async ({ id: hostId }) => {
        const digest =
          hostId === this.#options.node.nodeId
            ? await this.#appliedDigest()
            : await this.#clientOf(state, hostId)('appliedDigest').catch(() => undefined);
        if (digest === undefined || !isReady(digest))
          throw membershipErrors.ROTATION_HOST_NOT_READY({ hostId });
      }),
    );
  }

  async #appliedDigest(): Promise<string | null> {
    const state = await stateFile(this.#options.node).get();
    return (await this.#ensureApplied()).isCurrent ? digestOf(state) : null;
  }

  #peerMethods(hostId: string): RpcMethods {
    const { node, clock } = this.#options;
    return implement(
      PEER_CONTRACT,
      {
        ping: () => null,
        appliedDigest: () => this.#appliedDigest(),
        advanceRotation: async (request) => {
          if (getHost((await getFullState(node)).site, hostId).role !== 'full')
            throw pkiErrors.PKI_FORBIDDEN({ peer: `host.${hostId}`, method: 'advanceRotation' });
          return this.#advanceRotation(request);
        },
        fetchState: async ({ revision, isRequested }) => {
          const state = await getFullState(node);
          if (state.revision <= revision) return null;
          const { invitations } = await this.#status();
          const admitted = invitations.filter((one) => one.state === 'admitted');
          // The pins of this process are those of the last apply, so they may still name the replaced host.
          if (state.publicKeys[hostId] === undefined || !this.#isPinned(state, hostId)) return null;
          const isInTurns = admitted.length > 0 || mustWaitForTurn(state, revision);
          return isInTurns && !isRequested ? null : stateFor(state, hostId, clock.wallMs());
        },
        sync: async ({ revision }) => {
          const state = await stateFile(node).get();
          if (state.revision < revision) await this.#fetch(state, hostId, state.revision, true);
          const { isCurrent, problem } = await this.#ensureApplied();
          return { isCurrent: isCurrent && (await stateFile(node).get()).revision >= revision, problem };
        },
      },
      invalidParam,
    );
  }

  /** Whether the key that this process accepts for a host is the host's key in this state. */
  #isPinned({ revoked }: SiteState, hostId: string): boolean {
    const pin = this.#options.credentials?.members?.pins[`host.${hostId}`];
    return pin !== undefined && !revoked.includes(pin);
  }

  #clientOf({ site }: SiteState, hostId: string): Client<HostPeerContract> {
    const { credentials = { ca: '', cert: '', key: '' } } = this.#options;
    // A removed host's name may return with another address.
    const { address } = getHost(site, hostId);
    const client =
      this.#clients.get(`${hostId} ${address}`) ??
      mtlsClient<HostPeerContract>({
        credentials,
        peer: { service: 'host', hostId },
        address,
        port: site.ports.host,
        deadlineMs: PEER_DEADLINE_MS,
        methodDeadlinesMs: {
          sync: 2 * PEER_DEADLINE_MS,
          upgradeStatus: 2 * PEER_DEADLINE_MS,
          networkStatus: 2 * PEER_DEADLINE_MS,
          fileSettings: 2 * PEER_DEADLINE_MS,
          checkNetwork: 3 * PEER_DEADLINE_MS,
          changeNetwork: 3 * PEER_DEADLINE_MS,
          tryAddresses: 2 * PEER_DEADLINE_MS,
          probeAddresses: 2 * PEER_DEADLINE_MS,
          inspect: 3 * PEER_DEADLINE_MS,
          advanceUpgrade: 3 * PEER_DEADLINE_MS,
          advanceRotation: 3 * PEER_DEADLINE_MS,
          readPackage: CHUNK_DEADLINE_MS,
        },
      });
    this.#clients.set(`${hostId} ${address}`, client);
    return client;
  }

  async #isRunning(hostId: string): Promise<boolean> {
    const { node } = this.#options;
    if (hostId === node.nodeId) return true;
    return this.#clientOf(
      await stateFile(node).get(),
      hostId,
    )('ping').then(
      () => true,
      () => false,
    );
  }

  /** @param revision Default: this host's. With 0, a witness or vault host gets new certificates. */
  async #fetchFromAll(revision?: number, isRequested = false): Promise<void> {
    const { node, log } = this.#options;
    const state = await stateFile(node).get();
    const proposal = await proposalFile(node).find();
    // The others may have moved to the proposed addresses while this machine was off.
    const proposed = proposal?.revision === state.revision ? { ...state, site: proposal.site } : state;
    const sources = state.site.nodes.flatMap(({ id, address }) => [
      { id, known: state },
      ...(getHost(proposed.site, id).address === address ? [] : [{ id, known: proposed }]),
    ]);
    await Promise.all(
      sources.map(({ id, known }) =>
        this.#fetch(known, id, revision ?? state.revision, isRequested).catch(async (error: unknown) => {
          if (isOperatingError(error, 'SITE_STATE_REFUSED') || isOperatingError(error, 'CONFIG_INVALID'))
            log.error({ err: error, from: id }, 'refused a site state; keeping the present one');
          if (!isOperatingError(error) || error.code !== 'PKI_REVOKED') return;
          log.error({ err: error }, 'this machine was replaced; stopping all services');
          await this.#inTurn(() => revokedFile(node).write(true));
        }),
      ),
    );
  }

  /** Only another full node is a source: a witness or vault host must not be able to change the site. */
  async #fetch(known: SiteState, hostId: string, revision: number, isRequested: boolean): Promise<void> {
    const { node } = this.#options;
    if (hostId === node.nodeId || getHost(known.site, hostId).role !== 'full') return;
    if (!this.#isPinned(known, hostId)) return;
    const state = await this.#clientOf(known, hostId)('fetchState', { revision, isRequested });
    if (state === null) return;
    await this.#inTurn(async () => {
      const present = await stateFile(node).get();
      if (state.revision >= present.revision)
        await stateFile(node).write(await acceptState(state, node.nodeId, present));
    });
  }

  async #ensureApplied(): Promise<SyncStatus> {
    const { node, startApply } = this.#options;
    const [{ revision }, outcome] = [await stateFile(node).get(), await outcomeFile(node).find()];
    if (outcome?.revision === revision)
      return outcome.problem === undefined
        ? { isCurrent: true }
        : { isCurrent: false, problem: outcome.problem };
    await startApply();
    return { isCurrent: false };
  }

  /**
   * Includes expired tokens, so that their users get an answer instead of a timeout. A removed machine that starts again
   * must learn that it is revoked, or it would take over the service address of its former partner. A machine that has
   * missed a change of addresses asks for it from its former address.
   */
  async #openFirewall(): Promise<void> {
    const { node, openFirewall } = this.#options;
    const invited = (await this.#invitations.list()).map(({ host }) => host);
    const { removed = [], moved = [] } = await stateFile(node).get();
    for (const { address } of [...invited, ...removed, ...moved])
      if (address !== undefined) await openFirewall(address);
  }
}
