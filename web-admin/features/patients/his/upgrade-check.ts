/** Tests every enabled interface from every node, before and after an upgrade. */
import type { Clock } from '#cluster/base/clock.js';
import type { InterfaceTest } from '#cluster/contracts/business.js';
import type { Findings } from '#ops/runner/plan.js';
import type { UpgradeCheck } from '#ops/upgrade/upgrade-check-port.js';
import { askEveryNode, type BusinessNodes } from './business-nodes.js';
import { interfaceErrors } from './errors.js';

/** Long enough for the HIS to restart, so that a coincidence does not roll the site back. */
const RETRY_FOR_MS = 120_000;
const RETRY_INTERVAL_MS = 10_000;
const SEPARATOR = ', ';

/** The interfaces are named `<interface>@<node>`. */
async function testAll(nodes: BusinessNodes) {
  const results = await askEveryNode(nodes, (ask) => ask('testInterfaces'));
  const namesOf = (isWanted: (test: InterfaceTest) => boolean): string[] =>
    results.flatMap(({ nodeId, result }) =>
      (result?.tests ?? []).filter(isWanted).map(({ id }) => `${id}@${nodeId}`),
    );
  const untested = results.filter(({ result }) => result === null).map(({ nodeId }) => nodeId);
  return {
    working: namesOf(({ isOk }) => isOk),
    failing: namesOf(({ isOk }) => !isOk),
    untested,
  };
}

function findingsOf({ working, failing, untested }: Awaited<ReturnType<typeof testAll>>): Findings {
  const lists = { interfacesWorking: working, interfacesFailing: failing, interfacesUntested: untested };
  const filled = Object.entries(lists).filter(([, names]) => names.length > 0);
  return Object.fromEntries(filled.map(([finding, names]) => [finding, names.join(SEPARATOR)]));
}

/** An interface that already fails does not prevent the upgrade, which may be its remedy. */
export function checkInterfaces(parts: BusinessNodes & { readonly clock: Clock }): UpgradeCheck {
  const { clock } = parts;
  return {
    before: async () => findingsOf(await testAll(parts)),
    after: async ({ signal }, before) => {
      const worked = String(before['interfacesWorking'] ?? '').split(SEPARATOR);
      const endMs = clock.monotonicMs() + RETRY_FOR_MS;
      for (;;) {
        const now = await testAll(parts);
        const broken = worked.filter(
          (name) => now.failing.includes(name) || now.untested.some((nodeId) => name.endsWith(`@${nodeId}`)),
        );
        if (broken.length === 0) return findingsOf(now);
        if (clock.monotonicMs() >= endMs)
          throw interfaceErrors.UPGRADE_INTERFACES_FAILED({ interfaces: broken.join(SEPARATOR) });
        await clock.sleep(RETRY_INTERVAL_MS, signal);
      }
    },
  };
}
