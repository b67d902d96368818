/** Tells other features whether the HIS interfaces can supply them. It reaches no patient. */
import { capabilitiesOf, listMissing, type HisFeatureName } from '#cluster/schema/his-capabilities.js';
import type { DataContext } from '../../base/context.js';
import { storedInterfaces } from '../connectors/interfaces/stored-interfaces.js';

export async function canHisSupply(context: DataContext, feature: HisFeatureName): Promise<boolean> {
  const enabled = (await storedInterfaces.read(context)).settings.filter(({ isEnabled }) => isEnabled);
  return listMissing(feature, enabled.flatMap(capabilitiesOf)).length === 0;
}
