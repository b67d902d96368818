import { decodeMessage, encodeText } from '#appliance/business/base/hl7/charset.js';
import { Hl7Error, parseMessage, segment } from '#appliance/business/base/hl7/message.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { assert, spec } from '#test/support/spec.js';

const header = (charset: string, facility = 'F'): string =>
  `MSH|^~\\&|HIS|${facility}|||20270101||ADT^A08|1|P|2.5||||||${charset}\r`;
/** In GB18030 these end with the bytes of `|`, `|`, `~`, `^` and `\`. */
const NAME = '珅弢葉區誠';

function refusalOf(bytes: Buffer): string {
  try {
    decodeMessage(bytes, 'utf-8');
    return 'accepted';
  } catch (error) {
    assert.instance(error, Hl7Error);
    return (error as Error).message;
  }
}

spec('HL7 messages', (it) => {
  it('reads components, repetitions and escapes with the delimiters that the sender chose', () => {
    const message = parseMessage('MSH#$*!@#A\nPID#1##7$$$H@1.2*8##O!F!!S!!X41!!.br!!Z1!a!$""#AMSH\r\n');
    const pid = message.get('PID');
    assert.equal(
      pid.repetitions(3).map((id) => [id.get(), id.get(4, 2)]),
      [
        ['7', '1.2'],
        ['8', ''],
      ],
    );
    assert.equal(pid.field(5).components(), ['O#$A\n!Z1!a!', '']);
    assert.equal([message.header.get(3), pid.get(6), pid.has(7)], ['A', 'AMSH', false]);
  });

  it('escapes every character that could end a field, a segment or a frame', () => {
    const text = 'a|b^c~d\\e&f\ng\x0bh\x1c𠮷';
    const built = segment('OBX', { 5: text });
    assert.is(built, 'OBX|||||a\\F\\b\\S\\c\\R\\d\\E\\e\\T\\f\\.br\\g\\X0B\\h\\X1C\\𠮷\r');
    assert.is(
      parseMessage(header('') + built)
        .get('OBX')
        .get(5),
      text,
    );
  });

  it('keeps names whose GB18030 bytes contain delimiters, also in the header before MSH-18', () => {
    assert.equal(
      [...encodeText(NAME, 'gb18030').filter((_, index) => index % 2 === 1)],
      [...Buffer.from('||~^\\')],
    );
    for (const [label, charset, fallback] of [
      ['GB 18030-2000', 'gb18030', 'utf-8'],
      ['GB18030', 'gb18030', 'utf-8'],
      ['', 'gb18030', 'gb18030'],
      ['UNICODE UTF-8', 'utf-8', 'gb18030'],
      ['UNICODE', 'utf-8', 'gb18030'],
    ] as const) {
      const text = `${header(label, NAME)}PID|1||7||${NAME}^𠮷||19800101\r`;
      const message = decodeMessage(encodeText(text, charset), fallback);
      const pid = message.get('PID');
      assert.equal([message.controlId, pid.get(5), pid.get(5, 2), pid.get(7)], ['1', NAME, '𠮷', '19800101']);
    }
  });

  it('treats a byte order mark as a declaration of UTF-8', () => {
    const bytes = Buffer.from(`\ufeff${header('')}PID|1||7||${NAME}`);
    assert.is(decodeMessage(bytes, 'gb18030').get('PID').get(5), NAME);
  });

  it('explains what is wrong without quoting the message', () => {
    const gb18030 = (label: string): Buffer => encodeText(`${header(label)}PID|1||7||${NAME}`, 'gb18030');
    assert.match(refusalOf(gb18030('')), /^MSH-18: the message is not valid UNICODE UTF-8/);
    assert.match(refusalOf(gb18030('BIG-5')), /^MSH-18: unsupported/);
    assert.is(refusalOf(Buffer.from(header('8859/1'))), 'accepted');
    assert.match(refusalOf(Buffer.from('PID|1')), /^MSH: the message must start/);
    assert.match(refusalOf(Buffer.from('MSH|^^^^|')), /^MSH-2/);
    assert.match(refusalOf(Buffer.from(header('') + header(''))), /own MLLP frame/);
    assert.match(refusalOf(Buffer.from(`${header('')}OBX|1|TX|||one\ntwo`)), /^line 3 does not start/);
    assert.match(refusalOf(Buffer.from(header('') + 'NTE\r'.repeat(10_000))), /at most 10000 segments/);
  });

  it("reads a timestamp without an offset in the hospital's time zone", () => {
    const shanghai = new Timestamps('Asia/Shanghai');
    const wallMs = Date.parse('2027-01-05T01:30:00Z');
    assert.is(shanghai.format(wallMs), '20270105093000+0800');
    for (const text of ['202701050930', '20270105093000.25', '20270104230000-0230'])
      assert.is(shanghai.find(text), wallMs, text);
    for (const text of ['20270230', '202701052500', '2027-01-05', '2027', ''])
      assert.is(shanghai.find(text), undefined);
    assert.is(new Timestamps('Europe/Berlin').find('202703280130'), Date.parse('2027-03-28T00:30:00Z'));
  });
});
