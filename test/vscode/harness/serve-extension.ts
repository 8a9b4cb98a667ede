/** Makes a workbench load the packaged extension from a web address, as vscode.dev does. The server is on loopback. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { escapeMarkup } from '../../../runtime/base/text/markup.ts';

/** `npm run package` leaves the files of the package in `out/vsix`. */
const PLACE = { root: 'out', path: '/vsix' };
const TYPES: Readonly<Record<string, string>> = { '.js': 'text/javascript', '.svg': 'image/svg+xml' };

/** To be called before the workbench loads. The server ends with the page. */
export async function serveExtension(page: Page): Promise<void> {
  const server = createServer(async (request, response) => {
    const file = path.join(PLACE.root, new URL(request.url ?? '/', 'http://127.0.0.1').pathname);
    const content = await readFile(file).catch(() => undefined);
    const headers = { 'access-control-allow-origin': '*', 'content-type': TYPES[path.extname(file)] ?? 'text/plain' };
    response.writeHead(content ? 200 : 404, headers).end(content);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  page.once('close', () => server.close());
  const authority = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const setting = `"additionalBuiltinExtensions":${JSON.stringify([{ scheme: 'http', authority, path: PLACE.path }])},`;

  // A page whose text was replaced no longer counts as one from loopback.
  await page.context().grantPermissions(['local-network-access']);
  await page.route(/\/\?folder=/, async (route) => {
    const response = await route.fetch();
    const html = await response.text();
    const body = html.replace(/web-configuration" data-settings="\{/, (start) => start + escapeMarkup(setting));
    // The workbench allows any server with HTTPS, which this one lacks. The policies of panels stay as they are.
    const headers = response.headers();
    const policy = headers['content-security-policy'].replace(/(?:connect|img)-src/g, `$& http://${authority}`);
    await route.fulfill({ response, body, headers: { ...headers, 'content-security-policy': policy } });
  });
}
