import { posix } from 'node:path';
import { pageOf, read } from './project.js';

/** A heading below the title, or a list item that starts with a link to a page. */
const HEADING_OR_ITEM = /^#{2,} (?<heading>.*)|^- \[(?<text>[^\]]+)\]\((?<target>[^)#]+\.md)\)/gm;

export const linkTo = (file) => `/${pageOf(file).replace(/(index)?\.md$/, '')}`;

/** Returns a sidebar with a group for each heading of an entry page that has a list of pages. */
export function sidebarOf(title, entryPage) {
  const groups = [];
  for (const match of read(entryPage).matchAll(HEADING_OR_ITEM)) {
    const { heading, text, target } = match.groups;
    if (heading) {
      groups.push({ text: heading, collapsed: false, items: [] });
    } else {
      const link = linkTo(posix.join(posix.dirname(entryPage), target));
      groups.at(-1)?.items.push({ text: text.replaceAll('`', ''), link });
    }
  }
  return [{ text: title, link: linkTo(entryPage) }, ...groups.filter((group) => group.items.length > 0)];
}
