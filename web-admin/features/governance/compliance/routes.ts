/** Routes for the technical compliance checks. */
import { sha256Of } from '#cluster/base/sha256.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { decideChecks } from './checks.js';
import { readFacts } from './read-facts.js';

export function addComplianceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('GET /api/compliance', async () => {
    const facts = await readFacts(parts);
    return { checkedWallMs: facts.nowWallMs, checks: decideChecks(facts) };
  });
  routes.add('GET /api/compliance/report.pdf', async ({ query, session: { account }, reply, job }) => {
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
    parts.identity.audit(account.accountId, 'complianceExported', '', 'done', { fileDigest });
    return reply.type('application/pdf').send(file);
  });
}
