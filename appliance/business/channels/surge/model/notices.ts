/** What sending a notice to a reserve agent and reading its result have in common. */
import type { ReserveAgent } from '#cluster/schema/surge.js';

/** The answers in an automated call. */
export const KEYS = { coming: '1', notComing: '2' };

/** Returns the idempotency key of an agent's message and call. */
export const keyOf = (surgeId: string, { number }: ReserveAgent): string => `surge ${surgeId} ${number}`;

export const END_MESSAGE = '医院服务中心来电高峰已结束，尚未到岗的同事无需前来，谢谢。';
