// Text for the This computer section of Settings.
import { inLanguage } from '../../i18n/language.ts';

const en = {
  title: 'This computer',
  name: 'Computer name',
  rename: 'Rename',
  renamed: (name: string): string => `Renamed to ${name}`,
  speaker: 'Use as a speaker',
  speakerMore: 'Anyone in the house can play music through this computer, even with no browser open.',
  needsMpv: 'A speaker needs mpv. Install it as shown below, then try again.',
  speakerProblem: (why: string): string => `The speaker reported a problem: ${why}`,
  output: 'Audio output',
  defaultOutput: 'System default',
  purpose: {
    ffmpeg: 'Converts songs for music apps, and analyses more formats for recommendations.',
    mpv: 'Lets this computer be a speaker.',
  },
  installed: 'Installed',
  missing: 'Not installed',
  install: 'To install it, run:',
  download: 'Download it',
  addToPath: 'Then add its folder to the PATH and restart spotify-peer.',
};
export const computer = inLanguage({
  en,
  es: {
    title: 'Este ordenador',
    name: 'Nombre del ordenador',
    rename: 'Cambiar nombre',
    renamed: (name) => `Ahora se llama ${name}`,
    speaker: 'Usar como altavoz',
    speakerMore: 'Cualquiera en casa puede reproducir música en este ordenador, aunque no haya un navegador abierto.',
    needsMpv: 'Un altavoz necesita mpv. Instálalo como se indica abajo y vuelve a intentarlo.',
    speakerProblem: (why) => `El altavoz ha tenido un problema: ${why}`,
    output: 'Salida de audio',
    defaultOutput: 'Predeterminada del sistema',
    purpose: {
      ffmpeg: 'Convierte canciones para las apps de música y analiza más formatos para las recomendaciones.',
      mpv: 'Permite usar este ordenador como altavoz.',
    },
    installed: 'Instalado',
    missing: 'No instalado',
    install: 'Para instalarlo, ejecuta:',
    download: 'Descárgalo',
    addToPath: 'Después añade su carpeta al PATH y reinicia spotify-peer.',
  } satisfies typeof en,
});
