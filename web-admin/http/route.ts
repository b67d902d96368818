/** Declares a route together with its handler. */
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Static, TSchema } from 'typebox';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Store } from '#cluster/store/store.js';
import type { Session } from '../auth/identity.js';
import type { UserJob } from '../jobs/user-jobs.js';
import type { TextKey } from '../ui/messages.js';
import { Done, type Endpoint, type ValueOf } from './endpoint.js';

type ActionOf<Key> = Key extends `audit.${infer Action}` ? Action : never;

/** Every action has the text `audit.<action>`. */
export type AuditAction = ActionOf<TextKey>;

/** What every handler receives, in addition to its feature's parts and state. */
export interface RouteRequest<Params = unknown, Query = unknown, Body = unknown> {
  readonly params: Params;
  readonly query: Query;
  readonly body: Body;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
  /** @throws TypeError on a public or peer route, which has no session. */
  readonly session: Session;
  /** The session's account. */
  readonly account: Session['account'];
  /**
   * Appends an entry to the audit log in the name of the session's account.
   * @param outcome Default: `done`.
   */
  readonly audit: (
    action: AuditAction,
    subject?: string | number,
    detail?: AuditEntry['detail'],
    outcome?: AuditEntry['outcome'],
  ) => void;
  /** @throws TypeError unless the route has `isJob`. */
  readonly job: UserJob;
  /**
   * The store for a page that tolerates a second of lag. Its `readLatest` uses the local replica if the client has said
   * that it is not waiting for a change of its own.
   */
  readonly pageStore: Store;
}

/** `parts` is for passing on to a function that needs several of them. */
type Given<Parts, State> = Parts & State & { readonly parts: Parts };

type Schema = TSchema | undefined;
type Description = Omit<Endpoint, 'params' | 'query' | 'body' | 'response'>;

export interface Route<
  Parts,
  State,
  Params extends Schema = Schema,
  Query extends Schema = Schema,
  Body extends Schema = Schema,
  Response extends TSchema = TSchema,
> extends Description {
  readonly params: Params;
  readonly query: Query;
  readonly body: Body;
  readonly response: Response;
  readonly revision?: (request: Given<Parts, State> & RouteRequest) => Promise<string>;
  readonly handle: (request: Given<Parts, State> & RouteRequest) => unknown;
}

type Handler<Request, Response extends Schema> = Response extends TSchema
  ? (request: Request) => Static<Response> | FastifyReply | Promise<Static<Response> | FastifyReply>
  : (request: Request) => void | Promise<void>;

type Declare<Parts, State> = <
  Params extends Schema = undefined,
  Query extends Schema = undefined,
  Body extends Schema = undefined,
  Response extends Schema = undefined,
  Revision extends string = never,
>(
  route: Description & {
    readonly params?: Params;
    readonly query?: Query;
    readonly body?: Body;
    /** If it is omitted, the handler returns nothing and the response is `{ done: true }`. */
    readonly response?: Response;
    /**
     * For a route that replaces settings which have no version of their own. Returns the revision of the saved ones, as
     * their GET route does. A request that names another one is refused (save-unless-changed.ts).
     */
    readonly revision?: (
      request: NoInfer<Given<Parts, State> & RouteRequest<ValueOf<Params>, ValueOf<Query>, ValueOf<Body>>>,
    ) => Promise<Revision>;
    readonly handle: NoInfer<
      Handler<Given<Parts, State> & RouteRequest<ValueOf<Params>, ValueOf<Query>, ValueOf<Body>>, Response>
    >;
  },
) => Route<Parts, State, Params, Query, Body, Response extends TSchema ? Response : typeof Done> &
  ([Revision] extends [never] ? unknown : { readonly revision: object });

function withDefaultResponse(route: {
  readonly response?: Schema;
  readonly handle: (request: never) => unknown;
}): object {
  if (route.response !== undefined) return route;
  const handle = async (request: never): Promise<Static<typeof Done>> => {
    await route.handle(request);
    return { done: true };
  };
  return { ...route, response: Done, handle };
}

/**
 * Returns the function with which a file declares its routes.
 * @typeParam Parts The parts that the feature's manifest declares.
 * @typeParam State What the feature's `setUp` returns.
 */
export function routeWith<Parts, State = unknown>(): Declare<Parts, State> {
  return withDefaultResponse as Declare<Parts, State>;
}
