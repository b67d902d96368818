/** The font of PDF reports, from Debian's fonts-wqy-microhei. It has both Chinese and Latin glyphs. */
export const REPORT_FONT = {
  path: '/usr/share/fonts/truetype/wqy/wqy-microhei.ttc',
  /** The PostScript name of the face within the collection. */
  name: 'WenQuanYiMicroHei',
} as const;
