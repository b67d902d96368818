/**
 * The style sheet of the widget's shadow root. It avoids `gap` and `inset`, which iOS 14 and older WeChat browsers lack.
 * Inputs have 16 px text, because iOS zooms the page for anything smaller.
 */
export const WIDGET_STYLE = `
:host { all: initial; }
* { box-sizing: border-box; }
[hidden] { display: none !important; }
.root { font: 16px/1.5 system-ui, -apple-system, "PingFang SC", "Microsoft YaHei", sans-serif; color: #1c2b2e; }
button, textarea, input { font: inherit; margin: 0; }
button { cursor: pointer; min-height: 44px; padding: 0 16px; border: 0; border-radius: 8px; color: var(--ink); background: var(--colour); }
textarea, input { flex: 1; min-width: 0; margin-right: 8px; padding: 9px 12px; border: 1px solid #7b8a8d; border-radius: 8px; color: inherit; background: #fff; }
textarea { height: 44px; max-height: 120px; resize: none; }
:focus-visible { outline: 2px solid #1c2b2e; outline-offset: 1px; }
.launcher, .panel { position: fixed; z-index: 2147483000; right: 20px; bottom: 20px; box-shadow: 0 6px 28px rgba(0, 0, 0, .28); }
.launcher { min-height: 52px; padding: 0 24px; border-radius: 26px; font-weight: 600; }
.badge { margin-left: 8px; padding: 1px 8px; border-radius: 12px; color: #fff; background: #b3261e; }
.panel { display: flex; flex-direction: column; width: 380px; height: 640px; max-height: calc(100% - 40px); border-radius: 14px; overflow: hidden; background: #fff; }
.head { display: flex; align-items: center; padding: 8px 4px 8px 16px; color: var(--ink); background: var(--colour); }
.head div { flex: 1; min-width: 0; font-size: 13px; }
.head h2 { margin: 0; font-size: 17px; }
.head button { padding: 0 10px; font-size: 14px; }
.head :focus-visible { outline-color: var(--ink); }
.scroll { flex: 1; padding: 4px 14px 12px; overflow-y: auto; overscroll-behavior: contain; background: #f1f5f5; }
.row { margin-top: 10px; }
.row small { display: block; font-size: 12px; color: #4d5c5f; }
.row p { display: inline-block; max-width: 88%; margin: 2px 0 0; padding: 8px 12px; border-radius: 12px; text-align: left; white-space: pre-wrap; overflow-wrap: break-word; background: #fff; }
.patient { text-align: right; }
.patient p { color: var(--ink); background: var(--colour); }
.system { text-align: center; }
.system p { padding: 2px; text-align: center; font-size: 14px; color: #4d5c5f; background: none; }
.urgent p { max-width: none; padding: 10px 12px; font-size: 16px; font-weight: 600; color: #fff; background: #b3261e; }
.choices button { margin: 8px 8px 0 0; border: 1px solid var(--colour); border-radius: 22px; font-size: 15px; text-align: left; color: inherit; background: #fff; }
.choices :disabled { opacity: 0.5; }
.choices .main { font-weight: 600; color: var(--ink); background: var(--colour); }
iframe { width: 100%; height: 400px; margin-top: 10px; border: 0; border-radius: 12px; background: #fff; }
.line { display: flex; align-items: flex-end; }
.composer, .callback { margin: 0; padding: 10px 12px; }
.composer { padding-bottom: 0; }
.callback, .problem { font-size: 14px; color: #7d1a14; background: #fdeceb; }
.callback input { font-size: 16px; }
.callback button { color: #fff; background: #b3261e; }
.problem:not(:empty) { padding: 6px 12px; }
.again { margin: 10px 12px 0; }
.foot { padding: 6px 0; padding-bottom: calc(6px + env(safe-area-inset-bottom)); text-align: center; font-size: 13px; color: #4d5c5f; }
.foot a { font-weight: 600; color: #b3261e; }
.page .panel { top: 0; right: 0; bottom: auto; left: 0; width: 100%; max-width: 720px; height: var(--height, 100%); max-height: none; margin: auto; border-radius: 0; }
@media (max-width: 520px), (max-height: 480px) {
  .root .panel { top: var(--top, 0); right: 0; bottom: auto; left: 0; width: 100%; height: var(--height, 100%); max-height: none; border-radius: 0; }
}
`;
