/**
 * Queueing formulas for staffing. Erlang C (M/M/n) assumes that every caller waits; Erlang A (M/M/n+M) lets callers
 * abandon. See Mandelbaum and Zeltyn, "The Palm/Erlang-A Queue, with Applications to Call Centers" (2005). Pure.
 */
import type { ServiceTarget } from '../../../telephony/queue-metrics/model/queue-metrics.js';

export interface Traffic {
  /** Offered load: the arrival rate multiplied by the handle time. */
  readonly erlangs: number;
  /** Mean talk and wrap-up time; positive. */
  readonly handleSeconds: number;
  /** Mean time until a waiting caller abandons. It selects Erlang A; without it Erlang C applies. */
  readonly patienceSeconds?: number | undefined;
}

/** Fractions of the offered calls, from 0 to 1. */
export interface Performance {
  readonly serviceLevel: number;
  readonly abandonment: number;
}

/** A sum of state weights above this means that practically every caller waits. */
const OVERLOAD = 1e200;
const NEGLIGIBLE = 1e-12;

/** Returns the blocking probability, by the recursion that avoids factorials. */
function erlangB(erlangs: number, agents: number): number {
  let blocking = 1;
  for (let n = 1; n <= agents; n += 1) blocking = (erlangs * blocking) / (n + erlangs * blocking);
  return blocking;
}

function erlangC({ erlangs, handleSeconds }: Traffic, agents: number, seconds: number): Performance {
  if (agents <= erlangs) return { serviceLevel: 0, abandonment: 0 };
  const blocking = erlangB(erlangs, agents);
  const waiting = (agents * blocking) / (agents - erlangs * (1 - blocking));
  const serviceLevel = 1 - waiting * Math.exp((-(agents - erlangs) * seconds) / handleSeconds);
  return { serviceLevel, abandonment: 0 };
}

/** Integrates from 0 to `end` by Simpson's rule. `steps` must be even. */
function integrate(valueAt: (x: number) => number, end: number, steps: number): number {
  let sum = valueAt(0) + valueAt(end);
  for (let step = 1; step < steps; step += 1) sum += (step % 2 === 0 ? 2 : 4) * valueAt((end * step) / steps);
  return (sum * end) / steps / 3;
}

/** State weights are relative to the state in which exactly one agent is free. */
function erlangA(traffic: Traffic, patienceSeconds: number, agents: number, seconds: number): Performance {
  if (agents === 0) return { serviceLevel: 0, abandonment: 1 };
  const arrivalRate = traffic.erlangs / traffic.handleSeconds;
  const serviceRate = agents / traffic.handleSeconds;
  let allBusy = 0;
  let queued = 0;
  for (let length = 0, weight = 1; weight > NEGLIGIBLE * allBusy; length += 1) {
    weight *= arrivalRate / (serviceRate + length / patienceSeconds);
    allBusy += weight;
    queued += length * weight;
    if (allBusy > OVERLOAD) return { serviceLevel: 0, abandonment: 1 - serviceRate / arrivalRate };
  }
  const anyFree = Math.min(OVERLOAD, 1 / erlangB(traffic.erlangs, agents - 1));
  const answeredAfter = (wait: number): number => {
    const stillWaiting = Math.exp(-wait / patienceSeconds);
    const exponent = arrivalRate * patienceSeconds * (1 - stillWaiting) - serviceRate * wait;
    return arrivalRate * Math.exp(exponent) * stillWaiting;
  };
  const fastestRate = Math.abs(arrivalRate - serviceRate) + 1 / patienceSeconds;
  const inTime = integrate(answeredAfter, seconds, 2 * Math.ceil(8 + fastestRate * seconds));
  const total = anyFree + allBusy;
  return {
    serviceLevel: Math.min(1, (anyFree + inTime) / total),
    abandonment: queued / total / patienceSeconds / arrivalRate,
  };
}

/**
 * Predicts the steady state of one queue. An abandoned call counts as not answered in time.
 * @param agents A fraction is interpolated between the whole numbers around it.
 * @param seconds The threshold of the service level.
 */
export function predict(traffic: Traffic, agents: number, seconds: number): Performance {
  if (traffic.erlangs <= 0) return { serviceLevel: 1, abandonment: 0 };
  const { patienceSeconds } = traffic;
  const predictWhole = (count: number): Performance =>
    patienceSeconds === undefined
      ? erlangC(traffic, count, seconds)
      : erlangA(traffic, patienceSeconds, count, seconds);
  const below = predictWhole(Math.floor(agents));
  if (Number.isInteger(agents)) return below;
  const above = predictWhole(Math.ceil(agents));
  const between = (name: keyof Performance): number =>
    below[name] + (agents % 1) * (above[name] - below[name]);
  return { serviceLevel: between('serviceLevel'), abandonment: between('abandonment') };
}

/** No finite number of agents reaches 100%. */
const PERCENT_MAX = 99.9;

/** Returns the smallest number of available agents that meets the target. */
export function agentsNeeded(traffic: Traffic, target: ServiceTarget): number {
  const level = Math.min(target.percent, PERCENT_MAX) / 100;
  // Fewer agents could not even carry the calls that must be answered.
  let agents = Math.floor(traffic.erlangs * (traffic.patienceSeconds === undefined ? 1 : level));
  while (predict(traffic, agents, target.seconds).serviceLevel < level) agents += 1;
  return agents;
}

/** Adds the agents who are on a break or otherwise unavailable at any moment. */
export function withShrinkage(agents: number, shrinkagePercent: number): number {
  return Math.round(agents / (1 - shrinkagePercent / 100));
}
