// The machines that a page can fall back on.
import { id, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, nullable, object } from './schema.ts';
import { pass } from './session.ts';

const MachinesSchema = object({
  machines: array(
    object({ id, name: text, url: { ...text, description: 'Address of its web page, such as http://10.0.0.7:7700' } }),
  ),
  pass: nullable(pass),
});

export const machineRoutes = {
  'GET /api/machines': {
    summary: 'List the machines that can answer in place of this one, which is the first',
    audience: 'party',
    response: MachinesSchema,
  },
} as const satisfies Routes;
