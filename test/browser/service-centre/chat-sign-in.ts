/** Two people trust the key of the hospital's WeChat account, and its patients open the chat. */
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { TokenIssuer } from '#test/support/business/token-issuer.js';
import { assert, type TestContext } from '#test/support/spec.js';
import { approve } from './set-up.js';
import { inspect, type Site } from './site.js';

/** Only the first has an appointment at 心内科. */
const [PATIENT, RELATIVE] = [demoPatient(3), demoPatient(4)];

export async function signInToChat(site: Site, t: TestContext): Promise<void> {
  const { admin, chat, node } = site;
  const issuer = new TokenIssuer();
  // A node takes no token in its first 30 s.
  node.clock.skipMs(60_000);
  node.clock.shiftMs -= 60_000;
  await admin.open('web-chat');
  await admin.page.getByRole('link', { name: '患者免核验登录' }).click();
  await admin.see('尚未信任任何公钥');
  await admin.click('信任公钥');
  await admin.fill({
    应用名称: issuer.key.name,
    '#issuer': issuer.key.issuer,
    '公钥（PEM）': issuer.pair.privateKey.export({ type: 'pkcs8', format: 'pem' }),
  });
  await admin.click('保存');
  await admin.page.locator('.ant-form-item-explain-error').getByText('这是私钥').waitFor();
  await admin.fill({ '公钥（PEM）': issuer.key.publicKey });
  await admin.saveWithApproval('/chat/keys', () => approve(site, '信任可代任何患者登录的公钥'));
  await admin.row('医院公众号').waitFor();

  const phone = await site.openPhone(t);
  const { page } = phone;
  const sent: string[] = [];
  page.on('request', (request) => sent.push(JSON.stringify([request.url(), request.headers()])));
  const linkOf = (sub: string): string =>
    `${chat.url}chat/#token=${issuer.token({ aud: new URL(chat.url).origin, sub })}`;
  const link = linkOf(PATIENT.id);
  await page.goto(link);
  await phone.see(`就诊人：${PATIENT.family}*`);
  await phone.click('查询我的预约');
  await phone.see('心内科');
  await inspect(page, 'chat-signed-in');
  const kept = await page.evaluate<string>('JSON.stringify([location.href, localStorage, sessionStorage])');
  assert.not.match(sent.join() + kept, link.split('.').at(-2)!);

  // A web view may load its first address again. The menu may also be tapped again, for the same patient or another.
  for (const again of [link, linkOf(PATIENT.id)]) {
    await page.goto('about:blank');
    await page.goto(again);
    await phone.see('心内科');
  }
  await page.goto(linkOf(RELATIVE.id));
  await phone.see(`就诊人：${RELATIVE.family}*`);
  assert.is(await page.getByText('心内科').count(), 0);
  await page.goto(link);
  await phone.see('未能自动登录');
  await page.locator('textarea').fill('查询我的预约');
  await phone.click('发送');
  await phone.see('手机号');
  assert.is(await page.getByText('就诊人：').count(), 0);

  // A message waits for one attempt at most.
  await page.route('**/chat/sign-in', (route) => route.abort());
  await page.goto('about:blank');
  await page.goto(linkOf(PATIENT.id));
  await page.locator('textarea').fill('我胸口疼');
  await phone.click('发送');
  await phone.see('这可能是急症');

  await admin.see('已被使用');
  await admin.inspect('chat-sign-in');
  await admin.click('移除');
  await admin.click('移除', admin.page.locator('.ant-popconfirm'));
  await admin.see('尚未信任任何公钥');
  assert.equal(
    site.listAudited(/^chatKey/).map(({ action }) => action),
    ['chatKeyTrusted', 'chatKeyRemoved'],
  );
}
