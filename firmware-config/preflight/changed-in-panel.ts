/**
 * What people have changed in the panel, as call control of this machine keeps it (appliance/call-control/config/active-config.ts). Call control that is
 * started with documents which this does not fit forgets it and goes by its set-up: newer emergency numbers would lead nowhere.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { isOperatingError } from '../../cluster/base/errors.js';
import { checkTogether } from '../validate/check-together.js';
import { configErrors } from '../errors.js';
import { peopleOf } from '../derive/staff.js';
import type { ApplianceDocuments } from '../load/read-config.js';
import { openSealed } from '../load/sealed-config.js';
import { settingsOf } from '../derive/settings.js';

/** @returns `given` where nobody has changed anything yet */
async function readAccepted(
  kind: 'routing' | 'people' | 'settings',
  folder: string,
  given: object,
): Promise<unknown> {
  const path = `${folder}/accepted-${kind}.json`;
  if (!existsSync(path)) return given;
  const { content } = JSON.parse(await readFile(path, 'utf8')) as { readonly content: string };
  const { json } = JSON.parse(content) as { readonly json: string };
  return openSealed(kind, JSON.parse(json)).document;
}

/** @throws CONFIG_FORGETS_CHANGES */
export async function refuseForgottenChanges(
  { routing, telephony, site }: Pick<ApplianceDocuments, 'routing' | 'telephony' | 'site'>,
  folder: string,
): Promise<void> {
  const changed = {
    routing: await readAccepted('routing', folder, routing),
    people: await readAccepted('people', folder, peopleOf(telephony)),
    settings: await readAccepted('settings', folder, settingsOf(telephony)),
  };
  try {
    checkTogether(changed, telephony, site);
  } catch (error) {
    if (!isOperatingError(error, 'CONFIG_INVALID')) throw error;
    throw configErrors.CONFIG_FORGETS_CHANGES({ list: error.details['list'] });
  }
}
