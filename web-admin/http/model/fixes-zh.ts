/**
 * Chinese translations of the English validation hints, which are a field's `description` or a problem's `fix`. A `*`
 * matches any text, which is inserted as $1, $2 and so on. Pure.
 */
import type { FeatureMessages } from '../../ui/messages.js';

/** The hints that several features use. */
const SHARED_FIXES: Readonly<Record<string, string>> = {
  'Enter the address of another machine: Wardline does not connect to its own hosts. The administrator with root access can allow a local service with "outboundExceptions" in site.json.':
    '请填写其他主机的地址：出站地址规则禁止连接 Wardline 自身的主机。如需使用本机服务，请联系有 root 权限的管理员在 site.json 的 outboundExceptions 中添加例外。',
  'Remove it.': '请删除该项。',
  'Use true or false.': '请填写 true 或 false。',
  'Use "zh" or "en".': '请选择中文（zh）或英文（en）。',
  'Use "rtp" or "srtp".': '请选择 rtp 或 srtp。',
  'Enter a name of at most 64 characters.': '请填写名称，最多 64 个字符。',
  'Correct it as described in the API reference.': '请参照 API 文档更正。',
  'Correct it as described in docs/administrator/installation.md.':
    '请按 docs/administrator/installation.md 的说明更正。',
  'Enter the revision that you last read.': '请填写最近一次读取到的修订号。',
  'Enter the revision that you last read, or leave it empty.': '请填写最近一次读取到的修订号，或留空。',
  'Sign with an approval key.': '请使用审批密钥签署。',
  'Enter the ID of an approval key.': '请填写审批密钥的编号。',
  'Enter the ID of a key vault.': '请填写密钥库的编号。',
  'Enter a P-256 public key (SPKI, base64url), or the ID of one of your passkeys.':
    '请填写 P-256 公钥（SPKI，base64url），或本人通行密钥的编号。',
  'Enter a number of years from 2 to 100.': '请填写 2 至 100 之间的年数。',
  'Enter the fingerprint of a destroyed key.': '请填写已销毁密钥的指纹。',
  'Enter a version number.': '请填写版本号。',
  'Enter a number from 1 to 500.': '请填写 1 至 500 之间的整数。',
  'Enter a Unix time in milliseconds.': '请填写 Unix 时间戳（毫秒）。',
  'Use *.': '请从以下选项中选择：$1。',
  'Use one of *.': '请从以下选项中选择：$1。',
  'Provide either "key", or both "text" and "source".': '请填写 key，或同时填写 text 和 source。',
  'Use a unique value for each entry.': '该值已被占用，请改用其他值。',
  'Use a unique name for each entry.': '请为每一项使用不同的名称。',
  'Remove one of the duplicates.': '两项重复，请删除其中一项。',
  'Remove one of the duplicates; the second would never match.':
    '两项重复，请删除其中一项：后一项永远不会生效。',
  'Did you mean "*"? Otherwise remove it.': '是否应为“$1”？否则请删除。',
  'Remove it; known keys are *.': '请删除该项；支持的配置项有 $1。',
};

/** Returns a function that translates a hint, or returns undefined if there is no translation. */
export function createFixTranslator(
  features: readonly { readonly messages?: FeatureMessages }[],
): (fix: string) => string | undefined {
  const fixes = new Map(
    [...features.map(({ messages }) => messages?.fixes ?? {}), SHARED_FIXES].flatMap((one) =>
      Object.entries(one),
    ),
  );
  const patterns = [...fixes]
    .filter(([, chinese]) => chinese.includes('$1'))
    // The most specific pattern wins, whichever feature defines it.
    .sort(([a], [b]) => b.length - a.length)
    .map(([english, chinese]) => ({
      matches: new RegExp(`^${english.replaceAll(/[.?+^$[\]\\(){}|]/g, '\\$&').replaceAll('*', '(.+)')}$`),
      chinese,
    }));
  return (fix) => {
    if (fixes.has(fix)) return fixes.get(fix);
    const pattern = patterns.find(({ matches }) => matches.test(fix));
    return pattern === undefined ? undefined : fix.replace(pattern.matches, pattern.chinese);
  };
}
