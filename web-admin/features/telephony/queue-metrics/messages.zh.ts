/** Chinese UI text for the queue metrics. */
export const zh = {
  'metric.offered': '呼入量',
  'metric.answered': '接听量',
  'metric.abandoned': '放弃量',
  'metric.other': '其他',
  'metric.serviceLevel': '服务水平',
  'metric.abandonment': '放弃率',
  'metric.asa': '平均应答速度',
  'metric.longestWait': '最长等待',
  'metric.belowTarget': '低于目标',

  'metricHelp.offered':
    '进入队列且已结束等待的来电。转入另一队列时再计一次。溢出的来电仍计入原科室。在 IVR 内结束的来电和回拨不计入。',
  'metricHelp.abandoned': '等待 {seconds} 秒及以上后来电人挂机。更早挂机的为短时放弃，多为误拨。',
  'metricHelp.serviceLevel':
    '目标时间内的接听量 ÷（呼入量 − 短时放弃量）。合计时，每通来电按所属科室的目标时间计算。',
  'metricHelp.abandonment': '放弃量 ÷（呼入量 − 短时放弃量）。',
  'metricHelp.asa': '已接听来电的平均等待时间（ASA）。',
  'metricHelp.longestWait': '今日已结束的等待中最长的一次，不论是否接听。仍在排队的来电见“当前最长等待”。',
  'metricHelp.other':
    '短时放弃、选择回拨或留言，以及因排队超时或故障而结束的来电。除短时放弃外，均会降低服务水平。',

  'today.serviceLevel': '今日来电服务水平',
  'today.abandonment': '今日来电放弃率',
  'today.longestWait': '今日来电最长排队',
  'today.scope':
    '零点以来的来电，从进入队列起算。报表还包含在线咨询和短信；联络记录的总等待时长还包含 IVR 和录音提示。',
  'today.queueLevel': '服务水平',
  'today.queueAbandonment': '放弃',
  'today.chart': '今日话务（每半小时）',
  'today.chartFailed': '趋势图加载失败，其他内容不受影响。',
  'today.unavailable': '暂时无法读取今日统计，正在自动重试。通话不受影响。',
  'today.definitions': '指标说明',
  'today.definitionsIntro':
    '“今日”从零点（{zone}）起算，数据来自话单，每 10 至 20 秒更新。等待时间从进入队列算到接听或挂机，含振铃时间，不含 IVR 和已播完的录音提示。',

  'target.column': '目标',
  'target.value': '{percent}% / {seconds} 秒',
  'target.title': '服务水平目标：{department}',
  'target.percent': '应接听的来电比例（%）',
  'target.seconds': '目标时间（秒）',
  'target.help': '今日的数据将按新目标重新计算。',
  'audit.serviceTargetChanged': '修改服务水平目标',
  'auditDetail.serviceTarget': '目标：{value}',
};
