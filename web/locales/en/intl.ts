import { intlFor } from '../shared/intl.ts';

export const { counted, number, plural } = intlFor('en');
