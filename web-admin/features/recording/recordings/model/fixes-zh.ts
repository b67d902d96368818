/** Call recordings: Chinese translations of the validation hints. */
export const RECORDINGS_FIXES: Readonly<Record<string, string>> = {
  'Enter an agent number.': '请填写坐席工号。',
  'Enter a playback ID.': '请填写回放编号。',
  'Enter a case number of at most 100 characters.': '请填写案件编号，最多 100 个字符。',
  'Enter an end that is after the start.': '结束时间须晚于开始时间。',
  'Choose a range within the recording.': '请选择录音范围内的时间段。',
  'Choose a range that contains recordings.': '该时间段内没有录音，请重新选择。',
  'Choose a range with at most 500 recordings.': '该时间段内的录音超过 500 条，请缩小范围。',
  'Send the signature over the grant.': '请提交对授权内容的签名。',
  'Enter the number of peaks received.': '请填写已获取的波形峰值数量。',
  "Paste the recipient's armoured OpenPGP public key.": '请粘贴接收方的 OpenPGP 公钥（ASCII 格式）。',
};
