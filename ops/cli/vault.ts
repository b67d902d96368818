/** `wardline vault`: the key ceremony and the console of the key vault on this host. */
import { Option, type Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient, type Client } from '#cluster/base/contract.js';
import { generateVaultPin } from '#cluster/base/vault-pin.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { opsErrors } from '../errors.js';
import { storePin } from '../init/stored-pin.js';
import { readSecret } from './read-secret.js';
import {
  formatApprovers,
  formatCeremony,
  formatJournal,
  formatKeys,
  formatStatus,
} from '../init/vault-text.js';

/** A hardware token may take minutes for the keys of a ceremony. */
const DEADLINE_MS = 300_000;
const CERTIFICATE_NAMES = ['export', 'destruction', 'emergency', 'outpatient', 'inpatient'] as const;

interface Options {
  readonly socket: string;
  readonly json?: true;
  readonly custodian: readonly string[];
  readonly replaceLostToken?: true;
  readonly giveUpKeys?: true;
  readonly last: string;
}

type Vault = Client<VaultConsoleContract>;

function readPin(isConfirmed: boolean): Promise<string> {
  return readSecret('PIN', isConfirmed, opsErrors.VAULT_PIN_INPUT);
}

/** Shows a new PIN before anything depends on it. On a terminal, the custodians must type it back. */
async function issuePin(): Promise<string> {
  const pin = generateVaultPin();
  process.stderr.write(
    `New PIN: ${pin}\nEach custodian writes down one half, with the hyphens. It cannot be recovered.\n`,
  );
  if (process.stdin.isTTY)
    while ((await readSecret('new PIN from your notes', false, opsErrors.VAULT_PIN_INPUT)) !== pin)
      process.stderr.write('That is not the new PIN. Nothing has been changed yet.\n');
  return pin;
}

function custodianOption(): Option {
  return new Option('--custodian <name>', 'a key custodian who is present; give it twice')
    .argParser((name, earlier: readonly string[] | undefined) => [...(earlier ?? []), name])
    .makeOptionMandatory();
}

/** Adds a command that calls the vault, and prints the result as text or as JSON. */
function addCommand<Result>(
  group: Command,
  usage: string,
  description: string,
  run: (vault: Vault, options: Options, argument: string) => Promise<Result>,
  format: (result: Result) => string,
): Command {
  const command = group
    .command(usage)
    .description(description)
    .option('--json', 'print the result as JSON')
    .option('--socket <file>', "the vault's console socket", `${DEFAULTS.paths.run}/vault/console.sock`);
  return command.action(async () => {
    const options = command.opts<Options>();
    const vault = socketClient<VaultConsoleContract>({
      path: options.socket,
      deadlineMs: DEADLINE_MS,
      clock: new RealClock(),
    });
    const result = await run(vault, options, command.args[0] ?? '');
    process.stdout.write(`${options.json === true ? JSON.stringify(result, null, 2) : format(result)}\n`);
  });
}

function addKeyCommands(group: Command): void {
  addCommand(
    group,
    'init',
    'hold the key ceremony: generate and test the keys, and print the record (on a terminal, generates the PIN of a new software token; otherwise reads it)',
    async (vault, { custodian, replaceLostToken }) =>
      vault('init', {
        custodians: custodian,
        pin: await (process.stdin.isTTY && (await vault('status')).needsNewPin ? issuePin() : readPin(true)),
        isReplacingLostToken: replaceLostToken === true,
      }),
    formatCeremony,
  )
    .addOption(custodianOption())
    .option('--replace-lost-token', 'give up the keys of a lost token, and generate new ones');
  addCommand(
    group,
    'lock',
    'log out of the token until "unlock", even across restarts',
    (vault) => vault('seal'),
    () => 'The vault is locked. Playback through this vault has stopped; recording continues.',
  );
  addCommand(
    group,
    'unlock',
    'log in to the token, with one attempt (reads the PIN from standard input)',
    async (vault) => vault('unseal', { pin: await readPin(false) }),
    () => 'The vault is unlocked.',
  );
  addCommand(
    group,
    'store-pin',
    'unlock, and keep the PIN on this disk so that the vault unlocks itself (reads the PIN from standard input)',
    async (vault) => {
      const pin = await readPin(false);
      // Only a new login shows that the PIN is right.
      await vault('seal');
      const result = await vault('unseal', { pin });
      await storePin(dataPath(DEFAULTS.paths, 'vault'), pin, new RealClock());
      return result;
    },
    () => 'The vault is unlocked, and its PIN is stored.',
  );
  addCommand(
    group,
    'rotate',
    'generate new encryption keys now',
    (vault) => vault('rotate'),
    ({ keys }) => formatKeys(keys),
  );
  addCommand(
    group,
    'certificate <name>',
    `print an OpenPGP certificate: ${CERTIFICATE_NAMES.join(', ')}`,
    async (vault, _options, name) => {
      const { encryption, signing, destruction } = await vault('certificates');
      const all = { ...encryption, export: signing, destruction };
      const known = CERTIFICATE_NAMES.find((candidate) => candidate === name);
      if (known === undefined) return group.error(`error: choose one of ${CERTIFICATE_NAMES.join(', ')}`);
      return { certificate: all[known] };
    },
    ({ certificate }) => certificate.trimEnd(),
  );
  addCommand(
    group,
    'pin-peer <fingerprint>',
    "allow recordings to be re-encrypted to the other site's vault, given the fingerprint in its ceremony record",
    (vault, { custodian }, fingerprint) => vault('pinPeer', { fingerprint, custodians: custodian }),
    () => 'The other vault is pinned.',
  ).addOption(custodianOption());
}

function addRecoveryCommands(group: Command): void {
  addCommand(
    group,
    'change-pin',
    "replace a software token's PIN with a generated one (reads the present PIN from standard input)",
    async (vault, { custodian }) =>
      vault('changePin', {
        custodians: custodian,
        pin: await readSecret('present PIN', false, opsErrors.VAULT_PIN_INPUT),
        newPin: await issuePin(),
      }),
    ({ hasStaleCredential }) =>
      [
        'The PIN is changed, and the vault is unlocked. Earlier backups of the keys still need the former PIN.',
        ...(hasStaleCredential
          ? ['Now store the new PIN in the systemd credential "vault-pin", and restart the vault.']
          : []),
      ].join('\n'),
  ).addOption(custodianOption());
  addCommand(
    group,
    'confirm-clock <date>',
    "have a vault host trust its clock again, given today's date as YYYY-MM-DD",
    (vault, { custodian }, date) => vault('confirmClock', { custodians: custodian, date }),
    () => 'The clock is confirmed.',
  ).addOption(custodianOption());
  addCommand(
    group,
    'recovery-code',
    "print the code that encrypts the vault's keys on the backup target; they are not copied before",
    (vault, { custodian }) => vault('recoveryCode', { custodians: custodian }),
    ({ code }) =>
      `${code}\nWrite it down, and store it apart from the PIN. Without both, the keys cannot be restored.`,
  ).addOption(custodianOption());
  addCommand(
    group,
    'restore',
    'restore the keys from the backup target (reads the recovery code from standard input)',
    async (vault, { custodian, giveUpKeys }) =>
      vault('restore', {
        custodians: custodian,
        code: await readSecret('recovery code', false, opsErrors.VAULT_PIN_INPUT),
        isGivingUpKeys: giveUpKeys === true,
      }),
    ({ changedWallMs, replacedFolder }) =>
      [
        `The vault is as it was after its change of ${new Date(changedWallMs).toISOString()}.`,
        'Check the list of approvers, then unlock the vault with the PIN of that time.',
        `The replaced files are in ${replacedFolder}. When the Keys page allows it, choose Key vault > Token > Delete replaced tokens.`,
      ].join('\n'),
  )
    .addOption(custodianOption())
    .option('--give-up-keys', 'continue although the vault has keys that the backup lacks');
}

function addApproverCommands(group: Command): void {
  addCommand(
    group,
    'list',
    'list the credentials',
    async (vault) => (await vault('status')).approvers,
    formatApprovers,
  );
  addCommand(
    group,
    'pin <fingerprint>',
    'stand in for one endorser of a pending credential, given the fingerprint that its owner sees in the panel',
    (vault, { custodian }, fingerprint) => vault('pinApprover', { fingerprint, custodians: custodian }),
    (approver) => formatApprovers([approver]),
  ).addOption(custodianOption());
  addCommand(
    group,
    'revoke <fingerprint>',
    'revoke a credential for good',
    (vault, _options, fingerprint) => vault('revokeApprover', { fingerprint }),
    (approver) => formatApprovers([approver]),
  );
}

export function addVaultCommands(program: Command): void {
  const group = program.command('vault').description('the key vault on this host; run as root');
  addCommand(group, 'status', 'show the state, keys and alarms', (vault) => vault('status'), formatStatus);
  addKeyCommands(group);
  addRecoveryCommands(group);
  addCommand(
    group,
    'break-glass-limit <count>',
    'set how many unreviewed break-glass accesses one person may have',
    (vault, { custodian }, count) =>
      vault('setBreakGlassLimit', { limit: Number(count), custodians: custodian }),
    () => 'The limit is set. Set it at the other vault too: the panel applies the lowest.',
  ).addOption(custodianOption());
  addApproverCommands(group.command('approvers').description('the credentials that may approve access'));
  addCommand(
    group,
    'journal',
    "verify the journal's hash chain and show its last entries; exits with 1 if it is damaged",
    async (vault, { last }) => {
      const report = await vault('journal', { last: Number(last) });
      if (report.problem !== null) process.exitCode = 1;
      return report;
    },
    formatJournal,
  ).option('--last <count>', 'how many entries to show', '20');
}
