/**
 * Texts of the prompts for callers and agents, worded as on a hospital switchboard. Voice recordings can replace them
 * one by one (docs/administrator/prompts.md).
 */

import { assistantPrompts } from './assistant-prompts.js';
import { HOSPITAL_FLOW_PROMPTS } from './hospital-flow-prompts.js';
import { CONFIRMING_WORDS } from './spoken-keys.js';
import { chineseCount, chineseNumber, SPOKEN_MINUTES, SPOKEN_POSITIONS } from './spoken-numbers.js';

export interface PromptText {
  readonly zh: string;
  readonly en: string;
}

export const PROMPTS: Readonly<Record<string, PromptText>> = {
  greeting: {
    zh: '您好，这里是医院服务中心，请稍候，正在为您转接。',
    en: 'Thank you for calling. Please hold while we connect you.',
  },
  emergencyKey: {
    zh: '如果是急症，请按一。',
    en: 'If this is an emergency, press one.',
  },
  recordingNotice: {
    zh: '通话将录音，拒绝请按九。',
    en: 'This call is recorded. To decline, press nine.',
  },
  position: { zh: '您前面排队的位置是第', en: 'Your position in the queue is' },
  callbackOffer: {
    zh: '如果不想继续等待，请按二，我们会按您的排队顺序给您回电。',
    en: 'To request a callback without losing your place in the queue, press two.',
  },
  callback: {
    zh: '好的，您的位置已保留，轮到您时我们会拨打这个号码给您回电。',
    en: 'Thank you. Your place is saved. We will call you back on this number when it is your turn.',
  },
  closed: {
    zh: '您好，该科室现在不在服务时间，请在工作时间再来电。急症请拨打急诊电话。',
    en: 'This department is closed. Please call back during opening hours. In an emergency, dial the emergency number.',
  },
  maxWait: {
    zh: '很抱歉，目前所有坐席都在忙，请您稍后再拨。',
    en: 'Sorry, all of our agents are busy. Please call again later.',
  },
  reconnecting: {
    zh: '与坐席的连接已中断，请不要挂机，正在为您转接其他坐席。',
    en: 'We have lost the connection to your agent. Please stay on the line while we connect you to a colleague.',
  },
  emergencyAccept: {
    zh: '医院有急症来电，接听请按一。',
    en: 'The hospital has an emergency call. To accept it, press one.',
  },
  emergencyTestOver: {
    zh: '这是一次测试，没有患者在等待，谢谢。',
    en: 'This was a test. No patient is waiting. Thank you.',
  },
  emergencyUnanswered: {
    zh: '目前还没有人接听，我们正在继续呼叫。情况危急，请立即挂机，拨打幺二零。',
    en: 'Nobody has answered yet, and we are still trying. If a life is in danger, hang up now and dial one two zero.',
  },
  ivrKeys: {
    zh: '急症请按一，人工服务请按零。',
    en: 'In an emergency, press one. To speak to an agent, press zero.',
  },
  // Its echo must not match the phrases for a fever.
  ivrStartingMenu: {
    zh: '需要回电，请按二。体温升高，请按三。腹痛，请按四。用药咨询，请按五。',
    en: 'For a callback, press two. For a high temperature, press three. For a stomach ache, press four. For medication advice, press five.',
  },
  ivrEmergencyStar: { zh: '如果是急症，请按星号键。', en: 'In an emergency, press star.' },
  ivrInvalid: { zh: '输入有误，请重新输入。', en: 'That entry is not valid. Please try again.' },
  ivrNoInput: { zh: '没有收到您的按键。', en: 'We did not receive your entry.' },
  ivrSayNeed: { zh: '请说出您的需求。', en: 'Please say what you need.' },
  ivrAssistant: {
    zh: '请问有什么可以帮您？请直接说，也可以稍后按键选择。',
    en: 'How can we help? Say it in your own words, or wait for the menu.',
  },
  ivrOneMoment: { zh: '正在处理，请稍候。', en: 'One moment, please.' },
  ivrSayAgain: {
    zh: '抱歉，没有听清，请再说一遍。',
    en: 'Sorry, we did not understand. Please say that again.',
  },
  ivrUseKeys: { zh: '请按键选择。', en: 'Please use the keys.' },
  ivrSayToConfirm: {
    zh: `确认请说${CONFIRMING_WORDS}，也可以按键选择。`,
    en: 'To confirm, say in Chinese that this is correct, or use the keys.',
  },
  ivrYouSaid: { zh: '您说的是，', en: 'You said' },
  ivrIfRightHash: {
    zh: '正确请按井号键。如果不对，请用按键重新输入。',
    en: 'If that is right, press hash. Otherwise, enter it with the keys.',
  },
  ivrNotCaught: {
    zh: '抱歉，没有听清，请用按键输入。',
    en: 'Sorry, we did not catch that. Please use the keys.',
  },
  ivrOrSayIt: { zh: '也可以直接说出来。', en: 'You can also say it, in Chinese.' },
  ivrMayMean: { zh: '请问您要找的是不是，', en: 'Are you calling about' },
  ivrIfSo: { zh: '如果是，请按二。', en: 'If so, press two.' },
  ivrUrgencyKeys: {
    zh: '急症请按一，其他情况请按二。',
    en: 'In an emergency, press one. Otherwise press two.',
  },
  // Its echo must not sound like an emergency phrase or a denial.
  ivrIsUrgent: {
    zh: '请问现在情况紧急吗？如果是急症，请按一。继续办理其他业务请按二。',
    en: 'Is this an emergency? If it is, press one. To continue, press two.',
  },
  ivrEnterPhone: {
    zh: '请输入您在医院登记的电话号码，按井号键结束。如果就是本机号码，请直接按井号键。',
    en: 'Enter the phone number registered with the hospital, then press hash. If you are calling from that number, just press hash.',
  },
  ivrEnterBirthDate: {
    zh: '请输入患者的出生日期，年、月、日，共八位数字。',
    en: "Enter the patient's date of birth as eight digits: year, month and day.",
  },
  ivrEnterIdDigits: {
    zh: '请输入患者身份证号码的最后六位数字，字母不用输入。',
    en: "Enter the last six digits of the patient's ID card number, leaving out any letter.",
  },
  ivrEnterExtension: {
    zh: '请输入分机号，按井号键结束。人工服务，请按零，再按井号键。',
    en: 'Enter the extension, then press hash. For an agent, press zero, then hash.',
  },
  ivrEnterCode: {
    zh: '如果信息正确，登记的手机会收到短信。请输入短信中的验证码。人工服务，请按零，再按井号键。',
    en: 'If your details are right, the registered mobile will receive a text message. Enter the code in it. For an agent, press zero, then hash.',
  },
  ivrIdentityWrong: { zh: '您输入的信息与登记的信息不一致。', en: 'Those details do not match our records.' },
  ivrUnavailable: {
    zh: '自助服务暂时无法使用，正在为您转接人工服务。',
    en: 'Self-service is not available at the moment. We are connecting you to an agent.',
  },
  ...HOSPITAL_FLOW_PROMPTS,
  voicemailClosed: { zh: '您好，该科室现在不在服务时间。', en: 'This department is closed.' },
  voicemailBusy: { zh: '很抱歉，目前所有坐席都在忙。', en: 'Sorry, all of our agents are busy.' },
  voicemail: {
    zh: '如果是急症，请按一。请在提示音后留言，留言结束，请按井号键或挂机，我们会给您回电。',
    en: 'In an emergency, press one. Please record your message after the tone, then press hash or hang up. We will call you back.',
  },
  surge: {
    zh: '目前来电较多，等待时间较长，我们正在增加人手，请您谅解。',
    en: 'We are receiving many calls, and the wait is longer than usual. More staff are on their way.',
  },
  riskChallenge: { zh: '如需继续，请按', en: 'To continue, press' },
  riskRefused: {
    zh: '很抱歉，暂时无法受理您的来电，请稍后再拨，或到医院窗口办理。',
    en: 'Sorry, we cannot take your call at present. Please call again later, or visit the hospital.',
  },
  dialerRecorded: {
    zh: '已收到您的选择，谢谢，再见。',
    en: 'We have received your choice. Thank you. Goodbye.',
  },
  dialerGoodbye: { zh: '感谢您的接听，再见。', en: 'Thank you for listening. Goodbye.' },
  surveyIntro: {
    zh: '请评价本次服务。如果是急症，请按一。',
    en: 'Please stay for a short survey. In an emergency, press one.',
  },
  surveyOverall: { zh: '您对本次服务满意吗？', en: 'How would you rate our service?' },
  surveyResolved: { zh: '您的问题解决了吗？', en: 'Was your request resolved?' },
  surveyRatingKeys: {
    zh: '非常满意请按五，满意请按四，一般请按三，不满意请按二，很不满意请按零。',
    en: 'Press five for very good, four for good, three for fair, two for poor, or zero for very poor.',
  },
  surveyYesNoKeys: { zh: '是，请按二。否，请按三。', en: 'Press two for yes, or three for no.' },
  surveyThanks: { zh: '感谢您的参与，再见。', en: 'Thank you for your time. Goodbye.' },
  loginAgent: { zh: '请输入工号，按井号键结束。', en: 'Enter your agent number, then press hash.' },
  loginPin: { zh: '请输入密码，按井号键结束。', en: 'Enter your PIN, then press hash.' },
  loginOk: { zh: '签入成功，已示闲。', en: 'You are logged in and ready.' },
  loginWrong: { zh: '工号或密码错误。', en: 'Incorrect agent number or PIN.' },
  loginLocked: {
    zh: '密码错误次数过多，请稍后再试。',
    en: 'Too many failed login attempts. Please try again later.',
  },
  loggedOut: { zh: '您已签出。', en: 'You are logged out.' },
  readyOk: { zh: '已示闲。', en: 'Status: ready.' },
  notReadyOk: { zh: '已示忙。', en: 'Status: not ready.' },
  dispositionOk: { zh: '已记录。', en: 'Code saved.' },
  notLoggedIn: { zh: '请先签入。', en: 'Please log in first.' },
  inCall: {
    zh: '该分机正在通话，请在通话结束后签入。',
    en: 'This extension is busy. Log in after the call.',
  },
  unknownCode: { zh: '没有这个代码。', en: 'That code is not valid.' },
  nothingToNote: { zh: '没有需要记录的通话。', en: 'There is no call to wrap up.' },
  notNow: { zh: '系统暂时无法处理，请稍后再试。', en: 'That is not available now. Please try again.' },
  emergencyRaised: { zh: '已升级为急症。', en: 'Call escalated to emergency.' },
  recordingRequested: {
    zh: '返回通话后播放录音提示。',
    en: 'Return to the call to play the recording notice.',
  },
  recordingOn: { zh: '正在录音。', en: 'Recording is on.' },
  recordingPaused: { zh: '录音已暂停。', en: 'Recording is paused.' },
  recordingUnavailable: { zh: '本次通话不能更改录音。', en: 'Recording cannot be changed for this call.' },
  noCall: { zh: '当前没有通话。', en: 'No active call.' },
};

/** Returns all prompts by ID, including the assistant's, queue positions and waiting times. */
export function allPrompts(): Readonly<Record<string, PromptText>> {
  const numbers = Array.from({ length: SPOKEN_POSITIONS }, (_, index) => {
    const value = index + 1;
    return [
      `number-${String(value)}`,
      { zh: `${chineseNumber(value)}位。`, en: `${String(value)}.` },
    ] as const;
  });
  const waits = SPOKEN_MINUTES.map((minutes) => {
    const [zh, en] = [chineseCount(minutes), minutes === 1 ? 'one minute' : `${String(minutes)} minutes`];
    return [
      `wait-${String(minutes)}`,
      { zh: `预计还要等待约${zh}分钟。`, en: `Your wait is about ${en}.` },
    ] as const;
  });
  const keys = [2, 3, 4, 5, 6, 7, 8, 9].map(
    (key) =>
      [
        `ivrPress-${String(key)}`,
        { zh: `请按${chineseNumber(key)}。`, en: `press ${String(key)}.` },
      ] as const,
  );
  return {
    ...PROMPTS,
    ...assistantPrompts(),
    ...Object.fromEntries<PromptText>([...numbers, ...waits, ...keys]),
  };
}
