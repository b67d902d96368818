#!/usr/bin/env node
/**
 * The `wardline` command. Each command group is one file in this folder, and one line here. A command reports a failure
 * by throwing an operational error or by setting `process.exitCode`.
 */
import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { addAccountCommands } from './account.js';
import { addAuditCommands } from './audit.js';
import { addBackupCommands } from './backup.js';
import { addCaCommands } from './ca.js';
import { addConsoleCommands } from './console.js';
import { addStoreCommands } from './store.js';
import { addDoctorCommand } from './doctor.js';
import { addDrCommands } from './dr.js';
import { addNetworkCommands } from './network.js';
import { addMembershipCommands } from './membership.js';
import { RELEASE_FOLDER } from './release-folder.js';
import { addReportCommands } from './report.js';
import { addResetCommands } from './reset.js';
import { addRiskCommands } from './risk.js';
import { addSetupCommands } from './setup.js';
import { addSiteCommands } from './site.js';
import { addSpeechCommands } from './speech.js';
import { addStartCheckCommand } from './start-check.js';
import { addTriageCommands } from './triage.js';
import { addUnderstandCommand } from './understand.js';
import { addVaultCommands } from './vault.js';
import { addWitnessCommand } from './witness.js';

const program = new Command('wardline').description('Administers a Wardline site.').showHelpAfterError();
program.option('-V, --version', 'print the release').on('option:version', () => {
  const { version } = JSON.parse(readFileSync(`${RELEASE_FOLDER}package.json`, 'utf8')) as {
    version: string;
  };
  process.stdout.write(`wardline ${version}\n`);
  process.exit(0);
});
addSetupCommands(program);
addMembershipCommands(program);
addResetCommands(program);
addConsoleCommands(program);
addSiteCommands(program);
addNetworkCommands(program);
addDoctorCommand(program);
addStartCheckCommand(program);
addAccountCommands(program);
addReportCommands(program);
addAuditCommands(program);
addWitnessCommand(program);
addCaCommands(program);
addStoreCommands(program);
addDrCommands(program);
addBackupCommands(program);
addVaultCommands(program);
addSpeechCommands(program);
addTriageCommands(program);
addUnderstandCommand(program);
addRiskCommands(program);

/** Moves the default paths of a command's options below `root`, where a node in the lab's single mode has its files. */
function moveDefaultPaths(command: Command, root: string): void {
  for (const [name, value] of Object.entries(command.opts()))
    if (typeof value === 'string' && value.startsWith('/')) command.setOptionValue(name, root + value);
  for (const child of command.commands) moveDefaultPaths(child, root);
}

const { WARDLINE_LAB_ROOT } = process.env;
if (WARDLINE_LAB_ROOT !== undefined) moveDefaultPaths(program, WARDLINE_LAB_ROOT);

// A reader such as `head` may close the pipe early. The command still finishes, because it may be changing something.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

try {
  await program.parseAsync();
} catch (error) {
  const summary = isOperatingError(error) ? `${error.message}\n${error.action}` : describeErrorChain(error);
  process.stderr.write(`wardline: ${summary}\n`);
  process.exitCode = 1;
}
