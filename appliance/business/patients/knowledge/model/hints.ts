/** The validation hints of the knowledge base service. */
import { defineHints } from '#cluster/base/text-table.js';

export const knowledgeHints = defineHints('knowledge', {
  category: { en: 'Enter a category of at most 40 characters.', zh: '请填写分类，不超过 40 个字。' },
  keywords: { en: 'Enter keywords of at most 200 characters in total.', zh: '关键词总共不超过 200 个字。' },
  text: {
    en: 'Enter the text of the article. Split it if it has more than 40,000 characters, counting its formatting.',
    zh: '请填写正文；连同格式超过 40000 个字符时，请拆分为多篇。',
  },
  spoken: { en: 'Enter a spoken version of at most 300 characters.', zh: '播报内容不超过 300 个字。' },
  smsText: { en: 'Enter an SMS text of at most 450 characters.', zh: '短信内容不超过 450 个字。' },
  examples: {
    en: 'Keep the example questions within 2,000 characters; remove some from the article.',
    zh: '示例问题总共不超过 2000 个字，请删除文章中的部分示例。',
  },
  expiry: {
    en: 'Enter a date from today onwards, or leave it empty.',
    zh: '请填写今天或以后的日期（如 2030-12-31），或留空。',
  },
  search: { en: 'Enter at most 100 characters to search for.', zh: '搜索内容不超过 100 个字。' },
  articleList: { en: 'Choose one of the article lists.', zh: '请选择文章列表。' },
  page: { en: 'Enter a page number.', zh: '请填写页码。' },
  importFile: {
    en: 'Choose a .md, .html or .docx file of at most 5 MB, and split a long document into articles.',
    zh: '请选择不超过 5 MB 且未损坏的 .md、.html 或 .docx 文件；长文档请先拆分为多篇。',
  },
});
