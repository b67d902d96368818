/** The route and the local commands of the go-live check. */
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { GO_LIVE_CONTRACT } from '#ops/drill/go-live-contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { textsOf } from '../../platform/operations/texts.js';
import { backupsOf } from '../../site/backups/routes.js';
import { openDrillSite } from '../../site/drills/routes.js';
import type { GoLiveSite } from './checks/check.js';
import { describeLines, GO_LIVE_KIND } from './model/lines.js';
import { goLivePlan } from './plan.js';

function openSite(parts: RouteParts): GoLiveSite {
  const { settings, vaults, alerts, operations, identity } = parts;
  return {
    ...openDrillSite(parts),
    node: settings.node,
    vaults,
    alerts,
    operations,
    backups: backupsOf(parts),
    rolesOf: (accountId) => {
      const account = identity.options.cache.findAccount(accountId);
      return account?.isDisabled === false ? account.roles : [];
    },
  };
}

export function addGoLiveRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations, live, settings, messages } = parts;
  const start = (participant: string, actor: string) =>
    operations.start({ kind: GO_LIVE_KIND, params: {}, participants: [participant], actor });
  operations.register(GO_LIVE_KIND, goLivePlan(openSite(parts)));

  routes.add('POST /api/go-live', ({ session: { account } }) =>
    start(`${account.displayName} (${account.name})`, account.accountId),
  );
  operations.addCommands(GO_LIVE_CONTRACT, {
    startGoLive: ({ by }) => start(by, CONSOLE_ACTOR),
    goLiveResult: async ({ operationId }) => {
      const operation = await operations.get(operationId);
      const own = live.siteSnapshot().nodes.find(({ nodeId }) => nodeId === settings.node);
      return {
        operationId,
        state: operation.state,
        panelUrl: `https://${own?.address ?? 'localhost'}:${String(settings.ports['panel'])}`,
        lines: describeLines(operation, textsOf(messages.en, settings.zone)),
      };
    },
  });
}
