/** Chinese translations of the web chat's validation hints (http/model/fixes-zh.ts). */
export const CHAT_FIXES: Readonly<Record<string, string>> = {
  'Choose whether web chat is enabled.': '请选择是否启用在线咨询。',
  'Enter an address without a path, such as https://www.hospital.example.':
    '请填写不含路径的地址，例如 https://www.hospital.example。',
  'Enter up to 20 websites.': '最多填写 20 个网站。',
  'Enter up to 20 IPv4 addresses of reverse proxies.': '请填写反向代理的 IPv4 地址，最多 20 个。',
  'Enter a title of at most 40 characters.': '请填写标题，最多 40 个字符。',
  'Enter a greeting of at most 300 characters.': '请填写欢迎语，最多 300 个字符。',
  'Enter a colour such as #0b6b74.': '请填写颜色，例如 #0b6b74。',
  'Choose whether the bot offers personal lookups.': '请选择机器人是否提供个人信息查询。',
  'Enter a number from 1 to 2000.': '请填写 1 至 2000 之间的数。',
};
