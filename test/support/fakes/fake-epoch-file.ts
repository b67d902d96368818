import type { EpochState } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';

/** An `EpochFile` in memory. */
export class FakeEpochFile {
  state: EpochState;

  constructor(state: Partial<EpochState> = {}) {
    this.state = { ...FIRST_EPOCH, ...state };
  }

  get launch(): string {
    return `${this.state.epoch} ${this.state.storeMode}`;
  }

  async update(change: (state: EpochState) => EpochState): Promise<void> {
    this.state = change(this.state);
  }
}
