/**
 * The route and the local commands of the go-live check. Its progress, history and report are those of the operation
 * `goLive`.
 */
import Type, { type Static } from 'typebox';
import { CONSOLE_ACTOR, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, strict } from '#appliance/business/base/schemas.js';
import { GO_LIVE_CONTRACT } from '#ops/drill/go-live-contract.js';
import { routeWith } from '#web-admin/http/route.js';
import { readSpeechChoice } from '../../patients/speech/pack-keeper.js';
import { textsOf } from '../../platform/operations/texts.js';
import { backupsOf } from '../../site/backups/routes.js';
import { openDrillSite } from '../../site/drills/routes.js';
import { listCheckedModels } from '../../telephony/phone-check/phone-checks.js';
import { readChecklist } from './checklist.js';
import type { GoLiveSite } from './checks/check.js';
import type { Parts } from './feature.js';
import { describeLines, GO_LIVE_KIND } from './model/lines.js';
import { goLivePlan } from './plan.js';

const CHECKS_MAX = 100;
const THEFT_KIND = 'theft-risk';
const TheftRisk = Type.Object({ isAccepted: flag }, strict);

async function isTheftRiskAccepted({ context: { settingsVersions } }: Parts): Promise<boolean> {
  const stored = await settingsVersions
    .findActiveAtLeader(THEFT_KIND)
    .catch(() => settingsVersions.findActive(THEFT_KIND));
  return stored !== undefined && (JSON.parse(stored.json) as Static<typeof TheftRisk>).isAccepted;
}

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
    isTheftRiskAccepted: () => isTheftRiskAccepted(parts),
    listCheckedModels: () => listCheckedModels(parts.store),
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
  'GET /api/go-live/checklist': route({
    summary: 'List the tasks before going live, and whether each is done now; empty once a check has passed',
    access: OPERATOR_ROLES,
    response: Type.Array(Type.Object({ id: Type.String(), page: Type.String(), isDone: Type.Boolean() })),
    async handle({ parts, operations }) {
      const checks = await operations.list({ kind: GO_LIVE_KIND, limit: CHECKS_MAX });
      // A later failure is a matter for alarms, and not for a first-day list.
      return checks.some(({ state }) => state === 'passed') ? [] : readChecklist(openSite(parts));
    },
  }),
  'GET /api/go-live/theft-risk': route({
    summary: 'Get whether the hospital accepts that a stolen server unlocks its disks',
    access: OPERATOR_ROLES,
    response: TheftRisk,
    handle: async ({ parts }) => ({ isAccepted: await isTheftRiskAccepted(parts) }),
  }),
  'PUT /api/go-live/theft-risk': route({
    summary: 'Accept that a stolen server unlocks its disks, or take that back; changes no disk; audited',
    access: OPERATOR_ROLES,
    body: TheftRisk,
    async handle({ context, account, body, audit }) {
      await context.settingsVersions.change(THEFT_KIND, () => JSON.stringify(body), account.accountId);
      audit(body.isAccepted ? 'theftRiskAccepted' : 'theftRiskWithdrawn');
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
