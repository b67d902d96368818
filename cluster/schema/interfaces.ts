/**
 * Schema of the interfaces to hospital systems. They are edited in the panel and kept, encrypted, in the store. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { HL7_PORTS } from './hl7-ports.js';
import { count, flag, id, milliseconds, name, port, strict } from './fields.js';
import { OPERATION_NAMES, type OperationName } from './his-catalogue.js';
import { configHints } from './hints.js';
import { requestHints } from '../base/request-hints.js';
import { fillHint } from '../base/text-table.js';

/** What an interface can be used for. Each is served by at most one enabled interface. */
export const INTERFACE_USES = [
  'patients',
  'appointments',
  'slots',
  'booking',
  'registration',
  'reports',
  'medication',
  'callNotes',
  'consents',
  'questionnaires',
  'encounters',
] as const;

const text = (maxLength: number, description: string) =>
  Type.String({ minLength: 1, maxLength, description });

const secret = Type.Optional(Type.String({ maxLength: 16_384, description: configHints.text16384.en }));

const certificate = Type.Optional(
  Type.String({
    pattern: '^\\s*-----BEGIN CERTIFICATE-----',
    maxLength: 32_768,
    description: configHints.certificate.en,
  }),
);

const url = Type.String({
  pattern: '^https?://[^\\s/?#@]+(/[^\\s#]*)?$',
  maxLength: 512,
  description: configHints.interfaceUrl.en,
});

const common = {
  id: id(configHints.flowInterfaceId.en),
  name,
  isEnabled: flag(true),
  uses: Type.Array(
    Type.Enum(INTERFACE_USES, {
      description: fillHint(requestHints.use, { choices: INTERFACE_USES.join(', ') }),
    }),
    {
      uniqueItems: true,
      default: [],
      description: configHints.useOnce.en,
    },
  ),
  /** For one outbound operation, including the connection. */
  deadlineMs: milliseconds(200, 10_000, 3000),
  /** The CA of the other system's certificate, if it is not a public one. */
  caCertificate: certificate,
  /** Wardline's own certificate. Its key is `secrets.privateKey`. */
  certificate,
};

const hl7Name = (fallback?: string) =>
  Type.String({
    pattern: '^[^|~\\\\&\\r\\n]{1,180}$',
    ...(fallback === undefined ? {} : { default: fallback }),
    description: configHints.hl7Name.en,
  });

const charset = Type.Enum(['utf-8', 'gb18030'], { default: 'utf-8', description: configHints.charset.en });

const inbound = Type.Object(
  {
    port: Type.Integer({
      minimum: HL7_PORTS.min,
      maximum: HL7_PORTS.max,
      default: HL7_PORTS.min,
      description: fillHint(configHints.hl7Port, { min: HL7_PORTS.min, max: HL7_PORTS.max }),
    }),
    isTls: flag(true),
    /** With TLS: a sender must present a certificate that `caCertificate` has signed. */
    needsClientCertificate: flag(false),
    /** The listener closes connections from other addresses. */
    sources: Type.Array(
      Type.String({
        pattern:
          '^(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}(/([1-9]|[12]\\d|3[0-2]))?$',
        description: configHints.senderAddress.en,
      }),
      { minItems: 1, maxItems: 32, description: configHints.senderAddresses.en },
    ),
  },
  strict,
);

const Hl7Schema = Type.Object(
  {
    kind: Type.Literal('hl7'),
    ...common,
    /** For outbound messages, and for inbound ones whose MSH-18 is empty. */
    charset,
    /** PID-3.4 of the hospital's patient ID. Needed only if messages carry the IDs of several authorities. */
    assigningAuthority: Type.Optional(text(180, configHints.assigningAuthority.en)),
    patientIdType: Type.Optional(text(40, configHints.identifierType.en)),
    inbound: Type.Optional(inbound),
    outbound: Type.Optional(
      Type.Object(
        {
          host: text(253, configHints.hisHost.en),
          port: port(2575),
          isTls: flag(true),
          /** MSH-3 to MSH-6. `^` separates components. */
          sendingApplication: hl7Name('WARDLINE'),
          sendingFacility: Type.Optional(hl7Name()),
          receivingApplication: Type.Optional(hl7Name()),
          receivingFacility: Type.Optional(hl7Name()),
        },
        strict,
      ),
    ),
    secrets: Type.Object({ privateKey: secret }, { ...strict, default: {} }),
  },
  strict,
);

const identifierSystem = (options: { readonly default?: string } = {}) =>
  Type.String({
    ...options,
    pattern: '^[a-z]+:[^\\s|,$]+$',
    maxLength: 256,
    description: configHints.identifierSystem.en,
  });

const FhirSchema = Type.Object(
  {
    kind: Type.Literal('fhir'),
    ...common,
    url,
    /** The identifier that is the hospital's patient ID. Without it, the logical ID of the resource is used. */
    patientIdSystem: Type.Optional(identifierSystem()),
    idNumberSystem: identifierSystem({ default: 'urn:oid:2.16.156.10011.1.3' }),
    /** For a server that only stores resources: booking and cancelling also change the slot, in one transaction. */
    updatesSlots: flag(false),
    /** The client credentials grant, with `secrets.clientSecret`. */
    oauth: Type.Optional(
      Type.Object(
        {
          tokenUrl: url,
          clientId: text(200, configHints.clientId.en),
          scope: Type.Optional(text(1000, configHints.scopes.en)),
          /** Sends the secret in the request body instead of the Authorization header. */
          isSecretInBody: flag(false),
        },
        strict,
      ),
    ),
    /** `authorization` is the value of the Authorization header if OAuth2 is not used. */
    secrets: Type.Object(
      { privateKey: secret, clientSecret: secret, authorization: secret },
      { ...strict, default: {} },
    ),
  },
  strict,
);

const template = text(16_384, configHints.template.en);
const path = text(500, configHints.mappedPath.en);
const codes = text(200, configHints.codes.en);
const action = Type.Optional(
  Type.String({
    pattern: '^[ !#-~]*$',
    maxLength: 256,
    description: configHints.printableAscii.en,
  }),
);

/** his-catalogue.ts lists the placeholders, fields and statuses of each operation. */
const OperationSchema = Type.Object(
  {
    name: Type.Unsafe<OperationName>(Type.Enum(OPERATION_NAMES, { description: configHints.operation.en })),
    /** The service name, for `{{action}}` in the envelope and in `soapAction`. */
    action,
    /** For a JSON service: a path, a query or both, with placeholders. They are added to the URL. */
    path: Type.Optional(
      Type.String({
        pattern: '^[/?][^#\\t\\r\\n]*$',
        maxLength: 512,
        description: configHints.operationPath.en,
      }),
    ),
    /** The XML message, the JSON body or the SELECT statement. A JSON request without one is a GET. */
    template: Type.Optional(template),
    /** Selects one element or object for each record. */
    itemsPath: Type.Optional(path),
    /** Columns, or paths relative to a record, keyed by field name. */
    fields: Type.Record(Type.String(), path, { default: {} }),
    /** The HIS's codes, keyed by Wardline's status. */
    statuses: Type.Record(Type.String(), codes, { default: {} }),
    /** Lists such as `1=男, 2=女`, keyed by field name. */
    translations: Type.Optional(Type.Record(Type.String(), text(8000, configHints.translation.en))),
    /** How often a list is polled. Free slots are polled only if it is set. */
    intervalSeconds: Type.Optional(count(5, 3600)),
    /** How many days after today are polled for appointments. */
    daysAhead: Type.Optional(count(1, 180)),
    /** The patients who were last changed up to this many days ago are read once. */
    daysBack: Type.Optional(count(1, 7300)),
    /** Where a service says how many records match, whether or not it returns them all. */
    totalPath: Type.Optional(path),
    /** A record that the list no longer has is cancelled. Otherwise an appointment is then unconfirmed. */
    cancelsByDeleting: Type.Optional(Type.Boolean()),
  },
  strict,
);

const operations = Type.Array(OperationSchema, {
  maxItems: 32,
  default: [],
  description: configHints.operations.en,
});

const SoapSchema = Type.Object(
  {
    kind: Type.Literal('soap'),
    ...common,
    url,
    protocol: Type.Enum(['soap11', 'soap12', 'xml'], {
      default: 'soap11',
      description: configHints.soapEnvelope.en,
    }),
    /** For requests, and for responses that declare none. */
    charset,
    soapAction: action,
    /** For HTTP Basic authentication with `secrets.password`. */
    username: Type.Optional(text(200, configHints.optionalUserName.en)),
    /** Wraps every message: `{{message}}` inserts it as text, and `{{messageXml}}` as XML. */
    envelope: template,
    /** Selects the element whose text is the XML of the response. Absent if the response is not nested. */
    payloadPath: Type.Optional(path),
    /** Selects the result code. A code that is not listed below is a refusal. */
    resultPath: path,
    successCodes: codes,
    /** The codes with which a query reports that it found nothing. */
    emptyCodes: Type.Optional(codes),
    operations,
    secrets: Type.Object({ privateKey: secret, password: secret }, { ...strict, default: {} }),
  },
  strict,
);

const fieldName = Type.String({
  pattern: '^[a-zA-Z][a-zA-Z0-9]{0,31}$',
  description: configHints.fieldName.en,
});

/** A JSON service. The HTTP request step of an IVR flow can send only what `requests` lists. */
const HttpSchema = Type.Object(
  {
    kind: Type.Literal('http'),
    ...common,
    url,
    requests: Type.Array(
      Type.Object(
        {
          id: id(configHints.flowRequestId.en),
          /** GET sends the step's values as query parameters. POST sends them as a JSON object, at most once. */
          method: Type.Enum(['GET', 'POST'], { default: 'GET', description: configHints.httpMethod.en }),
          /** Appended to the URL. */
          path: Type.String({
            pattern: '^(/[^\\s?#]*)?$',
            maxLength: 256,
            default: '',
            description: configHints.requestPath.en,
          }),
          /** If true, the caller must have passed the identity check, and the request carries `patientId`. */
          needsIdentity: flag(true),
          /** The members of the JSON response that the flow receives. */
          results: Type.Array(fieldName, {
            maxItems: 16,
            default: [],
            description: configHints.senderNames.en,
          }),
        },
        strict,
      ),
      { maxItems: 32, default: [], description: configHints.requests.en },
    ),
    /** As for SOAP. Without a result code, the HTTP status alone decides whether an operation has succeeded. */
    payloadPath: Type.Optional(path),
    resultPath: Type.Optional(path),
    successCodes: Type.Optional(codes),
    emptyCodes: Type.Optional(codes),
    operations,
    /** `authorization` is the value of the Authorization header, and `password` that of `{{password}}`. */
    secrets: Type.Object(
      { privateKey: secret, authorization: secret, password: secret },
      { ...strict, default: {} },
    ),
  },
  strict,
);

/** It becomes part of a statement. An offset is not taken, because PostgreSQL reads its sign the other way round. */
const zoneName = Type.Optional(
  Type.String({
    pattern: '^(UTC|[A-Za-z]+(/[A-Za-z_-]+){1,2})$',
    maxLength: 64,
    description: configHints.databaseZone.en,
  }),
);

/** Read-only database views. */
const SqlSchema = Type.Object(
  {
    kind: Type.Literal('sql'),
    ...common,
    database: Type.Object(
      {
        engine: Type.Enum(['oracle', 'sqlserver', 'mysql', 'postgresql'], {
          description: requestHints.listedValue.en,
        }),
        // The host and the name become part of Oracle's connect descriptor, so they must not contain its syntax.
        host: Type.String({ pattern: '^[\\w.:\\[\\]-]{1,253}$', description: configHints.hisHost.en }),
        port: Type.Integer({ minimum: 1, maximum: 65_535, description: requestHints.hostAndPort.en }),
        /** For Oracle, the service name. */
        name: Type.String({ pattern: '^[^\\s()=\'"\\\\]{1,128}$', description: configHints.databaseName.en }),
        username: text(128, configHints.databaseUser.en),
        isTls: flag(true),
        /** The zone of the times that have no offset, if it is not the hospital's. */
        timeZone: zoneName,
        /** MySQL and PostgreSQL: the zone of the HIS's own sessions. A time is read back as such a session has written it. */
        sessionTimeZone: zoneName,
      },
      strict,
    ),
    /** The character set of text in binary columns. The database converts all other text. */
    charset,
    operations,
    secrets: Type.Object({ privateKey: secret, password: secret }, { ...strict, default: {} }),
  },
  strict,
);

/** Events that a platform posts to Wardline. Each operation takes the records that its `itemsPath` finds in a message. */
const PushSchema = Type.Object(
  {
    kind: Type.Literal('push'),
    ...common,
    inbound,
    format: Type.Enum(['xml', 'json'], { default: 'xml', description: requestHints.listedValue.en }),
    /** For acknowledgements, and for messages that declare none. */
    charset,
    payloadPath: Type.Optional(path),
    /** Selects the message's ID, by which a repeated message is recognised. */
    idPath: Type.Optional(path),
    /** Selects the time of the event, so that a late message does not overwrite a newer one. */
    timePath: Type.Optional(path),
    /** The acknowledgement, and for XML its envelope. `{{code}}` is one of the two codes. */
    reply: template,
    envelope: Type.Optional(template),
    successCode: codes,
    failureCode: codes,
    operations,
    secrets: Type.Object({ privateKey: secret, token: secret }, { ...strict, default: {} }),
  },
  strict,
);

/** Everything in `secrets` is write-only: the business process never returns it. */
export const InterfaceSchema = Type.Union(
  [Hl7Schema, FhirSchema, SoapSchema, HttpSchema, SqlSchema, PushSchema],
  {
    description: configHints.interfaceKind.en,
  },
);

export type InterfaceConfig = Static<typeof InterfaceSchema>;
export type InterfaceKind = InterfaceConfig['kind'];
export type InterfaceOfKind<Kind extends InterfaceKind> = Extract<InterfaceConfig, { kind: Kind }>;
export type InterfaceUse = (typeof INTERFACE_USES)[number];
export type MappedConfig = InterfaceOfKind<'soap' | 'http' | 'sql' | 'push'>;
export type MappedOperation = Static<typeof OperationSchema>;
