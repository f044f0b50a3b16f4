import type { Texts } from '../en/types.ts';

export const logins: Texts['logins'] = {
  title: (computer) => `Permiso para administrar ${computer}`,
  needed: (computer) =>
    `Lo necesitas para recuperar canciones y para cambiar las carpetas de música, las copias y otros ajustes de ${computer}.`,
  neededByOwner: (computer) => `Lo necesitas para elegir carpetas en ${computer}, reparar archivos y usar respaldos.`,
  needs: (computer) => `Requiere permiso para administrar ${computer}`,
  neededThere: (computer) => `Para cambiarlos, este dispositivo necesita permiso para administrar ${computer}.`,
  neededThereByOwner: (computer) =>
    `Para elegir sus carpetas, este dispositivo necesita permiso para administrar ${computer}.`,
  passwordThere: 'Puede que allí se te pidan tu nombre y tu contraseña.',
  askOwner: 'Un propietario puede ayudarte.',
  whereToScan: (computer) =>
    `Usa el navegador donde configuraste ${computer}. Para usar también este dispositivo, elige «Autorizar otro dispositivo» en esta página de ese navegador, y abre su enlace o escanea su código con este.`,
  steps: (computer) =>
    `Si no puedes usar ese navegador, ejecuta esto en ${computer} y abre el enlace de acceso que aparece:`,
  stepsWithMenu: (computer) =>
    `Si no puedes usar ese navegador, abre spotify-peer desde el menú de aplicaciones de ${computer}, o ejecuta allí esto y abre el enlace de acceso que aparece:`,
  allows: (computer) =>
    `Este dispositivo lo tiene, así que puede administrar ${computer} y exportar los datos de todos.`,
  onlyWith: (name) => `Solo funciona mientras ${name} tenga la sesión iniciada.`,
  allowPhone: 'Autorizar otro dispositivo',
  scan: (computer) =>
    `Quien use este enlace o código podrá administrar ${computer} y exportar los datos de todos. Sirve una vez y caduca en 15 minutos.`,
  alsoAs: (name) => `También inicia la sesión de ${name} en ese dispositivo.`,
  qrCode: 'Código QR del enlace de acceso',
  otherCode: 'Probar otra dirección',
  numeric: (computer) =>
    `Si ${computer} no tiene siempre esta dirección, elige «Quitar de este dispositivo» allí al terminar.`,
  logOutOthers: 'Cerrar otras sesiones',
  othersLoseIt: (computer) =>
    `Los demás navegadores pierden el permiso para administrar ${computer} y los códigos sin usar caducan.`,
  accountsStay: 'Cada persona conserva su propia sesión hasta que cambie su contraseña.',
  othersLoggedOut: 'Ahora solo este navegador tiene el permiso.',
  remove: 'Quitar de este dispositivo',
  logIn: 'Iniciar sesión con tu nombre',
  logInMore:
    'Solo los propietarios conservan el permiso para administrar el ordenador en este dispositivo. Los demás necesitarán un nuevo enlace de acceso.',
  changeOn: (computer) => `Cambiar en ${computer}`,
};
