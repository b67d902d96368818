/**
 * The header with which a node describes an emergency call, or a callback, that it offers to another node. The signature shows that the
 * sender has the site's secret. The header names no symptom, because a tie trunk falls back to UDP.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { AgentOutcome } from '#cluster/schema/emergencies.js';
import type { Callback } from '../acd/model/queue-entry.js';
import type { CallOrigin } from '../calls/model/call-types.js';

export interface OfferedCall {
  readonly kind: 'call';
  /** The node that keeps the caller's leg. */
  readonly nodeId: string;
  readonly origin: CallOrigin;
  /** The trunk on which the call arrived, and on which a callback is made; empty for a call from a seat. */
  readonly trunkId: string;
  readonly number: string;
  readonly isWithheld: boolean;
  readonly dialled: string;
  readonly departmentId: string;
  /** How long the call has been on the ladder. A duration, because the clocks of the sites may differ. */
  readonly waitedMs: number;
}

export interface OfferedCallback extends Pick<Callback, 'number' | 'trunkId' | 'reason' | 'ofCallId'> {
  readonly kind: 'callback';
  readonly departmentId: string;
  readonly waitedMs: number;
}

/** The outcome that an agent gave a call from another node. The nodes exchange it under the name `word`. */
interface ReturnedOutcome {
  readonly kind: 'word';
  readonly callId: string;
  readonly word: AgentOutcome;
}

type HandOver = OfferedCall | OfferedCallback | ReturnedOutcome;

function sign(key: Buffer, text: string): string {
  return createHmac('sha256', key).update(text).digest('base64url');
}

export function writeHandOver(key: Buffer, offered: HandOver): string {
  const payload = Buffer.from(JSON.stringify(offered)).toString('base64url');
  return `${payload}.${sign(key, payload)}`;
}

/** @returns Undefined unless a node of this site has written the value. */
export function readHandOver(key: Buffer, value: string): HandOver | undefined {
  const [payload = '', signature = ''] = value.split('.');
  const [given, expected] = [Buffer.from(signature), Buffer.from(sign(key, payload))];
  if (given.length !== expected.length || !timingSafeEqual(given, expected)) return undefined;
  return JSON.parse(Buffer.from(payload, 'base64url').toString()) as HandOver;
}

/** Returns the SIP user at which the nodes call each other. An outsider who does not know it learns nothing by OPTIONS. */
export function tieUserOf(key: Buffer): string {
  return `tie-${createHmac('sha256', key).update('user').digest('hex').slice(0, 24)}`;
}
