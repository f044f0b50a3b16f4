import type { Texts } from '../en/types.ts';
import { number, plural } from './intl.ts';

export const party: Texts['party'] = {
  title: 'Fiesta',
  begin: 'Empezar una fiesta',
  goThere: 'Ir a la fiesta',
  isOn: 'Hay una fiesta en marcha',
  paused: 'La fiesta está en pausa',
  enterTitle: 'Únete a la fiesta',
  isAdded: (songs) =>
    plural(songs, { one: 'Añadida a la fiesta', other: `${number(songs)} canciones añadidas a la fiesta` }),
  votesDecide: 'Durante una fiesta, los votos deciden el orden.',
  ended: 'La fiesta ha terminado',
};
