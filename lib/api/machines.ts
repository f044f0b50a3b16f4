// Routes that list the network's computers, and the ones that the web app can switch to if its own stops responding.
import { count, id, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, nullable, object } from './schema.ts';
import { pass } from './session.ts';

const MachinesSchema = object({
  machines: array(
    object(
      { id, name: text, url: { ...text, description: 'URL of its web app, such as http://10.0.0.7:7700' } },
      { tunnel: { ...flag, description: 'Whether the URL only works through a VPN such as WireGuard or Tailscale' } },
    ),
  ),
  pass: nullable(pass),
});

const ComputersSchema = array(
  object(
    {
      id,
      name: { ...text, description: 'Empty if it is unknown' },
      online: flag,
      forgotten: flag,
      files: { ...count, description: 'Files in its music folders, as it last reported them' },
    },
    {
      replacedBy: { ...nullable(id), description: 'The computer that took its place. Absent up to release 0.6.' },
      alarms: { ...count, description: "Everyone's alarms that forgetting it would leave without a speaker" },
      forgetKeepsOut: {
        ...flag,
        description: 'Whether it is on an untrusted network, from which it could not rejoin after being forgotten',
      },
    },
  ),
);
export type ComputerJson = Infer<typeof ComputersSchema>[number];

export const machineRoutes = {
  'GET /api/computers': {
    summary:
      'List this computer and all others that it has met or that have songs, including offline and forgotten ones',
    audience: 'listener',
    scope: 'none',
    response: ComputersSchema,
  },
  'GET /api/machines': {
    summary: 'List the computers that a client can fail over to, starting with this one',
    audience: 'party',
    scope: 'none',
    response: MachinesSchema,
  },
} as const satisfies Routes;
