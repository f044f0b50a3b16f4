import type { Texts } from '../en/types.ts';
import { counted } from './intl.ts';

export const books: Texts['books'] = {
  count: counted({ one: 'libro', other: 'libros' }),
  chapters: counted({ one: 'capítulo', other: 'capítulos' }),
  episodes: counted({ one: 'episodio', other: 'episodios' }),
  inPart: (part, title) => `Parte ${part} · ${title}`,
  chaptersLeftOut: (chapters) =>
    `Un archivo tiene demasiados capítulos, así que la lista omite ${chapters}, pero el libro se reproduce entero.`,
  episodeList: 'Episodios',
  continue: 'Continuar',
  playAgain: 'Volver a escuchar',
  markedFinished: 'Marcado como terminado',
  markFinished: 'Marcar como terminado',
  markUnfinished: 'Marcar como no terminado',
  like: 'Me gusta este libro',
  filter: 'Filtrar libros',
  byAuthor: 'Por autor',
  unfinished: 'Seguir escuchando',
  podcasts: 'Pódcast',
  otherBooks: 'Otros libros',
  number: (part) => `Libro ${part}`,
  numberIn: (part) => `Libro ${part} de`,
  partOf: 'Parte de',
  none: 'Aún no hay libros',
  noneLiked: 'Aún no has marcado ningún libro',
  noneMore: 'Aquí aparecerán los audiolibros y pódcast de todos tus ordenadores.',
};
