/** An operation log in memory, which several runners can share. */
import { isFinished, type Operation, type OperationLog } from '#ops/runner/plan.js';

export class FakeOperationLog implements OperationLog {
  readonly records = new Map<string, Operation>();

  save(operation: Operation): Promise<void> {
    const known = this.records.get(operation.operationId);
    if (known === undefined || known.term <= operation.term)
      this.records.set(operation.operationId, operation);
    return Promise.resolve();
  }

  findUnfinished(): Promise<readonly Operation[]> {
    return Promise.resolve([...this.records.values()].filter((operation) => !isFinished(operation)));
  }

  find(operationId: string): Promise<Operation | undefined> {
    return Promise.resolve(this.records.get(operationId));
  }

  claim(operation: Operation): Promise<boolean> {
    const isNext = this.records.get(operation.operationId)?.term === operation.term - 1;
    if (isNext) this.records.set(operation.operationId, operation);
    return Promise.resolve(isNext);
  }
}
