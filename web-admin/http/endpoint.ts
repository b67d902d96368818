/** What a route of the panel is, as data: the server, the OpenAPI document, the table of roles and the pages' client are made of it. */
import Type, { type Static, type TSchema } from 'typebox';
import type { Role } from '../../firmware-config/schema/roles.js';

/**
 * public: nobody has to be logged in. second: whose password was right, and nothing more yet. anyone: logged in. owner:
 * logged in, and nobody else has chosen the password. peer: the panel of another node. Otherwise: who has one of these roles.
 */
export type Access = 'public' | 'second' | 'anyone' | 'owner' | 'peer' | readonly Role[];

export interface Endpoint {
  readonly summary: string;
  readonly access: Access;
  readonly params?: TSchema;
  readonly query?: TSchema;
  readonly body?: TSchema;
  readonly response: TSchema;
  /**
   * Another process says what is in the answer, maybe one of another release: it is sent as it came. The serialiser would
   * drop what it does not know, and fail where something is missing.
   */
  readonly isPassedOn?: true;
  /** What the body is when it is no JSON. */
  readonly consumes?: string;
  /** When it may be larger than a form. */
  readonly bodyBytesMax?: number;
  /** What the answer is when it is no JSON. */
  readonly produces?: string;
}

/** `GET /api/calls/:callId` */
export type EndpointKey = `${'GET' | 'POST' | 'PATCH' | 'DELETE'} /${string}`;

export type PartOf<
  E extends Endpoint,
  Part extends 'params' | 'query' | 'body' | 'response',
> = E[Part] extends TSchema ? Static<E[Part]> : undefined;

/** The rules and the settings of a large hospital take a tenth of it. */
export const DOCUMENT_BYTES_MAX = 512 * 1024;

export const strict = { additionalProperties: false } as const;

/** Everybody who works with the site. */
export const VIEWERS = [
  'operations',
  'dutyManager',
  'supervisor',
  'complianceOfficer',
  'callTaker',
  'auditor',
  'systemAdministrator',
  'securityAdministrator',
  'auditAdministrator',
] as const satisfies readonly Role[];

/** What a program of the hospital may see besides: the site as it is, and the interface itself. */
export const VIEWERS_AND_PROGRAMS = [...VIEWERS, 'integration'] as const satisfies readonly Role[];

/** Who may see the site as it is now. */
export const WATCHERS = [...VIEWERS_AND_PROGRAMS, 'wallBoard'] as const satisfies readonly Role[];

export const text = (lengthMax: number, description: string, lengthMin = 1) =>
  Type.String({ minLength: lengthMin, maxLength: lengthMax, description });

export const nullable = <T extends TSchema>(schema: T) => Type.Union([schema, Type.Null()]);

/** As answers are: whoever gets one changes nothing of it. */
export type Frozen<T> = T extends readonly (infer One)[]
  ? readonly Frozen<One>[]
  : T extends object
    ? { readonly [Key in keyof T]: Frozen<T[Key]> }
    : T;

export const frozen = <S extends TSchema>(schema: S) => Type.Unsafe<Frozen<Static<S>>>(schema);

/** Of a shape that somebody else describes: another standard, or the nodes among themselves. */
export const whole = <T>() => Type.Unsafe<T>({ type: 'object', additionalProperties: true });

export const Done = Type.Object({ done: Type.Boolean() });

export const ErrorAnswer = Type.Object({
  error: Type.Object({
    code: Type.String(),
    message: Type.String(),
    /** What to do next. */
    action: Type.String(),
    retryable: Type.Boolean(),
    /** Of bad input: what is wrong at which field. */
    fields: Type.Optional(
      Type.Array(Type.Object({ path: Type.String(), problem: Type.String(), fix: Type.String() })),
    ),
    retryAfterSeconds: Type.Optional(Type.Integer()),
  }),
});

export type ErrorBody = Static<typeof ErrorAnswer>['error'];
