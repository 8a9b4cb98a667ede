// Settings of VitePress for the pages that `scripts/site/build-site.ts` has prepared in tools/site/out.

import { readFileSync } from 'node:fs';
import katex from '@vscode/markdown-it-katex';
import { defineConfig } from 'vitepress';
import { slugOf } from '../../../scripts/site/slug.mjs';

const read = (file) => JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'));
const { base, sidebar, repository, description } = read('../out/site.json');

/** Links to the playground from the time when it was the start page. */
const OLD_LINKS = `if (/^#(text|example)=/.test(location.hash)) location.replace('${base}playground/' + location.hash)`;

/** Text of the pages is never a template of Vue, and only the blocks that the build writes are HTML. */
function plainText(md) {
  const { fence } = md.renderer.rules;
  md.renderer.rules.fence = (tokens, i, ...rest) =>
    tokens[i].info === 'site-html' ? tokens[i].content : fence(tokens, i, ...rest);
  const render = md.renderer.render.bind(md.renderer);
  md.renderer.render = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
  md.disable(['html_block', 'html_inline']);
}

export default defineConfig({
  title: 'Syncline',
  description,
  lang: 'en',
  base,
  srcDir: 'out/pages',
  outDir: '../../out/site',
  cacheDir: 'out/cache',
  metaChunk: true,
  head: [
    ['link', { rel: 'icon', href: `${base}icon.png` }],
    ['script', {}, OLD_LINKS],
  ],
  markdown: {
    languages: [{ ...read('../../../syntaxes/syncline.tmLanguage.json'), name: 'syncline' }],
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    attrs: { disable: true },
    anchor: { slugify: slugOf },
    config: (md) => md.use(katex.default, { throwOnError: true }).use(plainText),
  },
  themeConfig: {
    logo: { src: '/icon.png', alt: '' },
    nav: [
      { text: 'Manual', link: '/manual' },
      { text: 'Gallery', link: '/evidence/gallery' },
      { text: 'Reference', link: '/reference/' },
      { text: 'Playground', link: '/playground/', target: '_self' },
    ],
    sidebar,
    outline: [2, 3],
    socialLinks: repository ? [{ icon: 'github', link: repository }] : [],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          // Guides come before the many pages of the reference.
          searchOptions: { boostDocument: (id) => (/\/(reference\/|diagnostics)/.test(id) ? 0.6 : 1) },
          options: {
            // Questions are typed as sentences. This function is copied into the page, so it has no outer names.
            processTerm: (term) =>
              /^(a|an|and|are|can|do|does|for|from|how|i|in|is|it|my|of|on|the|to|what|which|why|with)$/i.test(term)
                ? null
                : term.toLowerCase().replace(/(?<=..[^s])s$/, ''),
          },
        },
      },
    },
  },
});
