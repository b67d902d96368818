/** Schema of the settings config: the part of the telephony config that the hospital edits in the panel. */
import Type, { type Static } from 'typebox';
import { strict } from './fields.js';
import { TelephonyConfigSchema } from './telephony.js';

const { hospital, queues, dispatch, wrapUpMs, ringFirstMs, notReadyReasons, dispositions, prompts } =
  TelephonyConfigSchema.properties;

export const SettingsSchema = Type.Object(
  { hospital, queues, dispatch, wrapUpMs, ringFirstMs, notReadyReasons, dispositions, prompts },
  strict,
);

export type Settings = Static<typeof SettingsSchema>;
