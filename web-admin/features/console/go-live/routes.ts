/**
 * The route and the local commands of the go-live check. Its progress, history and report are those of the operation
 * `goLive`.
 */
import Type from 'typebox';
import { CONSOLE_ACTOR, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { GO_LIVE_CONTRACT } from '#ops/drill/go-live-contract.js';
import { routeWith } from '#web-admin/http/route.js';
import { readSpeechChoice } from '../../patients/speech/pack-keeper.js';
import { textsOf } from '../../platform/operations/texts.js';
import { backupsOf } from '../../site/backups/routes.js';
import { openDrillSite } from '../../site/drills/routes.js';
import type { GoLiveSite } from './checks/check.js';
import type { Parts } from './feature.js';
import { describeLines, GO_LIVE_KIND } from './model/lines.js';
import { goLivePlan } from './plan.js';

function openSite(parts: Parts): GoLiveSite {
  const { settings, vaults, alerts, operations, identity } = parts;
  return {
    ...openDrillSite(parts),
    node: settings.node,
    vaults,
    alerts,
    operations,
    prompts: parts.prompts,
    isSpeechDeclined: async () => (await readSpeechChoice(parts)).isDeclined,
    backups: backupsOf(parts),
    rolesOf: (accountId) => {
      const account = identity.options.cache.findAccount(accountId);
      return account?.isDisabled === false ? account.roles : [];
    },
  };
}

function start({ operations }: Parts, participant: string, actor: string) {
  return operations.start({ kind: GO_LIVE_KIND, params: {}, participants: [participant], actor });
}

export function setUp(parts: Parts): void {
  const { operations, live, settings, messages } = parts;
  operations.register(GO_LIVE_KIND, goLivePlan(openSite(parts)));
  operations.addCommands(GO_LIVE_CONTRACT, {
    startGoLive: ({ by }) => start(parts, by, CONSOLE_ACTOR),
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

const route = routeWith<Parts>();

export const routes = {
  'POST /api/go-live': route({
    summary: 'Start the go-live check, which places test calls and sends test alerts; audited',
    access: OPERATOR_ROLES,
    response: Type.Object({ operationId: Type.String() }),
    handle: ({ parts, account }) =>
      start(parts, `${account.displayName} (${account.name})`, account.accountId),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
