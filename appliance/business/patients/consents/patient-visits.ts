/** Serves the patient's link. Nothing about the patient or the form is shown before a one-time code has been entered. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { Consent, ConsentPageContract, PatientSignature } from '#cluster/contracts/consents.js';
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import { DOCUMENT_KINDS, SIGNATURE_PAD, SIGNER_RELATIONS } from '#cluster/schema/consent-types.js';
import type { FeatureContext } from '../../base/feature.js';
import type { ConsentDocuments } from './consent-documents.js';
import type { ConsentLinks, Link } from './consent-links.js';
import type { CopyOf } from '../../base/settings.js';
import { getSigningConfig, type consentSettings } from './consent-settings.js';
import type { Change, ConsentStore } from './consent-store.js';
import {
  DRAWING_LENGTH_MAX,
  NAME_LENGTH_MAX,
  REASON_LENGTH_MAX,
  renderPatientPage,
  type PatientPage,
} from './patient-page.js';
import { readConsent } from './read-consents.js';
import { listDocuments, readSignedPdf } from './read-documents.js';

type Request = ParamsOf<ConsentPageContract['consentPage']>;

interface Parts {
  readonly consents: ConsentStore;
  readonly settings: CopyOf<typeof consentSettings>;
  readonly links: ConsentLinks;
  readonly documents: ConsentDocuments;
}

interface Visit {
  readonly consent: Consent;
  readonly form: URLSearchParams;
  readonly session: string;
  readonly language: PatientSignature['language'];
  readonly browser: NonNullable<Change['browser']>;
}

/** A dot or a short line is not a signature. */
const POINTS_MIN = 8;

const lineOf = (value: string | null, lengthMax: number): string =>
  (value ?? '')
    .replaceAll(/[\p{Cc}\p{Cf}]+/gu, ' ')
    .trim()
    .slice(0, lengthMax);

/** The browser sends `M10.20L30.40`, because a form would escape a comma. Returns an SVG path, or '' if it is invalid. */
function readDrawing(sent: string): string {
  const points = [...sent.matchAll(/([ML])(\d{1,3})\.(\d{1,3})/g)];
  const isValid =
    sent.length <= DRAWING_LENGTH_MAX &&
    sent.startsWith('M') &&
    points.length >= POINTS_MIN &&
    points.map(([point]) => point).join('') === sent &&
    points.every(([, , x, y]) => Number(x) <= SIGNATURE_PAD.width && Number(y) <= SIGNATURE_PAD.height);
  return isValid ? sent.replaceAll('.', ' ') : '';
}

/** Anyone who signs for the patient must type a name. */
function findSignature({ form, language }: Visit): PatientSignature | undefined {
  const relation = SIGNER_RELATIONS.find((one) => one === form.get('relation'));
  const [name, drawing] = [lineOf(form.get('name'), NAME_LENGTH_MAX), readDrawing(form.get('drawing') ?? '')];
  const isSigned = name !== '' || (drawing !== '' && relation === 'self');
  return relation !== undefined && isSigned && form.has('agree')
    ? { language, relation, name, drawing }
    : undefined;
}

export class PatientVisits {
  readonly #context: FeatureContext;
  readonly #parts: Parts;

  constructor(context: FeatureContext, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
  }

  /** Never rejects. */
  async serve(request: Request): Promise<ResultOf<ConsentPageContract['consentPage']>> {
    const language = request.language.startsWith('en') ? 'en' : 'zh';
    const page = await this.#visit(request, language).catch((error: unknown): PatientPage => {
      if (isOperatingError(error, 'CONSENT_WRONG_STATE')) return { step: 'end', message: 'used' };
      if (isOperatingError(error, 'CONSENT_NOT_FOUND')) return { step: 'end', message: 'closed' };
      this.#context.log.warn({ err: error }, 'cannot serve a consent form');
      return { step: 'end', message: 'unavailable' };
    });
    return 'pdf' in page ? page : renderPatientPage(page, language);
  }

  async #visit(
    request: Request,
    language: Visit['language'],
  ): Promise<PatientPage | { readonly pdf: string }> {
    const { token, body, address, userAgent } = request;
    const { links } = this.#parts;
    if (!this.#context.isServing()) return { step: 'end', message: 'unavailable' };
    const form = new URLSearchParams(body);
    let session = form.get('session') ?? '';
    let link = await links.find(token, session);
    if (link?.hasCode === true && !link.isLocked && form.get('do') === 'verify') {
      session = await links.enterCode(link, lineOf(form.get('code'), 20));
      link = await links.find(token, session);
    }
    if (link === undefined) return { step: 'end', message: 'closed' };
    const consent = await readConsent(this.#context, link.consentId);
    if (consent.state === 'cancelled') return { step: 'end', message: 'closed' };
    if (link.purpose === 'sign' && consent.state !== 'sent') return { step: 'end', message: 'used' };
    if (link.isLocked) return { step: 'end', message: 'locked' };
    const { verifiedWallMs } = link;
    if (verifiedWallMs === undefined) return this.#identify(link, consent, form);
    const browser = { phone: consent.phone, address, userAgent: lineOf(userAgent, 300), verifiedWallMs };
    const visit = { consent, form, session, language, browser };
    return link.purpose === 'sign' ? this.#decide(visit) : this.#serveReceipt(visit);
  }

  async #identify(
    link: Link,
    { hospital, phone, isDemo }: Consent,
    form: URLSearchParams,
  ): Promise<PatientPage> {
    const { links, settings } = this.#parts;
    const page = {
      step: 'identify',
      hospital,
      isDemo,
      phoneEnd: phone.slice(-4),
      hasCode: link.hasCode,
    } as const;
    if (form.get('do') === 'code') {
      const isSent = await links.sendCode(
        link,
        phone,
        (await getSigningConfig(settings)).settings.codeTemplateId,
      );
      return isSent ? { ...page, hasCode: true } : { ...page, problem: 'tooManyCodes' };
    }
    if (form.get('do') === 'verify') return { ...page, problem: 'wrongCode' };
    return form.has('session') ? { ...page, problem: 'sessionEnded' } : page;
  }

  async #decide(visit: Visit): Promise<PatientPage> {
    const { consents, links, settings } = this.#parts;
    const { consent, form, session, browser } = visit;
    if (form.get('do') === 'decline') {
      await consents.change(consent.id, {
        kind: 'declined',
        browser,
        reason: lineOf(form.get('reason'), REASON_LENGTH_MAX),
      });
      return { step: 'end', message: 'declined' };
    }
    if (form.get('do') !== 'sign') return { step: 'read', consent, session };
    const signature = findSignature(visit);
    if (signature === undefined) return { step: 'read', consent, session, problem: 'incomplete' };
    const signed = await consents.change(consent.id, { kind: 'signed', browser }, { signature });
    try {
      await links.send(signed, (await getSigningConfig(settings)).settings);
      return { step: 'end', message: 'signed' };
    } catch (error) {
      this.#context.log.warn(
        { err: error, consent: consent.id },
        'cannot send the receipt of a consent form',
      );
      return { step: 'end', message: 'signedWithoutReceipt' };
    }
  }

  async #serveReceipt({
    consent: known,
    form,
    session,
    browser,
  }: Visit): Promise<PatientPage | { readonly pdf: string }> {
    const { consents, documents } = this.#parts;
    const kind = DOCUMENT_KINDS.find((one) => one === form.get('download'));
    if (kind !== undefined) return { pdf: (await readSignedPdf(this.#context, { id: known.id, kind })).pdf };
    let consent = known;
    if (form.get('do') === 'withdraw' && known.state !== 'withdrawn') {
      const reason = lineOf(form.get('reason'), REASON_LENGTH_MAX);
      consent = await consents.change(known.id, { kind: 'withdrawn', browser, reason });
      documents.wake();
    }
    const signed = (await listDocuments(this.#context, known.id)).filter(
      ({ signedWallMs }) => signedWallMs !== null,
    );
    return { step: 'receipt', consent, session, downloads: signed.map((one) => one.kind) };
  }
}
