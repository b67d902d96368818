/** Keeps `wardline store query` read-only. rqlited 8 lets a login that may only read write through an attached file. Pure. */

const QUOTED_OR_COMMENT = /'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?(?:\*\/|$)/g;

export function opensOtherFile(sql: string): boolean {
  return /\b(?:ATTACH|VACUUM)\b/i.test(sql.replaceAll(QUOTED_OR_COMMENT, ' '));
}
