/** Gives the services in appliance/business what they need from the panel. */
import type { ServiceContext } from '#appliance/business/base/context.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import type { PanelDependencies } from './route-registry.js';

export function serviceContextOf(deps: PanelDependencies, timeZone: string): ServiceContext {
  const { store, dataKey, identity, live, commands, clock, log } = deps;
  return {
    store,
    dataKey,
    settingsVersions: new ProvenSettings(store.configVersions, dataKey),
    timeZone,
    clock,
    log,
    accounts: identity.options.cache,
    directory: () => live.directory,
    business: (method, ...args) => commands.ask('business', method, ...args),
    audit: identity.audit.bind(identity),
    nextId: identity.options.nextId,
  };
}
