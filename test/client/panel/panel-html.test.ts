import assert from 'node:assert/strict';
import { panelHtml } from '../../../client/panel/panel-html.ts';

const page = {
  title: 'bandwidth results',
  cspSource: "'self' https://*.vscode-cdn.net",
  scriptUri: 'https://file%2B.vscode-resource.vscode-cdn.net/c%3A/ext/dist/webview.js',
  style: 'p { margin: 0 }',
  nonce: 'abc',
};

describe('the page of the panel', () => {
  it('allows only its own style sheet and script', () => {
    const html = panelHtml(page);
    const [, policy] = /content="(default-src[^"]*)"/.exec(html)!;
    const directives = policy.replaceAll('&#39;', "'").split('; ');
    const script = 'script-src https://*.vscode-cdn.net/c%3A/ext/dist/webview.js';
    assert.deepEqual(directives, ["default-src 'none'", "style-src 'nonce-abc'", script]);
    assert.ok(html.includes('<style nonce="abc">p { margin: 0 }</style>'));
    assert.ok(html.includes(`<script src="${page.scriptUri}"></script>`));
  });

  it('allows its script if the extension comes from a web address', () => {
    const folder = 'https://extensions.example/syncline/1.0.0/';
    const scriptUri = `${folder}dist/webview.js`;
    const html = panelHtml({ ...page, cspSource: `${folder} ${page.cspSource}`, scriptUri });
    assert.equal(/script-src ([^"]*)/.exec(html)?.[1], scriptUri);
  });

  it('escapes markup in names', () => {
    const html = panelHtml({ ...page, title: '</title><script>alert(1)</script>' });
    assert.ok(html.includes('<title>&lt;/title&gt;&lt;script&gt;alert(1)&lt;/script&gt;</title>'));
    assert.equal(html.match(/<script/g)?.length, 1);
  });

  it('contains the first view as data, with any names', () => {
    const first = JSON.stringify({ experiment: '</script><script>alert(1)</script>' });
    const [, data] = /<script type="application\/json" id="first">(.*)<\/script>\n<script src/.exec(
      panelHtml({ ...page, first }),
    )!;
    assert.deepEqual(JSON.parse(data), JSON.parse(first));
    assert.ok(!data.includes('<'));
  });

  it('escapes end tags in the style sheet', () => {
    const html = panelHtml({ ...page, style: 'p::before { content: "</style>" }' });
    assert.ok(html.includes('content: "<\\/style>"'));
    assert.equal(html.match(/<\/style>/g)?.length, 1);
  });
});
