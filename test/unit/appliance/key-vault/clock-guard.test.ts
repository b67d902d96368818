import { writeFileSync } from 'node:fs';
import { ClockGuard } from '#appliance/key-vault/clock-guard.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** A number is a jump of the wall clock. `runs` is time that passes while the vault runs. */
type Step = number | { readonly runs: number } | 'restart' | 'confirm' | 'damage';

const WEEK_MS = 7 * DAY_MS;

cases(
  "a vault's clock",
  async (steps: readonly Step[], t) => {
    const folder = makeFolder(t);
    let clock = new FakeClock({ monotonicMs: 5000 });
    let guard = new ClockGuard(folder, clock);
    guard.saveIfDue();
    for (const step of steps) {
      if (typeof step === 'number') clock.jumpWall(step);
      else if (step === 'confirm') guard.confirm();
      else if (step === 'damage') writeFileSync(`${folder}/counted-time`, 'x');
      else if (step === 'restart') {
        clock = new FakeClock({ monotonicMs: 70, wallMs: clock.wallMs() });
        guard = new ClockGuard(folder, clock);
      } else await clock.advance(step.runs);
      guard.saveIfDue();
    }
    const refused = [];
    for (const way of ['ahead', 'behind'] as const)
      if ((await findErrorCode(() => guard.refuseIf(way))) === 'VAULT_REFUSED') refused.push(way);
    return refused.join();
  },
  [
    ['may be a week ahead', [WEEK_MS, 'restart'], ''],
    ['may be no further ahead', [WEEK_MS + 1], 'ahead'],
    ['may be a week behind', [-WEEK_MS, 'restart'], ''],
    ['may be no further behind', [-WEEK_MS - 1], 'behind'],
    ['gains nothing from small steps and restarts', [WEEK_MS, { runs: 600_000 }, 'restart', 1], 'ahead'],
    ['counts the time that it runs', [{ runs: 9 * WEEK_MS }, 'restart'], ''],
    ['saves its count every ten minutes', [{ runs: 600_000 }, 'restart', WEEK_MS], ''],
    ['does not write more often', [{ runs: 599_999 }, 'restart', WEEK_MS], 'ahead'],
    ['is trusted once the custodians confirm it', [9 * WEEK_MS, 'confirm', 'restart', WEEK_MS], ''],
    ['is trusted then also after a long run', [{ runs: 9 * WEEK_MS }, 9 * WEEK_MS, 'confirm'], ''],
    ['is not trusted with a damaged count', ['damage', 'restart'], 'ahead'],
  ],
);
