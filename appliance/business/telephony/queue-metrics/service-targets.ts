/** The service level target of each department. */
import { DepartmentSetting, type Revised } from '../../base/department-settings.js';
import type { Store } from '#cluster/store/store.js';
import { DEFAULT_TARGETS, type ServiceTarget } from './model/queue-metrics.js';

const settingOf = (store: Store) => new DepartmentSetting<ServiceTarget>(store, 'serviceTarget');

/** Returns a lookup of each department's target, which falls back to the default for its kind. */
export async function loadServiceTargets(store: Store) {
  const stored = await settingOf(store).readAll();
  return (departmentId: string, isEmergency = false): Revised<ServiceTarget> =>
    stored.get(departmentId) ?? {
      revision: 0,
      value: DEFAULT_TARGETS[isEmergency ? 'emergency' : 'regular'],
    };
}

/** @throws PANEL_CONFLICT */
export function saveServiceTarget(store: Store, id: string, target: Revised<ServiceTarget>): Promise<void> {
  return settingOf(store).save(id, target);
}
