// Plugins for markdown-it that render Markdown which is written for GitHub.
import { existsSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { BASE, PUBLIC_DIRECTORY, ROOT, SOURCE_URL, pageOf } from './project.js';

const RELATIVE_LINK = /^(?<path>[^:#]+)(?<fragment>#.*)?$/;

/** Leads a link to a file of the repository to its page, else to its Javadoc, else to the source repository. */
export function repositoryLinks(markdown) {
  markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
    const links = tokens.flatMap((token) => token.children ?? []).filter((token) => token.type === 'link_open');
    for (const link of links) {
      const { path, fragment = '' } = link.attrGet('href').match(RELATIVE_LINK)?.groups ?? {};
      if (path) {
        const document = relative(ROOT, env.realPath ?? env.path).replaceAll(sep, '/');
        const file = posix.join(posix.dirname(document), decodeURI(path));
        // A link to a missing file stays as it is, for the link check to report.
        if (existsSync(join(ROOT, file))) {
          redirect(link, file, fragment);
        }
      }
    }
  });
}

function redirect(link, file, fragment) {
  const javadoc = file.replace(/.*\/src\/main\/java\/(.*)\.java$/, 'javadoc/$1.html');
  if (file.endsWith('.md') && !file.includes('/src/')) {
    link.attrSet('href', `/${pageOf(file)}${fragment}`);
  } else if (javadoc !== file && existsSync(join(PUBLIC_DIRECTORY, javadoc))) {
    link.attrSet('href', BASE + javadoc);
    link.attrSet('target', '_self'); // bypasses the router, which knows only Markdown pages
  } else {
    link.attrSet('href', `${SOURCE_URL}/${file}${fragment}`);
  }
}

/** Renders a `mermaid` code block with the theme's component. */
export function mermaidDiagrams(markdown) {
  const renderCode = markdown.renderer.rules.fence;
  markdown.renderer.rules.fence = (tokens, index, ...rest) =>
    tokens[index].info.trim() === 'mermaid'
      ? `<MermaidDiagram source="${markdown.utils.escapeHtml(tokens[index].content)}" />\n`
      : renderCode(tokens, index, ...rest);
}

/** Keeps Vue from evaluating `{{ … }}` in inline code. */
export function literalInlineCode(markdown) {
  markdown.renderer.rules.code_inline = (tokens, index) =>
    `<code v-pre>${markdown.utils.escapeHtml(tokens[index].content)}</code>`;
}
