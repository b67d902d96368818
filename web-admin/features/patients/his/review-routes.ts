/** Routes for the review list. Only a role that may read a message can say which patient it is about. */
import { admit } from '#appliance/business/patients/access/index.js';
import { hisHints } from '#appliance/business/patients/his/model/hints.js';
import { badField } from '#cluster/base/request-errors.js';
import { plainText } from '#cluster/base/written-text.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addReviewRoutes(routes: RouteRegistry, { commands, context, identity }: RouteParts): void {
  routes.add('GET /api/his/input-counts', async () => (await commands.ask('business', 'inputCounts')).counts);
  routes.add('GET /api/his/reviews', () => commands.ask('business', 'reviews'));

  routes.add('POST /api/his/reviews/:id/reveal', async ({ params, body, session: { account } }) => {
    const content = await admit(context, 'maintainIndex', { actor: account })('reviewContent', params);
    identity.audit(account.accountId, 'hisMessageRevealed', params.id, 'done', { reason: body.reason });
    return content;
  });

  routes.add('POST /api/his/reviews/:id/resolve', async ({ params: { id }, body, session: { account } }) => {
    const { action, reason } = body;
    const patientId = plainText(body.patientId ?? '');
    if (action === 'assign' && patientId === '')
      throw badField('patientId', 'is missing', hisHints.rightPatient.en);
    const { patientRefs } = await admit(context, 'maintainIndex', { actor: account })('resolveReview', {
      id,
      action,
      ...(action === 'assign' && { patientId }),
    });
    const audited = {
      confirm: 'hisReviewConfirmed',
      assign: 'hisReviewAssigned',
      replace: 'hisReviewReplaced',
    } as const;
    for (const patient of patientRefs)
      identity.audit(account.accountId, audited[action], id, 'done', { patient, reason });
    return { done: true };
  });

  routes.add('POST /api/his/reviews/:id/replay', async ({ params: { id }, session: { account } }) => {
    await admit(context, 'maintainIndex', { actor: account })('resolveReview', { id, action: 'replay' });
    identity.audit(account.accountId, 'hisReviewReplayed', id, 'done', {});
    return { done: true };
  });

  routes.add('DELETE /api/his/reviews/:id', async ({ params, session: { account } }) => {
    await commands.ask('business', 'discardReview', params);
    identity.audit(account.accountId, 'hisReviewDiscarded', params.id, 'done', {});
    return { done: true };
  });
}
