/** Starting points for a hospital's own templates. No lawyer has reviewed them. */
import type { ConsentText } from '#cluster/schema/consents.js';

export const SAMPLE_TEMPLATES: Readonly<Record<string, ConsentText>> = {
  'informed-consent': {
    kind: 'treatment',
    titles: { zh: '检查与治疗知情同意书', en: 'Informed consent to an examination or treatment' },
    texts: {
      zh: `一、医师已向我说明病情，以及拟进行的检查或治疗的目的、方法和预期效果。具体项目见“补充说明”。
二、我了解任何检查或治疗都有风险，包括过敏、出血、感染以及难以预见的并发症，效果不能保证。
三、医师已说明其他可选方案，以及不接受检查或治疗可能产生的后果。
四、我已如实告知病史、过敏史和正在使用的药物。我的问题已得到解答。
五、在检查或治疗开始前，我可以随时撤回同意，这不影响我接受其他诊疗。`,
      en: `1. The clinician has explained my condition, and the purpose, method and expected benefit of the examination or treatment named under "Details".
2. I understand that every examination or treatment has risks, including allergic reactions, bleeding, infection and unforeseen complications, and that no result is guaranteed.
3. The clinician has explained the alternatives, and what may happen if I decline.
4. I have given my medical history, allergies and current medication truthfully. My questions have been answered.
5. I may withdraw my consent at any time before it begins. This does not affect my other care.`,
    },
  },
  'remote-consultation': {
    kind: 'remoteConsultation',
    titles: { zh: '远程会诊授权书', en: 'Authorisation of a remote consultation' },
    texts: {
      zh: `一、我同意医院通过电话或视频为我组织远程会诊。会诊机构见“补充说明”。
二、我单独同意医院将会诊所需的病历、检查结果和影像提供给会诊医师，仅用于本次会诊。
三、我了解远程会诊不能进行当面查体，会诊意见供经治医师参考，必要时我仍需到院就诊。
四、我了解会诊过程会被录音，并按病历管理规定保存。
五、远程会诊不用于急症。如有急症，我将立即拨打 120。
六、我可以随时撤回本授权。撤回不影响此前已进行的会诊。`,
      en: `1. I agree to a remote consultation by telephone or video with the institution named under "Details".
2. I give my separate consent to the hospital passing the records, results and images that are needed to the consulting clinicians, for this consultation only.
3. I understand that there is no physical examination, that the opinion is advice to my treating clinician, and that I may still need to visit the hospital.
4. I understand that the consultation is recorded, and is kept like a medical record.
5. A remote consultation is not for emergencies. In an emergency I will call 120.
6. I may withdraw this authorisation at any time. This does not affect a consultation that has already taken place.`,
    },
  },
};
