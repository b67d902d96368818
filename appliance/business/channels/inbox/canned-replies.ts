/** Canned replies. The hospital has one list, whose department ID is empty, and each department another. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { DepartmentSetting } from '../../base/department-settings.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { supervises } from '../../base/model/supervised.js';
import type { CannedSet, CannedReply } from './schemas.js';
import { inboxHints } from './model/hints.js';

/** The hospital's list until it is edited. */
const DEFAULT_REPLIES: readonly CannedReply[] = [
  { title: '问候', text: '您好，很高兴为您服务，请问有什么可以帮您？' },
  { title: '请稍候', text: '正在为您查询，请稍候。' },
  { title: '核对身份', text: '为保护患者隐私，请提供患者姓名和就诊卡号以便核对。' },
  { title: '紧急情况', text: '如症状严重或持续加重，请立即拨打120或前往最近的急诊。' },
  { title: '已登记', text: '已为您登记，相关科室会尽快与您联系。' },
  { title: '结束语', text: '请问还有其他问题吗？感谢您的咨询，祝您早日康复。' },
  { title: 'Greeting', text: 'Hello, how can I help you?' },
];

const settingOf = ({ store }: ServiceContext) =>
  new DepartmentSetting<readonly CannedReply[]>(store, 'cannedReplies');
const scopesOf = ({ directory }: ServiceContext) => ['', ...directory().departments.map(({ id }) => id)];

export async function listCannedReplies(context: ServiceContext): Promise<readonly CannedSet[]> {
  const stored = await settingOf(context).readAll();
  return scopesOf(context).map((departmentId) => ({
    departmentId,
    revision: stored.get(departmentId)?.revision ?? 0,
    replies: stored.get(departmentId)?.value ?? (departmentId === '' ? DEFAULT_REPLIES : []),
  }));
}

export async function saveCannedReplies(
  context: ServiceContext,
  actor: Actor,
  set: CannedSet,
): Promise<void> {
  const { departmentId, revision, replies } = set;
  if (!scopesOf(context).includes(departmentId))
    throw badField('departmentId', 'it does not exist', inboxHints.replyDepartment.en);
  if (!supervises(actor, [departmentId]))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'supervised department', id: departmentId });
  await settingOf(context).save(departmentId, { revision, value: replies });
}
