/** Routes for canned replies. The hospital has one list, and each department another. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { DepartmentSetting } from '#cluster/store/department-settings.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { SCOPE_FIX, type CannedReply } from './api.js';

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

export function addCannedReplyRoutes(routes: RouteRegistry, { store, live, identity }: RouteParts): void {
  const setting = new DepartmentSetting<readonly CannedReply[]>(store, 'cannedReplies');
  const listScopes = (): readonly string[] => ['', ...live.directory.departments.map(({ id }) => id)];
  routes.add('GET /api/canned-replies', async () => {
    const stored = await setting.readAll();
    return {
      sets: listScopes().map((departmentId) => ({
        departmentId,
        revision: stored.get(departmentId)?.revision ?? 0,
        replies: stored.get(departmentId)?.value ?? (departmentId === '' ? DEFAULT_REPLIES : []),
      })),
    };
  });
  routes.add(
    'PUT /api/canned-replies',
    async ({ body: { departmentId, revision, replies }, session: { account } }) => {
      if (!listScopes().includes(departmentId))
        throw badField('departmentId', 'it does not exist', SCOPE_FIX);
      if (!supervises(account, [departmentId]))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'supervised department', id: departmentId });
      await setting.save(departmentId, { revision, value: replies });
      identity.audit(account.accountId, 'cannedRepliesSaved', departmentId, 'done', {});
      return { done: true };
    },
  );
}
