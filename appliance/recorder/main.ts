/**
 * The recorder: encrypts copies of the calls' audio to the vaults' public keys and stores them
 * (docs/developer/recording.md).
 *
 *     node dist/appliance/recorder/main.js --site <site config> --node <node config>
 *
 * Invariant: plaintext audio leaves this process only for the memory of the partner's recorder, and
 * plaintext transcripts never do.
 */
import '#cluster/base/start-progress-first.js';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { createIdSource } from '#cluster/base/ids.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog, type Log } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { implement, type Client } from '#cluster/base/contract.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import { RECORDER_CONTRACT, type RecorderStatus } from '#cluster/contracts/recorder.js';
import { PARTNER_KEYS_CONTRACT } from '#cluster/contracts/recorder-replication.js';
import { JobRunner } from '#cluster/jobs/job.js';
import { encryptSegment } from '#cluster/openpgp/segment.js';
import { expiresWallMsOf, followCredentials, type Credentials } from '#cluster/pki/credentials.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { coveredMsOf } from '#cluster/recording/timeline.js';
import { isStoreClosed } from '#cluster/site-role/site-role-monitor.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { profileJob } from '#cluster/store/crypto-profile.js';
import { openStore } from '#cluster/store/open-store.js';
import { codecsJob } from '#cluster/store/recording-codecs.js';
import { findPartner, recorderAddressOf } from '#firmware-config/derive/site-nodes.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import { readConfigs, type Configs } from '#firmware-config/load/read-config.js';
import { pkiFiles, recorderFiles } from '#firmware-config/paths/recording-files.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { storeLogin, storeMemberFile } from '#firmware-config/paths/store-files.js';
import { openArchive } from './archive/open-archive.js';
import { invalidParam, type Archive } from './archive/start-archive.js';
import { Capture } from './capture/capture.js';
import { Compressor } from './capture/compressor.js';
import { KeySupply } from './capture/key-supply.js';
import { startOpusProcess } from './capture/opus-process.js';
import { PartEncryptor } from './capture/part-encryptor.js';
import { RtpReceiver, type RtpEndpoints } from './capture/rtp-receiver.js';
import { startTicks } from './capture/start-ticks.js';
import { TranscriptWriter } from './capture/transcript-writer.js';
import { decideCertificateAlarms } from './certificate-alarms.js';
import { MIRROR_CONTRACT, type MirrorContract } from './mirror/mirror-contract.js';
import { MirrorReplica } from './mirror/mirror-replica.js';
import { MirrorSender } from './mirror/mirror-sender.js';

/** The usual duration of a packet, for an estimate of the audio in dropped ones. */
const PACKET_MS = 20;
/** The recorder follows only the cryptography profile and the codecs, which hardly ever change. */
const CHANGE_INTERVAL_MS = 5000;
const MIRROR_DEADLINE_MS = 2000;
const VAULT_DEADLINE_MS = 5000;
const LISTEN_RETRY_MS = 2000;
/** Segments wait for a key indefinitely if no vault's certificate is known. */
const ENCRYPT_ON_STOP_MS = 3000;

interface RecorderContext extends Configs {
  readonly clock: Clock;
  readonly log: Log;
  /** Undefined if the cluster certificate cannot be read. */
  readonly credentials: Credentials | undefined;
}

type PartnerContract = MirrorContract & typeof PARTNER_KEYS_CONTRACT;

function connectToPartner({ site, own, credentials }: RecorderContext): Client<PartnerContract> | undefined {
  const partner = findPartner(site, own.id);
  return (
    partner &&
    credentials &&
    mtlsClient<PartnerContract>({
      credentials,
      peer: { service: 'recorder', hostId: partner.id },
      address: partner.address,
      port: site.ports.recorder,
      deadlineMs: MIRROR_DEADLINE_MS,
    })
  );
}

function createKeySupply(context: RecorderContext): KeySupply {
  const { site, node, credentials, clock, log } = context;
  const partner = connectToPartner(context);
  const vaults = new Map(
    vaultsOf(site).map(({ id, hostId, address }) => [
      id,
      credentials &&
        mtlsClient<KeyVaultContract>({
          credentials,
          peer: { service: 'vault', hostId },
          address,
          port: site.ports.vault,
          deadlineMs: VAULT_DEADLINE_MS,
        }),
    ]),
  );
  const getVault = (vaultId: string): Client<KeyVaultContract> => {
    const vault = vaults.get(vaultId);
    if (vault === undefined) throw new Error('the recorder has no cluster certificate');
    return vault;
  };
  return new KeySupply({
    vaultIds: [...vaults.keys()],
    fetchCertificates: async (vaultId) => (await getVault(vaultId)('certificates')).encryption,
    borrowCertificates: partner && ((vaultId) => partner('cachedCertificates', { vaultId })),
    fetchSm2Key: async (vaultId, fingerprint) =>
      (await getVault(vaultId)('sm2Key', { fingerprint })).publicKey,
    folder: `${recorderFiles(node).folder}/certificates`,
    clock,
    log,
  });
}

function createMirrorSender(context: RecorderContext, capture: Capture, processId: string): MirrorSender {
  return new MirrorSender({
    partner: connectToPartner(context),
    takeUpdates: () => capture.takeUpdates(),
    processId,
    clock: context.clock,
  });
}

/** Includes the address for the partner's calls, because their copies arrive here after a takeover. */
function rtpEndpointsOf({ site, own }: RecorderContext): RtpEndpoints {
  const homeNodeIds = [own.id, findPartner(site, own.id)?.id ?? []].flat();
  return { addresses: homeNodeIds.map((id) => recorderAddressOf(site, id)), port: site.ports.recorderRtp };
}

/** Recording does not depend on this server, so a failure to listen is only retried. */
function servePeers(
  context: RecorderContext,
  archive: Archive,
  keys: KeySupply,
  onMirror: MirrorReplica['receive'],
): void {
  const { site, own, credentials, clock, log } = context;
  if (credentials === undefined) return;
  const partnerId = findPartner(site, own.id)?.id;
  const mirror = implement(
    { ...MIRROR_CONTRACT, ...PARTNER_KEYS_CONTRACT },
    {
      cachedCertificates: ({ vaultId }) => keys.findCached(vaultId) ?? null,
      mirror: (params) => {
        onMirror(params);
        return { done: true as const };
      },
    },
    invalidParam,
  );
  const server = createMtlsServer({
    credentials,
    methodsFor: (peer) => ({
      ...archive.methodsFor(peer),
      ...(peer.service === 'recorder' && peer.hostId === partnerId ? mirror : {}),
    }),
    log,
  });
  const listen = (): void => {
    if (!server.listening) server.listen(site.ports.recorder, own.address);
  };
  server.on('error', (error) => {
    log.error({ err: error }, 'cannot serve the panels and the other recorders; retrying');
    clock.schedule(LISTEN_RETRY_MS, listen);
  });
  listen();
}

async function main(): Promise<void> {
  const configs = await readConfigs(process.argv.slice(2));
  const { site, node, own } = configs;
  const clock = new RealClock();
  const log = openLog({ name: 'recorder', node: own.id, level: node.logLevel });
  const nextId = createIdSource({ node: own.id, clock, rng: systemRng() });
  const { credentials, problem } = await followCredentials(pkiFiles(node, 'recorder'), clock).then(
    (read) => ({ credentials: read, problem: '' }),
    (error: unknown) => ({ credentials: undefined, problem: describeErrorChain(error) }),
  );
  const certificateAlarms = (): RecorderStatus['alarms'] =>
    decideCertificateAlarms(
      credentials === undefined ? { problem } : { expiresWallMs: expiresWallMsOf(credentials) },
      clock.wallMs(),
    );
  const context = { ...configs, credentials, clock, log };

  const keys = createKeySupply(context);
  const compressor = new Compressor({ startEncoder: startOpusProcess, clock, log });
  const captureStatus = (): Pick<
    RecorderStatus,
    'activeCalls' | 'cryptoProfile' | 'compression' | 'alarms'
  > => ({
    activeCalls: capture.activeCalls,
    cryptoProfile: keys.profile,
    compression: compressor.status,
    alarms: [...certificateAlarms(), ...keys.alarms, ...compressor.alarms, ...sender.alarms],
  });
  const store = openStore(own, {
    site,
    login: storeLogin(node, 'recorder'),
    memberFile: storeMemberFile(node),
    isClosed: () => isStoreClosed(siteRoleFile(node)),
    clock,
  });
  const archive = await openArchive({ site, node, store, credentials, captureStatus, clock, log });
  const encryptor = new PartEncryptor({
    archive: archive.port,
    takeKey: (retentionClass) => keys.take(retentionClass),
    encrypt: encryptSegment,
    nextId,
    log,
  });
  const replica = new MirrorReplica({ encryptor, readParts: archive.readManifests, clock, log });
  const capture = new Capture({ encryptor, compressor, clock, log }, replica);
  const transcripts = new TranscriptWriter({
    encryptor,
    isCapturing: (callId) => capture.has(callId),
    clock,
  });
  const sender = createMirrorSender(context, capture, nextId());

  const rtp = new RtpReceiver({
    ...rtpEndpointsOf(context),
    release: node.paths.wardline,
    onAudio: (audio, source, ageMs) => {
      capture.receive(audio, source, ageMs);
    },
    onDropped: (packets) => {
      log.error({ packets }, 'the recorder fell behind its sockets; audio was lost');
      archive.port.reportLoss(packets * PACKET_MS);
    },
    clock,
  });
  const wake = startTicks(clock, () => {
    const readAtMs = clock.monotonicMs();
    rtp.read();
    capture.tick(readAtMs);
    transcripts.tick();
    replica.tick();
    sender.tick();
    return { hasCalls: capture.activeCalls > 0 || replica.hasCalls };
  });
  const methods = implement(
    RECORDER_CONTRACT,
    {
      sync: (params) => {
        // Audio that arrived before a pause, a resumption or the end of a call must be handled in the earlier state.
        rtp.read();
        const result = capture.sync(params);
        wake();
        // A partner that took over without knowing of a pause would record it, so a pause does not wait for the tick.
        if (params.calls.some(({ state }) => state === 'paused')) sender.tick();
        return result;
      },
      stored: async ({ calls, silenceMsMax }) => {
        const measured = calls.map(async ({ callId, fromGeneration }) => {
          const parts = await archive.readManifests(callId).catch(() => []);
          return [callId, coveredMsOf(parts, silenceMsMax, fromGeneration)] as const;
        });
        return { storedMs: Object.fromEntries(await Promise.all(measured)) };
      },
      addLine: (params) => {
        transcripts.add(params);
        return { done: true as const };
      },
    },
    invalidParam,
  );
  const admin = await serveRpc(recorderFiles(node).socket, methods, 0o660);
  servePeers(context, archive, keys, (params) => {
    replica.receive(params);
    wake();
  });
  await keys.start();
  const changes = new ChangeFeed(store).start(clock, CHANGE_INTERVAL_MS);
  const followProfile = profileJob(store, (profile) => keys.useProfile(profile));
  void new JobRunner({ clock, log }, followProfile).follow(changes);
  const followCodecs = codecsJob(store, (codecs) => {
    compressor.useCodecs(codecs);
  });
  void new JobRunner({ clock, log }, followCodecs).follow(changes);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('recorder is ready');
  // Log them too, because no panel can ask a recorder whose certificate is invalid.
  const { alarms } = captureStatus();
  log[alarms.length > 0 ? 'warn' : 'info']({ alarms }, 'recorder is ready');
  // A hung disk is not a reason to restart, because that would lose the buffered audio.
  notify.startWatchdog(() => Promise.resolve(true));

  const stop = async (): Promise<void> => {
    notify.stop();
    await admin.close();
    rtp.close();
    capture.closeAll();
    compressor.flush();
    transcripts.closeAll();
    await replica.storeTails();
    await Promise.race([encryptor.settle(), clock.sleep(ENCRYPT_ON_STOP_MS)]);
    await archive.stop();
  };
  process.once('SIGTERM', () => void stop().then(() => process.exit(0), exitOnError));
}

main().catch(exitOnError);
