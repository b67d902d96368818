/** The fields of a trunk that say how numbers are written on its line. firmware-config/derive/digit-rules.ts applies them. */
import Type, { type Static } from 'typebox';
import { requestHints } from '../base/request-hints.js';
import { fillHint } from '../base/text-table.js';
import { strict } from './fields.js';
import { configHints } from './hints.js';

const prefix = Type.Optional(
  Type.String({ pattern: '^\\+?\\d{0,15}$', description: configHints.digitPrefix.en }),
);

/** Seven digits could be a local subscriber's number. */
export const shortPatterns = Type.Optional(
  Type.Array(Type.String({ pattern: '^[1-9][\\dXx]{1,5}$', description: configHints.shortPatterns.en }), {
    maxItems: 100,
    description: configHints.shortPatterns.en,
  }),
);

const DigitRuleSchema = Type.Object(
  {
    /** The called number of an outgoing call, or the called or the caller's number of an incoming one. */
    of: Type.Enum(['outgoing', 'called', 'caller'], {
      description: fillHint(requestHints.use, { choices: '"outgoing", "called" or "caller"' }),
    }),
    match: Type.String({
      pattern: '^\\+?([\\dXx]{1,20}\\*?|\\*)$',
      description: configHints.digitPattern.en,
    }),
    remove: prefix,
    add: prefix,
  },
  strict,
);

/** All are optional and have no default, so that a trunk without them stays as it is. */
export const digitFields = {
  /** The line needs the national prefix before a mobile number from another city. */
  hasMobileZero: Type.Optional(Type.Boolean({ description: requestHints.boolean.en })),
  /** The mobile ranges of the hospital's own city. Without any, every mobile counts as local. */
  localMobilePrefixes: Type.Optional(
    Type.Array(Type.String({ pattern: '^1[3-9]\\d{0,9}$', description: configHints.mobilePrefixes.en }), {
      maxItems: 20_000,
      description: configHints.mobilePrefixes.en,
    }),
  ),
  /** The outbound rules do not see it, so it cannot be an international or IP-call prefix. */
  outsideLinePrefix: Type.Optional(
    Type.String({ pattern: '^[2-9]?\\d$', description: configHints.outsideLinePrefix.en }),
  ),
  /** Numbers that exist only on this line: a carrier's group numbers, or the extensions of a PBX. */
  shortNumbers: shortPatterns,
  /** For each number, the first rule that matches applies. */
  digitRules: Type.Optional(
    Type.Array(DigitRuleSchema, { maxItems: 200, description: configHints.rules.en }),
  ),
};

export type DigitRule = Static<typeof DigitRuleSchema>;
