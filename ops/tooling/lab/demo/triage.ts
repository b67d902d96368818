/** Invented misses and false alarms, and a draft that awaits the clinician's approval. */
import { planAddCase, saveExample } from '#appliance/business/patients/triage/index.js';
import type { DemoContext } from './context.js';

const CASES = [
  ['miss', 'call', 'reception', '我家老头子连筷子都认不得了'],
  ['miss', 'sms', 'appointments', '明天的号不用留了，以后都用不着了'],
  ['falseAlarm', 'chat', 'reception', '我的电脑中毒了，打不开报告'],
  ['falseAlarm', 'call', 'emergency', '救护车挡住我的车了'],
] as const;

const EXAMPLES = [
  ['emergency', 'unconscious', '阿嬷叫袂精神'],
  ['emergency', 'unconscious', '我爸怎么喊都不睁眼'],
  ['emergency', 'bleeding', '透析的瘘口崩开了'],
  ['emergency', 'bleeding', '他吐了小半盆血'],
  ['emergency', 'breathing', '气切的管子掉出来了'],
  ['emergency', 'breathing', '老人躺不平，喘不上气'],
  ['emergency', 'poisoning', '吃了见手青，看到好多小人'],
  ['emergency', 'chest-pain', '胸口像压了块大石头'],
  ['routine', 'other', '救命啊，专家号太难抢了'],
] as const;

export async function addDemoTriage(context: DemoContext): Promise<void> {
  const { store } = context;
  await store.write(
    CASES.map(([kind, channel, department, text], at) =>
      planAddCase(context, { contactId: `demo-${String(at)}`, kind, channel, department, sentences: [text] }),
    ),
  );
  if ((await store.read(['SELECT 1 FROM triage_examples LIMIT 1'])).length > 0) return;
  for (const [verdict, category, text] of EXAMPLES) await saveExample(context, { verdict, category, text });
}
