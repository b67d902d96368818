/** Routes for the technical compliance checks. */
import Type from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { routeWith } from '#web-admin/http/route.js';
import { decideChecks } from './checks.js';
import type { Parts } from './feature.js';
import { COMPLIANCE_READERS } from './model/roles.js';
import { readFacts } from './read-facts.js';

const params = Type.Record(Type.String(), Type.String());

const ComplianceView = Type.Object({
  checkedWallMs: Type.Number(),
  checks: Type.Array(
    Type.Object({
      id: Type.String(),
      state: Type.Enum(['met', 'notMet', 'unknown', 'notApplicable']),
      finding: Type.String({ description: 'A code for what was found; params holds its values.' }),
      params,
      alarms: Type.Array(Type.Object({ code: Type.String(), params }), {
        description: 'The active alarms that count against the check.',
      }),
    }),
  ),
});

const route = routeWith<Parts>();

export const routes = {
  'GET /api/compliance': route({
    summary: 'Run the technical compliance checks; the result is not a certification',
    access: COMPLIANCE_READERS,
    response: frozen(ComplianceView),
    async handle({ parts }) {
      const facts = await readFacts(parts);
      return { checkedWallMs: facts.nowWallMs, checks: decideChecks(facts) };
    },
  }),
  'GET /api/compliance/report.pdf': route({
    summary: 'Run the technical compliance checks and download the result as a PDF',
    isJob: true,
    access: COMPLIANCE_READERS,
    query: Type.Object(
      { language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }) },
      strict,
    ),
    response: Type.String(),
    produces: 'application/pdf',
    async handle({ parts, account, query, reply, job, audit }) {
      const { settings, messages, clock, workers } = parts;
      const input = {
        checks: decideChecks(await readFacts(parts)),
        settings,
        language: query.language,
        messages: messages[query.language],
        exportedBy: account.name,
        nowWallMs: clock.wallMs(),
      };
      const file = await workers.run('compliancePdf', input, job);
      const fileDigest = sha256Of(file);
      audit('complianceExported', '', { fileDigest });
      return reply.type('application/pdf').send(file);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
