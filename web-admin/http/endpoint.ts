/**
 * Describes panel routes as data. The server's routes, the OpenAPI description, the role table and the pages' API
 * client are derived from it.
 */
import Type, { type Static, type TSchema } from 'typebox';
import type { Role } from '#cluster/schema/roles.js';

/**
 * The access rule of a route:
 * - `public`: no authentication.
 * - `twoFactor`: the password was verified and 2FA is pending.
 * - `anyone`: any logged-in user.
 * - `owner`: a logged-in user who has replaced any password assigned by an administrator.
 * - `peer`: the panel of another node.
 * - A list of roles: a user with at least one of them.
 */
export type Access = 'public' | 'twoFactor' | 'anyone' | 'owner' | 'peer' | readonly Role[];

/**
 * What an overloaded panel does with a route's requests:
 * - `essential`: never refused. For calls, alarms, login, promotion, and long polls that only read memory.
 * - `interactive`: a patient is waiting for it, as for the screen pop or a chat. Refused last.
 * - `routine`: lists, reports and settings. Refused first.
 */
export type Priority = 'essential' | 'interactive' | 'routine';

export interface Endpoint {
  readonly summary: string;
  readonly access: Access;
  /** Default: `routine` for a list of roles, and otherwise `essential`. */
  readonly priority?: Priority;
  readonly params?: TSchema | undefined;
  readonly query?: TSchema | undefined;
  readonly body?: TSchema | undefined;
  readonly response: TSchema;
  /**
   * The response comes from another process, possibly of another release, and is sent unchanged. The schema serialiser
   * would drop unknown fields and fail on missing ones.
   */
  readonly isPassThrough?: true;
  /** The request may take long. Its handler gets a `job`, which the user can follow and cancel. */
  readonly isJob?: true;
  /**
   * Another system calls this public route. It uses no cookie, so it needs no CSRF header. No limit applies and the body is
   * left unread, so the handler must first authenticate the sender, from memory. It then calls `readWebhookBody`.
   */
  readonly isWebhook?: true;
  /** Media type of the request body, if it is not JSON. */
  readonly consumes?: string;
  /** Body size limit, if the schema does not give it (body-limit.ts). That of a route without roles never does. */
  readonly bodyBytesMax?: number;
  /** Media type of the response, if it is not JSON. */
  readonly produces?: string;
}

export type ValueOf<Schema> = Schema extends TSchema ? Static<Schema> : undefined;

/** Size limit of a configuration upload. The routing or settings of a large hospital need about a tenth of it. */
export const CONFIG_BYTES_MAX = 512 * 1024;

/** All staff roles. */
export const VIEWERS = [
  'operations',
  'dutyManager',
  'supervisor',
  'complianceOfficer',
  'agent',
  'pharmacist',
  'clinician',
  'auditor',
  'systemAdministrator',
  'securityAdministrator',
  'auditAdministrator',
] as const satisfies readonly Role[];

/** Staff roles plus API clients, which may read the site state and the API description. */
export const VIEWERS_AND_API_CLIENTS = [...VIEWERS, 'integration'] as const satisfies readonly Role[];

/** Roles that may read the live site state. */
export const LIVE_VIEWERS = [...VIEWERS_AND_API_CLIENTS, 'wallBoard'] as const satisfies readonly Role[];

export const IdParams = Type.Object({ id: Type.String({ minLength: 1, maxLength: 64 }) });

export const Done = Type.Object({ done: Type.Boolean() });

export const ErrorResponse = Type.Object({
  error: Type.Object({
    code: Type.String(),
    message: Type.String(),
    /** The next step for the user. */
    action: Type.String(),
    retryable: Type.Boolean(),
    /** For invalid input, the problem and fix of each field. */
    fields: Type.Optional(
      Type.Array(
        Type.Object({
          path: Type.String(),
          problem: Type.String(),
          fix: Type.String(),
          /** The key and the values of the fix, for a client that words it in another language. */
          hint: Type.Optional(
            Type.Object({ key: Type.String(), values: Type.Record(Type.String(), Type.String()) }),
          ),
        }),
      ),
    ),
    retryAfterSeconds: Type.Optional(Type.Integer()),
    /** With PANEL_APPROVAL_REQUIRED, the request that is waiting, unless it already has a reason. */
    unexplainedApprovalId: Type.Optional(Type.String()),
    /** With PANEL_APPROVAL_REQUIRED: the approval will apply the change, so the request need not be repeated. */
    isKept: Type.Optional(Type.Boolean()),
    /** With `isKept`. */
    approvalId: Type.Optional(Type.String()),
  }),
});

export type ErrorBody = Static<typeof ErrorResponse>['error'];
