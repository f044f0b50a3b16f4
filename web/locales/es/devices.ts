import type { Texts } from '../en/types.ts';

export const devices: Texts['devices'] = {
  title: 'Conectar a un dispositivo',
  thisOne: 'Este dispositivo',
  of: { computer: 'ordenador', phone: 'móvil', tablet: 'tableta', speaker: 'altavoz' },
  ofPerson: (person, type) => `${type} de ${person}`,
  on: (device) => `en ${device}`,
  whose: (person, where) => `Música de ${person} ${where}`,
  hereAndOn: (device) => `aquí y en ${device}`,
  other: 'otro dispositivo',
  andMore: (device, others) => `${device} y ${others} más`,
  hasProblem: 'Fallo del altavoz',
};
