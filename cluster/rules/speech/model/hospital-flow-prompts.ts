/** Texts of the prompts of the default hospital flow, including those that only older saved flows use. */
export const HOSPITAL_FLOW_PROMPTS = {
  ivrWelcome: { zh: '您好，欢迎致电医院服务中心。', en: 'Welcome to the hospital service line.' },
  ivrMainMenu: {
    zh: '预约挂号和报告查询，请按二。用药咨询，请按三。门诊时间，请按四。留言，请按五。',
    en: 'For appointments and reports, press two. For medication advice, press three. For opening hours, press four. To leave a message, press five.',
  },
  ivrServicesMenu: {
    zh: '查询、确认或取消预约，请按二。预约挂号，请按三。查询报告进度，请按四。如果没有其他需要，请挂机。',
    en: 'To check, confirm or cancel an appointment, press two. To book one, press three. To check a report, press four. If you have finished, please hang up.',
  },
  ivrAppointmentIs: { zh: '您的预约是，', en: 'You have an appointment on' },
  ivrAppointmentMenu: {
    zh: '确认就诊，请按二。取消预约，请按三。收听下一条，请按四。返回，请按五。',
    en: 'To confirm it, press two. To cancel it, press three. For the next appointment, press four. To go back, press five.',
  },
  ivrConfirmed: { zh: '您的预约已确认，请按时就诊。', en: 'Your appointment is confirmed.' },
  ivrCancelMenu: {
    zh: '确定取消这个预约，请按二。保留预约，请按三。',
    en: 'To cancel this appointment, press two. To keep it, press three.',
  },
  ivrCancelled: { zh: '您的预约已取消。', en: 'Your appointment has been cancelled.' },
  ivrNoAppointment: { zh: '没有查到您的预约。', en: 'We found no upcoming appointment.' },
  ivrSlotIs: { zh: '可以预约的时间是，', en: 'There is a free appointment on' },
  ivrSlotMenu: {
    zh: '预约这个时间，请按二。收听下一条，请按四。返回，请按五。',
    en: 'To book it, press two. For another one, press four. To go back, press five.',
  },
  ivrBooked: { zh: '预约成功。您的就诊时间是，', en: 'Your appointment is booked for' },
  ivrNotBooked: {
    zh: '很抱歉，预约没有成功，请选择其他时间。',
    en: 'Sorry, that appointment could not be booked. Please choose another.',
  },
  ivrNoSlot: { zh: '很抱歉，没有更多可以预约的时间。', en: 'Sorry, there are no more free appointments.' },
  ivrReportOf: { zh: '您有一份报告，日期是，', en: 'Your report dated' },
  ivrReportReady: {
    zh: '报告已经完成，请到医院领取。电话中不播报报告内容。',
    en: 'is ready to collect from the hospital. We do not read out results by phone.',
  },
  ivrReportPending: {
    zh: '报告还没有完成，请稍后再查询。',
    en: 'is not ready yet. Please check again later.',
  },
  ivrReportMenu: {
    zh: '收听下一条，请按二。返回，请按五。',
    en: 'For the next report, press two. To go back, press five.',
  },
  ivrReportLinkOffer: {
    zh: '通过短信获取报告链接，请按三。',
    en: 'For a link to the report by text message, press three.',
  },
  ivrReportLinkSent: {
    zh: '链接将发送到您在医院登记的手机，请尽快打开。',
    en: 'We are sending the link to your registered mobile number. Please open it soon.',
  },
  ivrReportLinkNotSent: {
    zh: '很抱歉，现在无法发送链接，请到医院领取报告。',
    en: 'Sorry, we cannot send the link now. Please collect the report from the hospital.',
  },
  ivrNoReport: { zh: '没有查到您近期的报告。', en: 'We found no recent report.' },
  ivrNoMore: { zh: '没有更多记录了。', en: 'There are no more.' },
  ivrPharmacyClosed: {
    zh: '现在不是药师的服务时间，正在为您转接人工服务。',
    en: 'No pharmacist is on duty now. We are connecting you to an agent.',
  },
  ivrOpeningHours: {
    zh: '门诊时间是周一到周六，上午八点到下午五点。急诊二十四小时接诊。',
    en: 'Outpatient clinics are open Monday to Saturday, from eight to five. The emergency department is always open.',
  },
  ivrGoodbye: { zh: '感谢您的来电，再见。', en: 'Thank you for calling. Goodbye.' },
  ivrNotVerified: {
    zh: '很抱歉，没能核实您的身份，正在为您转接人工服务。',
    en: 'Sorry, we could not verify your identity. We are connecting you to an agent.',
  },
  ivrNotConfirmed: {
    zh: '很抱歉，医院系统没有确认这次操作，正在为您转接人工核实。',
    en: 'Sorry, the hospital system has not confirmed your request. We are connecting you to an agent who will check it.',
  },
};
