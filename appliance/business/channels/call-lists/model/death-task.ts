/** The ticket that asks staff to check a death that a callee has reported. */
export const DEATH_TASK = {
  priority: 'normal',
  subject: '患者信息待核实 Record to check',
  text: '接听者称患者已故，已停止联系。核实后请在 HIS 中登记；如不属实，请在联络计划的患者列表中恢复。The callee says that the patient has died, so all contact has stopped. Check this, and record it in the HIS or withdraw it in the list of patients.',
} as const;
