/**
 * Signs and verifies rule packs. The file is `{ pack, publicKey, signature }`. The signature is Ed25519 over a prefix and
 * the pack's canonical JSON (RFC 8785), and both it and the raw public key are in base64url.
 */
import { createHash, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import Type from 'typebox';
import { utcDayOf } from '../../base/calendar.js';
import { count, id, name, names, strict } from '../../schema/fields.js';
import {
  ACTIONS_BY_SUBJECT,
  DETECTORS,
  INTERNATIONAL,
  RISK_ACTIONS,
  type RiskRule,
  type RulePack,
} from '../../schema/risk.js';
import { checkAgainstSchema } from '../../schema/check-schema.js';
import type { Problem } from '../../schema/problems.js';
import { packErrors } from './errors.js';
import { configHints } from '../../schema/hints.js';
import { requestHints } from '../../base/request-hints.js';
import { fillHint } from '../../base/text-table.js';

export interface VerifiedPack {
  /** Derived from the signed content. */
  readonly packId: string;
  readonly publicKey: string;
  readonly pack: RulePack;
}

const date = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: configHints.validDate.en });
const text = (maxLength: number) =>
  Type.String({
    minLength: 1,
    maxLength,
    description: `Enter a text of 1 to ${String(maxLength)} characters.`,
  });
const choice = (values: readonly string[]) =>
  Type.Enum([...values], { description: fillHint(configHints.useOneOf, { choices: values.join(', ') }) });

const RuleSchema = Type.Object(
  {
    id: id(configHints.ruleId.en),
    names,
    detector: choice(Object.keys(DETECTORS)),
    threshold: count(1, 10_000),
    windowMinutes: count(1, 1440),
    action: choice(RISK_ACTIONS),
    durationMinutes: count(1, 43_200),
    opensCase: Type.Optional(Type.Boolean({ description: requestHints.boolean.en })),
    destinations: Type.Optional(
      Type.Array(
        Type.String({
          pattern: `^(${INTERNATIONAL}|\\+?\\d{1,15}\\*?)$`,
          description: configHints.riskDestination.en,
        }),
        { minItems: 1, maxItems: 500, description: 'List 1 to 500 destinations.' },
      ),
    ),
  },
  strict,
);
const NoticeSchema = Type.Object(
  {
    id: id('Enter an ID for the notice using a-z, 0-9 and "-", starting with a letter.'),
    title: text(200),
    text: text(4000),
    reviewBy: date,
  },
  strict,
);
const PackSchema = Type.Object(
  {
    name,
    version: count(1, 9_999_999_999),
    expiresOn: date,
    rules: Type.Array(RuleSchema, { maxItems: 50, description: 'List at most 50 rules.' }),
    notices: Type.Optional(
      Type.Array(NoticeSchema, { maxItems: 50, description: 'List at most 50 notices.' }),
    ),
  },
  strict,
);

function checkRule(rule: RiskRule, index: number, rules: readonly RiskRule[]): readonly Problem[] {
  const problemIf = (isWrong: boolean, field: string, problem: string, fix: string): readonly Problem[] =>
    isWrong ? [{ path: `rules[${String(index)}].${field}`, problem, fix }] : [];
  const actions = ACTIONS_BY_SUBJECT[DETECTORS[rule.detector]];
  return [
    ...problemIf(
      rules.findIndex((one) => one.id === rule.id) < index,
      'id',
      'is used twice',
      configHints.riskRuleId.en,
    ),
    ...problemIf(
      !actions.includes(rule.action),
      'action',
      'does not fit the detector',
      fillHint(configHints.useOneOf, { choices: actions.join(', ') }),
    ),
    ...problemIf(
      (rule.detector === 'tollFraud') !== (rule.destinations !== undefined),
      'destinations',
      'does not fit the detector',
      configHints.riskDestinations.en,
    ),
  ];
}

function checkDates({ expiresOn, notices = [] }: RulePack): readonly Problem[] {
  const dates = notices.map(
    ({ reviewBy }, index) => [`notices[${String(index)}].reviewBy`, reviewBy] as const,
  );
  return [['expiresOn', expiresOn] as const, ...dates].flatMap(([path, day]) =>
    (new Date(day).toJSON() as string | null)?.startsWith(day) === true
      ? []
      : { path, problem: 'is not a date', fix: configHints.validDate.en },
  );
}

/** @throws RISK_PACK_INVALID, RISK_PACK_EXPIRED */
function parsePack(value: unknown, nowWallMs: number): RulePack {
  const pack = value as RulePack;
  const { problems } = checkAgainstSchema(PackSchema, value);
  if (problems.length === 0) problems.push(...pack.rules.flatMap(checkRule), ...checkDates(pack));
  if (problems.length > 0) {
    const summary = problems.slice(0, 10).map(({ path, problem, fix }) => `${path} ${problem}. ${fix}`);
    throw packErrors.RISK_PACK_INVALID({ summary: summary.join(' '), problems });
  }
  if (pack.expiresOn < utcDayOf(nowWallMs)) throw packErrors.RISK_PACK_EXPIRED({ date: pack.expiresOn });
  return pack;
}

function signedBytes(pack: unknown): Buffer {
  return Buffer.from(`wardline rule pack\n${canonicalize(pack)}`);
}

export function publicKeyOf(privateKey: KeyObject): string {
  return createPublicKey(privateKey).export({ format: 'jwk' }).x ?? '';
}

/**
 * Returns the content of the signed file.
 * @throws RISK_PACK_INVALID, RISK_PACK_EXPIRED
 */
export function signPack(value: unknown, privateKey: KeyObject, nowWallMs: number): string {
  const pack = parsePack(value, nowWallMs);
  const signature = sign(null, signedBytes(pack), privateKey).toString('base64url');
  return `${JSON.stringify({ pack, publicKey: publicKeyOf(privateKey), signature }, undefined, 2)}\n`;
}

/** @throws RISK_PACK_UNSIGNED, also for JSON that is nested too deeply to be serialised. */
function parseFile(file: string): { pack: unknown; bytes: Buffer; publicKey: string; signature: string } {
  try {
    const { pack, publicKey, signature } = JSON.parse(file.replace(/^\uFEFF/, '')) as Record<string, unknown>;
    if (typeof publicKey === 'string' && typeof signature === 'string')
      return { pack, bytes: signedBytes(pack), publicKey, signature };
  } catch {
    // The parser's message would quote the file, which may be another server's response.
  }
  throw packErrors.RISK_PACK_UNSIGNED();
}

/** @throws RISK_PACK_UNSIGNED, RISK_PACK_UNTRUSTED, RISK_PACK_ALTERED, RISK_PACK_INVALID, RISK_PACK_EXPIRED */
export function verifyPack(file: string, trustedKeys: readonly string[], nowWallMs: number): VerifiedPack {
  const { pack, bytes, publicKey, signature } = parseFile(file);
  if (!trustedKeys.includes(publicKey)) throw packErrors.RISK_PACK_UNTRUSTED();
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: publicKey } });
  if (!verify(null, bytes, key, Buffer.from(signature, 'base64url'))) throw packErrors.RISK_PACK_ALTERED();
  const packId = createHash('sha256').update(publicKey).update(bytes).digest('hex').slice(0, 24);
  return { packId, publicKey, pack: parsePack(pack, nowWallMs) };
}
