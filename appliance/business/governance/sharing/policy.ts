/** Validates and evaluates the Cedar policies of data-sharing agreements. */
import type * as Cedar from '@cedar-policy/cedar-wasm/nodejs';
import { sha256Of } from '#cluster/base/sha256.js';
import type { ConsentMethod, Policies, SharingAction } from './model/terms.js';

const SCHEMA = `entity Partner;
// The consent is absent unless the patient has given it for this agreement and has not withdrawn it.
entity Patient { consent?: { method: String } };

action readPatient, readAppointments, readReports, readMedication, listRecordings, downloadRecording
  appliesTo {
    principal: Partner,
    resource: Patient,
    context: { purpose: String, now: datetime, hour: Long, address: ipaddr, hasRecordingGrant: Bool },
  };`;

const SCHEMA_ID = 'sharing';
/** A denial reports only the first of these, so that a request outside the terms learns nothing about the patient. */
const REASONS = ['period', 'purpose', 'condition', 'consent', 'grant'] as const;
/** Cedar's parser is recursive, and a stack overflow would break the module for recordings too. */
const OPERATORS_MAX = 32;

export interface Question {
  readonly partnerId: string;
  readonly action: SharingAction;
  readonly purpose: string;
  readonly nowWallMs: number;
  /** 0 to 23, in the hospital's time zone. */
  readonly hour: number;
  /** The client's IPv4 address. */
  readonly address: string;
  readonly consentMethod: ConsentMethod | undefined;
  readonly hasRecordingGrant: boolean;
}

export type PolicyDenial = (typeof REASONS)[number] | 'data' | 'invalid';

export class SharingPolicy {
  readonly #cedar: typeof Cedar;
  /** The validation problem of each policy set that has been seen, or null if it has been parsed. */
  readonly #problems = new Map<string, string | null>();

  constructor(cedar: typeof Cedar) {
    this.#cedar = cedar;
    cedar.preparseSchema(SCHEMA_ID, SCHEMA);
  }

  /** Returns why the policies do not parse or do not match the schema. */
  findProblem(policies: Policies): string | undefined {
    const operators = policies['condition']?.match(/[([{+*!.-]|&&|\|\||\bif\b/g)?.length ?? 0;
    if (operators > OPERATORS_MAX) return 'the condition is too complex';
    const checked = this.#cedar.validate({ schema: SCHEMA, policies: { staticPolicies: policies } });
    const errors =
      checked.type === 'failure' ? checked.errors : checked.validationErrors.map(({ error }) => error);
    return errors[0]?.message;
  }

  /** Returns undefined if the policies allow the request. */
  findDenial(policies: Policies, question: Question): PolicyDenial | undefined {
    const setId = this.#findParsed(policies);
    if (setId === undefined) return 'invalid';
    const { partnerId, action, purpose, nowWallMs, hour, address, consentMethod } = question;
    const resource = { type: 'Patient', id: 'requested' };
    const attrs = consentMethod === undefined ? {} : { consent: { method: consentMethod } };
    const answer = this.#cedar.statefulIsAuthorized({
      principal: { type: 'Partner', id: partnerId },
      action: { type: 'Action', id: action },
      resource,
      context: {
        purpose,
        now: { __extn: { fn: 'datetime', arg: new Date(nowWallMs).toISOString() } },
        hour,
        address: { __extn: { fn: 'ip', arg: address } },
        hasRecordingGrant: question.hasRecordingGrant,
      },
      entities: [{ uid: resource, attrs, parents: [] }],
      preparsedPolicySetId: setId,
      preparsedSchemaName: SCHEMA_ID,
      validateRequest: true,
    });
    // Cedar skips a policy that fails to evaluate, and a skipped `forbid` would allow the request.
    if (answer.type === 'failure' || answer.response.diagnostics.errors.length > 0) return 'invalid';
    const { decision, diagnostics } = answer.response;
    if (decision === 'allow') return undefined;
    // Cedar lists only the `forbid` policies that apply, so it does not tell whether a `permit` matched.
    if (policies['data']?.includes(`"${action}"`) !== true) return 'data';
    return REASONS.find((id) => diagnostics.reason.includes(id)) ?? 'data';
  }

  #findParsed(policies: Policies): string | undefined {
    const setId = sha256Of(JSON.stringify(policies));
    if (!this.#problems.has(setId)) {
      const problem = this.findProblem(policies) ?? null;
      if (problem === null) this.#cedar.preparsePolicySet(setId, { staticPolicies: policies });
      this.#problems.set(setId, problem);
    }
    return this.#problems.get(setId) === null ? setId : undefined;
  }
}

let loading: Promise<SharingPolicy> | undefined;

/** Loads Cedar on first use, because compiling its WebAssembly would slow down the panel's start. */
export function loadSharingPolicy(): Promise<SharingPolicy> {
  loading ??= import('@cedar-policy/cedar-wasm/nodejs').then((cedar) => new SharingPolicy(cedar));
  return loading;
}
