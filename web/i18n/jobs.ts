// What a machine does for all: the name of each job, and what it is about.
import type { Job } from '../api/rooms.ts';
import { inLanguage } from './language.ts';

type Names = Readonly<Record<Job, readonly [name: string, about: string]>>;

const en: Names = {
  gateway: ['Gateway', 'Serves the web app at the shared address'],
  caretaker: ['Coordinator', 'Assigns the other roles'],
  music: ['Copies', 'Keeps songs on several computers'],
  users: ['Accounts', 'Keeps account names unique'],
  recommendations: ['Mixes', 'Creates everyone’s daily mixes'],
};

const es: Names = {
  gateway: ['Acceso web', 'Sirve la aplicación en la dirección común'],
  caretaker: ['Coordinación', 'Asigna las demás funciones'],
  music: ['Copias', 'Mantiene las canciones en varios ordenadores'],
  users: ['Cuentas', 'Evita nombres de cuenta repetidos'],
  recommendations: ['Mixes', 'Crea los mixes diarios de cada persona'],
};

export const jobs = inLanguage({ en, es });
