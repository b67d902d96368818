/** Building blocks of the schemas of requests and views. */
import Type, { type Static, type TObject, type TProperties, type TSchema } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';

export const strict = { additionalProperties: false } as const;

export const text = (lengthMax: number, description: string, lengthMin = 1) =>
  Type.String({ minLength: lengthMin, maxLength: lengthMax, description });

export const nullable = <T extends TSchema>(schema: T) => Type.Union([schema, Type.Null()]);

/** Deeply read-only version of a type, used for responses. */
export type Frozen<T> = T extends readonly (infer One)[]
  ? readonly Frozen<One>[]
  : T extends object
    ? { readonly [Key in keyof T]: Frozen<T[Key]> }
    : T;

export const frozen = <S extends TSchema>(schema: S) => Type.Unsafe<Frozen<Static<S>>>(schema);

/** Text that is not only white space. */
export const filled = (lengthMax: number, description: string) =>
  Type.String({ pattern: '\\S', maxLength: lengthMax, description });

export const flag = Type.Boolean({ description: requestHints.boolean.en });

/** An object schema with unchecked content, for shapes defined by another standard or internal to the nodes. */
export const opaqueObject = <T>() => Type.Unsafe<T>({ type: 'object', additionalProperties: true });

/** The response to `editedSettings`. A form that stays open sends this version with its next save. */
export const SavedVersion = Type.Object({ version: Type.Integer() });

/** The request that replaces versioned settings. */
export function editedSettings<Properties extends TProperties>({ properties }: TObject<Properties>) {
  const description = requestHints.settingsVersion.en;
  return Type.Object({ ...properties, version: Type.Integer({ minimum: 0, description }) }, strict);
}
