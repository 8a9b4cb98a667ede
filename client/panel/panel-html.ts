/**
 * The page that a panel loads: one style sheet, its scripts, and what they begin with. Its content security
 * policy allows these and nothing else: no other script of the extension, no image, no connection.
 */
import { escapeMarkup } from '../../runtime/base/text/markup.ts';

export interface PanelPage {
  readonly title: string;
  /** The source expression of VS Code for the files of the webview. */
  readonly cspSource: string;
  readonly scriptUri: string;
  /** Scripts that the first one loads on demand. */
  readonly lazyScriptUris?: readonly string[];
  /** The text of the style sheet. */
  readonly style: string;
  /** A new value for each page; only the style sheet with it is used. */
  readonly nonce: string;
  /** JSON in the element `first`. */
  readonly first?: string;
}

export function panelHtml({
  title,
  cspSource,
  scriptUri,
  lazyScriptUris = [],
  style,
  nonce,
  first,
}: PanelPage): string {
  const scripts = [scriptUri, ...lazyScriptUris].map((uri) => sourceOf(uri, cspSource));
  const policy = `default-src 'none'; style-src 'nonce-${nonce}'; script-src ${scripts.join(' ')}`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${escapeMarkup(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<style nonce="${escapeMarkup(nonce)}">${style.replaceAll('</', '<\\/')}</style>
<title>${escapeMarkup(title)}</title>
</head>
<body>
${first === undefined ? '' : dataElement(first)}<script src="${escapeMarkup(scriptUri)}"></script>
</body>
</html>
`;
}

/**
 * Allows the script by its address: browsers keep compiled scripts for the next page, but not those with a nonce, and
 * compiling takes as long as drawing a chart. The host is that of VS Code's expression, because a policy cannot contain
 * the encoded characters of the actual one. For an extension from a web address, as on vscode.dev, the expression has
 * the address of its folder, and the script is loaded from there.
 */
function sourceOf(scriptUri: string, cspSource: string): string {
  const path = scriptUri.replace(/^[a-z-]+:\/\/[^/]*/, '');
  const hosts = cspSource.split(' ').filter((source) => !source.startsWith("'"));
  if (hosts.some((source) => source.endsWith('/') && scriptUri.startsWith(source))) return scriptUri;
  return hosts.map((host) => `${host}${path}`).join(' ');
}

/** `<` is escaped, so that no text in the data ends the element. */
const dataElement = (json: string): string =>
  `<script type="application/json" id="first">${json.replaceAll('<', '\\u003c')}</script>\n`;

export const freshNonce = (): string => crypto.randomUUID().replaceAll('-', '');
