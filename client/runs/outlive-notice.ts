/** Tells how long a run survives its window, which depends on where the extension runs. */

/** By `vscode.env.remoteName`: what follows the name of the experiment. */
const IN_REMOTES: Readonly<Record<string, string>> = {
  // The default of `shutdownAction` in the dev container specification.
  'dev-container':
    'keeps running if you reload this window. Closing the window stops the container and the run, unless devcontainer.json has "shutdownAction": "none".',
  codespaces: 'keeps running if you close this window, until the codespace stops after its idle timeout.',
  wsl: 'keeps running if you close this window, until WSL shuts down. Keep a WSL terminal open to prevent that.',
};
/** The run is a process of the editor's executable, and `wait_or_kill` of inno-updater ends all of these. */
const ON_WINDOWS = 'keeps running if you close this window, but an update of VS Code ends it.';
const ELSEWHERE = 'keeps running if you close this window.';

/** `place` names the case, so that each of its notices is shown once. It is empty for the usual case. */
export function outliveNotice(
  experiment: string,
  remoteName: string | undefined,
  platform: string,
): { readonly place: string; readonly message: string } {
  if (remoteName !== undefined && Object.hasOwn(IN_REMOTES, remoteName))
    return { place: remoteName, message: `${experiment} ${IN_REMOTES[remoteName]} ${CONTINUES}` };
  if (platform === 'win32') return { place: platform, message: `${experiment} ${ON_WINDOWS} ${CONTINUES}` };
  return { place: '', message: `${experiment} ${ELSEWHERE} The next window shows it again.` };
}

const CONTINUES = 'The next window shows it again, and can continue it.';
