/** `wardline promote`, `wardline failback` and `wardline full-site-drill`, for root on the DR node. */
import type { Command } from 'commander';
import type { DrAction, DrContract } from '../dr/contract.js';
import {
  addPanelCommand,
  addWitnessedOverrideOptions,
  followOperation,
  namesOf,
  panelClient,
  type OverrideOptions,
  type PanelOptions,
} from './panel.js';

interface DrOptions extends PanelOptions, OverrideOptions {
  readonly override?: true;
}

function addDrCommand(program: Command, name: string, description: string): Command {
  return addWitnessedOverrideOptions(addPanelCommand(program, name, description));
}

async function start(action: DrAction, options: DrOptions): Promise<void> {
  const participants = namesOf(options);
  const { operationId } = await panelClient<DrContract>(options)('startDrOperation', {
    action,
    participants,
  });
  await followOperation(operationId, options);
}

export function addDrCommands(program: Command): void {
  addDrCommand(program, 'promote', 'Make the DR site serve the hospital. Run it on the DR node.')
    .option('--override', 'promote although the primary site responds')
    .action((options: DrOptions) =>
      start(options.override === true ? 'promoteOverride' : 'promote', options),
    );
  addDrCommand(program, 'failback', 'Return the service to the primary site. Run it on the DR node.').action(
    (options: DrOptions) => start('failback', options),
  );
  addDrCommand(
    program,
    'full-site-drill',
    'Promote the DR site and fail back, as a drill. Run it on the DR node.',
  ).action((options: DrOptions) => start('fullSite', options));
}
