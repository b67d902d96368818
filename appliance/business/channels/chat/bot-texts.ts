/** What the bot says. */
import type { ConversationLanguage } from '#cluster/contracts/conversations.js';

const en = {
  appointments: 'My appointments',
  reports: 'Are my reports ready?',
  agent: 'Talk to an agent',
  notFound: 'I have no answer to that. Please try other words, or talk to an agent.',
  askPhone: 'To protect your privacy, please enter the mobile number that is registered with the hospital.',
  badPhone: 'That is not a whole mobile number. Please enter it again.',
  askCode:
    'If this number is registered, it will receive a 6-digit code by SMS. Enter the code within 5 minutes. A number gets at most 3 codes an hour.',
  wrongCode: 'That code is wrong. Please enter it again.',
  codeOver: 'The code has expired, or was wrong three times. Please request a new one.',
  newCode: 'Request a new code',
  askBirthDate: "Please enter the patient's date of birth, such as 19900131.",
  wrongBirthDate: 'That date does not match our records. Please enter it again, such as 19900131.',
  notVerified: 'I cannot confirm your identity. An agent can help you.',
  unavailable: 'This lookup is unavailable at the moment. An agent can help you.',
  yourAppointments: 'Your next appointments:',
  noAppointments: 'You have no upcoming appointments.',
  yourReports: 'Your reports of the last 90 days:',
  noReports: 'You have no reports from the last 90 days.',
  ready: 'ready',
  notReady: 'not ready yet',
  stale: 'The hospital system is not answering, so this may be out of date.',
  sms: 'Your chat verification code is {code}. It is valid for 5 minutes. Do not tell anyone.',
};

const zh: typeof en = {
  appointments: '查询我的预约',
  reports: '查询报告进度',
  agent: '转人工',
  notFound: '抱歉，我没有找到答案。请换个说法，或转人工客服。',
  askPhone: '为保护您的隐私，请输入在本院登记的手机号。',
  badPhone: '手机号不完整或有误，请重新输入。',
  askCode: '如果该号码已在本院登记，将收到 6 位短信验证码，请在 5 分钟内输入。每个号码每小时最多发送 3 次。',
  wrongCode: '验证码不正确，请重新输入。',
  codeOver: '验证码已过期或已输错三次，请重新获取。',
  newCode: '重新获取验证码',
  askBirthDate: '请输入就诊人的出生日期，例如 19900131。',
  wrongBirthDate: '出生日期与登记信息不符，请重新输入，例如 19900131。',
  notVerified: '暂时无法核实您的身份，可转人工客服处理。',
  unavailable: '该查询暂不可用，可转人工客服处理。',
  yourAppointments: '您近期的预约：',
  noAppointments: '您目前没有待就诊的预约。',
  yourReports: '您近 90 天的报告：',
  noReports: '您近 90 天内没有报告。',
  ready: '已出',
  notReady: '尚未完成',
  stale: '医院系统暂无响应，以上信息可能不是最新的。',
  sms: '您的在线咨询验证码是{code}，5分钟内有效，请勿告诉他人。',
};

export type BotTexts = typeof en;
export const BOT_TEXTS: Readonly<Record<ConversationLanguage, BotTexts>> = { zh, en };
