/** `wardline account`: set-up, and recovery where two other people are not available. */
import type { Command } from 'commander';
import type { AccountsContract } from '#cluster/contracts/accounts.js';
import {
  addOverrideOption,
  addPanelCommand,
  OVERRIDE_NOTICE,
  panelClient,
  printResult,
  type PanelOptions,
} from './panel.js';

export function formatFounderCodes([second = '', third = '']: readonly string[]): readonly string[] {
  return [
    `Second founder (required): one-time code ${second}`,
    `Third founder (recommended): one-time code ${third}`,
    'Give each code to a different person, who enters it on the login page within 72 hours.',
    'With three founders, two can recover the account of the third without this console.',
  ];
}

export function addAccountCommands(program: Command): void {
  const group = program
    .command('account')
    .description('invite the founders, and reset or confirm an account');
  addPanelCommand(group, 'founders', 'issue the codes of the second and third founder').action(
    async (options: PanelOptions) => {
      const result = await panelClient<AccountsContract>(options)('issueFounderCodes');
      printResult(options, result, formatFounderCodes(result.codes));
    },
  );
  addPanelCommand(
    group,
    'reset <username>',
    'enable an account, and replace its credentials with an enrolment code',
  ).action(async (name: string, options: PanelOptions) => {
    const result = await panelClient<AccountsContract>(options)('resetAccount', { name });
    printResult(options, result, [
      `${name} enrols on the login page within 72 hours, with the one-time code ${result.code}`,
      'Two other people then confirm the account under Approvals, or you run "wardline account confirm".',
    ]);
  });
  addOverrideOption(addPanelCommand(group, 'confirm <username>', 'confirm an account in place of two people'))
    .requiredOption('--check-code <code>', 'the code that the owner sees after logging in')
    .action(async (name: string, options: PanelOptions & Readonly<Record<'by' | 'checkCode', string>>) => {
      const { by, checkCode } = options;
      const result = await panelClient<AccountsContract>(options)('confirmAccount', { name, checkCode, by });
      printResult(options, result, [`${name} is confirmed as ${result.roles.join(', ')}.`, OVERRIDE_NOTICE]);
    });
}
