/** Consent forms with electronic signatures (docs/developer/consents.md). */
import { randomUUID } from 'node:crypto';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import {
  CONSENT_PAGE_CONTRACT,
  CONSENTS_CONTRACT,
  type Consent,
  type ConsentPageContract,
  type ConsentsContract,
} from '#cluster/contracts/consents.js';
import type { Handlers, ParamsOf, ResultOf } from '#cluster/base/contract.js';
import { AGAIN, IDLE, type Job } from '#cluster/jobs/job.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import type { CodesPort, SmsPort } from '../../base/sms-port.js';
import type { PatientAccess } from '../access/feature.js';
import { ConsentDocuments, sha256Of } from './consent-documents.js';
import { ConsentLinks } from './consent-links.js';
import type { CopyOf } from '../../base/settings.js';
import { consentSettings, getSigningConfig } from './consent-settings.js';
import { ConsentStore, summaryOf } from './consent-store.js';
import { consentErrors } from './errors.js';
import { PatientVisits } from './patient-visits.js';
import { readConsent } from './read-consents.js';
import { findByHash, readSignedPdf } from './read-documents.js';
import { runSigner } from './signer/run-signer.js';

interface Parts {
  readonly sms: SmsPort;
  readonly codes: CodesPort;
  readonly his: PatientAccess;
}

/** Less than the panel's deadline. */
const CHECK_MS = 9000;
const CHECKS_MAX = 2;

export class ConsentsFeature implements Feature {
  readonly publicMethods: Handlers<ConsentPageContract>;
  readonly #context: FeatureContext;
  readonly #his: PatientAccess;
  readonly #codes: CodesPort;
  readonly #settings: CopyOf<typeof consentSettings>;
  readonly #consents: ConsentStore;
  readonly #documents: ConsentDocuments;
  readonly #links: ConsentLinks;
  #checks = 0;

  constructor(context: FeatureContext, { sms, codes, his }: Parts) {
    const [settings, consents] = [consentSettings.follow(context), new ConsentStore(context)];
    this.#context = context;
    this.#his = his;
    this.#settings = settings;
    this.#consents = consents;
    this.#codes = codes;
    this.#links = new ConsentLinks(context, sms, this.#codes);
    this.#documents = new ConsentDocuments(context, { settings, his });
    const visits = new PatientVisits(context, {
      consents,
      settings,
      links: this.#links,
      documents: this.#documents,
    });
    this.publicMethods = { consentPage: (request) => visits.serve(request) };
  }

  get rpc(): FeatureRpc {
    return {
      panel: serve(CONSENTS_CONTRACT, this.panel),
      public: serve(CONSENT_PAGE_CONTRACT, this.publicMethods),
    };
  }

  get jobs(): readonly Job[] {
    return [
      {
        name: 'consents',
        topics: ['config_versions', 'consent_documents'],
        run: async () => {
          if (!this.#context.dataKey.isLoaded) return AGAIN;
          await this.#settings.load();
          return this.#settings.active.version === 0 ? IDLE : this.#documents.findWork();
        },
      },
    ];
  }

  get alarms(): BusinessStatus['alarms'] {
    return this.#documents.alarms;
  }

  get panel(): Handlers<ConsentsContract> {
    const [settings, documents] = [this.#settings, this.#documents];
    return {
      testConsentSigning: async () => {
        const config = await settings.refresh().then(() => getSigningConfig(settings));
        const result = await this.#limitChecks(() => documents.sign(config, { isRetry: true }, CHECK_MS));
        return { problem: 'problem' in result ? result.problem : null };
      },
      sendConsent: (request) => this.#send(request).then(summaryOf),
      changeConsent: (request) => this.#change(request).then(summaryOf),
      verifyConsentPdf: ({ pdf }) => this.#limitChecks(() => this.#verify(pdf)),
    };
  }

  reloadSettings(): Promise<void> {
    return this.#settings.readAtLeader();
  }

  stop(): Promise<void> {
    return this.#documents.stop();
  }

  async #send(request: ParamsOf<ConsentsContract['sendConsent']>): Promise<Consent> {
    const { template, details, patientRef, callId = null, callerNumber = '', sender, clinician } = request;
    this.#requireServing();
    const { settings } = await getSigningConfig(this.#settings);
    const { ref, patient } = await this.#his.getCurrentAddressee(patientRef);
    const { id, name = '', birthDate = '' } = patient;
    const wallMs = Math.floor(this.#context.clock.wallMs());
    const consent: Consent = {
      id: randomUUID(),
      state: 'sent',
      patientRef: ref,
      callId,
      createdWallMs: wallMs,
      expiresWallMs: wallMs + settings.validHours * HOUR_MS,
      titles: template.titles,
      patientName: name,
      sender,
      clinician,
      isDemo: settings.provider === 'demo',
      kind: template.kind,
      templateId: template.id,
      templateVersion: template.version,
      hospital: settings.hospital,
      texts: template.texts,
      details,
      patient: { id, name, birthDate },
      phone: await this.#chooseNumber(patient, callerNumber),
      signature: null,
      events: [{ kind: 'sent', wallMs, staff: sender }],
    };
    await this.#links.send(consent, settings, [this.#consents.planAdd(consent)]);
    return consent;
  }

  async #change({ id, ...change }: ParamsOf<ConsentsContract['changeConsent']>): Promise<Consent> {
    this.#requireServing();
    if (change.kind !== 'resent') {
      const changed = await this.#consents.change(id, change);
      this.#documents.wake();
      return changed;
    }
    const [{ settings }, known] = await Promise.all([
      getSigningConfig(this.#settings),
      readConsent(this.#context, id),
    ]);
    // The number may have been corrected in the HIS.
    const { patient } = await this.#his.getCurrentAddressee(known.patientRef);
    const phone = await this.#chooseNumber(patient, known.phone);
    const expiresWallMs = Math.floor(this.#context.clock.wallMs()) + settings.validHours * HOUR_MS;
    const consent = await this.#consents.change(id, change, { phone, expiresWallMs });
    await this.#links.send(consent, settings);
    return consent;
  }

  /** @throws CONSENT_DECEASED, CONSENT_NO_MOBILE */
  async #chooseNumber(
    {
      phones = [],
      isDeceased,
    }: { readonly phones?: readonly string[] | undefined; readonly isDeceased?: boolean | undefined },
    preferred: string,
  ): Promise<string> {
    if (isDeceased === true) throw consentErrors.CONSENT_DECEASED();
    const [wanted, ...mobiles] = await Promise.all(
      [preferred, ...phones].map((one) => this.#codes.findMobileNumber(one)),
    );
    const number = (mobiles.includes(wanted) ? wanted : undefined) ?? mobiles.find(Boolean);
    if (number === undefined) throw consentErrors.CONSENT_NO_MOBILE();
    return number;
  }

  async #verify(pdf: string): Promise<ResultOf<ConsentsContract['verifyConsentPdf']>> {
    await this.#settings.load();
    const { settings, demoCa } = this.#settings.active;
    const key = await findByHash(this.#context, sha256Of(pdf));
    // The settings may no longer list the CA that has signed an old document.
    const earlier = key && (await readSignedPdf(this.#context, key));
    const roots = [settings.trustedRoots, demoCa?.root, earlier?.roots].join('\n');
    const verification = await runSigner({ job: 'verify', pdf, roots }, this.#context.clock, CHECK_MS);
    if ('problem' in verification)
      throw consentErrors.CONSENT_CHECK_FAILED({ problem: verification.problem });
    if (key === undefined) return { verification, issued: null };
    const { state, isDemo } = await readConsent(this.#context, key.id);
    return {
      verification: { ...verification, isDemo: verification.isDemo || isDemo },
      issued: { ...key, state },
    };
  }

  /** Each check is a process of its own. */
  async #limitChecks<Result>(check: () => Promise<Result>): Promise<Result> {
    if (this.#checks >= CHECKS_MAX) throw consentErrors.CONSENT_BUSY();
    this.#checks += 1;
    try {
      return await check();
    } finally {
      this.#checks -= 1;
    }
  }

  #requireServing(): void {
    if (!this.#context.isServing()) throw consentErrors.CONSENT_NOT_SERVING();
  }
}
