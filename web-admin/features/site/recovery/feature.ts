/** The site's RTO and RPO as last proved, and the hospital's targets for them. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, SavedVersion } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { DRILL_AGE_MS_MAX } from '../drills/drills.js';
import { messages } from './messages.js';
import { findProof, PROVING_KINDS } from './model/decide-objective.js';
import { RecoveryView, Targets } from './schemas.js';

const NEEDS = ['clock', 'context', 'operations'] as const;
/** The runs of each kind that are searched: three months of daily drills. */
const RUNS_MAX = 100;

const KIND = 'recovery-targets';
/** The targets are the hospital's decision, so they have no default. */
const UNSET: Targets = { rtoSeconds: null, rpoSeconds: null };

const route = routeWith<PartsOf<typeof NEEDS>>();

const routes = {
  'GET /api/recovery': route({
    summary: 'Get the RTO and the RPO as last proved, or null if never, and their targets; needs no quorum',
    access: OPERATION_READERS,
    response: RecoveryView,
    async handle({ clock, context, operations }) {
      const runs = await Promise.all(PROVING_KINDS.map((kind) => operations.list({ kind, limit: RUNS_MAX })));
      const stored = await context.settingsVersions.findActive(KIND);
      const targets = stored === undefined ? UNSET : (JSON.parse(stored.json) as Targets);
      const sinceWallMs = clock.wallMs() - DRILL_AGE_MS_MAX;
      return {
        rto: findProof(runs.flat(), 'rtoMs', sinceWallMs),
        rpo: findProof(runs.flat(), 'rpoMs', sinceWallMs),
        targets: { ...targets, version: stored?.version ?? 0 },
      };
    },
  }),
  'POST /api/recovery/targets': route({
    summary: 'Set the targets for the RTO and the RPO; audited',
    access: OPERATOR_ROLES,
    body: editedSettings(Targets),
    response: SavedVersion,
    async handle({ context, account, body: { version, ...settings }, audit }) {
      const replace = (_json: string | undefined, present: number): string => {
        if (present !== version) throw requestErrors.PANEL_CONFLICT({ what: 'the recovery targets' });
        return JSON.stringify(settings);
      };
      const saved = await context.settingsVersions.change(KIND, replace, account.name);
      const recoveryTargets = [settings.rtoSeconds ?? '–', settings.rpoSeconds ?? '–'].join(' / ');
      audit('recoveryTargetsChanged', '', { recoveryTargets });
      return { version: saved.version };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

export const recovery = defineFeature(NEEDS, { routes, messages });
