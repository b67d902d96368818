/** Routes for the versioned routing, which call control validates and applies. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { nullable, strict } from '#appliance/business/base/schemas.js';
import { maskNumber } from '#cluster/base/masks.js';
import type { ControlConfig, ControlDryRun } from '#cluster/contracts/call-control-config.js';
import type { Routing } from '#cluster/schema/routing.js';
import { listDialablePremium } from '#firmware-config/preflight/decide-number-problems.js';
import type { Session } from '#web-admin/auth/identity.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { queryAllNodes } from '#web-admin/http/primary-site-commands.js';
import { routeWith } from '#web-admin/http/route.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { audited, readConfig } from '../../platform/config-versions/commands.js';
import { insteadOf, version, VersionView } from '../../platform/config-versions/schemas.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { DryRunView, RoutingResponse, StartingPreview, StartingRequest } from './schemas.js';
import { applyStartingConfig, previewStartingConfig } from './starting-config.js';

/** A routing configuration. Call control validates its content and reports the path and fix of each problem. */
const config = Type.Unsafe<object>({ type: 'object', description: hints.routingConfig.en });

/**
 * Returns the latest of the nodes' dry runs, or null if there is none. The user who started one may now be served by
 * another node. Pure.
 */
function latestOf(runs: readonly (ControlDryRun | null | undefined)[]): ControlDryRun | null {
  return runs.reduce<ControlDryRun | null>(
    (latest, one) => ((one?.startedWallMs ?? 0) > (latest?.startedWallMs ?? 0) ? (one ?? null) : latest),
    null,
  );
}

/** Caller rules hold patients' numbers. Only the roles that edit routing see them in full. */
function seesCallerRules({ account }: Session): boolean {
  return OPERATOR_ROLES.some((role) => account.roles.includes(role));
}

function maskCallerRules(status: ControlConfig<Routing>): ControlConfig<Routing> {
  const callers = status.config.callers.map((rule) => ({ ...rule, number: maskNumber(rule.number) }));
  return { ...status, config: { ...status.config, callers } };
}

/** Removes the examples, whose reasons quote caller rules. */
function withoutExamples(run: ControlDryRun): ControlDryRun {
  return { ...run, report: { ...run.report, changed: [] } };
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/routing': route({
    summary: 'Get the active routing config and its version history',
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: RoutingResponse,
    isPassThrough: true,
    handle: ({ commands, session }) =>
      readConfig(async () => {
        const [status, versions] = await Promise.all([
          commands.ask('calls', 'routing'),
          commands.ask('calls', 'routingVersions'),
        ]);
        return {
          isEditable: true,
          status: seesCallerRules(session) ? status : maskCallerRules(status),
          versions,
        };
      }),
  }),
  'GET /api/routing/premium-numbers': route({
    summary:
      'List examples of the IP-call prefixes and premium-rate services that a catch-all rule lets seats dial',
    access: OPERATOR_ROLES,
    response: Type.Object({ numbers: Type.Array(Type.String()) }),
    async handle({ commands }) {
      // The config is as it was written, so a list may be missing. A short pattern is already in its normal form.
      const { numberPlan, outbound = [] } = (await commands.ask('calls', 'routing'))
        .config as Partial<Routing>;
      return { numbers: numberPlan === undefined ? [] : listDialablePremium({ numberPlan, outbound }) };
    },
  }),
  'GET /api/routing/starting-config': route({
    summary:
      'Preview what the starting configuration would add: the emergency and callback keys, and the main menu',
    access: OPERATOR_ROLES,
    response: StartingPreview,
    handle: ({ parts }) => previewStartingConfig(parts),
  }),
  'POST /api/routing/starting-config': route({
    summary: 'Apply the starting configuration as new versions of the settings, flows and routing; audited',
    access: OPERATOR_ROLES,
    body: StartingRequest,
    handle: ({ parts, session, body }) => applyStartingConfig(parts, session, body),
  }),
  'POST /api/routing/versions': route({
    summary: 'Propose a routing config',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object({ config }, strict),
    response: VersionView,
    isPassThrough: true,
    handle({ parts, commands, account, session, body }) {
      const command = commands.ask('calls', 'proposeRouting', {
        config: body.config,
        by: account.name,
      });
      return audited(parts, session, 'routingProposed', command);
    },
  }),
  'POST /api/routing/versions/:version/dry-run': route({
    summary: 'Start a dry run of a version against the calls of the last 30 days',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    response: DryRunView,
    isPassThrough: true,
    handle({ parts, commands, account, session, params }) {
      const command = commands.ask('calls', 'dryRunRouting', { ...params, by: account.name });
      return audited(parts, session, 'routingDryRun', command);
    },
  }),
  'GET /api/routing/dry-run': route({
    summary: "Get the progress and result of this node's last dry run; null if there was none",
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: Type.Object({ dryRun: nullable(DryRunView) }),
    isPassThrough: true,
    async handle({ parts, session }) {
      const dryRun = latestOf(await queryAllNodes(parts, 'routingDryRun'));
      return { dryRun: dryRun === null || seesCallerRules(session) ? dryRun : withoutExamples(dryRun) };
    },
  }),
  'POST /api/routing/versions/:version/activate': route({
    summary: 'Activate a version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
    handle({ parts, commands, account, session, params, query }) {
      const command = withWeakeningApproval(
        parts,
        account,
        (approved) =>
          commands.ask('calls', 'activateRouting', { ...params, ...query, by: account.name, approved }),
        async () =>
          (await commands.ask('calls', 'routingVersions')).find(({ version }) => version === params.version)
            ?.createdBy,
      );
      return audited(parts, session, 'routingActivated', command);
    },
  }),
  'POST /api/routing/roll-back': route({
    summary:
      'Roll back to the previous version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
    handle({ parts, commands, account, session, query }) {
      const command = withWeakeningApproval(parts, account, (approved) =>
        commands.ask('calls', 'rollBackRouting', { ...query, by: account.name, approved }),
      );
      return audited(parts, session, 'routingRolledBack', command);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
