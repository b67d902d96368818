import { findPhoneField, findPlainPhone } from '#cluster/base/written-phones.js';
import { cases } from '#test/support/cases.js';

const rows = (...given: readonly (readonly [string, string | undefined])[]) =>
  given.map(([written, read]) => [`${written} is ${read ?? 'not read'}`, written, read] as const);

cases<string>(
  'a field with a phone number, as number|extension|remark',
  (written) => {
    const found = findPhoneField(written);
    return found && [found.number, found.extension, found.remark].join('|');
  },
  rows(
    ['010-65123456-801', '01065123456|801|'],
    ['65123456-801', '65123456|801|'],
    ['0571-8512345-8001', '05718512345|8001|'],
    ['（０１０）６５１２３４５６ 转 ８０１', '01065123456|801|'],
    ['010-65123456, ext. 12', '01065123456|12|'],
    ['(010)65123456', '01065123456||'],
    ['010/65123456', '01065123456||'],
    ['+86 138-0013-8000', '+8613800138000||'],
    ['400-123-4567', '4001234567||'],
    ['6101/6102', '6101||6102'],
    ['65123456 65123457', '65123456||65123457'],
    ['13800138000（女儿）', '13800138000||女儿'],
    ['301室 6201', '6201||301室'],
    ['010-65126406/07', '01065126406||01065126407'],
    ['6512 6406/7/8（白班）', '65126406||65126407/65126408 白班'],
    ['6409/10', '6409||6410'],
    ['6201/2楼', '6201||2楼'],
    ['6201 2027/1/9起', '6201||2027/1/9起'],
    ['1390013900', undefined],
    ['+86 139 0013 90011', undefined],
    ['138****8000', undefined],
    ['1.38001E+10', undefined],
    ['问护士站', undefined],
  ),
);

cases<string>(
  'a field that takes only a number',
  findPlainPhone,
  rows(['010-6512 9700', '01065129700'], ['010-65129700-801', undefined], ['6101/6102', undefined]),
);
