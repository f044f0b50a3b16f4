// What a machine does for all: the name of each job, and what it is about.
import type { Job } from '../api/rooms.ts';
import { inLanguage } from './language.ts';

type Names = Readonly<Record<Job, readonly [name: string, about: string]>>;

const en: Names = {
  gateway: ['Front door', 'answers at the address of the house'],
  caretaker: ['Caretaker', 'hands out the other jobs'],
  music: ['Copies', 'sees that songs are on several computers'],
  users: ['Names', 'lets nobody take a name twice'],
  recommendations: ['Suggestions', 'finds what to hear next'],
};

const es: Names = {
  gateway: ['Puerta', 'responde en la dirección de la casa'],
  caretaker: ['Conserje', 'reparte los demás trabajos'],
  music: ['Copias', 'cuida de que las canciones estén en varios ordenadores'],
  users: ['Nombres', 'no deja que un nombre se use dos veces'],
  recommendations: ['Sugerencias', 'busca qué escuchar después'],
};

export const jobs = inLanguage({ en, es });
