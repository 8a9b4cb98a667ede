/** The files that a document depends on: its imports, direct or not, and the data files that any of them names. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { type LangiumDocument, type LangiumDocuments, URI, UriUtils } from 'langium';
import type { Catalog } from '../runtime/api/descriptor.ts';
import type { RunInput } from '../runtime/api/run-input.ts';
import { type FileTexts, fileTextsOf, modulesOfModel, pathsOfData } from './data-files.ts';
import { withImports } from './with-imports.ts';

/** Longer data files are recorded by their hash, because every stored run has a copy. */
const MOST_CHARACTERS = 100_000;

/** By the files of a document, which stay the same object until one changes, and by address. */
const hashes = new WeakMap<FileTexts, Map<string, string>>();

/** Imports first. Files that are missing or unreadable are left out. */
export function documentInputs(main: LangiumDocument, documents: LangiumDocuments, catalog: Catalog): RunInput[] {
  const pathOf = (uri: URI): string => UriUtils.relative(UriUtils.dirname(main.uri), uri);
  const all = withImports(main, documents);
  const inputs = new Map<string, RunInput>();
  for (const { uri, textDocument } of all.slice(1))
    inputs.set(String(uri), { path: pathOf(uri), role: 'import', text: textDocument.getText() });
  for (const document of all) {
    const texts = fileTextsOf(document);
    if (!texts?.size) continue;
    for (const { uri, param } of pathsOfData(document, catalog)) {
      const text = texts.get(String(uri));
      if (typeof text !== 'string') continue;
      // The values of these parameters are encoded, or refer to the file.
      const isText =
        !param?.isBinary && !param?.isLarge && !param?.digest && !param?.isTorch && text.length <= MOST_CHARACTERS;
      const content = isText ? { text } : { hash: hashOf(texts, String(uri), text) };
      const modules = Object.entries(modulesOfModel(document, String(uri)) ?? {}).map(([url, hash]) => [
        pathOf(URI.parse(url)),
        hash,
      ]);
      inputs.set(String(uri), {
        path: pathOf(uri),
        role: 'data',
        ...content,
        ...(modules.length > 1 && { modules: Object.fromEntries(modules) }),
      });
    }
  }
  return [...inputs.values()];
}

function hashOf(texts: FileTexts, address: string, text: string): string {
  const known = hashes.get(texts) ?? new Map<string, string>();
  const hash = known.get(address) ?? bytesToHex(sha256(utf8ToBytes(text)));
  hashes.set(texts, known.set(address, hash));
  return hash;
}
