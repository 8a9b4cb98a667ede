// Converts a page of the repository for the extension, which has no other files: pictures and links lead to the
// repository, and are left out if there is none. The stores refuse pictures inside the text.
import path from 'node:path';
import { repositoryOf } from '../../runtime/base/text/repository.mjs';

const LINK = /(!?)\[((?:[^[\]]|!?\[[^\]]*\])*)\]\(([^()\s]+)\)/g;

/** `file` is the path of the page, to which its links are relative. */
export function readmeOfPage(markdown, file, manifest) {
  return markdown.replace(LINK, (whole, isPicture, text, target) => {
    if (/^(\w+:|#)/.test(target)) return whole;
    const home = repositoryOf(manifest);
    if (!home) return isPicture ? '' : text;
    const root = `${home}/${isPicture ? 'raw' : 'blob'}/v${manifest.version}/`;
    const { href } = new URL(target, root + path.posix.join('.', file));
    return `${isPicture}[${text}](${href})`;
  });
}
