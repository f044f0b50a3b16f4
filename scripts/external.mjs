// Packages that stay outside the bundle and are loaded from node_modules at run time.
export const EXTERNAL = [
  // Native code. cbor-extract and sharp are optional.
  'classic-level',
  'cbor-extract',
  'sharp',
  // The audio decoders contain LGPL code (mpg123, codec-parser), which users must be able to replace, and compiled C
  // libraries with licences of their own. They are only loaded to analyse songs and to play cue sheets.
  '@wasm-audio-decoders/flac',
  '@wasm-audio-decoders/ogg-vorbis',
  'mpg123-decoder',
  'opus-decoder',
  // lib/text/decode.ts loads these only for text that isn't Unicode, and can't wait for `import()`.
  'iconv-lite',
  'jschardet',
  // `debug` uses this if it happens to be installed, and only development tools install it.
  'supports-color',
];
