/** Texts of "Check this phone". */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'phoneCheck.open': { en: 'Check this phone', zh: '检测话机' },
  'phoneCheck.title': { en: 'Check the phone {extension}', zh: '检测话机 {extension}' },
  'phoneCheck.start': { en: 'Start the check', zh: '开始检测' },
  'phoneCheck.stop': { en: 'Stop the check', zh: '停止检测' },
  'phoneCheck.unnamed': { en: 'unnamed', zh: '未上报' },
  'phoneCheck.help': {
    en: 'Stand at the phone, with no agent logged in. The check takes about two minutes. Its codes and its transfer are rehearsals: they raise no emergency and call nobody.',
    zh: '请在话机旁操作，并确认没有坐席签入。检测约需两分钟。其中的功能码和转接均为演练，不会触发急救，也不会呼叫任何人。',
  },
  'audit.phoneCheckStarted': { en: 'Started a phone check', zh: '开始检测话机' },
  'audit.phoneCheckStopped': { en: 'Stopped a phone check', zh: '停止检测话机' },
  'audit.phoneCheckPassed': { en: 'A phone passed its check', zh: '话机检测通过' },
  'phoneCheckState.passed': {
    en: 'Passed. The go-live check now accepts this model: {model}.',
    zh: '检测通过。上线检查将认可该型号：{model}。',
  },
  'phoneCheckState.failed': {
    en: 'Not passed. Correct the settings named above, and start again.',
    zh: '检测未通过。请修正上述设置后重新检测。',
  },
  'phoneCheckState.stopped': { en: 'The check was stopped.', zh: '检测已停止。' },
  'phoneCheckState.notSaved': {
    en: 'Every step passed, but the result could not be saved. Check the Nodes page, and start again.',
    zh: '各步骤均已通过，但结果未能保存。请查看节点页面后重新检测。',
  },
  'phoneStepState.pending': { en: 'To do', zh: '待检测' },
  'phoneStepState.running': { en: 'Now', zh: '进行中' },
  'phoneStepState.passed': { en: 'Passed', zh: '通过' },
  'phoneStepState.failed': { en: 'Failed', zh: '未通过' },
  'phoneStepState.skipped': { en: 'Skipped', zh: '已跳过' },
  'phoneStep.call': { en: 'Call from node {node}', zh: '节点 {node} 呼叫话机' },
  'phoneStep.echo': { en: 'Echo through node {node}', zh: '经节点 {node} 回声测试' },
  'phoneStep.hold': { en: 'Hold', zh: '保持' },
  'phoneStep.emergency': { en: 'Emergency code', zh: '急救功能码' },
  'phoneStep.transfer': { en: 'Transfer', zh: '转接' },
  'phoneStep.login': { en: 'Login code', zh: '签入功能码' },
  'phoneStep.resync': { en: 'Resync', zh: '同步配置' },
  'phoneStepHelp.call': { en: 'Answer the phone.', zh: '请接听话机。' },
  'phoneStepHelp.echo': {
    en: 'Say something. If you hear your own voice come back, press 1.',
    zh: '请说一句话。听到自己的回声后，请按 1。',
  },
  'phoneStepHelp.hold': {
    en: 'Press Hold, then resume the call. If you hear your voice again, press 1.',
    zh: '请按“保持”，再恢复通话。再次听到回声后，请按 1。',
  },
  'phoneStepHelp.emergency': {
    en: 'During the call, press the emergency key, or dial {dial} on a second line.',
    zh: '请在通话中按“急救”键，或在另一条线路上拨 {dial}。',
  },
  'phoneStepHelp.transfer': {
    en: 'Resume the call, or answer if the phone rings. Then make a blind transfer to {dial}.',
    zh: '请恢复通话（话机振铃则接听），然后盲转到 {dial}。',
  },
  'phoneStepHelp.login': {
    en: 'Lift the handset first, then dial {dial}. This logs no agent in.',
    zh: '请先摘机，再拨 {dial}。此操作不会签入任何坐席。',
  },
  'phoneStepHelp.resync': {
    en: 'Hang up and wait. The phone fetches its file, and may restart.',
    zh: '请挂机等待。话机将获取配置文件，可能会重启。',
  },
  'phoneFinding.notRegistered': {
    en: 'The phone is not registered. Check its SIP server, user and password, and the cause on the Phones page.',
    zh: '话机未注册。请检查其 SIP 服务器、用户名和密码，并查看话机页面上的原因。',
  },
  'phoneFinding.unreachable': {
    en: 'The call did not reach the phone. Check its transport and second server, “accept SIP only from the server”, and any firewall.',
    zh: '呼叫未到达话机。请检查其传输协议、备用服务器、“仅接受服务器的 SIP 请求”设置以及防火墙。',
  },
  'phoneFinding.encryption': {
    en: 'The phone refused the audio. Make its SRTP mode match its encryption here, and enable PCMA or PCMU.',
    zh: '话机拒绝了媒体协商。请使其 SRTP 模式与此处的加密设置一致，并启用 PCMA 或 PCMU。',
  },
  'phoneFinding.refused': {
    en: 'The phone refused the call. Turn off do-not-disturb and call blocking, and turn on call waiting.',
    zh: '话机拒绝了呼叫。请关闭免打扰和来电拦截，并开启呼叫等待。',
  },
  'phoneFinding.forwarded': {
    en: 'The phone forwards its calls. Turn off call forwarding.',
    zh: '话机设置了呼叫转移，请关闭。',
  },
  'phoneFinding.notAnswered': {
    en: 'The phone rang, but was not answered. If you heard nothing, check its ring volume.',
    zh: '话机已振铃但无人接听。如未听到铃声，请检查铃声音量。',
  },
  'phoneFinding.noMedia': {
    en: 'Node {node} could not set up the audio. Check its media relay on the Nodes page, and the phone’s codecs.',
    zh: '节点 {node} 无法建立媒体通道。请在节点页面检查媒体转发，并检查话机的编解码设置。',
  },
  'phoneFinding.hungUp': {
    en: 'The call ended early. If you did not hang up, check the phone’s session timer and RTP timeout.',
    zh: '通话提前结束。如果不是您挂断的，请检查话机的会话计时器和 RTP 超时设置。',
  },
  'phoneFinding.noAudio': {
    en: 'No audio arrived from the phone. Check the phone networks under Networks and policy, and the phone’s SRTP mode and mute key.',
    zh: '未收到话机的语音。请检查“网络与策略”中的话机网段，以及话机的 SRTP 模式和静音键。',
  },
  'phoneFinding.notConfirmed': {
    en: 'Your voice arrived, but key 1 did not. If you heard the echo, set the phone’s DTMF to RFC 2833. If not, check its volume and any firewall before it.',
    zh: '已收到您的语音，但未收到按键 1。如果听到了回声，请将话机的 DTMF 设为 RFC 2833；否则请检查音量及通往话机的防火墙。',
  },
  'phoneFinding.noHold': {
    en: 'The phone did not signal the hold. Check that its hold is not local, and that no SIP ALG is in between.',
    zh: '话机未发出保持信令。请确认话机未使用本地保持，且中间没有 SIP ALG。',
  },
  'phoneFinding.notResumed': {
    en: 'The phone did not resume the call. Set its hold method to RFC 3264.',
    zh: '话机未恢复通话。请将其保持方式设为 RFC 3264。',
  },
  'phoneFinding.notDialled': {
    en: '{dial} did not leave the phone. Check its dial plan and its keys, and turn off its own star codes.',
    zh: '话机未发出 {dial}。请检查其拨号规则和按键设置，并关闭话机自带的功能码。',
  },
  'phoneFinding.cutShort': {
    en: 'The phone sent only {dialled} of {dial}. Check its dial plan (digit map) and its timeout between keys.',
    zh: '应发出 {dial}，话机只发出了 {dialled}。请检查其拨号规则（数图）和按键间隔超时。',
  },
  'phoneFinding.noTransfer': {
    en: 'No transfer to {dial} arrived. Enable call transfer on the phone, by REFER and not by DTMF, and check its dial plan.',
    zh: '未收到转到 {dial} 的请求。请在话机上启用呼叫转接（使用 REFER 而非 DTMF），并检查拨号规则。',
  },
  'phoneFinding.resyncRefused': {
    en: 'The phone refused the resync. Check its SIP NOTIFY authentication, or restart it so that it fetches its file.',
    zh: '话机拒绝了同步请求。请检查其 SIP NOTIFY 认证设置，或重启话机以获取配置。',
  },
  'phoneFinding.notFetched': {
    en: 'The phone did not fetch its file. Check its provisioning URL and its clock, and that it trusts the panel’s certificate.',
    zh: '话机未获取配置文件。请检查其配置服务器地址和时间，并确认其信任管理面板的证书。',
  },
  'phoneFinding.nodeSilent': {
    en: 'A node or the store did not answer. Check the Nodes page, and start again.',
    zh: '节点或数据库无响应。请查看节点页面后重新检测。',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
