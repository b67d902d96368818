/**
 * Fastify's own schema compilers, run at a route's first request instead of at start-up. Compiling every schema in
 * advance takes more than half of the time that the server needs to start.
 */
import ajvCompiler from '@fastify/ajv-compiler';
import serializerCompiler from '@fastify/fast-json-stringify-compiler';
import type { FastifySchemaCompiler, FastifySerializerCompiler } from 'fastify';

interface Validate {
  (data: unknown): boolean;
  errors?: unknown;
}

/** Rejects unknown fields and wrong types instead of removing or coercing them, and reports all errors of a form. */
const AJV_OPTIONS = { removeAdditional: false, coerceTypes: false, allErrors: true, verbose: true } as const;

/** The schemas are our own and typed, and checking or optimising one costs more than all its uses. */
const QUICK_COMPILATION = { validateSchema: false, meta: false, code: { optimize: false } } as const;

const compileValidator = ajvCompiler()({}, { customOptions: { ...AJV_OPTIONS, ...QUICK_COMPILATION } });
const compileSerializer = serializerCompiler()({}, { ajv: QUICK_COMPILATION });

interface Schema {
  readonly type?: string;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly nullable?: true;
}

/**
 * Rewrites each union of one type and null as `nullable`. For a union, the serialiser compiles a validator for each
 * branch and runs them on each value, which took up to 200 ms at a route's first request.
 */
function withoutNullUnions(schema: Schema): Schema {
  const { anyOf = [], items, properties } = schema;
  const [first, second] = anyOf;
  if (anyOf.length === 2 && first !== undefined && first.anyOf === undefined && second?.type === 'null')
    // Ajv rejects `nullable` without a type. Such a value, an enumeration for example, is written as it is.
    return first.type === undefined ? first : { ...withoutNullUnions(first), nullable: true };
  if (items !== undefined && !Array.isArray(items)) return { ...schema, items: withoutNullUnions(items) };
  if (properties === undefined) return schema;
  const fields = Object.entries(properties).map(([name, field]) => [name, withoutNullUnions(field)] as const);
  return { ...schema, properties: Object.fromEntries(fields) };
}

export const lazyValidator: FastifySchemaCompiler<object> = (route) => {
  let validate: Validate | undefined;
  return (data) => {
    validate ??= compileValidator(route) as Validate;
    return validate(data) || { error: validate.errors as Error };
  };
};

/** Keyed by schema, because all routes share that of the error response. */
const serializers = new WeakMap<object, (data: unknown) => string>();

export const lazySerializer: FastifySerializerCompiler<object> = (route) => (data) => {
  let serialize = serializers.get(route.schema);
  if (serialize === undefined) {
    serialize = compileSerializer({
      ...route,
      schema: withoutNullUnions(route.schema),
      httpStatus: route.httpStatus ?? '',
    });
    serializers.set(route.schema, serialize);
  }
  return serialize(data);
};
