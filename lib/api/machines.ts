// The machines that a page can fall back on.
import { id, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, nullable, object } from './schema.ts';
import { pass } from './session.ts';

const MachinesSchema = object({
  machines: array(
    object({ id, name: text, url: { ...text, description: 'URL of its web app, such as http://10.0.0.7:7700' } }),
  ),
  pass: nullable(pass),
});

export const machineRoutes = {
  'GET /api/machines': {
    summary: 'List the computers that a client can fail over to, starting with this one',
    audience: 'party',
    response: MachinesSchema,
  },
} as const satisfies Routes;
