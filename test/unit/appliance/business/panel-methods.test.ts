/** RPC is only for what must run in the business process (ADR 74). */
import { PURPOSES } from '#appliance/business/patients/access/model/purposes.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { PANEL_METHODS } from '#cluster/contracts/panel-methods.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { assert, spec } from '#test/support/spec.js';

spec("the panel's methods of the business process", (it) => {
  it('each have either one reason to run there, or a purpose of patient access', (t) => {
    const { business } = new BusinessNode(t, new FakeStore(), createAdapter);
    const admitted = new Set(Object.values(PURPOSES).flatMap(({ methods }) => methods));
    assert.equal(
      Object.keys(business.panelMethods).toSorted(),
      [...Object.values(PANEL_METHODS).flat(), ...admitted].toSorted(),
    );
  });
});
