/** The types of all panel API routes. */
import type { PartOf } from './endpoint.js';

/** The endpoints, keyed by method and path. Each feature's api.ts adds its own by declaration merging. */
export interface Contract {}

export type ContractKey = keyof Contract;
export type ApiResponse<K extends ContractKey> = PartOf<Contract[K], 'response'>;
export type Params<K extends ContractKey> = PartOf<Contract[K], 'params'>;
export type Query<K extends ContractKey> = PartOf<Contract[K], 'query'>;
export type Body<K extends ContractKey> = PartOf<Contract[K], 'body'>;
