/** The features of the business process. Only this file knows them all. */
import { retentionJob } from './base/expired-rows.js';
import type { Feature, FeatureContext } from './base/feature.js';
import type { SendCheck } from './base/send-check.js';
import { AttendanceFeature } from './channels/attendance/feature.js';
import { ChatFeature } from './channels/chat/feature.js';
import { PatientAccess } from './patients/access/feature.js';
import { AssistantFeature } from './patients/assistant/feature.js';
import { BuiltInUnderstander } from './patients/assistant/understander.js';
import { ConsentsFeature } from './patients/consents/feature.js';
import type { ChangeSignal } from './channels/conversations/change-signal.js';
import { Conversations } from './channels/conversations/feature.js';
import { DialerFeature } from './channels/dialer/feature.js';
import { CallListsFeature } from './channels/call-lists/feature.js';
import { CampaignsFeature } from './channels/campaigns/feature.js';
import { ProgrammeFeature } from './channels/programmes/feature.js';
import { HisFeature, type HisOptions } from './patients/his/feature.js';
import { InboxFeature } from './channels/inbox/feature.js';
import { InsightsFeature } from './patients/insights/feature.js';
import { TrialFeature } from './patients/assistant/trial-feature.js';
import { PublicArticles } from './patients/knowledge/public-articles.js';
import { withArticles } from './patients/assistant/with-articles.js';
import { RiskFeature } from './governance/risk/feature.js';
import { OneTimeCodes } from './channels/sms/one-time-codes.js';
import { PatientMessages } from './channels/sms/patient-messages.js';
import { SmsFeature } from './channels/sms/feature.js';
import { SurgeFeature } from './channels/surge/feature.js';
import { SurveysFeature } from './channels/programmes/after-contact/feature.js';
import { readSignedPdf, type DocumentKey } from './patients/consents/read-documents.js';
import { SpecialtiesFeature } from './patients/specialties/feature.js';
import { ModelsFeature } from './patients/models/feature.js';
import { TicketsFeature } from './patients/tickets/feature.js';
import { TriageFeature } from './patients/triage/feature.js';
import { PublicPhoneBook } from './telephony/phone-book/index.js';
import { TriageModelFeature, type TriageModelOptions } from './telephony/triage-model/feature.js';

export interface FeatureOptions {
  readonly his: HisOptions;
  readonly signal?: ChangeSignal;
  readonly triage?: TriageModelOptions;
}

export function createFeatures(context: FeatureContext, options: FeatureOptions): readonly Feature[] {
  const models = new ModelsFeature(context);
  const triageModel = new TriageModelFeature(context, options.triage);
  const check: SendCheck = (entries) => followUp.check(entries, campaigns.check);
  const sms = new SmsFeature(context, check);
  const readConsentPdf = async (key: DocumentKey): Promise<string> => (await readSignedPdf(context, key)).pdf;
  const isPatientsNumber = (number: string, asksHis: boolean): Promise<boolean | undefined> =>
    patients.isPatientsNumber(number, asksHis);
  const codes = new OneTimeCodes(context, sms, isPatientsNumber);
  const his = new HisFeature(context, options.his, {
    patientMessages: new PatientMessages(context, sms, codes),
    readConsentPdf,
    readCancelledClinics: () => campaigns.readCancelledClinics(),
  });
  const patients = new PatientAccess(context, his.parts, sms.sendReportLink.bind(sms));
  const consents = new ConsentsFeature(context, {
    sms,
    his: patients,
    codes,
  });
  const surveys = new SurveysFeature(context, sms);
  const conversations = new Conversations(context, options.signal);
  const triage = new TriageFeature(context, triageModel);
  const listClinics = () => his.parts.slots.listClinics();
  const specialties = new SpecialtiesFeature(context, { readings: triageModel.readings, listClinics });
  const inbox = new InboxFeature(context, conversations, {
    sms,
    triage,
    specialties,
    planReply: (reply) => campaigns.planReply(reply),
  });
  const insights = new InsightsFeature(context);
  const articles = new PublicArticles(context);
  const builtIn = new BuiltInUnderstander(() => specialties.policy, triageModel);
  const understander = withArticles(models.improve(builtIn), articles, context.clock);
  const phoneBook = new PublicPhoneBook(context);
  const assistant = new AssistantFeature(context, {
    phoneBook,
    patients,
    specialties,
    understander,
    articles,
    insights,
    readings: triageModel.readings,
  });
  const dialer = new DialerFeature(context, check);
  const chat = new ChatFeature(context, {
    conversations,
    codes,
    selfService: patients.selfService,
    signIns: patients.signIns,
    assistant,
    queue: inbox,
    offerRating: (conversation) => surveys.inviteChat(conversation),
  });
  const campaigns: CampaignsFeature = new CampaignsFeature(context, {
    sms,
    dialer,
    his: patients.outreach,
    slots: his.parts.slots,
  });
  const followUp = new ProgrammeFeature(context, {
    his: patients,
    sms,
    dialer,
    inbox,
    conversations,
    readings: triageModel.readings,
  });
  return [
    his,
    patients,
    consents,
    new TicketsFeature(context),
    sms,
    codes,
    dialer,
    conversations,
    inbox,
    chat,
    phoneBook,
    assistant,
    insights,
    new TrialFeature(context, { triage, understander, specialties, articles, listClinics }),
    campaigns,
    new AttendanceFeature(context),
    surveys,
    followUp,
    new CallListsFeature(context, patients.outreach, [campaigns.callLists, followUp.callLists]),
    new SurgeFeature({ ...context, sms, dialer }),
    models,
    triageModel,
    triage,
    specialties,
    new RiskFeature(context),
    { jobs: [retentionJob(context)] },
  ];
}
