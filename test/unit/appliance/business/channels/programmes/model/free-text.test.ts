import { reportsNothing } from '#appliance/business/channels/programmes/model/free-text.js';
import { assert, spec } from '#test/support/spec.js';

spec('free text in a questionnaire', { deadlineMs: 10_000 }, (it) => {
  it('reports nothing if it only reassures or thanks', () => {
    const texts =
      "无|沒有。|没有其他不舒服|暂时没有 谢谢医生|一切正常|恢复得很好！|No, thanks|N/A|I'm fine thank you|-";
    for (const text of texts.split('|')) assert.is(reportsNothing(text), true, text);
  });

  it('needs a nurse if it says anything else', () => {
    const texts =
      '没有好|没好|不好|不舒服|没有药了|还好，就是头晕|不正常|39|no good|not well|fine but the wound leaks';
    for (const text of texts.split('|')) assert.is(reportsNothing(text), false, text);
  });
});
