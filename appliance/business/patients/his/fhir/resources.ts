/** The elements of FHIR R4 resources that Wardline reads. Other elements are ignored and preserved. */
import {
  array,
  boolean,
  findInvalidParam,
  object,
  oneOf,
  optional,
  string,
  text,
  type Fields,
  type Schema,
} from '#cluster/base/params.js';
import { HisError } from '../his-adapter.js';

const maybe = optional(string);
const list = <F extends Fields>(fields: F) => optional(array(object(fields)));

const concept = { text: maybe, coding: list({ code: maybe, display: maybe }) };
const reference = {
  reference: maybe,
  type: maybe,
  display: maybe,
  identifier: optional(object({ system: maybe, value: maybe })),
};
const common = {
  resourceType: string,
  id: text(64),
  meta: optional(object({ versionId: maybe, lastUpdated: maybe })),
};
const service = { specialty: list(concept), serviceType: list(concept) };

const SCHEMAS = {
  Patient: object({
    ...common,
    active: optional(boolean),
    identifier: list({ use: maybe, system: maybe, value: maybe }),
    name: list({ use: maybe, text: maybe, family: maybe, given: optional(array(string)) }),
    telecom: list({ system: maybe, value: maybe, use: maybe }),
    address: list({ use: maybe, district: maybe }),
    gender: maybe,
    birthDate: maybe,
    deceasedBoolean: optional(boolean),
    deceasedDateTime: maybe,
    link: list({ type: string }),
  }),
  Appointment: object({
    ...common,
    ...service,
    status: string,
    identifier: list({ system: maybe, value: maybe }),
    start: maybe,
    end: maybe,
    slot: list(reference),
    participant: array(object({ actor: optional(object(reference)), status: string })),
  }),
  Slot: object({
    ...common,
    ...service,
    status: string,
    start: string,
    end: string,
    schedule: object(reference),
  }),
  Schedule: object({ ...common, actor: array(object(reference)) }),
  DiagnosticReport: object({
    ...common,
    status: string,
    code: object(concept),
    subject: optional(object(reference)),
    issued: maybe,
    effectiveDateTime: maybe,
    effectivePeriod: optional(object({ start: maybe })),
    conclusion: maybe,
  }),
  MedicationRequest: object({
    ...common,
    status: string,
    doNotPerform: optional(boolean),
    subject: object(reference),
    authoredOn: maybe,
    medicationCodeableConcept: optional(object(concept)),
    medicationReference: optional(object(reference)),
    dosageInstruction: list({ text: maybe, patientInstruction: maybe }),
  }),
  Medication: object({ ...common, code: optional(object(concept)) }),
  DocumentReference: object(common),
  Communication: object(common),
  Bundle: object({
    type: oneOf('searchset', 'transaction-response'),
    link: list({ relation: string, url: string }),
    entry: list({
      resource: optional(object({ resourceType: string })),
      response: optional(object({ status: string, location: maybe })),
    }),
  }),
  CapabilityStatement: object({
    fhirVersion: string,
    software: optional(object({ name: string, version: maybe })),
  }),
  OperationOutcome: object({ issue: array(object({ code: string })) }),
};

export type ResourceType = keyof typeof SCHEMAS;
export type Resource<Type extends ResourceType> = (typeof SCHEMAS)[Type] extends Schema<infer T> ? T : never;
export type Reference = Resource<'Slot'>['schedule'];
export type Concept = Resource<'DiagnosticReport'>['code'];

function findType(value: unknown): string | undefined {
  const { resourceType } = (value ?? {}) as { readonly resourceType?: unknown };
  return typeof resourceType === 'string' && /^[A-Z][A-Za-z]{1,40}$/.test(resourceType)
    ? resourceType
    : undefined;
}

/** Returns undefined unless the value is a valid resource of this type. */
export function findResource<Type extends ResourceType>(
  type: Type,
  value: unknown,
): Resource<Type> | undefined {
  const isValid = findType(value) === type && findInvalidParam(SCHEMAS[type], value) === undefined;
  return isValid ? (value as Resource<Type>) : undefined;
}

/** @throws HisError that names the type or the element, but no value. */
export function parseResource<Type extends ResourceType>(type: Type, value: unknown): Resource<Type> {
  const actual = findType(value) ?? 'not FHIR JSON';
  if (actual !== type) throw new HisError('unknown', `the response is ${actual}, but ${type} was expected`);
  const invalid = findInvalidParam(SCHEMAS[type], value);
  if (invalid !== undefined)
    throw new HisError('unknown', `${type}.${invalid.field} in the response is missing or invalid`);
  return value as Resource<Type>;
}

/** Returns the logical ID in a relative, absolute or versioned reference to this type. */
export function findId(type: string, reference: string | undefined): string | undefined {
  return new RegExp(`(?:^|/)${type}/([A-Za-z0-9.-]{1,64})(?:/_history/[^/]+)?$`).exec(reference ?? '')?.[1];
}
