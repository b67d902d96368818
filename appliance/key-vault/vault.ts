/** Assembles the key vault, and implements its two contracts. */
import { existsSync, rmSync } from 'node:fs';
import { utcDayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { RpcMethod, RpcMethods } from '#cluster/base/local-rpc.js';
import type { Log } from '#cluster/base/log.js';
import { implement, type Handlers } from '#cluster/base/contract.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import {
  KEY_VAULT_CONTRACT,
  type KeyVaultContract,
  type VaultCertificates,
  type VaultStatus,
} from '#cluster/contracts/key-vault.js';
import type { InvalidParam } from '#cluster/base/params.js';
import { VAULT_CONSOLE_CONTRACT, type VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import {
  expiresWallMsOf,
  formatServiceName,
  type Credentials,
  type ServiceName,
} from '#cluster/pki/credentials.js';
import { Accesses } from './access/accesses.js';
import { Approvers } from './access/approvers.js';
import { AuditWitness } from './access/audit-witness.js';
import { Refusals } from './access/refusals.js';
import { decideAlarms } from './alarms.js';
import { ClockGuard } from './clock-guard.js';
import { refusal, vaultErrors } from './errors.js';
import { Journal } from './journal/journal.js';
import { DrillKey } from './keys/drill-key.js';
import { FormerToken } from './keys/former-token.js';
import { KeyExports } from './keys/key-export.js';
import { CERTIFICATE_NAMES, duePeriod } from './keys/key-plan.js';
import { Keyring } from './keys/keyring.js';
import { ReplacedTokens } from './keys/replaced-tokens.js';
import { Retention } from './keys/retention.js';
import { readVaultFingerprint, Rewrapper, type PeerVault } from './keys/rewrap.js';
import { VaultLock } from './keys/vault-lock.js';
import { hasSoftHsmToken, writePrivateFile } from './token/soft-hsm.js';
import { Token, type TokenOptions } from './token/token.js';

/** A token has room for a limited number of keys, so a panel cannot rotate without end. */
const ROTATIONS_PER_PERIOD_MAX = 10;
const CONSOLE = 'console';
const DONE = { done: true } as const;
/** These methods change nothing, and must answer even when the peer is rate-limited. */
const UNGUARDED = new Set(['status', 'certificates', 'sm2Key', 'auditSize']);
/** The methods for the recorders and the other vault. */
const PUBLIC_KEYS = new Set(['certificates', 'sm2Key']);

export interface VaultOptions {
  readonly siteId: string;
  readonly vaultId: string;
  /** The nodes whose panels and recorders may call. */
  readonly nodeIds: readonly string[];
  readonly peerVault: PeerVault | undefined;
  readonly folder: string;
  readonly token: TokenOptions;
  /** The default SoftHSM2. While `token` is another one, it has the keys from before the move. */
  readonly softToken: TokenOptions;
  /** True for the default SoftHSM2, whose token the vault creates itself. */
  readonly isOwnSoftHsm: boolean;
  /** On a node, root has the token as well as the clock, so only a separate host guards its clock. */
  readonly isSeparateHost?: boolean;
  readonly pinFile: string;
  readonly isAutoInit: boolean;
  readonly isDemoLogin: boolean;
  readonly credentials: Credentials;
  readonly clock: Clock;
  readonly log: Log;
}

export interface Vault {
  /** Reads the journal, and runs the first `maintain`. Never rejects: a failure becomes an alarm. */
  readonly start: () => Promise<void>;
  /** Checks the token and the journal, rotates keys and forgets what has expired. Never rejects. */
  readonly maintain: () => Promise<void>;
  readonly methodsFor: (peer: ServiceName) => RpcMethods;
  readonly consoleMethods: RpcMethods;
  readonly close: () => void;
}

function createParts(options: VaultOptions) {
  const { siteId, vaultId, nodeIds, peerVault, folder, pinFile, isAutoInit, credentials, clock, log } =
    options;
  const journal = new Journal(`${folder}/journal.jsonl`, clock, log);
  const token = new Token(options.token);
  const formerToken = new FormerToken(new Token(options.softToken), token, journal);
  const keyring = new Keyring({ siteId, vaultId, token, formerToken: formerToken.token, journal, clock });
  const softHsmFolder = options.isOwnSoftHsm ? folder : undefined;
  const vaultLock = new VaultLock({
    token,
    formerToken,
    keyring,
    journal,
    softHsmFolder,
    pinFile,
    isAutoInit,
  });
  const approvers = new Approvers(journal, options.isDemoLogin);
  const retention = new Retention({ siteId, vaultId, keyring, approvers, journal, clock });
  const witness = new AuditWitness({ nodeIds, credentials, journal, clock });
  const accesses = new Accesses({
    siteId,
    vaultId,
    keyring,
    approvers,
    witness,
    journal,
    clock,
  });
  const certificates = (): VaultCertificates => {
    vaultLock.requireInitialised();
    const usable = new Set(keyring.usableKeys.map(({ fingerprint }) => fingerprint));
    return {
      vaultId,
      encryption: {
        emergency: keyring.certificate('emergency'),
        outpatient: keyring.certificate('outpatient'),
        inpatient: keyring.certificate('inpatient'),
      },
      signing: keyring.certificate('export'),
      destruction: keyring.certificate('destruction'),
      keys: retention.listKeys().filter(({ fingerprint }) => usable.has(fingerprint)),
    };
  };
  const rewrapper = new Rewrapper({
    vaultId,
    ownCertificates: certificates,
    peerVault,
    isPeerTrusted: isAutoInit,
    keyring,
    retention,
    journal,
  });
  return {
    ...options,
    journal,
    keyring,
    vaultLock,
    approvers,
    retention,
    witness,
    accesses,
    certificates,
    rewrapper,
    clockGuard: options.isSeparateHost === true ? new ClockGuard(folder, clock) : undefined,
    drillKey: new DrillKey(token, journal),
    keyExports: new KeyExports({ ...options, keyring, journal }),
    formerToken,
    replacedTokens: new ReplacedTokens({ ...options, keyring, journal }),
    refusals: new Refusals(journal, clock),
  };
}

type Parts = ReturnType<typeof createParts>;

function describe(parts: Parts): VaultStatus {
  const {
    vaultId,
    vaultLock,
    keyring,
    retention,
    approvers,
    witness,
    accesses,
    journal,
    credentials,
    clock,
  } = parts;
  const keys = retention.listKeys();
  const replacedTokens = vaultLock.state === 'unsealed' && parts.replacedTokens.state;
  return {
    vaultId,
    state: vaultLock.state,
    token: vaultLock.tokenInfo,
    keys,
    retentionYears: retention.years,
    hasWeakPin: vaultLock.hasWeakPin,
    hasOfferedExport: parts.keyExports.hasOffer,
    ...(replacedTokens && { replacedTokens }),
    approvers: approvers.list(),
    auditHeads: witness.heads,
    breakGlass: accesses.breakGlass,
    unreviewedBreakGlass: accesses.breakGlassLimit.unreviewed,
    breakGlassLimit: accesses.breakGlassLimit.limit,
    alarms: decideAlarms({
      nowWallMs: clock.wallMs(),
      state: vaultLock.state,
      explanation: vaultLock.explanation,
      keys,
      missingKeys: keyring.missing.map(({ fingerprint }) => fingerprint),
      clockDeviation: parts.clockGuard?.deviation,
      journalProblem: journal.problem,
      certificateExpiresWallMs: expiresWallMsOf(credentials),
      mismatchedLogIds: witness.mismatchedLogIds,
      recoveries: approvers.recoveries,
    }),
  };
}

function rotate(
  { vaultLock, keyring, retention, journal, clock }: Parts,
  peer: string,
): Pick<VaultStatus, 'keys'> {
  vaultLock.requireUnlocked();
  const current = retention.listKeys().filter(({ period }) => period === duePeriod(clock.wallMs()));
  if (peer !== CONSOLE && current.length > ROTATIONS_PER_PERIOD_MAX * RETENTION_CLASSES.length)
    throw refusal(
      'the keys have been rotated too often this quarter; choose Key vault > More > Rotate the keys at the console',
    );
  journal.append({ type: 'rotationRequested', peer });
  keyring.rotate();
  return { keys: retention.listKeys() };
}

function panelHandlers(parts: Parts, peer: string): Handlers<KeyVaultContract> {
  const { vaultLock, approvers, retention, witness, accesses, rewrapper, drillKey } = parts;
  const whenUnlocked =
    <Params, Result>(handle: (params: Params) => Result) =>
    (params: Params): Result => {
      vaultLock.requireUnlocked();
      return handle(params);
    };
  return {
    status: () => describe(parts),
    certificates: parts.certificates,
    auditSize: ({ logId }) => ({ size: witness.sizeOf(logId) }),
    openAccess: whenUnlocked((request) => {
      parts.clockGuard?.refuseIf('behind');
      return accesses.open(peer, request);
    }),
    releaseKeys: whenUnlocked((request) => ({ keys: accesses.releaseKeys(peer, request) })),
    signExport: whenUnlocked((request) => ({ signature: accesses.signExport(peer, request) })),
    reviewBreakGlass: ({ grantId, approval }) => {
      accesses.breakGlassLimit.review(grantId, approval);
      return DONE;
    },
    sm2Key: whenUnlocked(({ fingerprint }) => ({ publicKey: parts.keyring.sm2PublicKey(fingerprint) })),
    drillCertificate: whenUnlocked(() => ({ certificate: drillKey.certificate() })),
    unwrapDrillKey: whenUnlocked(({ keyPacket }) => ({
      sessionKey: drillKey.unwrap(peer, keyPacket).toString('base64'),
    })),
    enrolApprover: ({ credential, endorsements }) => approvers.enrol(credential, endorsements),
    revokeApprover: ({ credentialId }) => {
      approvers.revoke(peer, credentialId);
      return DONE;
    },
    rotate: () => rotate(parts, peer),
    setRetention: ({ change, approvals }) => {
      // A change that is dated years ahead would block all later ones.
      parts.clockGuard?.refuseIf('ahead');
      retention.change(change, approvals);
      return DONE;
    },
    rewrap: whenUnlocked((request) => rewrapper.rewrap(peer, request)),
    destroyKey: whenUnlocked(({ fingerprint, recordings }) => {
      parts.clockGuard?.refuseIf('ahead');
      return retention.destroyKey(peer, fingerprint, recordings);
    }),
    confirmReplacedUnused: whenUnlocked(({ fingerprints }) => {
      parts.replacedTokens.confirmUnused(fingerprints);
      return DONE;
    }),
    exportKeys: whenUnlocked(() => parts.keyExports.export(peer)),
    offerKeys: ({ exports }) => {
      parts.keyExports.offer(exports);
      return DONE;
    },
  };
}

function invalidParam({ field, expected }: InvalidParam): Error {
  return vaultErrors.VAULT_BAD_REQUEST({ field, expected });
}

function parseCustodians(names: readonly string[]): readonly string[] {
  const custodians = names.map((name) => name.trim()).filter((name) => name !== '');
  if (new Set(custodians.map((name) => name.toLowerCase())).size < 2)
    throw invalidParam({ field: 'custodians', expected: 'the names of two different people' });
  return custodians;
}

function changePin(
  { vaultLock, journal, folder, pinFile }: Parts,
  custodians: readonly string[],
  pin: string,
  newPin: string,
): { readonly hasStaleCredential: boolean } {
  const storedPin = `${folder}/pin`;
  vaultLock.changePin(pin, newPin, () => {
    if (existsSync(storedPin)) writePrivateFile(storedPin, newPin);
    // The event also makes the next export the latest one, which a restore chooses.
    journal.append({ type: 'pinChanged', custodians });
  });
  return { hasStaleCredential: pinFile !== storedPin };
}

/** The custodians type the date, because a forged clock could be right only for as long as they look at it. */
function confirmClock(
  { clockGuard, journal, clock }: Parts,
  custodians: readonly string[],
  date: string,
): typeof DONE {
  const nowWallMs = clock.wallMs();
  if (![-DAY_MS, 0, DAY_MS].some((zoneMs) => utcDayOf(nowWallMs + zoneMs) === date))
    throw refusal(
      `this host's date is ${utcDayOf(nowWallMs)}; correct its time server, or enter the date in that form`,
    );
  journal.append({ type: 'clockConfirmed', custodians });
  clockGuard?.confirm();
  return DONE;
}

function consoleHandlers(parts: Parts, restart: () => Promise<void>): Handlers<VaultConsoleContract> {
  const {
    siteId,
    vaultId,
    vaultLock,
    keyring,
    approvers,
    retention,
    rewrapper,
    journal,
    certificates,
    clock,
  } = parts;
  const describeCeremony = async (custodians: readonly string[]) => ({
    siteId,
    vaultId,
    wallMs: clock.wallMs(),
    custodians,
    token: vaultLock.tokenInfo,
    vaultFingerprint: await readVaultFingerprint(certificates()),
    certificates: CERTIFICATE_NAMES.map((name) => ({
      name,
      fingerprint: keyring.getKey(name, 'primary').fingerprint,
    })),
    keys: retention.listKeys(),
  });
  return {
    ping: () => DONE,
    status: async () => ({
      ...describe(parts),
      vaultFingerprint:
        vaultLock.state === 'uninitialised' ? null : await readVaultFingerprint(certificates()),
      peerFingerprint: rewrapper.peerFingerprint,
      journal: journal.head,
      primaryKeyLabels: keyring.primaryLabels,
      canMoveKeys: hasSoftHsmToken(parts.folder) && keyring.formerKeys.length === 0,
      needsNewPin: parts.isOwnSoftHsm && !hasSoftHsmToken(parts.folder),
    }),
    certificates,
    init: async ({ custodians: names, pin, isReplacingLostToken }) => {
      const custodians = parseCustodians(names);
      await vaultLock.holdCeremony(custodians, pin, isReplacingLostToken);
      return describeCeremony(custodians);
    },
    moveKeys: async ({ custodians: names, ...pins }) => {
      const custodians = parseCustodians(names);
      // The vault would try the stored PIN at its next start, and use up one of the new token's few attempts.
      await vaultLock.moveToHardware(custodians, pins, () => {
        rmSync(`${parts.folder}/pin`, { force: true });
      });
      return describeCeremony(custodians);
    },
    deleteReplacedTokens: ({ custodians }) => {
      vaultLock.requireUnlocked();
      parts.replacedTokens.delete(parseCustodians(custodians), () => {
        parts.formerToken.token.disconnect();
      });
      return DONE;
    },
    ceremonyRecord: ({ custodians }) => describeCeremony(parseCustodians(custodians)),
    seal: () => {
      vaultLock.lock();
      return DONE;
    },
    unseal: ({ pin }) => {
      vaultLock.unlock(pin);
      keyring.generateDue();
      return DONE;
    },
    changePin: ({ custodians, pin, newPin }) => changePin(parts, parseCustodians(custodians), pin, newPin),
    confirmClock: ({ custodians, date }) => confirmClock(parts, parseCustodians(custodians), date),
    rotate: () => rotate(parts, CONSOLE),
    pinApprover: ({ fingerprint, custodians }) =>
      approvers.pinAtConsole(fingerprint, parseCustodians(custodians)),
    revokeApprover: ({ fingerprint }) => {
      approvers.revoke(CONSOLE, approvers.getByFingerprint(fingerprint).credential.credentialId);
      return approvers.getByFingerprint(fingerprint);
    },
    setBreakGlassLimit: ({ limit, custodians }) => {
      journal.append({ type: 'breakGlassLimitSet', limit, custodians: parseCustodians(custodians) });
      return DONE;
    },
    pinPeer: async ({ fingerprint, custodians }) => {
      await rewrapper.pinPeer(fingerprint, parseCustodians(custodians));
      return DONE;
    },
    recoveryCode: ({ custodians }) => {
      vaultLock.requireUnlocked();
      return { code: parts.keyExports.showCode(parseCustodians(custodians)) };
    },
    restore: async (request) => {
      const custodians = parseCustodians(request.custodians);
      const restored = parts.keyExports.restore({ ...request, custodians }, () => {
        vaultLock.close();
      });
      await restart();
      return restored;
    },
    journal: ({ last }) => journal.verify(last),
  };
}

export function createVault(options: VaultOptions): Vault {
  const { nodeIds, peerVault, isAutoInit, log } = options;
  /** A restore replaces them all, because each part builds its state from the journal. */
  let parts = createParts(options);
  let lastProblem: string | undefined;

  const maintain = async (): Promise<void> => {
    const { journal, vaultLock, accesses, keyExports } = parts;
    accesses.sweep();
    try {
      journal.ensureWritable();
      parts.clockGuard?.saveIfDue();
      await vaultLock.refresh();
      if (isAutoInit && vaultLock.state === 'unsealed' && !keyExports.hasCode)
        keyExports.showCode(['automatic']);
      lastProblem = undefined;
    } catch (error) {
      if (describeErrorChain(error) !== lastProblem) log.error({ err: error }, 'vault maintenance failed');
      lastProblem = describeErrorChain(error);
    }
  };

  const methodsFor = (name: ServiceName): RpcMethods => {
    const { service, hostId } = name;
    const peer = formatServiceName(name);
    const isNode = nodeIds.includes(hostId);
    const isPanel = service === 'admin' && isNode;
    const isEncrypter =
      (service === 'recorder' && isNode) || (service === 'vault' && hostId === peerVault?.hostId);
    const methods = Object.entries(
      implement(KEY_VAULT_CONTRACT, panelHandlers(parts, peer), invalidParam),
    ).filter(([method]) => isPanel || (isEncrypter && PUBLIC_KEYS.has(method)));
    return Object.fromEntries(
      methods.map(([method, handle]) => [
        method,
        UNGUARDED.has(method) ? handle : parts.refusals.guard(peer, method, handle),
      ]),
    );
  };

  const start = async (): Promise<void> => {
    await parts.journal.load();
    await maintain();
  };
  const restart = (): Promise<void> => {
    parts = createParts(options);
    return start();
  };
  const askConsole = (method: string): RpcMethod => {
    const handle = implement(VAULT_CONSOLE_CONTRACT, consoleHandlers(parts, restart), invalidParam)[method];
    if (handle === undefined) throw new TypeError(`the console has no method ${method}`);
    return ['pinApprover', 'restore'].includes(method)
      ? parts.refusals.guard(CONSOLE, method, handle)
      : handle;
  };

  return {
    start,
    maintain,
    methodsFor,
    consoleMethods: Object.fromEntries(
      Object.keys(VAULT_CONSOLE_CONTRACT).map((method): [string, RpcMethod] => [
        method,
        (params) => askConsole(method)(params),
      ]),
    ),
    close: () => {
      parts.vaultLock.close();
    },
  };
}
