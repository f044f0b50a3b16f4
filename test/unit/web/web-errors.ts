// The error messages of the web app, in both languages.
import t from 'tap';
import { type Message, runHere, runOn, say, THIS_COMPUTER } from '../../../lib/advice.ts';
import { PeerError } from '../../../lib/errors.ts';
import { httpErrorOf } from '../../../peer/http/errors.ts';
import { diskProblem, reasonOf } from '../../../storage/disks/disk-error.ts';
import { translatedWebModule, webModule } from '../../fixtures/parts/web-module.ts';

const setLanguage = (language: string) =>
  Object.defineProperty(globalThis, 'navigator', { value: { languages: [language] }, configurable: true });

const refusal = (message: Message) => httpErrorOf(new PeerError('BAD_USAGE', message)).body.error;

const CASES = [
  {
    error: { code: 'NOT_FOUND', message: 'no playlist has the ID 1234' },
    en: 'Couldn’t find that. It may have been removed.',
    es: 'No se ha encontrado. Puede que se haya eliminado.',
  },
  {
    error: { code: 'FORBIDDEN', message: 'only owners can do this' },
    en: 'Only owners can do this.',
    es: 'No tienes permiso para hacer eso.',
  },
  {
    error: { code: 'FORBIDDEN', message: 'wrong name or password', reason: 'wrongLogin' },
    en: 'Incorrect name or password.',
    es: 'El nombre o la contraseña son incorrectos.',
  },
  {
    error: { code: 'TOO_LARGE', message: 'the limit is 400 songs', reason: 'fromANewerVersion' },
    en: 'The limit is 400 songs.',
    es: 'Se ha superado el límite. (The limit is 400 songs.)',
  },
  {
    error: refusal(say`${THIS_COMPUTER} has no such audio output`),
    en: 'The computer has no such audio output.',
    es: 'Revisa los datos y vuelve a intentarlo. (The computer has no such audio output.)',
  },
  {
    error: { code: 'FROM_A_NEWER_VERSION', message: 'something new' },
    en: 'Something went wrong. Try again.',
    es: 'Algo ha salido mal. Vuelve a intentarlo.',
  },
];

for (const language of ['en', 'es'] as const) {
  t.test(`errors are explained by their reason, or else by their code (${language})`, async (t) => {
    setLanguage(language);
    t.teardown(() => Reflect.deleteProperty(globalThis, 'navigator'));
    const { errorText } = await translatedWebModule('locales/error-text.ts');
    for (const { error, ...expected } of CASES) t.equal(errorText(error), expected[language]);
    t.match(errorText(refusal(say`${THIS_COMPUTER} is busy`), 'iMac $&'), 'iMac $& is busy.');
    t.match(
      errorText(refusal(say`no "this computer"; ${runHere('pin')}, or ${runOn('nas', 'doctor')}`), 'iMac'),
      'No "this computer"; run this on iMac: spotify-peer pin, or run this on nas: spotify-peer doctor.',
    );
  });
}

t.test('the failure of a disk is translated, and an unknown one is kept', async (t) => {
  const { diskFailure } = await webModule('locales/es/errors.ts');
  t.equal(diskFailure(reasonOf({ code: 'EROFS' })), 'el disco es de solo lectura');
  t.equal(diskFailure(diskProblem('write to', '/permission denied', { code: 'ENOSPC' })), 'el disco está lleno');
  t.equal(diskFailure('something new'), 'something new');
});
