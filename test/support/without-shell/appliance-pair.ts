/** Two appliances from the image's root file system, and two people at their panel. */
import { ContainerSite } from '../containers/container-site.js';
import type { Container } from '../containers/container.js';
import { Operator, PARTNER } from '../containers/operator.js';
import { assertRejects, type TestContext } from '../spec.js';

export interface AppliancePair {
  readonly site: ContainerSite;
  readonly a: Container;
  readonly b: Container;
  readonly operator: Operator;
  readonly colleague: Operator;
  /** Asserts that the operator's request needs a second person, has the colleague approve it, and repeats it. */
  readonly approved: <T>(request: () => Promise<T>) => Promise<T>;
}

export async function startAppliancePair(t: Pick<TestContext, 'defer'>): Promise<AppliancePair> {
  const site = await ContainerSite.start();
  t.defer(() => site.stop());
  const [a, b] = await Promise.all([
    site.addAppliance('a', '10.77.0.1'),
    site.addAppliance('b', '10.77.0.2'),
  ]);
  const operator = await Operator.initialise(site, a);
  await operator.join(b, PARTNER);
  const colleague = await operator.addColleague();
  const approved = async <T>(request: () => Promise<T>): Promise<T> => {
    await assertRejects(request(), /PANEL_APPROVAL_REQUIRED/);
    for (const { approvalId, state } of await colleague.call('GET /api/approvals'))
      if (state === 'pending')
        await colleague.call('POST /api/approvals/:approvalId/decision', { decision: 'approve' }, approvalId);
    return request();
  };
  return { site, a, b, operator, colleague, approved };
}
