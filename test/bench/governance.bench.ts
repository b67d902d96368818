/** Measures the risk check, sharing decisions and PDF signatures. No part needs the lab. */
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';
import { measurePolicyDecision } from './governance/policy-decision.js';
import { measureRiskCheck } from './governance/risk-check.js';
import { measureSignPdf } from './governance/sign-pdf.js';

export const name = 'governance';
export const metrics: Metrics = {
  policyDecisionMs: {
    unit: 'ms',
    help: "time of the decision on a partner's request, with 20 agreements; excludes the store and the audit log",
  },
  riskCheckMs: {
    unit: 'ms',
    help: "time of call control's decision on a calling number, with 100,000 listed numbers",
  },
  riskReloadPauseMs: {
    unit: 'ms',
    help: 'time for which call control is busy with one page while it reloads those numbers',
  },
  signPdfMs: {
    unit: 'ms',
    help: 'time to lay out, sign, time-stamp and verify a consent form, including the start of the signer',
  },
};
/** Each part chooses its own number of samples. */
export const trials = { full: 1, quick: 1 };

const PARTS: readonly ((context: BenchContext) => Promise<void>)[] = [
  measureRiskCheck,
  measurePolicyDecision,
  measureSignPdf,
];

export async function run(context: BenchContext): Promise<void> {
  for (const measure of PARTS) if (!context.signal.aborted) await measure(context);
}
