/** Runs the rotation's plan on one store, as if every host had already applied each phase. */
import { createClient } from '#cluster/base/contract.js';
import type { Operation } from '#ops/runner/plan.js';
import {
  rotationPlan,
  type RotationServices,
} from '#web-admin/features/governance/key-rotation/rotation-plan.js';
import { runWithCrashes, SleeplessClock } from '../run-with-crashes.js';

export function rotateStore(
  services: Pick<RotationServices, 'store' | 'dataKey' | 'keyring' | 'seals'>,
): Promise<Operation> {
  const plan = rotationPlan({
    ...services,
    host: createClient(async () => ({ isCurrent: true })),
    checkReplicas: async () => undefined,
    clock: new SleeplessClock(),
  });
  return runWithCrashes(() => plan, { rotation: '1', rotationHosts: 'a' });
}
