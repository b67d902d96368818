/**
 * Typed contracts between the processes of a node. Each process that has an admin socket has one contract, which lists
 * its methods with a JSON Schema of the parameters and the type of the result:
 *
 *     call-control.ts    <run>/calls/admin.sock
 *     node-service.ts    <run>/node/admin.sock
 *     sip-engine.ts      <run>/sip-engine/admin.sock
 *
 * The transport is cluster/base/local-rpc.ts. To add a method:
 *
 *     // 1. Declare it in the contract. The server no longer compiles until it has a handler.
 *     drain: method({ isDraining: boolean }).returns<{ readonly calls: number }>(),
 *     // 2. Add the handler to the table passed to `implement`. It receives validated parameters.
 *     drain: ({ isDraining }) => ({ calls: drain(isDraining) }),
 *     // 3. Call it. The compiler checks the method name, the parameters and the use of the result.
 *     const { calls } = await socketClient<CallControlContract>(options)('drain', { isDraining: true });
 *
 * The server validates parameters at run time. Results are checked only by the compiler, in the server's handlers.
 *
 * During a rolling upgrade the two sides may be of different releases. The server therefore ignores unknown parameters,
 * and a new parameter or result field must be optional.
 *
 * A contract imports nothing from appliance/ or web-admin/, and only types from the rest of the project, so that it
 * adds nothing to the start-up time of a process (see params.ts).
 */
import { callRpc, type RpcCall, type RpcMethods, type RpcParams } from './local-rpc.js';
import {
  findInvalidParam,
  object,
  type Fields,
  type InvalidParam,
  type ObjectOf,
  type Schema,
} from './params.js';

export interface Method<Params = unknown, Result = unknown> {
  readonly params: Schema<Params>;
  /** Carries the result type. Never set at run time. */
  readonly result?: Result;
}

/** The methods of one process, keyed by name. */
export type Contract = Readonly<Record<string, Method>>;

/** Declares a method: `method({ id: text() }).returns<Result>()`. */
export function method<F extends Fields>(fields: F): { returns<Result>(): Method<ObjectOf<F>, Result> } {
  return { returns: () => ({ params: object(fields) }) };
}

export type MethodName<C extends Contract> = keyof C & string;
export type ParamsOf<M> = M extends Method<infer Params> ? Params : never;
export type ResultOf<M> = M extends Method<unknown, infer Result> ? Result : never;

/** The arguments that follow the method name. The parameters may be omitted if none is required. */
export type ArgsOf<M> =
  Record<string, never> extends ParamsOf<M> ? [params?: ParamsOf<M>] : [params: ParamsOf<M>];

/** A result before serialisation. An optional field may be undefined, because JSON omits it. */
export type Unserialised<T> = T extends object
  ? { readonly [Key in keyof T]: Unserialised<T[Key]> | (object extends Pick<T, Key> ? undefined : never) }
  : T;

export type Handlers<C extends Contract> = {
  readonly [Name in keyof C]: (
    params: ParamsOf<C[Name]>,
  ) => Unserialised<ResultOf<C[Name]>> | Promise<Unserialised<ResultOf<C[Name]>>>;
};

/**
 * Builds the method table for `serveRpc`. Each method validates its parameters before it calls its handler.
 * @param invalidParamError Creates the process's own error for a missing or invalid parameter.
 * @throws TypeError if a method of the contract has no handler.
 */
export function implement<C extends Contract>(
  contract: C,
  handlers: Handlers<NoInfer<C>>,
  invalidParamError: (invalid: InvalidParam) => Error,
): RpcMethods {
  const entries = Object.entries(contract).map(([name, { params: schema }]) => {
    const handle = (handlers as RpcMethods)[name];
    if (handle === undefined) throw new TypeError(`RPC method "${name}" has no handler`);
    const validateAndHandle = (params: RpcParams): unknown => {
      const invalid = findInvalidParam(schema, params);
      if (invalid !== undefined) throw invalidParamError(invalid);
      return handle(params);
    };
    return [name, validateAndHandle] as const;
  });
  return Object.fromEntries(entries);
}

/**
 * Calls a method of a contract.
 * @throws The server's `OperatingError`, or the error of the transport.
 */
export type Client<C extends Contract> = <Name extends MethodName<C>>(
  name: Name,
  ...args: ArgsOf<C[Name]>
) => Promise<ResultOf<C[Name]>>;

/** Creates a client on any transport that reaches the contract's server, such as the panel of another node. */
export function createClient<C extends Contract>(
  send: (name: string, params: RpcParams) => Promise<unknown>,
): Client<C> {
  const client = (name: string, params: RpcParams = {}): Promise<unknown> => send(name, params);
  return client as Client<C>;
}

/** Creates a client for a local admin socket. Each call opens its own connection. */
export function socketClient<C extends Contract>(
  socket: Pick<RpcCall, 'path' | 'deadlineMs' | 'clock' | 'pool'>,
): Client<C> {
  return createClient<C>((name, params) => callRpc({ ...socket, method: name, params }));
}

/** The result of a method that has nothing to return. */
export const DONE = { done: true } as const;
export type Done = typeof DONE;
