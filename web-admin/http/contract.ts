/**
 * The types of all routes, for the pages and the tests. Server code uses the schemas instead: a handler's type is part
 * of the contract, so nothing that a handler calls can refer to it.
 */
import type { ValueOf } from './endpoint.js';

/** The routes, keyed by method and path. Each feature adds its own by declaration merging. */
export interface Contract {}

export type ContractKey = keyof Contract;
export type ApiResponse<K extends ContractKey> = ValueOf<Contract[K]['response']>;
export type Params<K extends ContractKey> = ValueOf<Contract[K]['params']>;
export type Query<K extends ContractKey> = ValueOf<Contract[K]['query']>;
export type Body<K extends ContractKey> = ValueOf<Contract[K]['body']>;
