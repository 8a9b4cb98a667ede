/**
 * The web address of the project's repository. Its only source is `repository` in package.json, which a publisher sets.
 * This file is JavaScript, because the build scripts import it too.
 * @param {{ name: string, repository?: string | { url: string } }} manifest
 * @returns {string | undefined}
 */
export function repositoryOf({ repository }) {
  const url = typeof repository === 'object' ? repository.url : repository;
  return url?.replace(/^git\+|\.git$|\/$/g, '');
}
