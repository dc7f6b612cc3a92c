// The documentation site: every Markdown file of the repository, outside the src folders. Build it with .ci/site.
import { join } from 'node:path';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { licenseTexts } from './licenses.js';
import { findDeadLinks } from './link-check.js';
import { literalInlineCode, mermaidDiagrams, repositoryLinks } from './markdown.js';
import { BASE, DOCS, PUBLIC_DIRECTORY, ROOT, SOURCE_URL, VERSION, pageOf } from './project.js';
import { linkTo, sidebarOf } from './sidebar.js';

const HOME_PAGE = `${DOCS}/README.md`;
const TUTORIALS = [
  ['Developers', `${DOCS}/start/quickstart.md`],
  ['Integrators', `${DOCS}/run/tutorial.md`],
  ['Researchers', `${DOCS}/extend/tutorial.md`],
];
const EXAMPLES = ['Examples', 'examples/municipality/README.md'];

/** The Javadoc tool of JDK 17 writes this link, but not its anchor. */
const JAVADOC_BUG = `${BASE}javadoc/constant-values.html: #org.tallystick`;

/** Ranks the guides above the reference and the examples. Runs in the browser, so it can use nothing else of this file. */
const boostDocument = (address) => (/\/(start|run|features|extend)\/[^/]*$/.test(address) ? 1.5 : 1);

export default defineConfig({
  title: 'Tallystick',
  description: 'An embeddable blockchain library for Java',
  head: [['link', { rel: 'icon', href: `${BASE}icon.svg` }]],
  base: BASE,
  srcDir: ROOT,
  srcExclude: ['**/src/**', '**/target/**'],
  outDir: join(ROOT, 'target/site'),
  cacheDir: join(ROOT, 'target/site-build/cache'),
  rewrites: pageOf,
  metaChunk: true,
  buildConcurrency: 1, // keeps the order of the search index, and so the output, reproducible
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    attrs: { disable: true },
    config: (markdown) => markdown.use(repositoryLinks).use(mermaidDiagrams).use(literalInlineCode),
  },
  vite: {
    publicDir: PUBLIC_DIRECTORY,
    plugins: [licenseTexts],
    // The pages are outside this package, so they would not find its Vue.
    resolve: {
      alias: [{ find: /^vue(\/server-renderer)?$/, replacement: join(ROOT, DOCS, 'site/node_modules/vue$1') }],
    },
    build: { chunkSizeWarningLimit: 4000 }, // kB; the search index is one chunk, loaded on the first search
  },
  themeConfig: {
    logo: '/icon.svg',
    search: { provider: 'local', options: { detailedView: true, miniSearch: { searchOptions: { boostDocument } } } },
    outline: [2, 3],
    nav: [
      ...TUTORIALS.map(([text, page]) => ({ text, link: linkTo(page) })),
      { text: 'Javadoc', link: '/javadoc/index.html', target: '_self' },
      {
        text: VERSION,
        items: [
          { text: EXAMPLES[0], link: linkTo(EXAMPLES[1]) },
          { text: 'Changelog', link: linkTo('CHANGELOG.md') },
          { text: 'Source', link: SOURCE_URL },
        ],
      },
    ],
    sidebar: {
      [linkTo(EXAMPLES[1])]: sidebarOf(...EXAMPLES),
      '/': sidebarOf('Home', HOME_PAGE),
    },
  },
  ignoreDeadLinks: true, // VitePress checks neither anchors nor the Javadoc; buildEnd does
  buildEnd({ outDir }) {
    const deadLinks = findDeadLinks(outDir, BASE).filter((link) => link !== JAVADOC_BUG);
    if (deadLinks.length > 0) {
      throw new Error(`Dead links, or resources on other hosts:\n${deadLinks.join('\n')}`);
    }
  },
});
