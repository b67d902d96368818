/**
 * The screen that anyone at the console can see. It has only names, addresses and fixed phrases: no error text, which
 * could quote a secret or a caller. Pure.
 */
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import type { NodeServiceStatus } from '#cluster/contracts/node-service.js';
import { isStartFault, type StartFinding } from '#cluster/schema/start-check.js';
import type { ReleaseProgress } from '../init/contract.js';
import { formatReleaseProgress } from '../init/release-text.js';
import { FINDING_TEXTS } from '../start-check/report.js';

export interface MemberFacts {
  readonly siteId: string;
  readonly hostId: string;
  readonly role: 'full' | 'witness' | 'vault';
  /** Empty on a machine without a panel. */
  readonly panelUrls: readonly string[];
  readonly isRevoked: boolean;
  /** Undefined if systemd does not answer. */
  readonly stoppedServices: readonly string[] | undefined;
  /** These two are undefined if the machine has no such service, or if it does not answer. */
  readonly node: Pick<NodeServiceStatus, 'daemons' | 'isFenced' | 'isolatedSinceWallMs'> | undefined;
  readonly vaultState: VaultStatus['state'] | undefined;
  readonly isSnapshotDamaged?: boolean;
}

export interface SetupFacts {
  readonly url: string;
  readonly fingerprint: string;
  readonly phase: 'new' | 'waiting' | 'installing' | 'done';
  readonly release?: ReleaseProgress | undefined;
  readonly words?: string | undefined;
  readonly hasProblem: boolean;
}

export interface ScreenFacts {
  readonly hostName: string;
  readonly release: string;
  readonly addresses: readonly { readonly name: string; readonly cidr: string }[];
  readonly membership: MemberFacts | 'none' | 'unreadable' | 'erasing';
  readonly setup: SetupFacts | undefined;
  readonly isDiskFull: boolean;
  readonly isMirrorDegraded: boolean;
  readonly startFindings: readonly StartFinding[];
}

const LABEL_WIDTH = 13;
const LOG_IN = 'Log in and create a support bundle.';
const SNAPSHOT_DAMAGED = "The store's snapshot is damaged. Log in and choose Recovery > Store.";
const ROLES = { full: 'node', witness: 'witness', vault: 'vault host' };

const VAULT_PROBLEMS: Readonly<Record<VaultStatus['state'], readonly string[]>> = {
  unsealed: [],
  sealed: ['The key vault is locked. Log in to unlock it.'],
  wrongPin: ['The key vault is locked. Log in to unlock it.'],
  uninitialised: ['The key vault has no keys. Log in for the key ceremony.'],
  tokenMissing: ['The key vault cannot find its token.'],
};

const SETUP_PHASES: Readonly<Record<SetupFacts['phase'], string>> = {
  new: 'Open this address in a browser. Log in here for its code.',
  waiting: 'Admit this machine in the panel if it shows the same words.',
  installing: 'The setup is running.',
  done: 'Open the wizard to finish the setup.',
};

function describeSetup({ phase, release }: SetupFacts): string {
  return release === undefined ? SETUP_PHASES[phase] : formatReleaseProgress(release);
}

function listMemberProblems(member: MemberFacts): readonly string[] {
  const { isRevoked, stoppedServices: stopped, node, vaultState, role } = member;
  if (isRevoked) return ['This machine was removed from its site, or replaced.'];
  if (stopped === undefined) return [`The state of the services is unknown. ${LOG_IN}`];
  const unready = (node?.daemons ?? []).filter(
    ({ name, state }) => state !== 'up' && !stopped.includes(name),
  );
  const isSilent = role === 'full' && node === undefined && !stopped.includes('node');
  return [
    ...(member.isSnapshotDamaged === true ? [SNAPSHOT_DAMAGED] : []),
    ...(stopped.length > 0 ? [`Not running: ${stopped.join(', ')}.`, `If this lasts: ${LOG_IN}`] : []),
    ...(unready.length > 0 ? [`Not ready: ${unready.map(({ name }) => name).join(', ')}.`] : []),
    ...(isSilent ? ['The node service does not respond.'] : []),
    ...(node?.isolatedSinceWallMs == null
      ? []
      : ['Isolated: no quorum. Check the network and the other nodes.']),
    ...(node?.isFenced === true ? ['Fenced: the DR site serves the hospital.'] : []),
    ...(vaultState === undefined ? [] : VAULT_PROBLEMS[vaultState]),
  ];
}

function listStateProblems({ membership, setup }: ScreenFacts): readonly string[] {
  if (membership === 'erasing') return ['A reset has not finished. If this lasts, log in and reset again.'];
  if (membership === 'unreadable') return [`The configuration cannot be read. ${LOG_IN}`];
  if (membership !== 'none') return listMemberProblems(membership);
  return setup === undefined
    ? ['Not set up, and the wizard is not running yet.', `If this lasts: ${LOG_IN}`]
    : ['Not set up.'];
}

function listProblems(facts: ScreenFacts): readonly string[] {
  return [
    ...listStateProblems(facts),
    ...(facts.setup?.hasProblem === true ? ['The setup has met a problem. Log in to read it.'] : []),
    ...(facts.addresses.length === 0 ? ['No network. Check the cable, or log in for the settings.'] : []),
    ...(facts.isDiskFull ? ['The data disk is almost full.'] : []),
    ...(facts.isMirrorDegraded ? ['The disk mirror is incomplete.'] : []),
    ...facts.startFindings.filter(isStartFault).map((finding) => FINDING_TEXTS[finding]),
  ];
}

/** Puts the label before the first line, and wraps the lines at 80 columns. */
function field(label: string, lines: readonly string[]): readonly string[] {
  return lines
    .flatMap((line) => line.match(/\S.{0,65}(?=\s|$)|\S{1,48}/g) ?? [])
    .map((line, index) => (index === 0 ? label : '').padEnd(LABEL_WIDTH) + line);
}

export function renderScreen(facts: ScreenFacts): readonly string[] {
  const { hostName, release, addresses, membership, setup } = facts;
  const member = typeof membership === 'string' ? undefined : membership;
  const problems = listProblems(facts);
  return [
    `Wardline ${release}`,
    '',
    ...field('Name', [hostName]),
    ...field(
      'Site',
      member ? [`${member.siteId}, ${ROLES[member.role]} ${member.hostId.toUpperCase()}`] : [],
    ),
    ...field(
      'Addresses',
      addresses.map(({ name, cidr }) => `${cidr} on ${name}`),
    ),
    ...field('Panel', member?.panelUrls ?? []),
    ...field('Setup', setup ? [setup.url, describeSetup(setup)] : []),
    ...field('Certificate', setup ? [setup.fingerprint] : []),
    ...field('Words', setup?.phase === 'waiting' ? [setup.words ?? ''] : []),
    ...field('Health', problems.length > 0 ? problems : ["OK. The panel shows the site's alarms."]),
    '',
  ];
}
