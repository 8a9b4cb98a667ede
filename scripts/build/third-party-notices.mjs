// Collects the notices and licences of everything in the bundles, for the npm package and the extension: all packages
// from which esbuild has used a file, the data sets, and the font of PDF files.
import { existsSync, readdirSync, readFileSync } from 'node:fs';

const OWN_NOTICES = ['runtime/plugins/datasets/NOTICE.txt', 'runtime/charts/files/NOTICE.txt'];
const RULE = '-'.repeat(80);
const isNotice = (name) => /^(licen[cs]e|notice|copying)/i.test(name) && !/\.(js|ts|html)$/i.test(name);

/** `inputs`: the files that went into the bundles, as esbuild's metafiles name them. */
export function thirdPartyNotices(inputs) {
  const folders = new Set([...inputs].flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []));
  const packages = new Map([...folders].map(packageNotice));
  const texts = [...packages].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, text]) => text);
  return [
    'Syncline contains the following third-party software and data.',
    ...texts,
    ...OWN_NOTICES.map((file) => readFileSync(file, 'utf8').trim()),
  ].join(`\n\n${RULE}\n\n`);
}

/** Several copies of the same version have one entry. */
function packageNotice(folder) {
  const { name, version, license, author, homepage } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
  const files = existsSync(folder) ? readdirSync(folder).filter(isNotice).sort() : [];
  if (files.length === 0 && !license) throw new Error(`${folder} names no licence`);
  const by = typeof author === 'string' ? author : author?.name;
  const head = [`${name} ${version}`, `Licence: ${license ?? 'see below'}`, by && `Author: ${by}`, homepage];
  const texts = files.map((file) => readFileSync(`${folder}/${file}`, 'utf8').replaceAll('\r\n', '\n').trim());
  return [`${name}@${version}`, [head.filter(Boolean).join('\n'), ...texts].join('\n\n')];
}
