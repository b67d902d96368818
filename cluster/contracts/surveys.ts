/** The survey methods of the business process (docs/developer/surveys.md). */
import type { SurveySettings } from '../schema/surveys.js';
import { method } from '../base/contract.js';
import { anyValue, integer, oneOf, string, text } from '../base/params.js';

export interface KeypadSurvey {
  readonly questionnaireId: string;
  readonly questions: readonly {
    readonly id: string;
    readonly kind: 'rating' | 'yesNo';
    readonly promptId: string;
  }[];
}

/** For call control, on the socket of the self-service contract. */
export const CALL_SURVEY_CONTRACT = {
  /**
   * Decides whether the caller is asked after the agent has hung up. Writes nothing.
   * @param number Empty if it is withheld.
   */
  planCallSurvey: method({ callId: text(64), departmentId: text(64), number: string }).returns<{
    readonly survey: KeypadSurvey | null;
  }>(),
};

export type CallSurveyContract = typeof CALL_SURVEY_CONTRACT;

export interface SurveySettingsView {
  /** 0 until the settings are saved for the first time. */
  readonly version: number;
  /** Without the access key. */
  readonly settings: SurveySettings;
  readonly hasKey: boolean;
}

export interface SurveyLinkStatus {
  /** The site's links that have not been handed to the SMS queue yet. */
  readonly waiting: number;
  /** This node's last successful request to the outside service, since its process started. */
  readonly contactedWallMs: number | null;
  readonly problem: string | null;
}

/** For the panel. */
export const SURVEY_CONTRACT = {
  surveySettings: method({}).returns<SurveySettingsView>(),
  /**
   * An omitted access key is kept, unless the address has changed.
   * @param settings Must match `SurveySettingsSchema`.
   * @throws CONFIG_INVALID, SURVEY_SETTINGS_CHANGED
   */
  putSurveySettings: method({
    settings: anyValue,
    version: integer(0),
    by: text(200),
  }).returns<SurveySettingsView>(),
  surveyLinkStatus: method({}).returns<SurveyLinkStatus>(),
  /** Sends the outside service a request without invitations. */
  testSurveyService: method({}).returns<{ readonly problem: string | null }>(),
};

export type SurveyContract = typeof SURVEY_CONTRACT;

/** For the public listener. */
export const SURVEY_PAGE_CONTRACT = {
  /** Serves a path below `/s/`. `body` is a URL-encoded form. */
  surveyPage: method({
    method: oneOf('GET', 'POST'),
    path: text(200),
    body: string,
    acceptLanguage: string,
  }).returns<{ readonly status: number; readonly html: string }>(),
};

declare module './business.js' {
  interface PanelMethods extends SurveyContract {}
}
