/** Knowledge base and call notes: Chinese translations of the validation hints. */
export const KNOWLEDGE_FIXES: Readonly<Record<string, string>> = {
  'Enter a category of at most 40 characters.': '请填写分类，不超过 40 个字。',
  "Use the ID of one of the article's versions.": '请使用该文章某个版本的编号。',
  'Use an article ID of at most 40 characters from a-z, 0-9 and "-".':
    '文章编号不超过 40 位，只能用 a-z、0-9 和“-”。',
  'Enter a title of at most 120 characters.': '请填写标题，不超过 120 个字。',
  'Enter keywords of at most 200 characters in total.': '关键词总共不超过 200 个字。',
  'Enter the text of the article, and split it if it is very long.': '请填写正文；内容过长时请拆分为多篇。',
  'Enter a date from today onwards, or leave it empty.': '请填写今天或以后的日期（如 2030-12-31），或留空。',
  'Enter at most 100 characters to search for.': '搜索内容不超过 100 个字。',
  'Choose one of the article lists.': '请选择文章列表。',
  'Enter a page number.': '请填写页码。',
  'Enter at most 500 characters of the conversation.': '通话内容不超过 500 个字。',
  'Choose a .md, .html, .docx or .csv file of at most 5 MB.':
    '请选择不超过 5 MB 且未损坏的 .md、.html、.docx 或 .csv 文件。',
  'Choose submit, approve, reject, discard or withdraw.': '请选择提交、通过、退回、作废或下架。',
  'Give a reason of at most 500 characters.': '请填写原因，不超过 500 个字。',
  'Import at most 200 articles per file.': '每个文件最多导入 200 篇文章。',
  'Use a new UUID for each note.': '每条小结请使用新的 UUID。',
};
