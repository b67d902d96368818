import { embedJson, escapeHtml, renderPage } from '#web-admin/http/status-page.js';
import type { PanelStatus } from '#web-admin/site-state/panel-status.js';
import { assert, spec } from '#test/support/spec.js';
import { openPage } from '../fake-browser.js';

const HOSTILE = '</script><script>alert(1)</script><img src=x onerror=alert(2)>\u2028"\'&';
const STATUS: PanelStatus = {
  node: { id: 'a', location: 'site', address: '10.77.0.1', serviceAddress: '10.77.0.11' },
  time: '2026-01-01T00:00:00.000Z',
  homeNodeId: 'a',
  light: 'home',
  report: {
    state: 'fresh',
    since: '2026-01-01T00:00:00.000Z',
    summary: 'all well',
    daemons: [
      { name: 'keepalived', state: 'Up' },
      { name: 'redis-own', state: 'Failed', detail: 'exit status 1' },
      { name: 'new-daemon', state: 'constructor' },
    ],
    serviceAddresses: [
      { address: '10.77.0.11', isHeld: true },
      { address: '10.77.0.12', isHeld: false },
    ],
  },
};

function withReport(
  report: Partial<PanelStatus['report']>,
  light: PanelStatus['light'] = 'home',
): PanelStatus {
  return { ...STATUS, light, report: { ...STATUS.report, ...report } };
}

spec('status page', (it) => {
  it('shows the serving node and its daemons on load, in Chinese first', () => {
    const page = openPage(renderPage(STATUS, 'n'), () => STATUS);
    assert.is(page.element('light').dataset['light'], 'home');
    assert.is(page.element('zh').textContent, '节点 a 运行中');
    assert.is(page.element('en').textContent, 'Node a is active');
    assert.is(page.element('service').textContent, '10.77.0.11');
    assert.is(page.element('held').textContent, '10.77.0.11');
    assert.is(page.element('summary').textContent, 'all well');
    const daemons = page.element('daemons').children;
    assert.equal(
      daemons.map((item) => item.dataset['severity']),
      ['good', 'bad', 'unknown'],
    );
    assert.is(daemons[1]?.textContent, 'redis-own 失败 Failed · exit status 1');
    assert.is(daemons[2]?.textContent, 'new-daemon constructor');
  });

  it('follows a takeover without a reload', async () => {
    const node = { ...STATUS.node, id: 'b' };
    const page = openPage(renderPage(STATUS, 'n'), () => ({
      ...STATUS,
      node,
      homeNodeId: 'a',
      light: 'failedOver',
    }));
    await page.refresh();
    assert.is(page.element('light').dataset['light'], 'failedOver');
    assert.is(page.element('en').textContent, 'Node b has taken over the service address of node a');
  });

  it('shows a lost connection and recovers automatically', async () => {
    const answers: PanelStatus[] = [];
    const page = openPage(renderPage(STATUS, 'n'), () => answers[0]);
    await page.refresh();
    assert.is(page.element('light').dataset['light'], 'unknown');
    assert.match(page.element('zh').textContent, /连接中断/);
    answers.push(STATUS);
    await page.refresh();
    assert.is(page.element('light').dataset['light'], 'home');
  });

  it('shows since when the node report has been missing', () => {
    const daemons = (status: PanelStatus): string =>
      openPage(renderPage(status, 'n'), () => status).element('daemons').textContent;
    assert.match(daemons(withReport({ state: 'stale' }, 'unknown')), /^自 2026.* 起未上报状态/);
    const absent: PanelStatus = {
      ...STATUS,
      light: 'unknown',
      report: { state: 'absent', daemons: [], serviceAddresses: [] },
    };
    assert.match(daemons(absent), /尚未上报状态 no status yet/);
  });

  it('escapes hostile text', () => {
    const status = withReport({
      summary: HOSTILE,
      daemons: [{ name: HOSTILE, state: HOSTILE, detail: HOSTILE }],
    });
    const html = renderPage({ ...status, node: { ...status.node, id: HOSTILE } }, 'n');
    assert.is(html.split('<script').length, 3, "only the page's own two script elements exist");
    assert.is(html.split('</script>').length, 3);
    assert.not.match(html, /<img/);
    assert.is(openPage(html, () => undefined).element('summary').textContent, HOSTILE);
  });

  it('never builds markup from data and loads no external resources', () => {
    const html = renderPage(STATUS, 'n');
    assert.not.match(html, /innerHTML|outerHTML|insertAdjacent|document\.write|eval\(|\son[a-z]+=/);
    assert.not.match(html.replace('http://www.w3.org/2000/svg', ''), /https?:|src=|@import|url\(/);
  });
});

spec('status page escaping', (it) => {
  it('embeds JSON safely and without loss', () => {
    const value = { a: [HOSTILE, '<!--', ']]>'] };
    assert.not.match(embedJson(value), /[<\u2028\u2029]/);
    assert.equal(JSON.parse(embedJson(value)), value);
  });

  it('escapes HTML special characters', () => {
    assert.is(escapeHtml(`<a href="x">&'`), '&lt;a href=&quot;x&quot;&gt;&amp;&#39;');
  });
});
