/** The start check in the words of the console. Pure. */
import {
  needsPerson,
  type StartCheck,
  type StartFinding,
  type StartTopic,
} from '#cluster/schema/start-check.js';

const TOPICS: Readonly<Record<StartTopic, string>> = {
  unlocking: 'Unlocking',
  bootDisks: 'Boot disks',
  ports: 'Ports',
  time: 'Time',
  dns: 'DNS',
  certificates: 'Certificates',
  vault: 'Key vault',
};

export const FINDING_TEXTS: Readonly<Record<StartFinding, string>> = {
  tpmRefuses: 'The TPM does not unlock the disks. Choose Disks > Unlock with a new TPM.',
  tangSilent: 'A Tang server does not release the key. Do not restart.',
  tangRefuses: 'The TPM has lost its key. Choose Disks > Unlock with TPM and Tang.',
  tangNoRoute: 'These network settings cannot reach Tang at the start.',
  loaderDamaged: 'A boot loader is damaged. Choose Disks > Repair a boot loader.',
  kernelMissing: 'The kernel or its initrd is missing. Do not restart.',
  portMissing: 'A network port is missing. Choose Network settings.',
  noTime: 'No time server answers. Choose Network settings.',
  timeRefused: 'A time server answers, but its time is not accepted.',
  dnsSilent: 'A DNS server does not answer. Choose Network settings.',
  nameUnknown: "A time server's name is unknown. Choose Network settings.",
  certificateInvalid: 'A certificate has expired, is damaged or lacks its key.',
  unchecked: 'A part of the start check has failed.',
  passphrase: 'A person must type the passphrase.',
  mirrorIncomplete: 'The mirror is incomplete.',
  vaultNeedsPin: 'A custodian must enter the PIN. Calls do not wait for that.',
  vaultNotReady: 'The vault is not unlocked now.',
  tpmUnlocks: 'The TPM unlocks the disks.',
  tangUnlocks: 'The TPM and Tang unlock the disks.',
  notEncrypted: 'The disks are not encrypted.',
  disksBoot: 'Each disk has the boot loader and the system.',
  portsPresent: 'Every port is present.',
  synchronised: 'The clock follows a time server.',
  dnsAnswers: 'Every DNS server answers.',
  certificatesValid: 'The certificates are valid.',
  vaultUnlocks: 'The PIN is stored.',
  notManaged: 'Not checked, because Wardline does not manage it here.',
  oneDisk: 'There is only one disk.',
  noDns: 'No DNS server is set, so only IP addresses work.',
};

export function formatStartChecks(checks: readonly StartCheck[]): readonly string[] {
  return [
    `Will it come back by itself? ${checks.some(needsPerson) ? 'The lines with ! need a person.' : 'Yes.'}`,
    ...checks.map((check) => {
      const { topic, finding, detail } = check;
      const line = `${needsPerson(check) ? '!' : ' '} ${TOPICS[topic].padEnd(13)}${FINDING_TEXTS[finding]}`;
      return detail === '' ? line : `${line} (${detail})`;
    }),
  ];
}
