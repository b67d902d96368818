/** The views of a response and of the settings for links. */
import Type, { type Static } from 'typebox';
import { SURVEY_CHANNELS } from '#cluster/schema/survey-types.js';
import type { SurveySettings } from '#cluster/schema/surveys.js';
import { nullable } from '../../../base/schemas.js';

export const SurveyResponse = Type.Object({
  contactId: Type.String(),
  channel: Type.Enum(SURVEY_CHANNELS),
  department: Type.String(),
  agent: nullable(Type.String()),
  answeredWallMs: Type.Number(),
  score: Type.Integer(),
  comment: Type.String(),
  ticketId: nullable(Type.String()),
});
export type SurveyResponse = Static<typeof SurveyResponse>;

export interface SurveySettingsView {
  /** 0 until the settings are saved for the first time. */
  readonly version: number;
  /** Without the access key. */
  readonly settings: SurveySettings;
  readonly hasKey: boolean;
}
