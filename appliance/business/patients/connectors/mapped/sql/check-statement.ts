/**
 * Accepts only a single SELECT. The account's rights and the read-only transaction are the main protection, but SQL Server has
 * no such transaction and needs no semicolon between statements. Pure.
 */
import { PLACEHOLDER } from '#cluster/schema/his-keys.js';

/** The dialects disagree on escapes and on quotes inside quotes, so neither is accepted. */
const QUOTED = /(?<![qQ])'[^'"`[\]\\]*'|"[^'"`[\]\\]*"|`[^'"`[\]\\]*`|\[[^'"`[\]\\]*\]/g;
/** Includes a word directly after a number, which SQL Server reads as two tokens. */
const FORBIDDEN_SIGN = /['"`[\]\\;#?$]|--|\/\*|(?<![\p{L}\w])\d[\d.]{0,99}[a-z]/iu;
const FORBIDDEN_WORDS = new Set(
  `insert update delete merge into truncate create alter drop grant revoke deny exec execute call declare set use begin commit
  rollback save lock share updlock xlock tablock tablockx holdlock waitfor while goto kill shutdown backup restore dbcc checkpoint
  reconfigure trigger writetext updatetext openrowset openquery opendatasource`.split(/\s+/),
);
/** Functions that a read-only transaction still allows to lock, to end other sessions, or to reach files and hosts. */
const FORBIDDEN_FUNCTION =
  /\b(?:pg_(?:(?:try_)?advisory|terminate|cancel|read|ls)_|dblink|set_config|get_lock|load_file|utl_(?:http|tcp|smtp|file)|dbms_(?:lock|pipe))\w*/i;

export function findStatementProblem(template: string): string | undefined {
  const marked = template.replaceAll(PLACEHOLDER, '{{}}');
  if (marked.match(QUOTED)?.some((quoted) => quoted.includes('{{}}')) === true)
    return 'has a placeholder inside quotes';
  const code = marked.replaceAll(QUOTED, ' ');
  if (!/^\s*(select|with)\b/i.test(code)) return 'does not start with SELECT';
  const forbidden =
    FORBIDDEN_SIGN.exec(code)?.[0] ??
    FORBIDDEN_FUNCTION.exec(marked)?.[0] ??
    code.match(/[a-z_]+/gi)?.find((word) => FORBIDDEN_WORDS.has(word.toLowerCase()));
  return forbidden && `contains ${forbidden}`;
}
