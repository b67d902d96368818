/**
 * The fallback status page: which node responds, on which address, and the state of its daemons.
 *
 * It is a single document without external resources, in Chinese first. Reported values are embedded as JSON and
 * inserted only with `textContent`, so a report cannot inject markup or script. The content security policy in
 * server.ts, with a nonce per response, would block such script as well.
 */
import type { PanelStatus } from '../site-state/panel-status.js';

/** Serialises a value as JSON that cannot terminate the enclosing script element (HTML, section 4.12.1.3). */
export function embedJson(value: unknown): string {
  return JSON.stringify(value)
    .replaceAll('<', '\\u003c')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
}

export function escapeHtml(text: string): string {
  const entities: Readonly<Record<string, string>> = {
    '&': '&amp;',
    '<': '&lt;',
    '>': '&gt;',
    '"': '&quot;',
    "'": '&#39;',
  };
  return text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? '');
}

const STYLE = `
:root { color-scheme: light dark; --paper: #f4f6f5; --card: #ffffff; --ink: #1d2b2a; --soft: #687876; --line: #e3e9e7;
  --home: #2f9e77; --warn: #d9902f; --direct: #5b8db8; --unknown: #9aa5a3; --bad: #c4553f; }
@media (prefers-color-scheme: dark) { :root { --paper: #131918; --card: #1b2322; --ink: #e4ecea; --soft: #90a09d; --line: #2a3533; } }
* { box-sizing: border-box; }
body { margin: 0; min-height: 100vh; display: grid; place-items: center; padding: 1.5rem; background: var(--paper);
  color: var(--ink); font: 16px/1.6 "PingFang SC", "Noto Sans CJK SC", "Microsoft YaHei", system-ui, sans-serif; }
main { width: min(34rem, 100%); background: var(--card); border: 1px solid var(--line); border-radius: 18px; padding: 2.2rem; }
header { display: flex; align-items: center; gap: 1.3rem; }
#light { --glow: var(--unknown); flex: none; width: 3.4rem; height: 3.4rem; border-radius: 50%; background: var(--glow);
  box-shadow: 0 0 0 .5rem var(--line); transition: background .4s, box-shadow .4s; }
#light[data-light="home"] { --glow: var(--home); }
#light[data-light="failedOver"] { --glow: var(--warn); }
#light[data-light="direct"] { --glow: var(--direct); }
h1 { margin: 0; font-size: 1.5rem; font-weight: 600; line-height: 1.3; }
.en { color: var(--soft); font-size: .875rem; }
#summary:empty { display: none; }
#summary { margin: 1.4rem 0 0; }
dl { display: grid; grid-template-columns: auto 1fr; gap: .35rem 1.4rem; margin: 1.6rem 0; padding: 1.1rem 0;
  border-block: 1px solid var(--line); }
dt { color: var(--soft); }
dd { margin: 0; font-variant-numeric: tabular-nums; overflow-wrap: anywhere; }
ul { list-style: none; margin: .6rem 0 0; padding: 0; }
li { display: flex; align-items: baseline; gap: .7rem; padding: .25rem 0; overflow-wrap: anywhere; }
li::before { content: ""; flex: none; width: .55rem; height: .55rem; border-radius: 50%; background: var(--unknown); }
li[data-severity="good"]::before { background: var(--home); }
li[data-severity="soon"]::before { background: var(--warn); }
li[data-severity="bad"]::before { background: var(--bad); }
li span:last-child { margin-left: auto; color: var(--soft); text-align: right; }
`;

/** The page's script. It shows a lost connection at once, because a frozen page would look healthy. */
const SCRIPT = `
'use strict';
const $ = (id) => document.getElementById(id);
const setText = (id, text) => { $(id).textContent = text; };
const clock = (iso) => iso ? new Date(iso).toLocaleString('zh-CN', { hour12: false }) : '—';
const severities = { up: 'good', starting: 'soon', waiting: 'soon', stopping: 'soon', failed: 'bad' };
const stateNames = { up: '运行中', starting: '启动中', waiting: '等待重启', stopping: '停止中', stopped: '已停止', failed: '失败' };
const titles = {
  home: (s) => ['节点 ' + s.node.id + ' 运行中', 'Node ' + s.node.id + ' is active'],
  failedOver: (s) => ['节点 ' + s.node.id + ' 已接管节点 ' + s.homeNodeId + ' 的虚拟IP', 'Node ' + s.node.id + ' has taken over the service address of node ' + s.homeNodeId],
  direct: (s) => ['已直连节点 ' + s.node.id, 'Connected directly to node ' + s.node.id],
  unknown: (s) => ['节点 ' + s.node.id + ' 未上报状态', 'Node ' + s.node.id + ' is not reporting'],
};
function light(name, zh, en) { $('light').dataset.light = name; setText('zh', zh); setText('en', en); }
function line(name, state, detail, severity) {
  const item = document.createElement('li');
  item.dataset.severity = severity;
  for (const text of [name, detail ? state + ' · ' + detail : state]) {
    const part = document.createElement('span');
    part.textContent = text;
    item.append(part);
  }
  return item;
}
function noReport(report) {
  return report.since
    ? line('自 ' + clock(report.since) + ' 起未上报状态', 'no status since then', '', 'bad')
    : line('尚未上报状态', 'no status yet', '', 'soon');
}
function show(s) {
  const [zh, en] = titles[s.light](s);
  light(s.light, zh, en);
  document.title = zh;
  setText('node', s.node.id + ' · ' + s.node.location);
  setText('address', s.node.address);
  setText('service', s.node.serviceAddress || '—');
  setText('held', s.report.serviceAddresses.filter((a) => a.isHeld).map((a) => a.address).join('  ') || '—');
  setText('time', clock(s.time));
  setText('summary', s.report.summary || '');
  const daemons = s.report.daemons.map((d) => {
    const key = d.state.toLowerCase();
    return line(d.name, Object.hasOwn(stateNames, key) ? stateNames[key] + ' ' + d.state : d.state, d.detail, Object.hasOwn(severities, key) ? severities[key] : 'unknown');
  });
  $('daemons').replaceChildren(...(s.report.state === 'fresh' ? daemons : [noReport(s.report)]));
}
async function refresh() {
  try {
    const answer = await fetch('/api/status', { cache: 'no-store', signal: AbortSignal.timeout(1500) });
    if (!answer.ok) throw new Error(String(answer.status));
    show(await answer.json());
  } catch {
    light('unknown', '连接中断，正在重连', 'Connection lost, reconnecting');
  }
  setTimeout(refresh, 2000);
}
show(JSON.parse($('first').textContent));
setTimeout(refresh, 2000);
`;

/** An inline icon, so that browsers do not request a favicon. */
const ICON =
  "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 8 8'%3E%3Ccircle cx='4' cy='4' r='3.5' fill='%232f9e77'/%3E%3C/svg%3E";

const FIELDS: readonly (readonly [id: string, zh: string, en: string])[] = [
  ['node', '节点', 'Node'],
  ['address', '节点地址', 'Node address'],
  ['service', '归属虚拟IP', 'Service address'],
  ['held', '当前虚拟IP', 'Active addresses'],
  ['time', '时间', 'Time'],
];

/**
 * Renders the status page.
 * @param status The initial state; the page refreshes it every two seconds.
 * @param nonce The nonce in the response's Content-Security-Policy.
 */
export function renderPage(status: PanelStatus, nonce: string): string {
  const fields = FIELDS.map(
    ([id, zh, en]) => `<dt>${zh} <span class="en">${en}</span></dt><dd id="${id}"></dd>`,
  );
  return `<!doctype html>
<html lang="zh-CN">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Wardline · ${escapeHtml(status.node.id)}</title>
<link rel="icon" href="${ICON}">
<style nonce="${nonce}">${STYLE}</style>
</head>
<body>
<main>
<header><div id="light" data-light="${status.light}" aria-hidden="true"></div>
<div role="status"><h1 id="zh">节点 ${escapeHtml(status.node.id)}</h1><div id="en" class="en" lang="en">Node ${escapeHtml(status.node.id)}</div></div></header>
<p id="summary"></p>
<dl>${fields.join('')}</dl>
<section><div>服务 <span class="en" lang="en">Services</span></div><ul id="daemons"></ul></section>
<noscript><p>请启用 JavaScript，或访问 /api/status 查看状态。<br><span class="en" lang="en">Enable JavaScript, or get the status from /api/status.</span></p></noscript>
</main>
<script type="application/json" id="first">${embedJson(status)}</script>
<script nonce="${nonce}">${SCRIPT}</script>
</body>
</html>
`;
}
