import type { Texts } from '../en/types.ts';

export const browse: Texts['browse'] = {
  title: 'Explorar',
  by: 'Explorar la biblioteca',
  genre: 'Género',
  decade: 'Década',
  decades: 'Décadas',
  composers: 'Compositores',
  filterComposers: 'Filtrar compositores',
  noDecades: 'Aún no hay décadas',
  noComposers: 'Aún no hay compositores',
  fromTags: 'Se leen de las etiquetas de tus archivos de música.',
  composerGone: 'Compositor no encontrado',
  reshuffle: 'Nuevo orden aleatorio',
  noneFit: 'Ningún álbum coincide con estos filtros',
  noneFitMore: 'Quita un filtro para ver más.',
  folders: 'Carpetas',
  subfolders: 'Subcarpetas',
  parents: 'Carpetas superiores',
  noFolders: 'Aún no se muestra ninguna carpeta',
  noFoldersMore:
    'Los nombres de tus carpetas y archivos son privados hasta que muestres una carpeta de música en su ordenador.',
  chooseFolders: 'Elegir qué carpetas mostrar',
  folderGone: 'Carpeta no encontrada',
  folderGoneMore: 'Puede que se haya renombrado, movido u ocultado.',
  tooLarge: (songs) => `Una lista admite hasta ${songs} canciones. Elige una carpeta más pequeña.`,
};
