import type * as english from '../../en/playback/stations-page.ts';

export const stationsPage: typeof english.stationsPage = {
  about: 'Emisoras en directo, compartidas con toda la casa.',
  none: 'Aún no hay emisoras.',
  add: 'Añadir emisora',
  importFile: 'Importar',
  name: 'Nombre',
  url: 'Dirección de la emisión',
  homePage: 'Sitio web (opcional)',
  save: 'Guardar',
  remove: 'Eliminar',
  removeMore: 'La emisora se eliminará para todos.',
  find: 'Buscar emisoras',
  findMore: 'Al buscar, tus palabras se envían a Radio Browser, un directorio público de internet.',
  noResults: 'No se han encontrado emisoras.',
  added: 'Añadida',
  play: (name) => `Reproducir ${name}`,
  edit: (name) => `Editar ${name}`,
  addNamed: (name) => `Añadir ${name}`,
  removeNamed: (name) => `Eliminar ${name}`,
  skipped: (name) => `Se ha omitido ${name}`,
  imported: (added, existing) => `Emisoras añadidas: ${added}. Ya en la lista: ${existing}.`,
};
