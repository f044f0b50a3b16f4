// The settings of a new alarm, shared by the API, the command line and the web app.
export const ALARM_DEFAULTS = { days: [], fallback: null, music: 'library', volume: 30, fadeSeconds: 30, isOn: true };
