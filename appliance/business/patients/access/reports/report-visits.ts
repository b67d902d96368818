/**
 * Serves `/r/<token>`. A visit passes the identity check of a caller, with its limits: the date of birth, and then a code
 * by SMS. The check is stored under a secret that only the visitor's page has, so it opens nothing for another holder of the link.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { sha256Of } from '#cluster/base/sha256.js';
import { findDate, plainText } from '#cluster/base/written-text.js';
import type { FormResponse } from '#cluster/rules/surveys/form.js';
import { Deadline } from '../../../base/deadline.js';
import type { FeatureContext } from '../../../base/feature.js';
import { recordUse } from '../record-use.js';
import { PatientReports, type ReportParts } from './patient-reports.js';
import { findLink, type ReportLink } from './report-links.js';
import { renderReportPage, type ReportPage } from './report-page.js';

interface Visit extends ReportLink {
  readonly session: string;
  /** The ID under which the identity check is stored. */
  readonly callId: string;
  readonly deadline: Deadline;
}

const HIS_DEADLINE_MS = 6000;
const UNAVAILABLE = { step: 'end', problem: 'unavailable' } as const;

const digitsOf = (typed: string): string => plainText(typed).replaceAll(/\D/g, '');

export class ReportVisits {
  readonly #context: FeatureContext;
  readonly #parts: ReportParts;
  readonly #reports: PatientReports;

  constructor(context: FeatureContext, parts: ReportParts) {
    this.#context = context;
    this.#parts = parts;
    this.#reports = new PatientReports(context, parts);
  }

  /** Never rejects. */
  async serve({
    token,
    body,
    language,
  }: Readonly<Record<'token' | 'body' | 'language', string>>): Promise<FormResponse> {
    const page = await this.#visit(token, new URLSearchParams(body)).catch((error: unknown) => {
      this.#context.log.warn({ err: error }, 'cannot serve a report page');
      return UNAVAILABLE;
    });
    return renderReportPage(page, language.startsWith('en') ? 'en' : 'zh');
  }

  async #visit(token: string, form: URLSearchParams): Promise<ReportPage> {
    const { keys, identity } = this.#parts;
    if (!this.#context.isServing() || !keys.isReady) return UNAVAILABLE;
    const link = await findLink(this.#context, token);
    if (link === undefined) return { step: 'end', problem: 'closed' };
    const [birth, code] = [form.get('birth'), form.get('code')];
    const session = birth === null ? form.get('session') : randomBytes(16).toString('base64url');
    if (session === null) return { step: 'identify' };
    const callId = `report-${sha256Of(`${token} ${session}`).slice(0, 32)}`;
    const visit = { ...link, session, callId, deadline: new Deadline(this.#context.clock, HIS_DEADLINE_MS) };
    if (birth !== null) return this.#identify(visit, birth.slice(0, 40));
    if ((await identity.findLevel(callId)) === 'verified') return this.#show(visit, form.get('report'));
    // An invented session must not fill the audit log with refusals.
    if (code === null || !(await identity.hasCheck(callId))) return { step: 'identify' };
    const { outcome } = await identity.enterCode(callId, 'page', digitsOf(code));
    if (outcome === 'verified') return this.#show(visit, null);
    return outcome === 'wrong' || outcome === 'incomplete'
      ? { step: 'code', session, problem: 'wrongCode' }
      : { step: 'identify', problem: 'codeEnded' };
  }

  async #identify({ callId, number, session, deadline }: Visit, typed: string): Promise<ReportPage> {
    const { identity } = this.#parts;
    const digits = digitsOf(findDate(typed) ?? typed);
    if (digits.length !== 6 && digits.length !== 8) return { step: 'identify', problem: 'mismatch' };
    const proof = digits.length === 8 ? 'birthDate' : 'idDigits';
    // The link is as weak a proof as a caller ID, and stands in for one.
    const claim = { callId, requestKey: 'page', number, callerNumber: number, proof, digits } as const;
    const checked = await identity.verify(claim, false, deadline);
    const result = checked.outcome === 'matched' ? await identity.require(callId, 'verified') : checked;
    const outcome = 'outcome' in result ? result.outcome : undefined;
    if (outcome === 'needsCode') return { step: 'code', session };
    if (outcome === 'unavailable') return UNAVAILABLE;
    return {
      step: 'identify',
      problem: outcome === 'mismatch' || outcome === 'ambiguous' ? outcome : 'notVerified',
    };
  }

  /** @param ref The report to open, or null for the list. */
  async #show(
    { callId, patientRef, number, session, deadline }: Visit,
    ref: string | null,
  ): Promise<ReportPage> {
    const { identity, keys } = this.#parts;
    const found = await identity.require(callId, 'verified');
    // Relatives share a number, and the HIS may have taken the number away since the check.
    if (
      'outcome' in found ||
      ![found.ref, ...found.mergedRefs].includes(patientRef) ||
      !keys.isRegistered(number, found.patient.phones)
    )
      return { step: 'identify', problem: 'mismatch' };
    const { reports, isStale, isPartial } = await this.#reports.list(found, deadline);
    const report = reports.find((one) => one.ref === ref && one.released !== undefined);
    await recordUse(this.#context, keys, {
      action: 'selfServiceUsed',
      patientRef: found.ref,
      proof: 'verified',
      ...(report === undefined
        ? { subject: callId, request: 'reports' }
        : { subject: report.ref, request: 'reportOpened', occasion: randomUUID() }),
    });
    const shown = { session, name: found.patient.name ?? '' };
    if (report !== undefined) return { step: 'report', ...shown, report };
    if (isStale) return { step: 'retry', session, problem: 'unavailable' };
    return { step: 'list', ...shown, reports, isPartial, ...(ref !== null && { problem: 'withheld' }) };
  }
}
