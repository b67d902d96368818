import { headingMatcher } from '#cluster/tabular/match-headings.js';
import { cases } from '#test/support/cases.js';

const field = (key: string, en: string, zh: string, ...aliases: string[]) => ({
  key,
  title: { en, zh },
  aliases,
});
const match = headingMatcher(
  [
    field('number', 'Phone number', '手机号', '手机', '电话', '号码'),
    field('name', 'Name', '姓名', '患者'),
    field('date', 'Date', '日期'),
    field('doctor', 'Doctor', '医生'),
    field('department', 'Departments', '科室'),
    field('mac', 'MAC address', 'MAC 地址'),
    field('isPublic', 'Public', '公开'),
  ],
  ['患者', '预约', 'patient'],
);

cases(
  'a row of headings',
  (row: string) =>
    match(row.split('|'))
      .map(({ field: key, candidates }) => key + candidates.map((one) => `${one}?`).join(''))
      .join('|'),
  [
    [
      'has names, with remarks and as questions',
      '手机号（必填）|是否公开|患者|序号',
      'number|isPublic|name|',
    ],
    ['adds neutral words', '所在科室名称|本人手机号码（必填）', 'department|number'],
    ['adds the subject, although that is also a name', '患者电话|预约日期', 'number|date'],
    ['is in traditional characters and padded', '所屬 科室', 'department'],
    ['is in English', 'Patient name|Current department|MACs', 'name|department|mac'],
    ['has a name only within a word', 'Pharmacy|Update', '|'],
    ["may be another person's number", '家属电话|紧急联系人手机', 'number?|number?'],
    ["may be another person's by its remark", '电话（家属，必填）|Name (guardian)', 'number?|name?'],
    ['has remarks on the format', '手机（11位）|日期(YYYY-MM-DD)|科室【如：内科】', 'number|date|department'],
    ['may be another date', '出生日期|Date of birth', 'date?|date?'],
    ['may be about the field', '电话是否接通|原科室', 'number?|department?'],
    ['names two fields', '医生电话', 'doctor?number?'],
    ['names two fields, of which one has a column', '医生电话|手机号', 'doctor?|number'],
    ['has two equally good columns', '所在科室|归属科室', 'department?|department?'],
    ['has an unclear column beside a clear one', '原科室|现科室', '|department'],
    ['has the name itself beside a longer heading', '所在科室|科室', '|department'],
    ['has a better and a worse name', '电话|手机号', '|number'],
    ['has the same name twice', '科室|科室', 'department|department'],
  ],
);
