/** The clinics of the tests and benchmarks that book by voice. */
import type { Clinic } from '#cluster/contracts/desk.js';

export const DOCTORS = {
  心内科: ['张建华', '李晓梅'],
  骨科: ['赵志刚', '孙立军'],
  眼科: ['陈文静', '刘海燕'],
  皮肤科: ['黄丽萍', '吴国强'],
  消化内科: ['徐永康', '郭秀兰'],
  口腔科: ['何俊杰', '林雅琴'],
  内分泌科: ['郑宏伟', '谢春芳'],
  呼吸内科: ['唐德明', '韩雪松'],
  胸外科: ['冯学锋', '曹玉珍'],
  胸痛中心: ['邓振东', '周武'],
} as const;

export const CLINICS: readonly Clinic[] = Object.entries(DOCTORS).flatMap(([name, doctors], at) =>
  doctors.map((doctor) => ({ department: { code: `C${String(at)}`, name }, doctor })),
);
