// The ffmpeg of the Windows downloads has only the listed parts, so the code may ask for no others.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cut, FORMATS } from '../../../peer/streaming/ffmpeg/formats.ts';
import { FFMPEG_PARTS as parts } from '../../../scripts/package/ffmpeg-parts.ts';
import { DEMUXERS } from '../../../storage/sound/decode-by-ffmpeg.ts';

const allFilters = spawnSync('ffmpeg', ['-filters'], { encoding: 'utf8' }).stdout;

const sources = ['peer', 'storage']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name))))
  .filter((path) => path.endsWith('.ts'))
  .map((path) => readFileSync(path, 'utf8'))
  .filter((text) => /'-(i|f|af|c:a|filter\w*)'/.test(text));
// The options for a copied stream are put together from a table.
const copied = parts.decoder.concat(parts.demuxer).map((codec: string) => `'${cut(codec)?.options.join("', '")}'`);
const code = [...sources, ...copied].join('\n');

const valuesOf = (option: string) =>
  [...code.matchAll(new RegExp(`'${option}', '([\\w,]+)'`, 'g'))].flatMap(([, value]) => value!.split(','));
const unlisted = (used: string[], listed: readonly string[]) =>
  used.filter((name) => !listed.includes(name) && !listed.includes(`pcm_${name}`));

t.test('the code uses only the listed formats, encoders and protocols', async (t) => {
  const formats = Object.values(FORMATS);
  for (const [option, more, listed] of [
    ['-f', formats.map(({ muxer }) => muxer), [...parts.muxer, ...parts.indev]],
    ['-c:a', formats.map(({ encoder }) => encoder), [...parts.encoder, 'copy']],
    ['-format_whitelist', DEMUXERS.split(','), parts.demuxer],
    ['-protocol_whitelist', [], parts.protocol],
  ] as const) {
    t.not(valuesOf(option).length, 0, `${option} is found`);
    t.strictSame(unlisted([...valuesOf(option), ...more], listed), [], option);
  }
});

t.test('the code uses only the listed filters', { skip: !allFilters && 'ffmpeg is not installed' }, async (t) => {
  const known = Array.from(allFilters.matchAll(/(\w+) +[AN|]+->[AN]/g), ([, name]) => name!);
  const used = known.filter((name) => new RegExp(`['\`,}\\]]${name}[='\`,]`).test(code));
  t.ok(used.includes('ebur128'));
  t.strictSame(unlisted(used, parts.filter), []);
});
