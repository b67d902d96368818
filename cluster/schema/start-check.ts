/** The result of the start check, which tells whether a machine would come back from a restart with no one present. */

export const START_TOPICS = [
  'unlocking',
  'bootDisks',
  'ports',
  'time',
  'dns',
  'certificates',
  'vault',
] as const;
export type StartTopic = (typeof START_TOPICS)[number];

/** Each raises the alarm `start.<finding>`. */
const FAULTS = [
  'tpmRefuses',
  'tangSilent',
  'tangRefuses',
  'tangNoRoute',
  'loaderDamaged',
  'kernelMissing',
  'portMissing',
  'noTime',
  'timeRefused',
  'dnsSilent',
  'nameUnknown',
  'certificateInvalid',
  'unchecked',
] as const;
/** These need a person too, but the hospital has chosen them, or they have an alarm already. */
const MANUAL = ['passphrase', 'mirrorIncomplete', 'vaultNeedsPin', 'vaultNotReady'] as const;
const GOOD = [
  'tpmUnlocks',
  'tangUnlocks',
  'notEncrypted',
  'disksBoot',
  'portsPresent',
  'synchronised',
  'dnsAnswers',
  'certificatesValid',
  'vaultUnlocks',
] as const;
const NOTES = ['notManaged', 'oneDisk', 'noDns'] as const;

export const START_FINDINGS = [...FAULTS, ...MANUAL, ...GOOD, ...NOTES] as const;
export type StartFinding = (typeof START_FINDINGS)[number];

export interface StartOutcome {
  readonly finding: StartFinding;
  /** The disks, ports, servers or files concerned. It may be empty. */
  readonly detail: string;
}

export interface StartCheck extends StartOutcome {
  readonly topic: StartTopic;
}

export interface StartReport {
  readonly checkedWallMs: number;
  /** Without the topics that do not apply, such as the vault on a witness. */
  readonly checks: readonly StartCheck[];
}

export function isStartFault(finding: StartFinding): finding is (typeof FAULTS)[number] {
  return FAULTS.some((one) => one === finding);
}

export function startLevelOf(finding: StartFinding): 'fault' | 'manual' | 'good' | 'note' {
  if (isStartFault(finding)) return 'fault';
  if (MANUAL.some((one) => one === finding)) return 'manual';
  return GOOD.some((one) => one === finding) ? 'good' : 'note';
}

export function needsPerson({ finding }: StartOutcome): boolean {
  return ['fault', 'manual'].includes(startLevelOf(finding));
}
