/** Rules that the documents of cloud providers state, each against a server that enforces it. */
import { sendS3 } from '#cluster/outbound/s3.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { connector, everyNameConnector } from '#test/support/loopback-connector.js';
import { assert, spec } from '#test/support/spec.js';
import { sendMessage } from '#web-admin/features/platform/alerts/send-message.js';

spec("a provider's rules", (it) => {
  // Sources: Aliyun's "Compatibility with Amazon S3", and Tencent Cloud's document 436/102489.
  for (const [host, wanted] of [
    ['oss-cn-hangzhou.aliyuncs.com', 'calls.oss-cn-hangzhou.aliyuncs.com /2027/a'],
    ['calls.oss-cn-hangzhou.aliyuncs.com', 'calls.oss-cn-hangzhou.aliyuncs.com /2027/a'],
    ['s3.oss-cn-hangzhou.aliyuncs.com', 'calls.s3.oss-cn-hangzhou.aliyuncs.com /2027/a'],
    ['cos.ap-guangzhou.myqcloud.com', 'calls.cos.ap-guangzhou.myqcloud.com /2027/a'],
    ['calls.hospital.example', 'calls.hospital.example /calls/2027/a'],
  ] as const)
    it(`decide where the bucket stands at ${host}`, async (t) => {
      const { url, received } = await serveHttp(t, () => ({}));
      const endpoint = url.replace('127.0.0.1', host);
      const bucket = { endpoint, region: 'cn', bucket: 'calls', accessKeyId: 'a', secretAccessKey: 's' };
      const request = { method: 'GET', key: '2027/a', idleTimeoutMs: 5000 } as const;
      await sendS3(everyNameConnector, bucket, request, (response) => response.toArray());
      const [{ headers, url: asked }] = received as [(typeof received)[number]];
      assert.is(`${headers.host!.split(':')[0]!} ${asked.pathname}`, wanted);
    });

  // Source: DingTalk's "Customize robot security settings", and its error codes.
  for (const [errcode, errmsg, kind] of [
    [310_000, 'keywords not in content, more: [https://ding-doc.dingtalk.com/doc]', 'keyword'],
    [310_000, 'ip 203.0.113.7 not in whitelist', 'source'],
    [310_000, 'sign not match', 'signature'],
    [130_101, 'send too fast, exceed 20 times per minute', 'rate'],
    [300_005, 'token is not exist', 'rejected'],
  ] as const)
    it(`name the cause of DingTalk's "${errmsg}"`, async (t) => {
      const { url } = await serveHttp(t, () => ({ body: { errcode, errmsg } }));
      const channel = {
        kind: 'dingtalk',
        name: 'robot',
        language: 'zh',
        severity: 'warning',
        isEnabled: true,
        url,
      } as const;
      const problem = await sendMessage(connector, channel, { id: '1', subject: '', text: '', json: {} }, 0);
      assert.is(problem?.kind, kind);
      assert.match(problem!.detail, String(errcode));
    });
});
