/** The views of SMS messages, opt-outs and settings. Nothing is masked. */
import Type, { type Static } from 'typebox';
import type { SmsPurpose, SmsState } from '#cluster/schema/sms-states.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import type { SmsAbility } from './model/abilities.js';

export interface SmsEntry {
  readonly id: string;
  readonly number: string;
  /** Null for a received message. */
  readonly purpose: SmsPurpose | null;
  readonly state: SmsState;
  readonly createdWallMs: number;
  readonly expiresWallMs: number;
  readonly attempts: number;
  readonly problem: string | null;
}

export interface OptOut {
  readonly number: string;
  /** Null for the patient's own reply. */
  readonly by: string | null;
  readonly wallMs: number;
}

export interface SmsSettingsView {
  /** 0 until the settings are saved for the first time. */
  readonly version: number;
  /** Without the gateway's secret and the report portal's key. */
  readonly settings: SmsSettings;
  readonly abilities: readonly SmsAbility[];
  readonly hasSecret: boolean;
  readonly hasPortalKey?: boolean;
  readonly callback: {
    /** The newest callback token. It is `exposed` if one person has seen all of it. */
    readonly token: 'none' | 'exposed' | 'secret';
    /** The replaced tokens that are still accepted. */
    readonly earlierTokens: number;
    /** Set until the token's approver, who may be the reader, has taken its second half. */
    readonly secondHalf?: 'yours' | 'waiting';
  };
}

export const CatalogueRow = Type.Object({
  id: Type.String(),
  isOwn: Type.Boolean({ description: "A further template of the site's." }),
  text: Type.String(),
  providerText: Type.String({ description: "With the variables as the provider's console writes them." }),
  state: Type.Enum(['approved', 'missing', 'refused', 'tooLong'], {
    description:
      "refused: the provider has refused its latest message. tooLong: a real value can exceed the provider's limit for one variable.",
  }),
});
export type CatalogueRow = Static<typeof CatalogueRow>;
