/** A rule with a mutant for each verdict, with which the mutation test is itself tested. */
const MODE = 'strict';
let isDamaged = false;

export function isAllowed(mode: string, count: number): boolean {
  if (mode === 'damage') isDamaged = true;
  return !isDamaged && mode === MODE && count < 3;
}

export function finish(done: () => void): void {
  done();
}

export function unused(): void {
  isDamaged = false;
}
