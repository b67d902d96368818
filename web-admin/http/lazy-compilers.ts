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

const compileValidator = ajvCompiler()({}, { customOptions: AJV_OPTIONS });
const compileSerializer = serializerCompiler()({}, {});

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
    serialize = compileSerializer({ ...route, httpStatus: route.httpStatus ?? '' });
    serializers.set(route.schema, serialize);
  }
  return serialize(data);
};
