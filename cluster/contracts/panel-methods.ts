/**
 * Why each method that the panel calls must run in the business process (docs/adr/0074). The panel's client has only the
 * methods listed here, and those that `admit` gives out (patient-access.ts).
 *
 * If none of these reasons applies to a new method, it is not one: export a function from the feature's `index.ts`.
 */
export const PANEL_METHODS = {
  /** They look patients up in the index, or check them against it, to which only that process has access. */
  patientIndex: [
    'callLists',
    'takeCallTask',
    'dialCallTask',
    'finishCallTask',
    'clinicSessions',
    'followUpCall',
    'verifyFollowUpCall',
    'answerFollowUpCall',
    'followUpNumber',
    'sendConsent',
    'changeConsent',
  ],
  /** No other code may import the HIS integration, or use its tables and the index key in its settings (ADR 95). */
  hisIntegration: [
    'interfaces',
    'checkInterface',
    'putInterface',
    'removeInterface',
    'messages',
    'indexMessages',
    'outbox',
    'replay',
    'discard',
    'reviews',
    'discardReview',
    'loadedFiles',
    'discardFile',
    'inputCounts',
    'deskAbilities',
  ],
  /** They use its connection to another system, or a program that it starts: the signer or the triage model. */
  connection: [
    'testInterface',
    'testInterfaces',
    'findSlots',
    'timetable',
    'sendSmsNow',
    'testSurveyService',
    'testConsentSigning',
    'verifyConsentPdf',
    'triageOpinion',
    'triageModelState',
  ],
  /** They read or change what it keeps in memory. */
  memory: [
    'status',
    'takeRefusals',
    'reloadSettings',
    'clinics',
    'seenCampuses',
    // The lexicon and the hospital's phrases are indexed there.
    'suggestSpecialties',
    'trySentence',
    'surveyServiceStatus',
    // The sender starts at once, and one author's requests take turns so that they cannot pass the limit together.
    'queueSms',
    // A refused address raises an alarm, and a receipt shares a commit with the others.
    'smsCallback',
    // A run records the load, and call control gets its measures from memory.
    'surgeLoad',
    'startSurge',
    'endSurge',
    // The requests that wait for a change of a conversation are held there.
    'announceConversations',
    'waitForConversations',
    // It applies the triage policy that is in use there, and wakes those requests.
    'escalateConversation',
  ],
} as const;

export type ListedMethod = (typeof PANEL_METHODS)[keyof typeof PANEL_METHODS][number];
