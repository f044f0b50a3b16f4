// The errors of a real peer, as the web app shows them in Spanish.
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { translatedWebModule } from '../../fixtures/parts/web-module.ts';

const { peer, core, music, data } = await startLonePeer(t);
const token = (await readFile(join(data, 'token'), 'utf8')).trim();
Object.defineProperty(globalThis, 'navigator', { value: { languages: ['es'] }, configurable: true });
const { errorText } = await translatedWebModule('locales/error-text.ts');

async function errorOf(route: string, body: object, { isLoggedIn = true } = {}): Promise<unknown> {
  const headers = { 'content-type': 'application/json', ...(isLoggedIn && { authorization: `Bearer ${token}` }) };
  const response = await fetch(`${peer.httpUrl}/api/${route}`, { method: 'POST', headers, body: JSON.stringify(body) });
  return ((await response.json()) as { error?: unknown }).error;
}

const shown = async (...request: Parameters<typeof errorOf>): Promise<string> => errorText(await errorOf(...request));

t.test('a reason and its values come beside the released code and message', async (t) => {
  t.strictSame(await errorOf('playlists', { profile: 'Anna', name: 'a'.repeat(129) }), {
    code: 'BAD_USAGE',
    message: 'a playlist name can have at most 128 characters',
    reason: 'tooLong',
    values: { max: 128 },
  });
  t.strictSame(await errorOf('folders/add', {}), { code: 'BAD_USAGE', message: 'path is missing' });
});

t.test('mistakes in the forms for folders, disks, restoring and replacing are explained', async (t) => {
  const file = join(music, '0.wav');
  const inner = join(music, 'Jazz');
  await mkdir(inner);
  t.match(await shown('folders/add', { path: 'Music' }), 'Esa ruta no está completa');
  t.match(await shown('folders/add', { path: file }), 'Eso no es una carpeta');
  for (const route of ['folders/add', 'inbox'])
    for (const path of [data, join(data, 'db')]) t.match(await shown(route, { path }), 'sus propios datos');
  t.notMatch((await readdir(data)).join(), 'uploads', 'nothing is created in the data folder');
  t.match(await shown('folders/remove', { path: inner }), 'Quita antes esa carpeta');
  t.match(await shown('storage/disks', { folder: join(data, 'token', 'disk') }), '(no es una carpeta)');
  t.match(await shown('backup/restore', { file: btoa('a shopping list') }), 'No se ha cambiado nada');
  t.match(await shown('restore', { inPlace: true }), 'No queda nada por recuperar');
  t.match(await shown('replacement', { peer: core.id, to: inner }), 'Solo se puede sustituir');
});

t.test("a station's wrong website is not blamed on its address", async (t) => {
  const station = { name: 'FM', url: 'http://127.0.0.1/stream', homePage: 'radio.example' };
  t.match(await errorOf('stations', station), { message: /^invalid website: / });
  t.match(await shown('stations', station), 'El sitio web debe empezar');
  t.notMatch(await shown('stations', { ...station, url: 'radio.example' }), /sitio web|website/);
});

t.test('errors about logins say what to do in the app', async (t) => {
  const anna = { name: 'Anna', password: 'a long password' };
  t.match(await shown('folders/add', { path: music }, { isLoggedIn: false }), 'en el propio ordenador');
  t.match(await shown('users/add', anna), 'haz que tu casa sea privada');
  await core.network.close({ newKey: false });
  t.match(await shown('users/add', { ...anna, password: 'short' }), 'al menos 8 caracteres');
});
