/**
 * The procedures of the administrator's guides, on one pair of appliances. Each acts through the panel or the console,
 * and uses a shell only to play the hospital's other systems or to look at the result.
 */
import { spec } from '#test/support/spec.js';
import { startAppliancePair, type AppliancePair } from '#test/support/without-shell/appliance-pair.js';
import { identityCases } from '#test/support/without-shell/identity-cases.js';
import { monitoringCases } from '#test/support/without-shell/monitoring-cases.js';
import { shareCases } from '#test/support/without-shell/share-cases.js';
import { storeCases } from '#test/support/without-shell/store-cases.js';

spec('an appliance without a shell', { deadlineMs: 280_000 }, (it, before) => {
  let pair: AppliancePair;
  const get = (): AppliancePair => pair;

  before({ deadlineMs: 1_800_000 }, async (t) => {
    pair = await startAppliancePair(t);
  });

  identityCases(it, get);
  shareCases(it, get);
  monitoringCases(it, get);
  storeCases(it, get);
});
