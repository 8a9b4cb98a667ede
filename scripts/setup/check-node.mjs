// Ends the process with a message if its Node is too old for the tools that build and test Syncline. Scripts import
// this module first. The built product runs on the older versions in `engines` of package.json.

const [major, minor] = process.versions.node.split('.').map(Number);
// These versions can `require` ES modules, which Mocha needs.
const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22;

if (!isSupported) {
  console.error(
    `error: building and testing Syncline need Node 20.19, 22.12 or newer, found ${process.versions.node}; ` +
      'get it from https://nodejs.org/en/download',
  );
  process.exit(1);
}
