/** Runs a business service inside a lab machine, with the keys of its panel but without a user or an approval. */
import type { BusinessClientContext } from '#appliance/business/base/context.js';
import * as campaigns from '#appliance/business/channels/campaigns/index.js';
import * as chat from '#appliance/business/channels/chat/index.js';
import * as sms from '#appliance/business/channels/sms/index.js';
import * as surge from '#appliance/business/channels/surge/index.js';
import * as surveys from '#appliance/business/channels/programmes/index.js';
import { readReportRelease, saveReportRelease } from '#appliance/business/patients/access/index.js';
import * as consents from '#appliance/business/patients/consents/index.js';
import * as models from '#appliance/business/patients/models/index.js';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import { openLog } from '#cluster/base/log.js';
import { DEMO_AGENT } from '#cluster/contracts/demo-login.js';
import { isIsolated } from '#cluster/site-role/site-role-monitor.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { DataKey } from '#cluster/store/data-key.js';
import { openStore } from '#cluster/store/open-store.js';
import { Store } from '#cluster/store/store.js';
import { getNode } from '#firmware-config/derive/site-nodes.js';
import { businessFiles } from '#firmware-config/paths/business-files.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { dataKeyFile, storeLogin } from '#firmware-config/paths/store-files.js';
import type { MachineConfigs } from '../machine/machine-layout.js';

async function hasDemoAccounts({ store }: BusinessClientContext): Promise<boolean> {
  return (await store.readReplica(['SELECT 1 FROM accounts WHERE name = ?', DEMO_AGENT.account])).length > 0;
}

const SERVICES = {
  ...campaigns,
  ...chat,
  ...consents,
  ...models,
  ...sms,
  ...surge,
  ...surveys,
  hasDemoAccounts,
  readReportRelease,
  saveReportRelease,
};
const BUSINESS_DEADLINE_MS = 7000;

type Service = (context: BusinessClientContext, ...args: never) => Promise<unknown>;

/** The service functions that need no accounts, keyed by name. */
export type NodeServices = {
  readonly [
    Name in keyof typeof SERVICES as (typeof SERVICES)[Name] extends Service ? Name : never
  ]: (typeof SERVICES)[Name];
};

/** The arguments that follow the context. They must survive JSON. */
export type ServiceArgs<Name extends keyof NodeServices> = NodeServices[Name] extends (
  context: never,
  ...args: infer Args
) => unknown
  ? Args
  : never;

export type RunService = (name: keyof NodeServices, args: readonly unknown[]) => Promise<unknown>;

export function openNodeServices({ site, node }: Pick<MachineConfigs, 'site' | 'node'>): RunService {
  const clock = new RealClock();
  const log = openLog({ name: 'lab', level: 'silent' });
  const login = storeLogin(node, 'admin');
  const isClosed = (): Promise<boolean> => isIsolated(siteRoleFile(node));
  const store = new Store(openStore(getNode(site, node.nodeId), { site, login, isClosed, clock }), clock);
  const socket = { path: businessFiles(node).adminSocket, deadlineMs: BUSINESS_DEADLINE_MS, clock };
  return async (name, args) => {
    // A rotation may have replaced the key since the last request.
    const dataKey = await DataKey.read(dataKeyFile(node, 'admin'));
    const context: BusinessClientContext = {
      store,
      dataKey,
      settingsVersions: new ProvenSettings(store.configVersions, dataKey),
      timeZone: site.timeZone,
      business: socketClient(socket),
      clock,
      log,
    };
    const service = SERVICES[name] as (...given: readonly unknown[]) => Promise<unknown>;
    return service(context, ...args);
  };
}
