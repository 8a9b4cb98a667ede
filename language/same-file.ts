/**
 * Recognizes a file that is reached through a symbolic link. Each path keeps its own document, because the paths in a
 * file are relative to the path that led to it. These documents share their text, their declarations and their references.
 */
import { type AstNode, AstUtils, type FileSystemProvider, type LangiumDocument, type URI } from 'langium';

/** The address of a file without symbolic links; `undefined` if it does not exist. */
export type ResolveLinks = (uri: string) => string | undefined;

const fileSystems = new WeakMap<FileSystemProvider, { resolve: ResolveLinks; known: Map<string, string> }>();
const realAddresses = new WeakMap<LangiumDocument, string>();

/** Without this call, different paths are different files. */
export function useLinks(files: FileSystemProvider, resolve: ResolveLinks): void {
  fileSystems.set(files, { resolve, known: new Map() });
}

/** `refresh` asks the file system again. A deleted file keeps its last address. */
export function realAddress(files: FileSystemProvider, uri: URI, refresh = false): string {
  const address = uri.toString();
  const { resolve, known } = fileSystems.get(files) ?? {};
  const before = known?.get(address);
  const found = before && !refresh ? before : (resolve?.(address) ?? before);
  if (found) known?.set(address, found);
  return found ?? address;
}

/** Must be called when a document is built. */
export function noteRealAddress(files: FileSystemProvider, document: LangiumDocument): void {
  realAddresses.set(document, realAddress(files, document.uri, !realAddresses.has(document)));
}

/** Two open editors of one file can have different texts, and then count as different files. */
function isSameFile(a: LangiumDocument, b: LangiumDocument): boolean {
  if (a === b) return true;
  const address = realAddresses.get(a);
  return address !== undefined && address === realAddresses.get(b) && textOf(a) === textOf(b);
}

const textOf = ({ parseResult }: LangiumDocument): string | undefined => parseResult.value.$cstNode?.root.fullText;

/** All documents of the same file, including this one. Those without a link in their path come first. */
export function documentsOfFile(document: LangiumDocument, all: readonly LangiumDocument[]): LangiumDocument[] {
  const isLinked = (one: LangiumDocument): number => Number(realAddresses.get(one) !== one.uri.toString());
  return all.filter((one) => isSameFile(document, one)).sort((a, b) => isLinked(a) - isLinked(b));
}

export const isSameDeclaration = (a: AstNode, b: AstNode): boolean =>
  a === b || (a.$containerIndex === b.$containerIndex && isSameFile(AstUtils.getDocument(a), AstUtils.getDocument(b)));
