// Tests leave the finished points of whoever runs them alone: processes that they start keep none, unless a test names a folder.
process.env.SYNCLINE_CACHE = 'off';
// Except for their compiled code, which halves the time to start one.
process.env.SYNCLINE_CODE_CACHE = require('node:path').resolve('out/compiled');
// The language server gives plugins 1 s for a call, which a busy machine can exceed. This is `HANG_LIMIT`.
process.env.SYNCLINE_EDITOR_PLUGIN_SECONDS = '300';
