export const zh = {
  'nav.outcomes': '服务成效',
};
