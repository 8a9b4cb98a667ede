// Plugin for esbuild that replaces the Brotli decoder of hyparquet-compressors by that of Node. Its dictionary adds 75
// kB to each packed bundle.

export const brotliOfNode = {
  name: 'brotli-of-node',
  setup(build) {
    build.onLoad({ filter: /hyparquet-compressors[\\/]src[\\/]brotli\.js$/ }, () => ({
      contents: `import { brotliDecompressSync } from 'node:zlib';
export const decompressBrotli = (input) => new Uint8Array(brotliDecompressSync(input));`,
    }));
  },
};
