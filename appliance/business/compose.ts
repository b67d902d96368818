/** Creates the features of the business process and connects them to its contracts. Only this file knows them all. */
import { describeErrorChain } from '#cluster/base/errors.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import {
  BUSINESS_CONTRACT,
  SELF_SERVICE_CONTRACT,
  type BusinessStatus,
} from '#cluster/contracts/business.js';
import { PUBLIC_CONTRACT } from '#cluster/contracts/chat.js';
import { implement } from '#cluster/base/contract.js';
import { DIALER_CONTRACT } from '#cluster/contracts/dialer.js';
import type { InvalidParam } from '#cluster/base/params.js';
import { LOAD_CONTRACT } from '#cluster/contracts/surge.js';
import { CALL_SURVEY_CONTRACT } from '#cluster/contracts/surveys.js';
import type { Feature, FeatureContext } from './base/feature.js';
import type { SendCheck } from './base/send-check.js';
import { ChatFeature } from './channels/chat/chat-feature.js';
import type { DocumentKey } from './patients/consents/consent-documents.js';
import { ConsentsFeature } from './patients/consents/consents-feature.js';
import type { ChangeSignal } from './channels/conversations/change-signal.js';
import { Conversations } from './channels/conversations/conversations.js';
import { DialerFeature } from './channels/dialer/dialer-feature.js';
import { CampaignsFeature } from './channels/campaigns/campaigns-feature.js';
import { businessErrors } from './errors.js';
import { HisFeature, type HisOptions } from './patients/his/his-feature.js';
import { InboxFeature } from './channels/inbox/inbox-feature.js';
import { RiskFeature } from './governance/risk/risk-feature.js';
import { OneTimeCodes } from './channels/sms/one-time-codes.js';
import { PatientMessages } from './channels/sms/patient-messages.js';
import { SmsFeature } from './channels/sms/sms-feature.js';
import { SurgeFeature } from './channels/surge/surge-feature.js';
import { SurveysFeature } from './channels/surveys/surveys-feature.js';
import { TicketsFeature } from './patients/tickets/tickets-feature.js';

export interface Business {
  readonly callMethods: RpcMethods;
  readonly panelMethods: RpcMethods;
  readonly publicMethods: RpcMethods;
  /** Runs the tick of every feature. Never rejects. */
  tick(): Promise<void>;
  stop(): Promise<void>;
}

/** Longer than an election, and than the first start of a site. */
const NO_STORE_ALARM_MS = 30_000;

function invalidParam(invalid: InvalidParam): Error {
  return businessErrors.BUSINESS_BAD_PARAM({ ...invalid });
}

export function composeBusiness(
  context: FeatureContext,
  options: { readonly his: HisOptions; readonly signal?: ChangeSignal },
): Business {
  const { nodeId, clock, log } = context;
  const check: SendCheck = (entries) => campaigns.check.ofOutbox(entries);
  const sms = new SmsFeature(context, check);
  const readConsentPdf = async (key: DocumentKey): Promise<string> =>
    (await consents.documents.read(key)).pdf;
  const codes = new OneTimeCodes(context, sms, (query) => his.panel.patientCards(query));
  const his: HisFeature = new HisFeature(context, options.his, {
    patientMessages: new PatientMessages(context, sms, codes),
    sendReportLink: sms.sendReportLink.bind(sms),
    readConsentPdf,
  });
  const consents = new ConsentsFeature(context, sms, his);
  const surveys = new SurveysFeature(context, sms);
  const conversations = new Conversations(context, options.signal);
  const inbox = new InboxFeature(context, conversations, sms);
  const dialer = new DialerFeature(context, check);
  const chat = new ChatFeature(context, {
    conversations,
    codes,
    selfService: his.selfService,
    queue: inbox,
    offerRating: (conversation) => surveys.inviteChat(conversation),
  });
  const campaigns = new CampaignsFeature(context, { sms, dialer, his: his.outreach });
  const surge = new SurgeFeature(context, { sms, dialer });
  const features: readonly Feature[] = [
    conversations,
    inbox,
    chat,
    sms,
    dialer,
    surge,
    his,
    surveys,
    campaigns,
    consents,
    new TicketsFeature(context),
    new RiskFeature(context),
  ];

  const errorLog = new PersistentErrorLog(clock, NO_STORE_ALARM_MS);
  let ownAlarms: BusinessStatus['alarms'] = [];
  const status = (): BusinessStatus => {
    const { interfaces, patientCount, alarms } = his.status;
    return {
      nodeId,
      interfaces,
      patientCount,
      sms: sms.status,
      chat: chat.status,
      alarms: [
        ...ownAlarms,
        ...alarms,
        ...sms.alarms,
        ...surveys.alarms,
        ...surge.alarms,
        ...chat.alarms,
        ...consents.alarms,
      ],
    };
  };
  return {
    callMethods: {
      ...implement(SELF_SERVICE_CONTRACT, his.selfService.handlers, invalidParam),
      ...implement(CALL_SURVEY_CONTRACT, surveys.calls, invalidParam),
      ...implement(DIALER_CONTRACT, dialer.callMethods, invalidParam),
      ...implement(LOAD_CONTRACT, surge.callMethods, invalidParam),
    },
    panelMethods: implement(
      BUSINESS_CONTRACT,
      {
        status,
        ...his.panel,
        ...sms.panel,
        ...surveys.panel,
        ...surge.panel,
        ...conversations.panel,
        ...chat.panel,
        ...campaigns.panel,
        ...consents.panel,
      },
      invalidParam,
    ),
    publicMethods: implement(
      PUBLIC_CONTRACT,
      {
        ...chat.publicMethods,
        ...consents.publicMethods,
        surveyPage: (request) => surveys.surveyPage(request),
      },
      invalidParam,
    ),
    tick: async () => {
      const results = await Promise.allSettled(features.map((feature) => feature.tick()));
      const failed = results.find((result) => result.status === 'rejected');
      if (failed === undefined) {
        if (errorLog.end()) log.info('the store is usable again');
        ownAlarms = [];
      } else if (errorLog.isDue()) {
        log.warn({ err: failed.reason as unknown }, 'cannot use the store; self-service is unavailable');
        ownAlarms = [{ code: 'businessNoStore', detail: describeErrorChain(failed.reason) }];
      }
    },
    stop: async () => {
      await Promise.all(features.map((feature) => feature.stop()));
    },
  };
}
