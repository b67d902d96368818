import {
  BarChartOutlined,
  ClusterOutlined,
  CustomerServiceOutlined,
  FundViewOutlined,
  HistoryOutlined,
  NotificationOutlined,
  SafetyCertificateOutlined,
  SettingOutlined,
} from '@ant-design/icons';
import type { EntryName } from '../navigation/model/plan-menu.ts';

export const ENTRY_ICONS = {
  workspace: CustomerServiceOutlined,
  live: FundViewOutlined,
  contacts: HistoryOutlined,
  outreach: NotificationOutlined,
  reports: BarChartOutlined,
  site: ClusterOutlined,
  compliance: SafetyCertificateOutlined,
  settings: SettingOutlined,
} satisfies Record<EntryName, unknown>;
