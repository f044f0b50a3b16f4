// Builds the Windows installer, and the launcher that its Start menu entry runs, with NSIS.
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import sharp from 'sharp';
import { FILES, manifest, run } from './tools.ts';

const ICON_PIXELS = 192;

/** The web app's icon, as an icon file that holds one PNG picture. Windows needs that to have 32 bits. */
async function icon(): Promise<Buffer> {
  const picture = await sharp(`web/public/icon-${ICON_PIXELS}.png`).ensureAlpha().png({ palette: false }).toBuffer();
  const header = Buffer.alloc(22);
  header.set([0, 0, 1, 0, 1, 0, ICON_PIXELS, ICON_PIXELS, 0, 0, 1, 0, 32, 0]);
  header.writeUInt32LE(picture.length, 14);
  header.writeUInt32LE(header.length, 18);
  return Buffer.concat([header, picture]);
}

/** @returns the path of the setup file */
export async function buildSetup(folder: string, { scratch, out }: { scratch: string; out: string }): Promise<string> {
  const values = {
    VERSION: manifest.version,
    FOLDER: folder,
    ICON: join(scratch, 'icon.ico'),
    LAUNCHER: join(scratch, 'Open spotify-peer.exe'),
    SETUP: join(out, `${basename(folder)}-setup.exe`),
  };
  writeFileSync(values.ICON, await icon());
  const options = ['-WX', '-V2', ...Object.entries(values).map(([name, value]) => `-D${name}=${value}`)];
  for (const script of ['launcher.nsi', 'setup.nsi']) run('makensis', [...options, join(FILES, 'setup', script)]);
  return values.SETUP;
}
