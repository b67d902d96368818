/** Joins the manifests of the features into the methods, jobs and status of the business process. */
import { DONE } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { PROCESS_CONTRACT, type BusinessStatus } from '#cluster/contracts/business.js';
import type { Changes } from '#cluster/jobs/job.js';
import { Scheduler } from '#cluster/jobs/scheduler.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from './base/feature.js';

export interface Business {
  readonly callMethods: RpcMethods;
  readonly panelMethods: RpcMethods;
  readonly publicMethods: RpcMethods;
  /** Starts the jobs, and resolves after their first run. */
  start(): Promise<void>;
  stop(): Promise<void>;
}

/** Longer than an election, and than the first start of a site. */
const NO_STORE_ALARM_MS = 30_000;
const CONNECTION_INTERVAL_MS = 5000;

/** @throws TypeError if two features serve a method of the same name. */
function methodsOf(features: readonly Feature[], socket: keyof FeatureRpc): RpcMethods {
  const entries = features.flatMap(({ rpc }) => Object.entries(rpc?.[socket] ?? {}));
  const repeated = entries.map(([name]) => name).find((name, index, names) => names.indexOf(name) < index);
  if (repeated !== undefined) throw new TypeError(`two features serve the RPC method "${repeated}"`);
  return Object.fromEntries(entries);
}

export function composeBusiness(
  context: FeatureContext,
  features: readonly Feature[],
  changes: Changes,
): Business {
  const { nodeId, isServing, clock, log } = context;
  const jobs = features.flatMap((feature) => feature.jobs ?? []);
  const scheduler = new Scheduler(jobs, { changes, isResponsible: isServing, clock, log });
  const stopping = new AbortController();
  const status = (): BusinessStatus => {
    const detail = scheduler.findFailure(NO_STORE_ALARM_MS);
    const alarms = features.flatMap((feature) => feature.alarms ?? []);
    if (detail !== undefined) alarms.unshift({ code: 'businessNoStore', detail });
    const result: BusinessStatus = { nodeId, interfaces: [], patientCount: 0, alarms };
    for (const { statusFields } of features) Object.assign(result, statusFields);
    return result;
  };
  const takeRefusals = () => ({ refusals: context.dataKey.takeRefusals() });
  const reloadSettings = async () => {
    // A feature that fails here is left to its job.
    await Promise.allSettled(features.map(async (feature) => feature.reloadSettings?.()));
    return DONE;
  };
  const ownMethods = serve(PROCESS_CONTRACT, { status, takeRefusals, reloadSettings });
  return {
    callMethods: methodsOf(features, 'calls'),
    panelMethods: { ...methodsOf(features, 'panel'), ...ownMethods },
    publicMethods: methodsOf(features, 'public'),
    start: () => {
      every(CONNECTION_INTERVAL_MS, { clock, signal: stopping.signal }, () => {
        for (const feature of features) feature.checkConnections?.();
      });
      return scheduler.start();
    },
    stop: async () => {
      stopping.abort();
      await Promise.all([scheduler.stop(), ...features.map(async (feature) => feature.stop?.())]);
    },
  };
}
